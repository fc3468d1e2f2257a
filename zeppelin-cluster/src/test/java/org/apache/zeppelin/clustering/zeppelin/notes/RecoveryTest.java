// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.Optional;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.zeppelin.jobs.JobServer;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.junit.Test;

/** What the next owner makes of the paragraphs in a stored note. */
public class RecoveryTest {
  private final RunCoordinator runs = mock(RunCoordinator.class);
  private final Jobs jobs = new Jobs(mock(JobServer.class), new JobQueues(false), null);
  private final Recovery recovery = new Recovery(jobs, null, null, null, null, null, runs, null);
  private final Run.Builder run =
      Run.builder("run", "note").trigger(Run.Trigger.REST).startMillis(1);

  /** The run has sent p, whose stored result is that of an earlier run. */
  private Note readDuringRun() {
    Note note = new Note();
    note.addParagraph(new Paragraph("p", note, null));
    note.getParagraph("p")
        .setResult(new InterpreterResult(InterpreterResult.Code.SUCCESS, "day 1"));
    note.getParagraph("p").setStatusWithoutNotification(Job.Status.FINISHED);
    when(runs.present(note.getId())).thenReturn(Optional.of(run.build()));
    when(runs.presentId(note.getId())).thenReturn(Optional.of("run"));
    when(runs.openStep(note.getId())).thenReturn(Optional.of("p"));
    return recovery.read(note.getId(), note);
  }

  @Test
  public void aNoteShowsItsRunBeforeThatHasADriver() {
    Note note = readDuringRun();
    assertTrue(note.isRunning());
    assertEquals(Job.Status.PENDING, note.getParagraph("p").getStatus());
    assertNull(note.getParagraph("p").getReturn());
  }

  @Test
  public void aRunThatNoDriverCouldContinueEndsWithItsReason() {
    Note note = readDuringRun();
    run.outcome(Run.Outcome.FAILED).failedParagraph("p").error("No roles");
    when(runs.present(note.getId())).thenReturn(Optional.empty());
    when(runs.find(note.getId(), "run")).thenReturn(Optional.of(run.build()));
    recovery.showRun(note);
    assertFalse(note.isRunning());
    assertEquals(Job.Status.ERROR, note.getParagraph("p").getStatus());
    assertTrue(note.getParagraph("p").getReturn().toString().contains("No roles"));
  }

  @Test
  public void aParagraphThatWasStoredAsPendingKeepsItsResult() {
    Note note = mock(Note.class);
    Paragraph paragraph = new Paragraph("p", note, null);
    InterpreterResult stored = new InterpreterResult(InterpreterResult.Code.SUCCESS);
    stored.add(InterpreterResult.Type.TABLE, "a\tb");
    paragraph.setResult(stored);
    paragraph.setStatusWithoutNotification(Job.Status.PENDING);
    when(note.getParagraphCount()).thenReturn(1);
    when(note.getParagraph(0)).thenReturn(paragraph);

    Recovery.remember(note).run();

    assertTrue(Recovery.isUnfinished(paragraph));
    assertEquals(stored.toJson(), paragraph.getReturn().toJson());
  }
}
