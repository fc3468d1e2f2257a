// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite.SuiteClasses;

/** Machines with Debian's /etc/hosts and Docker's bridge, and servers with a heap of 512 MB. */
@RunWith(SuiteOfCases.class)
@SuiteClasses({
  HomeCases.class,
  UnwatchedRunCases.class,
  OrdinaryMachineCases.class,
  ConfinementCases.class,
  HiddenSecretCases.class
})
public class OrdinaryMachinesIT {

  @ClassRule
  public static final UserServers SHARED =
      new UserServers(
          // The cases choose the owners of their notes.
          Launcher.with(Unusual.FIXED_OWNERS),
          "1:zeppelin.cluster.labels=one",
          "2:zeppelin.cluster.labels=two",
          // Zeppelin's default.
          "zeppelin.search.index.path=/tmp/zeppelin-index",
          // A process is warmed, whatever else runs on this host.
          "zeppelin.cluster.warm.memory.fraction=1",
          // A case waits until runs give up their home.
          "zeppelin.cluster.placement.wait.ms=30s",
          // A paused server keeps its session.
          "zeppelin.cluster.session.timeout.ms=120000") {

        @Override
        List<String> prepare(TemporaryFolder files, Path shiro) throws IOException {
          assumeTrue("this user may not create machines (root may)", RealCluster.hasMachines());
          Logins.write(shiro);
          return List.of("--machines", "--debian-hosts");
        }

        /** G1 is the usual collector, and does not move large arrays. */
        @Override
        Map<String, String> environment(TemporaryFolder files) {
          return Map.of(
              "ZEPPELIN_MEM", "-Xmx512m",
              "ZEPPELIN_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseG1GC");
        }
      };
}
