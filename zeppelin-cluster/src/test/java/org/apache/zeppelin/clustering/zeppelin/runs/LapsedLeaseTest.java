// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.runs;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import java.util.Optional;
import org.apache.zeppelin.clustering.jobs.Outcome;
import org.apache.zeppelin.clustering.runs.Run;
import org.apache.zeppelin.clustering.runs.RunDriver;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.jobs.ParagraphJob;
import org.apache.zeppelin.clustering.zeppelin.notes.Recovery;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Before;
import org.junit.Test;

/** A server whose lease has lapsed cannot read permissions, and denies every right. */
public class LapsedLeaseTest {
  private final ZeppelinRuns runs = mock(ZeppelinRuns.class);
  private final Recovery recovery = mock(Recovery.class);
  private final RunDriver control = mock(RunDriver.class);
  private final Note note = mock(Note.class);
  private final AuthenticationInfo user = new AuthenticationInfo("ann");
  private final Jobs jobs = mock(Jobs.class);
  private final ParagraphJob job = mock(ParagraphJob.class, RETURNS_DEEP_STUBS);
  private boolean leased;

  @Before
  public void prepare() throws InterruptedException {
    Paragraph paragraph = new Paragraph("p", note, null);
    paragraph.setStatusWithoutNotification(Job.Status.FINISHED);
    when(note.getId()).thenReturn("note");
    when(note.getParagraph("p")).thenReturn(paragraph);
    when(runs.jobs()).thenReturn(jobs);
    when(jobs.step(any(), any(), any(), any(), anyBoolean())).thenReturn(job);
    when(job.shown()).thenReturn(paragraph);
    when(job.awaitEnd(anyLong())).thenReturn(true);
    when(job.life().outcome()).thenReturn(Optional.of(Outcome.FINISHED));
    when(runs.recovery()).thenReturn(recovery);
    when(runs.owns("note")).thenAnswer(call -> leased);
    when(runs.mayRun("note", user)).thenAnswer(call -> leased);
    when(control.left())
        .thenAnswer(
            call -> {
              leased = true;
              return false;
            });
  }

  private void execute() {
    RunSetup setup = new RunSetup(RunSetup.Mode.PAGE);
    setup.permitted = true;
    Run run = Run.builder("run", "note").build();
    new ZeppelinRun(runs, note, run, user, setup, false).execute("p", control);
  }

  @Test
  public void runGoesOnWhenTheLeaseIsRenewed() {
    execute();

    verifyNoInteractions(recovery);
    verify(job).start();
  }

  @Test
  public void rightIsCheckedAgainIfTheLeaseLapsesDuringTheCheck() {
    leased = true;
    when(runs.mayRun("note", user))
        .thenAnswer(
            call -> {
              leased = false;
              return false;
            })
        .thenAnswer(call -> leased);

    execute();

    verifyNoInteractions(recovery);
    verify(job).start();
  }

  @Test
  public void formerOwnerNeitherRunsNorFailsAParagraph() {
    doReturn(false, true).when(control).left();

    execute();

    verifyNoInteractions(recovery);
    verifyNoInteractions(jobs);
  }

  @Test
  public void ownerRefusesAUserWhoHasLostTheRight() {
    when(runs.mayRun("note", user)).thenReturn(false);

    execute();

    verify(recovery).fail(any(), contains("ann may no longer run"));
    verifyNoInteractions(jobs);
  }
}
