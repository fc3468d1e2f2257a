// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Tests state that plain Zeppelin keeps on one server: revisions, Helium packages and the folder of
 * notes.
 */
public class SharedStateCases {

  private static final int SERVERS = 3;

  @ClassRule public static final StateServers SHARED = StateServers.THREE;
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final RealCluster cluster = SHARED.cluster();

  private JsonArray commit(Browser browser, String note, String message) throws Exception {
    Map<String, String> data = Map.of("noteId", note, "commitMessage", message);
    JsonObject history = browser.ask("CHECKPOINT_NOTE", data, "LIST_REVISION_HISTORY");
    return history.getAsJsonArray("revisionList");
  }

  private static Path file(String note) throws IOException {
    Path notebook = SHARED.dir().resolve("notebook");
    try (Stream<Path> files = Files.list(notebook)) {
      return files.filter(f -> f.toString().endsWith(note + ".zpln")).findFirst().orElseThrow();
    }
  }

  @Test
  public void readingAnOldRevisionDoesNotChangeOtherNotes() throws Exception {
    String looked = cluster.note(1, "looked-" + System.nanoTime());
    String edited = cluster.note(2, "edited-" + System.nanoTime());
    String first = cluster.paragraph(1, looked, "%md old words");
    String second = cluster.paragraph(2, edited, "%md old words");
    try (Browser one = Browser.open(cluster, 1, looked);
        Browser two = Browser.open(cluster, 2, edited)) {
      JsonArray revisions = commit(one, looked, "first");
      commit(two, edited, "first");
      String revision = revisions.get(0).getAsJsonObject().get("id").getAsString();
      cluster.put(1, "/notebook/" + looked + "/paragraph/" + first, Map.of("text", "%md new"));
      cluster.put(2, "/notebook/" + edited + "/paragraph/" + second, Map.of("text", "%md new"));
      Path file = file(edited);
      cluster.awaitText("the edit", () -> Files.readString(file), "%md new");

      AtomicBoolean done = new AtomicBoolean();
      FutureTask<Integer> readsWithoutTheEdit = new FutureTask<>(() -> read(file, done));
      new Thread(readsWithoutTheEdit).start();
      try {
        for (int look = 1; look <= 10; look++) {
          one.say("NOTE_REVISION", Map.of("noteId", looked, "revisionId", revision));
          int wanted = look;
          cluster.await(
              "revision", () -> one.heard("NOTE_REVISION").size(), count -> count == wanted);
        }
      } finally {
        done.set(true);
      }
      for (JsonObject answer : one.heard("NOTE_REVISION")) {
        assertTrue(answer.toString(), answer.toString().contains("%md old words"));
      }
      assertEquals("reads of the file without the edit", 0, (int) readsWithoutTheEdit.get());
    }
  }

  @Test
  public void serversCanCommitToGitConcurrently() throws Exception {
    List<Browser> browsers = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    List<String> paragraphs = new ArrayList<>();
    try {
      for (int server = 1; server <= SERVERS; server++) {
        notes.add(cluster.note(server, "committed-" + server + "-" + System.nanoTime()));
        paragraphs.add(cluster.paragraph(server, notes.get(server - 1), "%md 0"));
        browsers.add(Browser.open(cluster, server, notes.get(server - 1)));
      }
      for (int round = 1; round <= 5; round++) {
        for (int i = 0; i < SERVERS; i++) {
          String path = "/notebook/" + notes.get(i) + "/paragraph/" + paragraphs.get(i);
          cluster.put(i + 1, path, Map.of("text", "%md " + round));
        }
        for (int i = 0; i < SERVERS; i++) {
          browsers
              .get(i)
              .say("CHECKPOINT_NOTE", Map.of("noteId", notes.get(i), "commitMessage", "" + round));
        }
        int wanted = round;
        for (Browser browser : browsers) {
          cluster.await(
              "revision " + round,
              () ->
                  List.of(
                      browser.heard("LIST_REVISION_HISTORY").size(),
                      browser.heard("ERROR_INFO").size()),
              counts -> counts.get(0) + counts.get(1) == wanted);
          assertEquals(List.of(), browser.heard("ERROR_INFO"));
          List<JsonObject> lists = browser.heard("LIST_REVISION_HISTORY");
          assertEquals(round, lists.get(round - 1).getAsJsonArray("revisionList").size());
        }
      }
    } finally {
      browsers.forEach(Browser::close);
    }
  }

  /** Reads the file again and again. Returns how many times it did not have the edit. */
  private static int read(Path file, AtomicBoolean done) throws IOException {
    int wrong = 0;
    while (!done.get()) {
      try {
        wrong += Files.readString(file).contains("%md new") ? 0 : 1;
      } catch (NoSuchFileException e) {
        wrong++;
      }
    }
    return wrong;
  }

  private List<String> enabled(int server) throws IOException, InterruptedException {
    List<String> names = new ArrayList<>();
    for (JsonElement each : cluster.get(server, "/helium/enabledPackage").getAsJsonArray()) {
      names.add(each.getAsJsonObject().getAsJsonObject("pkg").get("name").getAsString());
    }
    return names.stream().sorted().collect(Collectors.toList());
  }

  private void awaitEnabled(String... names) throws Exception {
    cluster.awaitOnEach(SERVERS, "packages", server -> enabled(server), List.of(names)::equals);
  }

  private void helium(int server, String path, String body) throws Exception {
    HttpResponse<String> answer = cluster.callText(server, "POST", "/helium/" + path, body);
    assertEquals(answer.body(), 200, answer.statusCode());
  }

  @Test
  public void heliumPackagesAreTheSameOnAllServers() throws Exception {
    awaitEnabled();
    helium(1, "enable/clock", "test:clock:1");
    awaitEnabled("clock");
    helium(2, "enable/weather", "test:weather:1");
    awaitEnabled("clock", "weather");
    helium(3, "config/clock/test:clock:1", "{\"zone\":\"UTC\"}");
    helium(3, "disable/weather", "");
    awaitEnabled("clock");
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      cluster.awaitText(
          "Helium configuration on server " + server,
          () -> cluster.raw(asked, "/helium/config"),
          "\"zone\":\"UTC\"");
    }
  }

  @Test
  public void changeOfTheNotebookFolderIsRefused() throws Exception {
    JsonObject repository =
        cluster.get(1, "/notebook-repositories").getAsJsonArray().get(0).getAsJsonObject();
    JsonObject settings = new JsonObject();
    settings.addProperty("Notebook Path", folder.newFolder().toString());
    JsonObject change = new JsonObject();
    change.add("name", repository.get("className"));
    change.add("settings", settings);
    for (int server = 1; server <= SERVERS; server++) {
      HttpResponse<String> answer = cluster.call(server, "PUT", "/notebook-repositories", change);
      assertEquals(answer.body(), 409, answer.statusCode());
      assertTrue(answer.body(), answer.body().contains("zeppelin.notebook.dir"));
      assertEquals(
          repository,
          cluster.get(server, "/notebook-repositories").getAsJsonArray().get(0).getAsJsonObject());
    }
  }

  @Test
  public void aSharedStorageSaysThatItKeepsNoHistory() throws Exception {
    for (String path : List.of("removed", "history/" + cluster.note(1, "without-history"))) {
      String answer = cluster.raw(2, "/cluster/" + path);
      assertTrue(answer, answer.startsWith("409") && answer.contains("shared storage"));
    }
  }
}
