// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * The copy through a site's own plugin. It needs no remote storage, so it runs on every release.
 */
public class CopyInPluginIT {

  private static final String ID = "2EXISTING";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void followsTheClusterAndComesInAtAReload() throws Exception {
    Path plugins = folder.newFolder().toPath();
    StoragePlugin.install(plugins, SecondFolder.class);
    Path storage = folder.newFolder("notes" + SecondFolder.SUFFIX).toPath();
    Path old = storage.resolve("Old_" + ID + ".zpln");
    Path moved = storage.resolve("team/Moved_" + ID + ".zpln");
    Files.writeString(old, CopyServers.file(ID, "%md old"));
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING)
            .up(
                folder.newFolder().toPath(),
                1,
                "--set",
                "zeppelin.cluster.notes.storage=auto",
                "--set",
                "zeppelin.plugins.dir=" + plugins,
                "--set",
                "zeppelin.notebook.dir=" + storage.resolveSibling("notes"),
                "--set",
                "zeppelin.notebook.storage=" + SecondFolder.class.getName())) {
      cluster.paragraph(1, ID, "%md edited");
      cluster.put(1, "/notebook/" + ID + "/rename", Map.of("name", "/team/Moved"));
      cluster.awaitText("the copy", () -> Files.readString(moved), "%md old", "%md edited");
      cluster.awaitHealth(1, "storage is up to date");
      assertFalse(Files.exists(old));

      Files.writeString(moved, Files.readString(moved).replace("%md old", "%md of a script"));
      Files.writeString(
          storage.resolve("New_2OUTSIDE1.zpln"), CopyServers.file("2OUTSIDE1", "%md new"));
      cluster.get(1, "/notebook-repositories/reload");
      assertEquals(Map.of(ID, "/team/Moved", "2OUTSIDE1", "/New"), cluster.notePaths(1));
      assertTrue(cluster.get(1, "/notebook/" + ID).toString().contains("of a script"));

      cluster.paragraph(1, ID, "%md last");
      cluster.delete(1, "/notebook/2OUTSIDE1");
      cluster.script("stop", "1");
      assertTrue(cluster.log(1).contains("Copy in the storage is complete"));
      assertTrue(Files.readString(moved).contains("%md last"));
      assertFalse(Files.exists(storage.resolve("New_2OUTSIDE1.zpln")));
    }
  }
}
