// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.zeppelin.clustering.client.Caller;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Checks the limits and rights with which the load balancers run. Starts no servers. */
public class BalancerFilesIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RealCluster planned;
  private Path dir;

  @Before
  public void plan() throws Exception {
    planned = Launcher.USUAL.plan(folder.newFolder().toPath(), 3, Map.of());
    dir = folder.newFolder().toPath();
  }

  /** systemd starts a service with a soft limit of 1,024 files. */
  @Test
  public void nginxMayOpenAFileForEachConnection() throws Exception {
    String nginx = LocalProgram.require("nginx");
    Path limited = dir.resolve("limited");
    InstallScripts.script(limited, "#!/bin/sh", "ulimit -Sn 1024", "exec " + nginx + " \"$@\"");
    try (Balancer balancer =
        Balancer.nginx(
            limited.toString(), planned, 3, dir, text -> "error_log stderr warn;\n" + text)) {
      // It opens its port before it checks the limit, and answers afterwards.
      new Caller().get(balancer.url() + "/api/version", 60);
      String printed = Files.readString(dir.resolve("output"));
      assertFalse(printed, printed.contains("exceed open file resource limit"));
    }
  }

  @Test
  public void haproxyServesWithoutTheRightsOfRoot() throws Exception {
    assumeTrue("needs root", Balancer.IS_ROOT);
    try (Balancer balancer = Balancer.haproxy(LocalProgram.require("haproxy"), planned, 3, dir)) {
      // It opens its port as root, and answers afterwards.
      new Caller().get(balancer.url() + "/api/version", 60);
      String status = Files.readString(Path.of("/proc/" + balancer.pid() + "/status"));
      assertTrue(status, status.matches("(?s).*\nUid:\t[1-9].*\nGid:\t[1-9].*"));
    }
  }
}
