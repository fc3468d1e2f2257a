// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.junit.Test;

public class OrphanDecisionTest {

  private static final LaunchedProcess MINE = new LaunchedProcess(7, "g");

  private final OrphanDecision orphans = new OrphanDecision("m", 0);
  private final Map<String, ProcessEntry> entries = new HashMap<>();

  private List<LaunchedProcess> look() {
    return orphans.look(List.of(MINE), entries, group -> false);
  }

  private void running(long pid) {
    entries.put("g", starting().setState(ProcessState.RUNNING).setHost("h").setPort(1).setPid(pid));
  }

  private static ProcessEntry starting() {
    return new ProcessEntry("g", "s", "s", "u", "n", ProcessState.STARTING, "m", "ms");
  }

  @Test
  public void processInTheMetadataIsNoOrphan() {
    running(7);
    assertEquals(List.of(), look());
    assertEquals(List.of(), look());
  }

  @Test
  public void processFoundBetweenTwoChecksIsNoOrphan() {
    assertEquals(List.of(), look());
    running(7);
    assertEquals(List.of(), look());
    entries.clear();
    assertEquals(List.of(), look());
  }

  @Test
  public void processIsAnOrphanIfTheEntryHasAnotherPid() {
    running(8);
    look();
    assertEquals(List.of(MINE), look());
  }

  @Test
  public void processIsAnOrphanIfTheEntryHasNoAddress() {
    entries.put("g", starting());
    look();
    assertEquals(List.of(MINE), look());
  }

  @Test
  public void processThatAnotherServerIsStoppingIsAnOrphan() {
    running(7);
    entries.get("g").setState(ProcessState.STOPPING);
    look();
    assertEquals(List.of(), look());
    entries.get("g").setManager("other");
    look();
    assertEquals(List.of(MINE), look());
  }

  @Test
  public void processThatAnotherServerIsStoppingHasTimeToClose() {
    OrphanDecision patient = new OrphanDecision("other", 3);
    running(7);
    entries.get("g").setState(ProcessState.STOPPING);
    for (int check = 0; check < 4; check++) {
      assertEquals(List.of(), patient.look(List.of(MINE), entries, group -> false));
    }
    assertEquals(List.of(MINE), patient.look(List.of(MINE), entries, group -> false));
  }

  @Test
  public void processThatIsBeingStartedHereIsNoOrphan() {
    for (int i = 0; i < 3; i++) {
      assertEquals(List.of(), orphans.look(List.of(MINE), entries, "g"::equals));
    }
  }

  @Test
  public void processIsNoOrphanIfTheEntryHasNoPid() {
    running(0);
    look();
    assertEquals(List.of(), look());
  }

  @Test
  public void forgetDiscardsTheLastCheck() {
    look();
    orphans.forget();
    assertEquals(List.of(), look());
    assertEquals(List.of(MINE), look());
  }

  private List<LaunchedProcess> replaced() {
    return orphans.replaced(List.of(MINE), entries, group -> false);
  }

  @Test
  public void oneCheckFindsAProcessWithASuccessor() {
    assertEquals(List.of(), replaced());
    entries.put("g", starting());
    assertEquals("may be its own claim", List.of(), replaced());
    running(8);
    assertEquals(List.of(MINE), replaced());
  }

  @Test
  public void aSuccessorCanBeAClaimOrHaveTheSamePidOnAnotherMachine() {
    running(7);
    assertEquals(List.of(), replaced());
    entries.get("g").setHost("other");
    assertEquals(List.of(MINE), replaced());
    entries.put("g", starting());
    assertEquals(List.of(MINE), replaced());
  }
}
