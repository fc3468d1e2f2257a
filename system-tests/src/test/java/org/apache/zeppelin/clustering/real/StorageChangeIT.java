// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * The backup of a shared directory, and the change from files to own storage. {@link SharedS3IT}
 * has both with S3.
 */
public class StorageChangeIT {

  private static final String ODD_ID = "2A94M5J1Z (1)";
  private static final String LARGE_ID = "2LARGE001";
  private static final String SMALL_ID = "2SMALL001";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void theChangeWaitsForADamagedFileAndKeepsAllThatIsKnown() throws Exception {
    Path dir = folder.newFolder().toPath();
    Path shiro = dir.resolve("shiro.ini");
    Logins.writeShared(shiro);
    String[] options = {
      "--shared-storage", "--shiro", shiro.toString(), "--set", "zeppelin.notebook.cron.enable=true"
    };
    try (RealCluster cluster = Launcher.with(Unusual.NO_WARMING).up(dir, 1, options)) {
      restoreBackup(cluster, dir);
      RealCluster ann = cluster.as(1, "ann", "spring");
      RealCluster bob = cluster.as(1, "bob", "autumn");
      String damaged = ann.note(1, "damaged", "%sample echo text");
      Path file = dir.resolve("notebook/damaged_" + damaged + ".zpln");
      Files.copy(file, file.resolveSibling("copy_" + ODD_ID + ".zpln"));
      ann.get(1, "/notebook-repositories/reload");
      ann.permit(1, ODD_ID.replace(" ", "%20"), List.of("ann"));
      KnownNote known = new KnownNote(ann, bob);
      try (Browser page = Browser.open(ann, 1, known.id)) {
        Map<String, String> revision = Map.of("noteId", known.id, "commitMessage", "before");
        page.ask("CHECKPOINT_NOTE", revision, "LIST_REVISION_HISTORY");
      }

      cluster.script("stop", "1");
      Files.writeString(file, "{\"paragraphs\": [");
      start(cluster, dir, "shared", "own");
      ann.awaitHealth(1, "/damaged (" + damaged + ")");

      cluster.script("stop", "1");
      start(cluster, dir, "own", "shared");
      cluster.awaitOnline(1);
      known.assertKept();

      cluster.script("stop", "1");
      start(cluster, dir, "shared", "own");
      ann.awaitHealth(1, "/damaged (" + damaged + ")");
      assertEquals(404, ann.call(1, "POST", "/cluster/give-up", Map.of("note", "x")).statusCode());
      Map<String, String> note = Map.of("note", damaged);
      assertEquals(403, bob.call(1, "POST", "/cluster/give-up", note).statusCode());
      ann.post(1, "/cluster/give-up", note);
      cluster.awaitOnline(1);
      known.assertKept();
      assertTrue(Files.exists(file));
      assertTrue(ann.notePaths(1).containsValue("/copy"));
      assertFalse(bob.notePaths(1).containsValue("/copy"));
      try (Browser page = Browser.open(ann, 1, known.id)) {
        page.say("LIST_REVISION_HISTORY", Map.of("noteId", known.id));
        page.awaitHeard("LIST_REVISION_HISTORY", "before");
      }
    }
  }

  /** Half of the default heap, and half of the 200 MB that it just admits. */
  @Test
  public void anImportedNoteThatNearlyExceedsTheHeapHoldsUpNoRequest() throws Exception {
    Path dir = folder.newFolder().toPath();
    String result = "x".repeat(100_000_000);
    writeNote(dir, LARGE_ID, result);
    writeNote(dir, SMALL_ID, "a short result");
    Map<String, String> heap =
        Map.of(
            "ZEPPELIN_MEM", "-Xmx512m",
            "ZEPPELIN_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseG1GC");
    String[] options = {"--set", "zeppelin.jobmanager.enable=true"};
    try (RealCluster cluster = Launcher.with(Unusual.NO_WARMING).up(dir, 1, heap, options)) {
      cluster.awaitText("the import", () -> cluster.log(1), "Import of notes completed");
      // The second request finds the note with an owner.
      for (int request = 0; request < 2; request++) {
        String answer = cluster.call(1, "GET", "/notebook/" + LARGE_ID, null).body();
        assertTrue(
            answer.substring(0, Math.min(answer.length(), 1_000)),
            answer.contains("raise -Xmx") || answer.contains(result));
        assertHas(cluster.get(1, "/notebook/jobmanager/").toString(), SMALL_ID);
        assertHas(cluster.get(1, "/notebook/" + SMALL_ID).toString(), "a short result");
      }
    }
  }

  /** Writes a note into the directory that the first server imports. */
  private static void writeNote(Path dir, String id, String result) throws IOException {
    JsonObject paragraph = LargeNotesCases.text("%md text");
    paragraph.addProperty("id", "paragraph_1");
    paragraph.addProperty("status", "FINISHED");
    Object results =
        Map.of("code", "SUCCESS", "msg", List.of(Map.of("type", "TEXT", "data", result)));
    paragraph.add("results", new Gson().toJsonTree(results));
    JsonObject note = LargeNotesCases.exported(id, List.of(paragraph));
    note.addProperty("id", id);
    note.addProperty("defaultInterpreterGroup", "sample");
    Path notebook = Files.createDirectories(dir.resolve("n1/notebook"));
    Files.writeString(notebook.resolve(id + "_" + id + ".zpln"), note.toString());
  }

  /** Follows the manual for a shared storage whose cluster is lost. */
  private static void restoreBackup(RealCluster cluster, Path dir) throws Exception {
    RealCluster ann = cluster.as(1, "ann", "spring");
    String id = ann.note(1, "private");
    ann.permit(1, id, List.of("ann"));
    ann.sampleSetting("saved", Map.of());
    ann.put(1, "/credential", Map.of("entity", "warehouse", "username", "u", "password", "p"));
    Path backup = dir.resolve("backup");
    ann.post(1, "/cluster/backup", Map.of("directory", backup.toString()));
    cluster.script("stop", "1");

    Files.move(dir.resolve("n1/raft"), dir.resolve("lost"));
    for (String name : List.of("notebook-authorization", "interpreter", "credentials")) {
      String file = "conf/" + name + ".json";
      Files.copy(backup.resolve(file), dir.resolve("n1/" + file), REPLACE_EXISTING);
    }
    cluster.script("start", "1");
    cluster.awaitOnline(1);
    ann = cluster.as(1, "ann", "spring");
    assertEquals("/private", ann.notePaths(1).get(id));
    assertFalse(cluster.as(1, "bob", "autumn").notePaths(1).containsKey(id));
    ann.awaitSetting(1, "saved");
    ann.awaitBody(1, "/credential", "warehouse");
  }

  private static void start(RealCluster cluster, Path dir, String former, String storage)
      throws Exception {
    Path site = dir.resolve("n1/conf/zeppelin-site.xml");
    Files.writeString(
        site, Files.readString(site).replace(">" + former + "<", ">" + storage + "<"));
    cluster.script("start", "1");
  }
}
