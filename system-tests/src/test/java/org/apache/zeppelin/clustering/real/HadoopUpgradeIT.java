// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.OnYarn.SAMPLE;
import static org.apache.zeppelin.clustering.real.OnYarn.SPARK;
import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.real.Hadoop.Application;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Upgrades three machines one at a time, while processes of the last release run on YARN. */
public class HadoopUpgradeIT {

  private static final int SERVERS = 3;
  private static final Map<String, OnYarn> SETTINGS = Map.of("driver", SPARK, "launched", SAMPLE);

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RealCluster cluster;
  private Hadoop hadoop;

  @Test
  public void processesKeepTheirVariablesAndLeaveNoApplication() throws Exception {
    HadoopServers.assumePossible();
    Path dir = folder.getRoot().toPath().resolve("cluster");
    try (RealCluster started = HadoopServers.LAUNCHER.onMachines(dir, SERVERS, options())) {
      cluster = started;
      hadoop = new Hadoop(cluster, dir);
      for (Map.Entry<String, OnYarn> each : SETTINGS.entrySet()) {
        String setting = each.getKey();
        cluster.post(
            1, "/interpreter/setting", each.getValue().setting(cluster, setting, Map.of()));
        run(1, setting, each.getValue().set);
      }
      Set<String> applications = liveApplications();
      assertEquals(SETTINGS.size(), applications.size());

      new RollingUpgrade(cluster, dir)
          .roll(
              cluster.note(1, "busy"),
              server -> cluster.script("drain", String.valueOf(server), "--wait", "60"),
              this::assertVariablesAreKept);
      assertVariablesAreKept(1);
      assertEquals(applications, liveApplications());

      for (String setting : SETTINGS.keySet()) {
        cluster.put(2, "/interpreter/setting/restart/" + setting, null);
      }
      cluster.await("the end of the applications", this::liveApplications, Set::isEmpty);
      run(3, "launched", SAMPLE.set);
      assertEquals(1, liveApplications().size());
      hadoop.awaitOnlyApplicationsIn(() -> CommandLine.run(cluster, 1, "processes"));
    }
  }

  private static String[] options() throws Exception {
    List<String> options = new ArrayList<>(List.of("--hadoop"));
    options.addAll(Released.lastOn(SERVERS));
    return options.toArray(new String[0]);
  }

  private String run(int server, String setting, String code) throws Exception {
    return new StartedParagraph(cluster, server, "%" + setting + "\n" + code).awaitEnd("FINISHED");
  }

  private void assertVariablesAreKept(int server) throws Exception {
    for (Map.Entry<String, OnYarn> each : SETTINGS.entrySet()) {
      assertEquals(each.getKey(), "42", run(server, each.getKey(), each.getValue().get));
    }
  }

  private Set<String> liveApplications() throws IOException, InterruptedException {
    return hadoop.launched().stream()
        .filter(Application::isLive)
        .map(application -> application.id)
        .collect(Collectors.toSet());
  }
}
