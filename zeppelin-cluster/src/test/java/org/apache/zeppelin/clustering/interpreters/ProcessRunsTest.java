// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.RunParam;
import org.junit.Test;

public class ProcessRunsTest {

  private final ProcessRuns runs = new ProcessRuns(2, 4);

  private void started(String group, String note, String paragraph, String user) {
    RunParam run = new RunParam(new ProcessRef(group, 1), note, paragraph, user + "'s");
    runs.started(user.isEmpty() ? run : run.setUserName(user));
  }

  @Test
  public void runsAndUsersAreStoredForEachProcess() {
    started("md", "n1", "p1", "ann");
    started("md", "n2", "p2", "bob");
    assertTrue(runs.ran("md", "n1", "p1"));
    assertTrue(runs.ran("md", "n1", ""));
    assertFalse(runs.ran("md", "n1", "p2"));
    assertFalse(runs.ran("spark", "n1", "p1"));
    assertEquals(Optional.of("ann"), runs.userOf("md", "p1"));
    assertEquals(Optional.empty(), runs.userOf("spark", "p1"));
    assertEquals(Set.of("ann", "bob"), runs.usersOf("md"));
    assertEquals(Set.of(), runs.usersOf("spark"));
  }

  @Test
  public void aParagraphOfTwoNotesHasTheUserOfItsLastRun() {
    started("md", "original", "p", "ann");
    started("md", "copy", "p", "bob");
    assertEquals(Optional.of("bob"), runs.userOf("md", "p"));
  }

  @Test
  public void aProcessDoesNotInheritTheUsersOfAnEarlierOne() {
    started("md", "n1", "p1", "ann");
    ProcessRef next = new ProcessRef("md", 2);
    runs.started(new RunParam(next, "n2", "p2", "server").setUserName("bob"));
    assertEquals(Set.of("bob"), runs.usersIn(next));
    assertEquals(List.of("n2"), runs.notesIn(next));
  }

  @Test
  public void runWithoutUserAddsNoUser() {
    started("md", "n1", "p1", "");
    assertTrue(runs.ran("md", "n1", "p1"));
    assertEquals(Optional.empty(), runs.userOf("md", "p1"));
    assertEquals(Set.of(), runs.usersOf("md"));
  }

  @Test
  public void leastRecentlyUsedRunsAreDropped() {
    started("md", "n1", "long", "ann");
    for (int i = 0; i < 10; i++) {
      started("md", "n2", "p" + i, "bob");
      assertTrue(runs.ran("md", "n1", "long"));
    }
    assertFalse(runs.ran("md", "n2", "p0"));
    started("spark", "n1", "p", "ann");
    assertTrue(runs.ran("md", "n1", "long"));
    started("sh", "n1", "p", "ann");
    assertTrue(runs.ran("md", "n1", "long"));
    assertFalse(runs.ran("spark", "n1", "p"));
  }
}
