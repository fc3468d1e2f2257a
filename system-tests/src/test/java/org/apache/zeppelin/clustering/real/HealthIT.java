// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite.SuiteClasses;

/**
 * Runs the test classes about health and the page "Cluster", on servers with logins and
 * certificates.
 */
@RunWith(SuiteOfCases.class)
@SuiteClasses({ConsoleCases.class, ConsoleUseCases.class, HealthCases.class, OutageCases.class})
public class HealthIT {

  static final String KEY = "sixteen-letters!";

  @ClassRule
  public static final UserServers SHARED =
      new UserServers(
          // Cases count processes, and expect a failure on the owner of a note.
          Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS),
          "zeppelin.cluster.tls.reload.ms=1000",
          "zeppelin.cluster.placement.user.max=2",
          "zeppelin.cluster.placement.threshold.together=1",
          "zeppelin.credentials.encryptKey=" + KEY,
          "zeppelin.metric.enable.prometheus=true") {
        @Override
        List<String> prepare(TemporaryFolder files, Path shiro) throws IOException {
          Logins.write(shiro);
          Path tls = files.newFolder("tls").toPath();
          certify(tls);
          Path third = Files.copy(tls.resolve("authority.pem"), tls.resolve("third.pem"));
          return List.of(
              "--set", "zeppelin.cluster.tls.certificate=" + tls.resolve("localhost.pem"),
              "--set", "zeppelin.cluster.tls.key=" + tls.resolve("localhost-key.pem"),
              "--set", "zeppelin.cluster.tls.authority=" + tls.resolve("authority.pem"),
              "--set", "3:zeppelin.cluster.tls.authority=" + third);
        }
      };

  static void certify(Path folder) throws IOException {
    String script = InstallScripts.BIN.resolve("make-certs.sh").toString();
    try {
      Shell.run(script, "--days", "365", folder.toString(), "localhost");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while certificates were being made", e);
    }
  }
}
