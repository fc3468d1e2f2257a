// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.apache.zeppelin.clustering.real.Texts.assertLacks;
import static org.junit.Assert.assertEquals;

import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Upgrades what crashes of release 0.6.0 have left of two restores, and does what health says. */
public class UnfinishedRestoreIT {

  private static final String HISTORY = "LIST_REVISION_HISTORY";
  private static final String WARNING = "did not finish the restore";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  @SuppressWarnings("try") // The server starts again after close().
  public void nobodyReadsThemUntilTheyAreBackAndUnlocked() throws Exception {
    Path dir = folder.newFolder().toPath();
    Path shiro = folder.newFile().toPath();
    Logins.writeWithStore(shiro);
    String released = Released.jar("978d03066");
    String owner = "zeppelin.notebook.default.owner.username=admin";
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING)
            .up(dir, 1, "--module", "1:" + released, "--shiro", shiro.toString(), "--set", owner)) {
      RealCluster ann = cluster.as(1, "ann", "spring");
      String repeated = RestoreCrash.note(ann, "repeated");
      String withoutBackup = RestoreCrash.note(ann, "without a backup");
      List<String> notes = List.of(repeated, withoutBackup);
      Path backup = ClosedFolder.at(folder.getRoot().toPath().resolve("backup"));
      ann.post(1, "/cluster/backup", Map.of("directory", backup.toString()));
      RestoreCrash crash = new RestoreCrash(cluster, dir);
      for (String note : notes) {
        crash.purge(cluster.as(1, "ann", "spring"), note);
        crash.duringRestore(released, backup, note);
      }

      cluster.close();
      cluster.up(1, "--shiro", shiro.toString(), "--set", owner);
      ann = cluster.as(1, "ann", "spring");
      ann.awaitHealth(1, WARNING + " of 2 notes");
      assertHas(ann.findings(1), repeated, withoutBackup);
      assertClosed(cluster.as(1, "bob", "autumn"), notes);

      String jar = System.getProperty("cluster.jar");
      Map<String, String> access = Printed.access(dir, ann.url(1), "ann:spring");
      new Printed(jar, access, "restore", backup, "--only", repeated).exits(0);
      new Printed(jar, access, "removed", "--restore", withoutBackup).exits(0);
      ann.awaitHealth(1, "locked");
      assertLacks(ann.findings(1), WARNING);
      assertClosed(cluster.as(1, "bob", "autumn"), notes);

      cluster.script("stop", "1");
      Path files = Files.createDirectories(dir.resolve("n1/raft/before-cluster"));
      Files.copy(backup.resolve("conf/notebook-authorization.json"), files.resolve("unlock.json"));
      cluster.script("start", "1");
      RealCluster bob = cluster.as(1, "bob", "autumn");
      bob.await("the notes", () -> bob.notePaths(1).keySet(), ids -> ids.containsAll(notes));
      assertHas(bob.raw(1, "/notebook/" + withoutBackup), "%md for all");
      assertHas(bob.raw(1, "/notebook/" + repeated), "for all " + (RestoreCrash.REVISIONS - 1));
      try (Browser page = Browser.connect(bob, 1)) {
        JsonObject list = page.ask(HISTORY, Map.of("noteId", repeated), HISTORY);
        assertEquals(
            RestoreCrash.REVISIONS,
            RealCluster.objects(list.get("revisionList")).stream()
                .filter(revision -> revision.get("message").getAsString().matches("r\\d+"))
                .count());
      }
    }
  }

  private static void assertClosed(RealCluster user, List<String> notes) throws Exception {
    for (String note : notes) {
      assertLacks(user.raw(1, "/cluster/removed") + user.notePaths(1), note);
      assertLacks(user.call(1, "GET", "/notebook/" + note, null).body(), "for all");
    }
  }
}
