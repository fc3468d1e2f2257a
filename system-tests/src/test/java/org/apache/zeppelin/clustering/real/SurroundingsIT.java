// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite.SuiteClasses;

/**
 * Runs the test classes about the programs around a cluster. The host names are in a file instead
 * of DNS.
 */
@RunWith(SuiteOfCases.class)
@SuiteClasses({MetricsCases.class, SurroundingsCases.class})
public class SurroundingsIT {

  @ClassRule
  public static final SharedServers SHARED =
      new SharedServers(
          // A case counts processes until a start must wait for the limit.
          Launcher.with(Unusual.NO_WARMING, Unusual.NO_HOMES),
          "zeppelin.cluster.placement.max=1",
          "zeppelin.cluster.interpreter.close.timeout.ms=8000",
          "zeppelin.metric.enable.prometheus=true") {
        @Override
        Map<String, String> environment(TemporaryFolder files) throws IOException {
          resolve("127.0.0.1 node3");
          // By default, the JVM keeps an address for 30 s, and a failed lookup for 10 s.
          Path cache =
              Files.writeString(
                  files.newFile().toPath(),
                  "networkaddress.cache.ttl=1\nnetworkaddress.cache.negative.ttl=1\n");
          String names =
              " -Djdk.net.hosts.file=" + hosts() + " -Djava.security.properties=" + cache;
          return Map.of(
              "ZEPPELIN_JAVA_OPTS", RealCluster.FAST_START + names,
              "ZEPPELIN_INTP_JAVA_OPTS", RealCluster.FAST_START + names);
        }

        @Override
        String[] options(TemporaryFolder files) throws IOException {
          String slow = SlowInterpreter.install(files.getRoot().toPath());
          String here = "127.0.0.1,127.0.0.1,127.0.0.1";
          return settingsAnd("--hosts", here, "--names", "node,process", "--interpreter", slow);
        }

        @Override
        void cleanUp() {}
      };

  static String id(int server) {
    return "node" + server + ":" + SHARED.cluster().raftPort(server);
  }

  static Path hosts() {
    return SHARED.dir().resolveSibling("hosts");
  }

  /** Replaces the hosts file in one step. */
  static void resolve(String third) throws IOException {
    Path hosts = hosts();
    String machine = Files.readString(Path.of("/proc/sys/kernel/hostname")).trim();
    String others = "127.0.0.1 localhost node1 node2 process1 process2 process3 " + machine;
    Path next = Files.write(hosts.resolveSibling("hosts.next"), List.of(others, third));
    Files.move(next, hosts, StandardCopyOption.ATOMIC_MOVE);
  }
}
