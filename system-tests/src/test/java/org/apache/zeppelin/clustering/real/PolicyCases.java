// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.Set;
import java.util.stream.Collectors;
import org.junit.ClassRule;
import org.junit.Test;

/**
 * Tests that a policy and a limit of the placement take effect. {@code PlacementTest} has the
 * rules.
 */
public class PolicyCases {

  @ClassRule public static final SharedServers SHARED = SecurityIT.SHARED;

  private final RealCluster cluster = SHARED.cluster();

  @Test
  public void spreadUsesEveryServerUpToTheLimitOfTheUser() throws Exception {
    cluster.changeOption(2, "sample", option -> option.addProperty("perNote", "isolated"));
    cluster.run(1, "%sample pid").success();
    cluster.run(1, "%sample pid").success();
    Set<String> managers =
        cluster.processes(1).stream()
            .map(process -> process.get("server").getAsString())
            .collect(Collectors.toSet());
    assertEquals(Set.of(cluster.id(1), cluster.id(2)), managers);
    RealCluster.Outcome third = cluster.run(1, "%sample pid");
    assertEquals("ERROR", third.code);
    assertTrue(third.text, third.text.contains("anonymous"));
    assertEquals(2, cluster.processes(1).size());
  }
}
