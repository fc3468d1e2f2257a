// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertTrue;

import java.util.Optional;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.junit.Test;

public class AttachedProcessesTest {

  private final AttachedProcesses groups = new AttachedProcesses();

  private static AttachedProcesses.Place place(long epoch) {
    RunningProcess process = Sample.running("sample-shared_process", epoch, "host1:1");
    AttachedProcess attached =
        new AttachedProcess(
            Optional.empty(),
            process,
            "sample",
            1_000,
            1,
            "localhost",
            3,
            disconnected -> {},
            () -> false);
    return new AttachedProcesses.Place(process, attached);
  }

  @Test
  public void newestEpochIsKept() {
    AttachedProcesses.Place second = place(2);
    assertSame(second, groups.put(second));
    assertSame(second, groups.put(place(1)));
    assertSame(second, groups.put(place(2)));
    AttachedProcesses.Place third = place(3);
    assertSame(third, groups.put(third));
  }

  @Test
  public void connectionsThatAreNotUsedAreClosed() {
    AttachedProcesses.Place first = place(2);
    AttachedProcesses.Place same = place(2);
    AttachedProcesses.Place newer = place(3);
    groups.put(first);
    groups.put(same);
    assertTrue(same.hasEnded());
    assertFalse(first.hasEnded());
    groups.put(newer);
    assertTrue(first.hasEnded());
    assertFalse(newer.hasEnded());
  }

  @Test
  public void closedAttachmentIsReplacedWhileItsProcessRuns() {
    AttachedProcesses.Place closed = place(2);
    groups.put(closed);
    closed.zeppelins().stop();
    AttachedProcesses.Place usable = place(2);
    assertSame(usable, groups.put(usable));
  }
}
