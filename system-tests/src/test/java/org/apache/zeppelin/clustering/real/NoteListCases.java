// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests that all servers have the same list of notes. */
public class NoteListCases {

  private static final int SERVERS = 3;

  @ClassRule public static final SharedServers SHARED = SharedServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  private void awaitList(Predicate<Map<String, String>> fits) throws Exception {
    cluster.awaitOnEach(SERVERS, "the list", cluster::notePaths, fits);
    Map<String, String> first = cluster.notePaths(1);
    for (int server = 2; server <= SERVERS; server++) {
      assertEquals("on server " + server, first, cluster.notePaths(server));
    }
  }

  @Test
  public void changesThroughAnyServerAppearInAllLists() throws Exception {
    String note = cluster.note(1, "one");
    awaitList(paths -> "/one".equals(paths.get(note)));
    cluster.put(2, "/notebook/" + note + "/rename", Map.of("name", "folder/two"));
    awaitList(paths -> "/folder/two".equals(paths.get(note)));
    String clone = cluster.post(3, "/notebook/" + note, Map.of("name", "three")).getAsString();
    awaitList(paths -> paths.containsKey(clone));
    cluster.delete(1, "/notebook/" + note);
    awaitList(paths -> !paths.containsKey(note));
    cluster.delete(2, "/notebook/" + clone);
    awaitList(paths -> !paths.containsKey(clone));
  }

  /** Zeppelin would send the pages of all other notes no more output. */
  @Test
  public void theRemovalOfAFolderConcernsOnlyItsNotes() throws Exception {
    String open = cluster.note(1, "stays-open");
    String paragraph = cluster.paragraph(1, open, "%sample echo");
    String removed = cluster.note(1, "tidied/note");
    awaitList(paths -> paths.containsKey(removed));
    try (Browser browser = Browser.open(cluster, 1, open)) {
      browser.say("REMOVE_FOLDER", Map.of("id", "tidied"));
      awaitList(paths -> !paths.containsKey(removed));
      browser.run(paragraph, "%sample echo seen");
      browser.awaitStatus(paragraph, "FINISHED");
    }
    cluster.delete(1, "/notebook/" + open);
  }

  /** The run saves the copy of the note with which it began. */
  @Test
  public void aRunAndLaterEditsOutlastReloadsOfTheListAndTheNote() throws Exception {
    String note = cluster.note(1, "reloaded");
    Path end = SHARED.dir().resolve("end-" + note);
    String text = "%sample wait " + end;
    String running = cluster.paragraph(1, note, text);
    String edited = cluster.paragraph(1, note, "%sample echo old");
    try (Browser browser = Browser.open(cluster, 1, note)) {
      browser.run(running, text);
      browser.awaitStatus(running, "RUNNING");
      int before = browser.heard("NOTES_INFO").size();
      browser.say("RELOAD_NOTES_FROM_REPO", new JsonObject());
      cluster.await("a new list", () -> browser.heard("NOTES_INFO").size(), now -> now > before);
      cluster.get(2, "/notebook/" + note + "?reload=true");
      String path = "/notebook/" + note + "/paragraph/" + edited;
      cluster.put(2, path, Map.of("text", "%sample echo new"));
      Files.createFile(end);
      browser.awaitStatus(running, "FINISHED");
      String now = cluster.get(3, path).getAsJsonObject().get("text").getAsString();
      assertEquals("%sample echo new", now);
      assertEquals("FINISHED", cluster.statusOf(1, note, running));
    }
    cluster.delete(1, "/notebook/" + note);
  }
}
