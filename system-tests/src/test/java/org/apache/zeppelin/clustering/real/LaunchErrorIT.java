// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Tests that a paragraph shows why its interpreter process cannot start, for each server that has
 * tried to start it.
 */
public class LaunchErrorIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void theErrorOutputOfTheProcessIsShown() throws Exception {
    Path runner = folder.newFile("runner.sh").toPath();
    Files.writeString(runner, "#!/bin/sh\necho 'there is no java on this host' >&2\nexit 3\n");
    Files.setPosixFilePermissions(runner, PosixFilePermissions.fromString("rwxr-xr-x"));
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(
                folder.newFolder("cluster").toPath(),
                2,
                "--set",
                "zeppelin.interpreter.remoterunner=" + runner)) {
      RealCluster.Outcome outcome = cluster.run(1, "%sample pid");
      assertEquals("ERROR", outcome.code);
      assertTrue(outcome.text, outcome.text.contains("there is no java on this host"));
      for (JsonObject server : cluster.servers(2)) {
        String id = server.get("id").getAsString();
        assertTrue(id + " is missing in " + outcome.text, outcome.text.contains(id + ": "));
      }
      assertTrue(cluster.processes(2).isEmpty());
    }
  }
}
