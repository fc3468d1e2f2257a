// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.health.OwnFacts;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.junit.Test;

/** Tests the sentences about servers that differ. */
public class DifferenceHealthTest {

  private final Map<String, ServerDetails> reports = new TreeMap<>();

  private void report(String server, String interpreters, String key) {
    Map<String, String> facts =
        Map.of(
            OwnFacts.INTERPRETERS,
            interpreters,
            "key",
            OwnFacts.ofSecret(key),
            server,
            "only here");
    reports.put(server, new ServerDetails().setFacts(facts).setFactsAgeMillis(3_600_000));
  }

  @Test
  public void whatOnlyOneReleaseReportsIsNoDifference() {
    report("host1", "md,sh", "a");
    report("host2", "md,sh", "a");
    reports.put("host3", new ServerDetails());
    assertEquals(Optional.empty(), DifferenceHealth.of(reports, false, Set.of()));
  }

  @Test
  public void aSettingThatAServerLeavesOutHasItsDefault() {
    report("host1", "md", "a");
    reports.put("host2", new ServerDetails().setFacts(Map.of("zeppelin.cluster.warm", "false")));
    assertEquals(
        "Compare zeppelin.cluster.warm: false on host2; the default on host1.",
        DifferenceHealth.of(reports, false, Set.of()).orElseThrow().steps.get(0));
  }

  @Test
  public void aDifferenceIsANoticeDuringARollingChangeAndAWarningAfterIt() {
    report("host1", "md,sh", "a");
    report("host2", "md", "b");
    report("host3", "md,sh", "a");
    Statement lasting = DifferenceHealth.of(reports, false, Set.of()).orElseThrow();
    assertEquals("warning", lasting.level);
    assertEquals(
        "host2 differs from the other servers in key and the interpreters.", lasting.title);
    assertEquals(
        List.of(
            "Compare key: one value on host1, host3; another value on host2.",
            "Compare the interpreters: all on host1, host3; no sh on host2."),
        lasting.steps.subList(0, 2));
    assertEquals("info", DifferenceHealth.of(reports, true, Set.of()).orElseThrow().level);
    reports.get("host2").setFactsAgeMillis(60_000);
    assertEquals("info", DifferenceHealth.of(reports, false, Set.of()).orElseThrow().level);
  }
}
