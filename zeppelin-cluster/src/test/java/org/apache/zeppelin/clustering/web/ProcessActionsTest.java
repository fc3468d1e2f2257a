// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.apache.zeppelin.clustering.interpreters.ProcessControl;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.junit.Before;
import org.junit.Test;

public class ProcessActionsTest {

  /** The name of a user can contain a slash. */
  private static final String GROUP = "sh-sales/ann";

  private static final String WHO = "administrator ann";

  private final ProcessControl control = mock(ProcessControl.class);
  private final ProcessEntry former =
      new ProcessEntry().setInterpreterGroupId(GROUP).setHost("host1");

  @Before
  public void oneGroupHasAProcess() throws IOException {
    when(control.stop(GROUP, WHO + " has stopped the interpreter process"))
        .thenReturn(Optional.of(former));
    when(control.stop(GROUP, WHO + " has restarted the interpreter process"))
        .thenReturn(Optional.of(former));
    when(control.move(GROUP, "b:1")).thenReturn(Optional.of(former));
  }

  private ProcessActions actions(ProcessActions.Starter starter) {
    return new ProcessActions(() -> control, starter, null, 100);
  }

  private Outcome restart(ProcessActions.Starter starter) throws IOException {
    return actions(starter).restart(GROUP, WHO);
  }

  @Test
  public void actionsNeedAGroupWithAProcess() throws IOException {
    assertEquals(200, actions(null).stop(GROUP, WHO).status);
    Outcome moved = actions(null).move(GROUP, "b:1");
    assertTrue(moved.message, moved.message.startsWith("b:1 manages the process"));
    assertEquals(404, actions(null).stop("none", WHO).status);
  }

  @Test
  public void aRestartSaysWhereTheNextProcessRuns() throws IOException {
    Outcome done =
        restart(
            entry ->
                new RunningProcess(GROUP, 7, "b:1", "session", "host2", 1, PropertyDiffs.none()));
    assertEquals(200, done.status);
    assertTrue(done.message, done.message.endsWith("b:1 has started the next one"));
  }

  @Test
  public void aFailedStartIsReportedWithItsCause() throws IOException {
    Outcome failed =
        restart(
            entry -> {
              throw new IOException("no memory");
            });
    assertEquals(503, failed.status);
    assertTrue(failed.message, failed.message.contains("was stopped, but"));
    assertTrue(failed.message, failed.message.contains("no memory"));
  }

  @Test
  public void theAnswerDoesNotWaitForASlowStart() throws IOException {
    CountDownLatch end = new CountDownLatch(1);
    Outcome done =
        restart(
            entry -> {
              Await.open(end);
              throw new IOException("late");
            });
    end.countDown();
    assertTrue(done.message, done.message.endsWith("still starting"));
  }
}
