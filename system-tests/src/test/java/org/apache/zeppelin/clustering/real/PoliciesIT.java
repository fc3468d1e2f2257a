// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Tests that a policy and a limit of the placement take effect. {@code PlacementTest} has the
 * rules.
 */
public class PoliciesIT {

  private static final int SERVERS = 2;
  private static final String SETTING = "sample";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RealCluster up(String... settings) throws Exception {
    List<String> options = new ArrayList<>();
    // The tests need the same leader all the time, also on a busy machine.
    options.addAll(List.of("--set", "zeppelin.cluster.election.timeout.min.ms=2000"));
    options.addAll(List.of("--set", "zeppelin.cluster.election.timeout.max.ms=10000"));
    for (String setting : settings) {
      options.add("--set");
      options.add(setting);
    }
    RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS)
            .up(folder.newFolder().toPath(), SERVERS, options.toArray(new String[0]));
    try {
      cluster.changeOption(SERVERS, SETTING, option -> option.addProperty("perNote", "isolated"));
      return cluster;
    } catch (Exception | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  private static List<String> managers(RealCluster cluster) throws Exception {
    return cluster.processes(1).stream()
        .map(p -> p.get("server").getAsString())
        .collect(Collectors.toList());
  }

  private static String id(RealCluster cluster, int server) throws Exception {
    JsonObject view = cluster.servers(1).get(server - 1);
    return view.get("id").getAsString();
  }

  @Test
  public void spreadUsesEveryServerUpToTheLimitOfTheUser() throws Exception {
    try (RealCluster cluster =
        up("zeppelin.cluster.placement.policy=spread", "zeppelin.cluster.placement.user.max=2")) {
      cluster.run(1, "%sample pid").success();
      cluster.run(1, "%sample pid").success();
      assertEquals(Set.of(id(cluster, 1), id(cluster, 2)), new HashSet<>(managers(cluster)));
      RealCluster.Outcome third = cluster.run(1, "%sample pid");
      assertEquals("ERROR", third.code);
      assertTrue(third.text, third.text.contains("anonymous"));
      assertEquals(2, cluster.processes(1).size());
    }
  }
}
