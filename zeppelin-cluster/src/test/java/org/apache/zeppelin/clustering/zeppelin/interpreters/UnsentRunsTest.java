// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.junit.Before;
import org.junit.Test;

public class UnsentRunsTest {

  private static final String GROUP = "sample-shared_process";

  private final InterpreterCluster cluster = mock(InterpreterCluster.class);
  private final ZeppelinGroups groups = mock(ZeppelinGroups.class);
  private final CurrentParagraph current = new CurrentParagraph(noteId -> null);
  private final Set<String> sessions = new HashSet<>();
  private final UnsentRuns runs = new UnsentRuns(cluster, groups, current, sessions::contains);
  private final Interpreter interpreter = mock(Interpreter.class);
  private final Map<String, String> properties = new HashMap<>();
  private final Paragraph paragraph =
      new Paragraph("paragraph", mock(Note.class), null) {
        @Override
        public Map<String, String> getLocalProperties() {
          return properties;
        }
      };

  private static RunningProcess process(long epoch) {
    return new RunningProcess(
        GROUP, epoch, "localhost:1", "session", "localhost", 2, PropertyDiffs.none());
  }

  @Before
  public void begin() throws IOException {
    paragraph.setInterpreter(interpreter);
    paragraph.setStatus(Job.Status.PENDING);
    when(cluster.findExisting(eq(GROUP), any())).thenReturn(Optional.empty());
    current.begin(paragraph, null);
  }

  @Test
  public void aRunBeginsAgainWhenItsProcessWasStoppedBefore() {
    current.needs(process(5));
    assertTrue(runs.canBeginAgain());
    verify(groups).forget(eq(GROUP), eq(5L), any());
  }

  @Test
  public void aRunThatTheProcessMayHaveReceivedDoesNotBeginAgain() throws IOException {
    current.reaches(process(5));
    current.sends();
    current.answered();
    assertFalse(runs.canBeginAgain());
    verify(cluster, never()).findExisting(any(), any());
  }

  /** The server that was lost has sent the run. */
  @Test
  public void aContinuedRunDoesNotBeginAgain() {
    JobRecord job = new JobRecord("", "p", "ann", false, null);
    job.bind(5, true);
    job.inherit();
    current.begin(paragraph, job);
    current.needs(process(5));
    assertFalse(runs.canBeginAgain());
  }

  @Test
  public void aRunThatFailsInARunningProcessDoesNotBeginAgain() throws IOException {
    when(cluster.findExisting(eq(GROUP), any())).thenReturn(Optional.of(process(5)));
    current.needs(process(5));
    assertFalse(runs.canBeginAgain());
    assertEquals(interpreter, paragraph.getInterpreter());
    verify(groups, never()).forget(any(), anyLong(), any());
  }

  @Test
  public void aRunWhoseSessionWasRemovedBeginsAgainInTheRunningProcess() throws IOException {
    when(cluster.findExisting(eq(GROUP), any())).thenReturn(Optional.of(process(6)));
    when(groups.hasDropped(interpreter)).thenReturn(true);
    current.needs(process(6));
    assertTrue(runs.canBeginAgain());
    verify(groups, never()).forget(any(), anyLong(), any());
  }

  @Test
  public void aFailedStartOfAProcessIsNotRepeated() {
    assertFalse(runs.canBeginAgain());
  }

  @Test
  public void aRunCanBeCancelledWhileItsProcessIsBeingStopped() throws IOException {
    when(cluster.findExisting(eq(GROUP), any()))
        .thenAnswer(
            call -> {
              BooleanSupplier cancelled = call.getArgument(1);
              assertFalse(cancelled.getAsBoolean());
              paragraph.abort();
              assertTrue(cancelled.getAsBoolean());
              return Optional.empty();
            });
    current.needs(process(5));
    assertFalse(runs.canBeginAgain());
    // The process may still be running.
    verify(groups, never()).forget(any(), anyLong(), any());
  }

  /** Otherwise, a session that is being removed gets a process that no server stops. */
  @Test
  public void aStatementOfAClientSessionDoesNotBeginAgain() {
    sessions.add(GROUP);
    current.needs(process(5));
    assertFalse(runs.canBeginAgain());
  }

  @Test
  public void aRunWhoseProcessesAlwaysEndFailsAtTheThirdAttempt() {
    for (int epoch = 1; epoch < 3; epoch++) {
      current.needs(process(epoch));
      assertTrue(runs.canBeginAgain());
    }
    current.needs(process(3));
    assertFalse(runs.canBeginAgain());
  }

  /** Zeppelin asks only the first process for the status. */
  @Test
  public void aRunThatHasBegunAgainIsShownAsRunning() {
    current.needs(process(5));
    assertTrue(runs.canBeginAgain());
    current.reaches(process(6));
    current.sends();
    assertEquals(Job.Status.RUNNING, paragraph.getStatus());
  }
}
