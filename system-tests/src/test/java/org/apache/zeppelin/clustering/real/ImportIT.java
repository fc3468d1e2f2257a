// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eclipse.jgit.api.Git;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests the import of a Git storage on a real server, also if another cluster has imported it. */
public class ImportIT {

  private static final int NOT_READY = 500;
  private static final String NOTE = "2FORMER01";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void markedNotesAreImportedWithTheirRevisionsWhenTheMarkerIsDeleted() throws Exception {
    Path dir = folder.newFolder("cluster").toPath();
    Path notebook = Files.createDirectories(dir.resolve("n1").resolve("notebook"));
    writeHistory(notebook, "first", "second");
    Path marker = notebook.resolve("IMPORTED-BY-ZEPPELIN-CLUSTER.txt");
    Files.writeString(marker, "store=another\n");
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING)
            .plan(dir, 1, Map.of())
            .launch(1, "--set", "zeppelin.cluster.notes.storage=auto")) {
      cluster.await(
          "the remedy in the log",
          () -> cluster.log(1).contains("or rename " + marker),
          logged -> logged);
      cluster.awaitReadiness(1, NOT_READY, "The storage of notes is not ready");
      assertEquals("[]", cluster.get(1, "/notebook").toString());
      Path files = folder.newFolder().toPath();
      Files.writeString(files.resolve("early_" + NOTE + ".zpln"), "{\"paragraphs\":[]}");
      String refusal =
          CommandLine.at(dir, 1, 5, "import", files.toString(), "--url", cluster.url(1));
      assertTrue(refusal, refusal.contains("is not complete. Try again later"));

      Files.delete(marker);
      cluster.awaitOnline(1);
      assertTrue(cluster.get(1, "/notebook").toString().contains(NOTE));
      assertEquals(List.of("second: %md second", "first: %md first"), revisions(cluster));
    }
  }

  /** Commits a version of the note for each word, with the word as its text and message. */
  private static void writeHistory(Path notebook, String... words) throws Exception {
    try (Git git = Git.init().setDirectory(notebook.toFile()).call()) {
      for (String word : words) {
        Files.writeString(
            notebook.resolve("former_" + NOTE + ".zpln"),
            String.format(
                "{\"id\":\"%s\",\"name\":\"former\",\"paragraphs\":"
                    + "[{\"id\":\"p\",\"status\":\"READY\",\"text\":\"%%md %s\"}]}",
                NOTE, word));
        git.add().addFilepattern(".").call();
        git.commit().setMessage(word).call();
      }
    }
  }

  /** The message and text of each revision, as a browser receives them. */
  private static List<String> revisions(RealCluster cluster) throws Exception {
    List<String> revisions = new ArrayList<>();
    try (Browser browser = Browser.open(cluster, 1, NOTE)) {
      JsonObject request = new JsonObject();
      request.addProperty("noteId", NOTE);
      JsonObject list = ask(cluster, browser, "LIST_REVISION_HISTORY", request);
      for (JsonElement each : list.getAsJsonArray("revisionList")) {
        JsonObject revision = each.getAsJsonObject();
        request.add("revisionId", revision.get("id"));
        JsonObject note = ask(cluster, browser, "NOTE_REVISION", request).getAsJsonObject("note");
        JsonElement text = note.getAsJsonArray("paragraphs").get(0).getAsJsonObject().get("text");
        revisions.add(revision.get("message").getAsString() + ": " + text.getAsString());
      }
    }
    return revisions;
  }

  private static JsonObject ask(RealCluster cluster, Browser browser, String op, JsonObject request)
      throws Exception {
    int before = browser.heard(op).size();
    browser.say(op, request);
    return cluster.await(op, () -> browser.heard(op), all -> all.size() > before).get(before);
  }
}
