// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests servers that get a copy of the directory that the cluster shares. */
public class UnsharedDirectoryIT {

  private static final String GIT = "org.apache.zeppelin.notebook.repo.GitNotebookRepo";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  /** A Git storage with a second one behind it counts as shared. */
  @Test
  public void aServerDoesNotRunOnACopyOfTheDirectory() throws Exception {
    Path plugins = folder.newFolder("plugins").toPath();
    StoragePlugin.install(plugins, SecondFolder.class);
    Path dir = folder.newFolder("cluster").toPath();
    Path notes = folder.getRoot().toPath().resolve("notes");
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(
                dir,
                2,
                "--set",
                "zeppelin.cluster.notes.storage=auto",
                "--set",
                "zeppelin.notebook.dir=" + notes,
                "--set",
                "zeppelin.plugins.dir=" + plugins,
                "--set",
                "zeppelin.notebook.storage=" + GIT + "," + SecondFolder.class.getName())) {
      cluster.note(1, "kept", "%md kept");

      cluster.script("kill", "2");
      assertRefusesACopy(cluster, dir, notes);
      assertTrue(cluster.log(2).contains("Session opened"));
    }
  }

  private void assertRefusesACopy(RealCluster cluster, Path dir, Path notes) throws Exception {
    Path copy = folder.getRoot().toPath().resolve("copy");
    // The copy has all hidden files, too.
    cluster.execute(List.of("cp", "-a", notes.toString(), copy.toString()));
    Path site = dir.resolve("n2/conf/zeppelin-site.xml");
    Files.writeString(site, Files.readString(site).replace(notes + "<", copy + "<"));
    int before = cluster.log(2).length();
    try {
      cluster.script("start", "2");
    } catch (IOException e) {
      // The server can end before or after its web port opens.
      assertTrue(e.getMessage(), e.getMessage().contains("ended during its start"));
    }
    cluster.await(
        "the end of server 2, or its session",
        () -> cluster.script("status") + cluster.log(2).substring(before),
        text -> text.contains("  stopped ") || text.contains("Session opened"));
    String log = cluster.log(2).substring(before);
    assertTrue(log, log.contains(copy + ", is not shared"));
    assertFalse(log, log.contains("Session opened"));
  }
}
