// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Upgrades clusters of release 0.5.0 that share a directory, and imports a large note. {@link
 * S3ChangeIT} has the change with S3.
 */
@SuppressWarnings("try") // The servers start again after close().
public class StorageChangeIT {

  private static final String NO_COPY = "zeppelin.cluster.notes.remote.copy=false";
  private static final String ODD_ID = "2A94M5J1Z (1)";
  private static final String LARGE_ID = "2LARGE001";
  private static final String SMALL_ID = "2SMALL001";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void theChangeWaitsForADamagedFileAndKeepsAllThatIsKnown() throws Exception {
    Path dir = folder.newFolder().toPath();
    Path shiro = dir.resolve("shiro.ini");
    Logins.writeWithStore(shiro);
    Path notes = dir.resolve("files");
    List<String> site =
        List.of(
            "--shiro",
            shiro.toString(),
            "--set",
            "zeppelin.notebook.cron.enable=true",
            "--set",
            "zeppelin.notebook.dir=" + notes);
    try (RealCluster cluster = Launcher.with(Unusual.NO_WARMING).up(dir, 1, released(site))) {
      RealCluster ann = cluster.as(1, "ann", "spring");
      RealCluster bob = cluster.as(1, "bob", "autumn");
      String damaged = ann.note(1, "damaged", "%sample echo text");
      Path file = notes.resolve("damaged_" + damaged + ".zpln");
      Files.copy(file, file.resolveSibling("copy_" + ODD_ID + ".zpln"));
      ann.get(1, "/notebook-repositories/reload");
      ann.permit(1, ODD_ID.replace(" ", "%20"), List.of("ann"));
      String plus = ann.note(1, "C++", "%md before");
      // Zeppelin 0.12.1 turns each plus of a new name into a space.
      Path copy = Path.of(notes + ann.notePaths(1).get(plus) + "_" + plus + ".zpln");
      KnownNote known = new KnownNote(ann, bob);
      try (Browser page = Browser.open(ann, 1, known.id)) {
        Map<String, String> revision = Map.of("noteId", known.id, "commitMessage", "before");
        page.ask("CHECKPOINT_NOTE", revision, "LIST_REVISION_HISTORY");
      }

      cluster.script("stop", "1");
      Files.writeString(file, "{\"paragraphs\": [");
      cluster.close();
      assertHas(refusal(cluster, site), "cannot be undone", Released.OWN_STORAGE);
      assertHas(CommandLine.at(dir, 1, 3, "settings", "--check"), Released.OWN_STORAGE);

      cluster.launch(1, with(site, Released.OWN_STORAGE));
      ann.awaitHealth(1, "/damaged (" + damaged + ")");

      cluster.close();
      cluster.up(1, released(site));
      known.assertKept();

      cluster.close();
      cluster.launch(1, with(site, Released.OWN_STORAGE));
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

      // The directory stays the copy, also without the setting.
      cluster.close();
      cluster.up(1, with(site));
      ann.paragraph(1, plus, "%md after");
      ann.awaitText("the copy", () -> Files.readString(copy), "%md before", "%md after");
    }
  }

  @Test
  public void twoStoragesNeedAChoiceAndThenStayAsTheyAre() throws Exception {
    Path dir = folder.newFolder().toPath();
    Path plugins = folder.newFolder().toPath();
    StoragePlugin.install(plugins, SecondFolder.class);
    List<String> site =
        List.of(
            "--set", "zeppelin.plugins.dir=" + plugins,
            "--set", "zeppelin.notebook.dir=" + dir.resolve("files"),
            "--set",
                "zeppelin.notebook.storage=org.apache.zeppelin.notebook.repo.GitNotebookRepo,"
                    + SecondFolder.class.getName());
    try (RealCluster cluster = Launcher.with(Unusual.NO_WARMING).up(dir, 1, released(site))) {
      String note = cluster.note(1, "plan", "%md before");
      cluster.script("stop", "1");
      cluster.close();
      assertHas(refusal(cluster, site, Released.OWN_STORAGE), "several storages", NO_COPY);

      cluster.up(1, with(site, Released.OWN_STORAGE, NO_COPY));
      cluster.paragraph(1, note, "%md after");
      assertHas(cluster.get(1, "/notebook/" + note).toString(), "%md before", "%md after");
      cluster.script("stop", "1");
      for (String storage : List.of("files", "files" + SecondFolder.SUFFIX)) {
        String text = Files.readString(dir.resolve(storage).resolve("plan_" + note + ".zpln"));
        assertTrue(text, text.contains("%md before") && !text.contains("%md after"));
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

  /** These options with further settings. */
  static String[] with(List<String> options, String... settings) {
    List<String> all = new ArrayList<>(options);
    List.of(settings).forEach(setting -> all.addAll(List.of("--set", setting)));
    return all.toArray(new String[0]);
  }

  /** These options for one server of release 0.5.0, with a shared storage. */
  static String[] released(List<String> options) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(options);
    all.addAll(Released.sharingOn(1));
    return with(all);
  }

  /** Returns the log of a start that fails. */
  static String refusal(RealCluster cluster, List<String> options, String... settings)
      throws IOException {
    int before = cluster.log(1).length();
    assertThrows(IOException.class, () -> cluster.launch(1, with(options, settings)));
    return cluster.log(1).substring(before);
  }
}
