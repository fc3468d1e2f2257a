// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.interpreters.placement.ExpectedMemory;
import org.apache.zeppelin.clustering.interpreters.placement.Shortage;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.servers.wire.ProcessDetails;
import org.junit.Test;

/** Which processes give way to a start that waits. */
public class EvictionTest {

  private static final Map<String, Shortage> MEMORY = Map.of("a", Shortage.MEMORY);

  private final List<Eviction.Holder> all = new ArrayList<>();

  private long allowedBytes = Long.MAX_VALUE;

  private ProcessDetails add(
      String group, String user, String server, ProcessState state, boolean warm) {
    ProcessEntry process = new ProcessEntry(group, "s", "s", user, "", state, "manager", "session");
    ProcessDetails details = new ProcessDetails();
    Row<ProcessEntry> entry = SampleRows.process(process, all.size() + 1);
    all.add(new Eviction.Holder(entry, server, warm, details, 100));
    return details;
  }

  private void addIdle(String group, long millis, boolean evictable) {
    add(group, "bob", "a", ProcessState.RUNNING, false)
        .setIdleMillis(millis)
        .setEvictable(evictable);
  }

  private Eviction eviction() {
    return new Eviction("own", "ann", all, allowedBytes);
  }

  private String victim(Map<String, Shortage> shortages) {
    return eviction()
        .victim(shortages, process -> process.getInterpreterGroupId().startsWith("stream"))
        .map(holder -> holder.entry.value().getInterpreterGroupId())
        .orElse("");
  }

  @Test
  public void warmProcessesGoFirstThenTheLongestIdleThatMay() {
    addIdle("kept", 900, false);
    assertFalse(eviction().helps(MEMORY));
    addIdle("short", 10, true);
    addIdle("long", 20, true);
    add("elsewhere", "bob", "b", ProcessState.RUNNING, true);
    assertEquals("long", victim(MEMORY));
    assertEquals("", victim(Map.of("a", Shortage.PROCESSES)));
    add("warm", "bob", "a", ProcessState.RUNNING, true);
    assertEquals("warm", victim(MEMORY));
    assertEquals("warm", victim(Map.of("a", Shortage.PROCESSES)));
  }

  @Test
  public void aWarmProcessThatWorksDoesNotShieldTheOthers() {
    add("stream", "bob", "a", ProcessState.RUNNING, true);
    add("stream too", "bob", "a", ProcessState.RUNNING, true);
    assertEquals("", victim(MEMORY));
    addIdle("idle", 20, true);
    assertEquals("idle", victim(MEMORY));
    add("warm", "bob", "a", ProcessState.RUNNING, true);
    assertEquals("warm", victim(MEMORY));
  }

  @Test
  public void theLimitOfAUserStopsOnlyProcessesOfThisUser() {
    add("of bob", "bob", "a", ProcessState.RUNNING, true);
    addIdle("idle of bob", 20, true);
    assertFalse(eviction().helps(Map.of("a", Shortage.USER_MEMORY)));
    add("of ann", "ann", "a", ProcessState.RUNNING, true);
    assertEquals("of ann", victim(Map.of("a", Shortage.USER_PROCESSES)));
  }

  @Test
  public void noVariablesAreLostWhileAnotherProcessCanGiveWay() {
    for (ProcessState state : List.of(ProcessState.STOPPING, ProcessState.STARTING)) {
      all.clear();
      addIdle("idle", 20, true);
      add("other", "bob", "a", state, state == ProcessState.STARTING);
      assertEquals("", victim(MEMORY));
      assertTrue(eviction().helps(MEMORY));
    }
  }

  @Test
  public void eachStartStopsOneProcessAtATime() {
    add("warm", "bob", "a", ProcessState.RUNNING, true);
    add("ending", "bob", "a", ProcessState.STOPPING, true);
    assertEquals("", victim(MEMORY));
    add("second start", "bob", "a", ProcessState.STARTING, false);
    assertEquals("warm", victim(MEMORY));
  }

  @Test
  public void theBudgetCountsWarmProcessesAndEarlierStarts() {
    add("large", "ann", "a", ProcessState.RUNNING, false).setMemoryUsed(5_000);
    add("warm", "ann", "b", ProcessState.RUNNING, true).setMemoryUsed(1);
    add("of bob", "bob", "a", ProcessState.RUNNING, false);
    add("earlier", "ann", "b", ProcessState.STARTING, false);
    add("own", "ann", "a", ProcessState.STARTING, false);
    add("later", "ann", "a", ProcessState.STARTING, false);
    assertEquals(5_200, eviction().bytesOfUser());
  }

  @Test
  public void noVariablesAreLostForAStartThatTheBudgetRefusesAnyway() {
    add("in use", "ann", "a", ProcessState.RUNNING, false);
    add("idle", "ann", "a", ProcessState.RUNNING, false).setEvictable(true);
    Map<String, Shortage> budget = Map.of("a", Shortage.USER_MEMORY);

    allowedBytes = 99;
    assertFalse(eviction().helps(budget));
    allowedBytes = 100;
    assertEquals("idle", victim(budget));
  }

  @Test
  public void aConfParagraphCanOnlyRaiseWhatAProcessCounts() {
    String given = "zeppelin.cluster.process.memory.mb";
    String driver = "spark.driver.memory";
    assertEquals(
        8L << 30, ExpectedMemory.bytes(Map.of(given, "1"), Map.of(driver, "8g", given, "0")));
    assertEquals(1L << 30, ExpectedMemory.bytes(Map.of(driver, "1g"), Map.of(driver, "1m")));
    assertEquals(1L << 20, ExpectedMemory.bytes(Map.of(given, "1"), Map.of(given, "0")));
  }

  @Test
  public void claimsOfOneLogEntryDoNotPassTheBudgetTogether() {
    for (String group : List.of("first", "own", "third")) {
      add(group, "ann", "a", ProcessState.STARTING, false);
    }
    all.replaceAll(
        holder ->
            new Eviction.Holder(
                SampleRows.process(holder.entry.value(), 1),
                "a",
                false,
                new ProcessDetails(),
                100));
    assertEquals(100, eviction().bytesOfUser());
  }
}
