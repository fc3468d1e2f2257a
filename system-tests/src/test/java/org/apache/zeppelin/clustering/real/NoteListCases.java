// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests that all servers and browsers have the same list of notes. */
public class NoteListCases {

  private static final int SERVERS = 3;

  @ClassRule public static final SharedServers SHARED = SharedServers.THREE;

  private static RealCluster cluster;

  @BeforeClass
  public static void up() {
    cluster = SHARED.cluster();
  }

  /** Returns the paths of all notes, by note id. */
  private static Map<String, String> list(int server) throws IOException, InterruptedException {
    Map<String, String> paths = new TreeMap<>();
    for (JsonElement note : cluster.get(server, "/notebook").getAsJsonArray()) {
      JsonObject info = note.getAsJsonObject();
      paths.put(info.get("id").getAsString(), info.get("path").getAsString());
    }
    return paths;
  }

  private static void awaitList(Predicate<Map<String, String>> fits) throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      cluster.await("the list on server " + server, () -> list(asked), fits);
    }
    Map<String, String> first = list(1);
    for (int server = 2; server <= SERVERS; server++) {
      assertEquals("on server " + server, first, list(server));
    }
  }

  private static void rename(int server, String note, String path) throws Exception {
    cluster.put(server, "/notebook/" + note + "/rename", Map.of("name", path));
  }

  @Test
  public void changesThroughAnyServerAppearInAllLists() throws Exception {
    String note = cluster.note(1, "one");
    awaitList(paths -> "/one".equals(paths.get(note)));
    rename(2, note, "folder/two");
    awaitList(paths -> "/folder/two".equals(paths.get(note)));
    String clone = cluster.post(3, "/notebook/" + note, Map.of("name", "three")).getAsString();
    awaitList(paths -> paths.containsKey(clone));
    cluster.delete(1, "/notebook/" + note);
    awaitList(paths -> !paths.containsKey(note));
    cluster.delete(2, "/notebook/" + clone);
    awaitList(paths -> !paths.containsKey(clone));
  }

  @Test
  public void aNameCanBeUsedOnlyOnceInTheCluster() throws Exception {
    String note = cluster.note(1, "taken");
    for (int server = 1; server <= SERVERS; server++) {
      JsonObject body = new JsonObject();
      body.addProperty("name", "taken");
      body.addProperty("notePath", "/taken");
      String said = cluster.refused(server, "/notebook", body);
      assertEquals(said, true, said.contains("taken"));
    }
    assertEquals(1, list(2).values().stream().filter("/taken"::equals).count());
    cluster.delete(3, "/notebook/" + note);
  }

  @Test
  public void browsersOfOtherServersReceiveTheNewList() throws Exception {
    String open = cluster.note(1, "open");
    try (Browser browser = Browser.open(cluster, 2, open)) {
      int before = browser.heard("NOTES_INFO").size();
      String note = cluster.note(3, "seen");
      cluster.await(
          "the list in the browser",
          () -> browser.heard("NOTES_INFO"),
          lists -> lists.size() > before && lists.get(lists.size() - 1).toString().contains(note));
    }
  }

  /** Zeppelin would send the pages of all other notes no more output. */
  @Test
  public void theRemovalOfAFolderConcernsOnlyItsNotes() throws Exception {
    String open = cluster.note(1, "stays-open");
    String paragraph = cluster.paragraph(1, open, "%sample echo");
    String removed = cluster.note(1, "tidied/note");
    awaitList(paths -> paths.containsKey(removed));
    try (Browser browser = Browser.open(cluster, 1, open)) {
      JsonObject folder = new JsonObject();
      folder.addProperty("id", "tidied");
      browser.say("REMOVE_FOLDER", folder);
      awaitList(paths -> !paths.containsKey(removed));
      browser.run(paragraph, "%sample echo seen");
      browser.awaitStatus(paragraph, "FINISHED");
    }
    cluster.delete(1, "/notebook/" + open);
  }

  @Test
  public void aRunContinuesWhenAUserReloadsTheList() throws Exception {
    String note = cluster.note(1, "running");
    String text = "%sample sleep 5000";
    String paragraph = cluster.paragraph(1, note, text);
    try (Browser browser = Browser.open(cluster, 1, note)) {
      browser.run(paragraph, text);
      browser.awaitStatus(paragraph, "RUNNING");
      int before = browser.heard("NOTES_INFO").size();
      browser.say("RELOAD_NOTES_FROM_REPO", new JsonObject());
      cluster.await("a new list", () -> browser.heard("NOTES_INFO").size(), now -> now > before);
    }
    String ended =
        cluster.await(
            "the end of the run",
            () ->
                cluster
                    .get(1, "/notebook/" + note + "/paragraph/" + paragraph)
                    .getAsJsonObject()
                    .get("status")
                    .getAsString(),
            status -> !status.equals("RUNNING"));
    assertEquals("FINISHED", ended);
    cluster.delete(1, "/notebook/" + note);
  }

  /** The run saves the copy of the note with which it began. */
  @Test
  public void editsAfterAReloadDuringARunAreKept() throws Exception {
    String note = cluster.note(1, "reloaded");
    Path end = SHARED.dir().resolve("end-" + note);
    String text = "%sample wait " + end;
    String running = cluster.paragraph(1, note, text);
    String edited = cluster.paragraph(1, note, "%sample echo old");
    try (Browser browser = Browser.open(cluster, 1, note)) {
      browser.run(running, text);
      browser.awaitStatus(running, "RUNNING");
      cluster.get(2, "/notebook/" + note + "?reload=true");
      String path = "/notebook/" + note + "/paragraph/" + edited;
      cluster.put(2, path, Map.of("text", "%sample echo new"));
      Files.createFile(end);
      browser.awaitStatus(running, "FINISHED");
      String now = cluster.get(3, path).getAsJsonObject().get("text").getAsString();
      assertEquals("%sample echo new", now);
    }
    cluster.delete(1, "/notebook/" + note);
  }

  @Test
  public void aRestartedServerHasTheCurrentList() throws Exception {
    String before = cluster.note(1, "before");
    awaitList(paths -> paths.containsKey(before));
    cluster.script("kill", "3");
    String during = cluster.note(2, "during");
    cluster.delete(1, "/notebook/" + before);
    cluster.script("start", "3");
    cluster.awaitOnline(SERVERS);
    awaitList(paths -> paths.containsKey(during) && !paths.containsKey(before));
  }
}
