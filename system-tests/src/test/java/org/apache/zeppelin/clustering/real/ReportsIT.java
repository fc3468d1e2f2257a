// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/**
 * Runs the test classes about the reports of runs and the audit log, on two servers. The first one
 * counts all failed runs. The last one ends the audit log of a server.
 */
@RunWith(Suite.class)
@SuiteClasses({RunReportsCases.class, AuditCases.class})
public class ReportsIT {

  @ClassRule
  public static final UserServers SHARED =
      new UserServers(
          // The cases choose the owners of their notes.
          Launcher.with(Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS),
          "zeppelin.notebook.public=false",
          "zeppelin.metric.enable.prometheus=true",
          // A second scheduled run must wait.
          "zeppelin.cluster.cron.runs.max=1") {
        @Override
        int servers() {
          return 2;
        }

        @Override
        List<String> prepare(TemporaryFolder files, Path shiro) throws IOException {
          Files.writeString(shiro, AuditCases.shiro());
          Path url =
              Files.writeString(
                  files.newFile("url").toPath(),
                  "http://127.0.0.1:" + FreePorts.one() + "/s3cret\n");
          Files.setPosixFilePermissions(url, PosixFilePermissions.fromString("rw-------"));
          return List.of("--set", "zeppelin.cluster.runs.webhook.url.file=" + url);
        }

        @Override
        Map<String, String> environment(TemporaryFolder files) throws IOException {
          return AuditCases.withAuditLog(dir());
        }
      };
}
