// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.Map;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests that a paragraph shows the reason if no server starts its interpreter process. */
public class RefusedProcessCases {

  @ClassRule public static final SharedServers SHARED = UnequalServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  @Test
  public void errorNamesALabelThatNoServerHas() throws Exception {
    cluster.sampleSetting("special", Map.of("zeppelin.cluster.placement.labels", "gpu"));

    RealCluster.Outcome outcome = cluster.run(1, "%special pid");
    assertEquals("ERROR", outcome.code);
    assertTrue(outcome.text, outcome.text.contains("gpu"));
  }

  @Test
  public void errorHasTheOutputOfEachServerThatTriedTheStart() throws Exception {
    cluster.sampleSetting("broken", Map.of("BROKEN", "there is no java on this host"));

    RealCluster.Outcome outcome = cluster.run(1, "%broken pid");

    assertEquals("ERROR", outcome.code);
    assertTrue(outcome.text, outcome.text.contains("there is no java on this host"));
    for (int server = 1; server <= SharedServers.SERVERS; server++) {
      assertTrue(outcome.text, outcome.text.contains(cluster.id(server) + ": "));
    }
    assertTrue(cluster.processes(2).isEmpty());
  }
}
