// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests notes and results of many megabytes on all servers. */
public class LargeNotesCases {

  private static final int SERVERS = 3;
  private static final int MEGABYTE = 1_000_000;
  private static final int PARAGRAPHS = 300;

  /**
   * Characters in each plot of the note with many paragraphs. Few, because Zeppelin saves the whole
   * note twice for each run.
   */
  private static final int SMALL_PLOT = 1_000;

  @ClassRule public static final SharedServers SHARED = UnequalServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  /**
   * Returns a paragraph in the format of an exported note. Its result is a plot of this many
   * characters.
   */
  private static JsonObject plot(int chars) {
    JsonObject message = new JsonObject();
    message.addProperty("type", "HTML");
    message.addProperty("data", "<div>" + "0123456789".repeat(chars / 10) + "</div>");
    JsonArray messages = new JsonArray();
    messages.add(message);
    JsonObject results = new JsonObject();
    results.addProperty("code", "SUCCESS");
    results.add("msg", messages);
    JsonObject paragraph = text("%sample echo plot");
    paragraph.add("results", results);
    return paragraph;
  }

  static JsonObject text(String text) {
    JsonObject paragraph = new JsonObject();
    paragraph.addProperty("text", text);
    paragraph.add("config", new JsonObject());
    paragraph.add("settings", new JsonObject());
    return paragraph;
  }

  static JsonObject exported(String name, List<JsonObject> paragraphs) {
    JsonArray all = new JsonArray();
    paragraphs.forEach(all::add);
    JsonObject note = new JsonObject();
    rename(note, name);
    note.add("paragraphs", all);
    note.add("config", new JsonObject());
    note.add("info", new JsonObject());
    return note;
  }

  private static void rename(JsonObject note, String name) {
    note.addProperty("name", name);
    note.addProperty("path", "/" + name);
  }

  private String imported(int server, JsonObject note) throws Exception {
    return cluster.post(server, "/notebook/import", note).getAsString();
  }

  private static List<JsonObject> paragraphs(JsonObject note) {
    return ZeppelinClient.objects(note.get("paragraphs"));
  }

  /** Returns the number of characters in all results of the note. */
  private static long resultChars(JsonObject note) {
    long chars = 0;
    for (JsonObject paragraph : paragraphs(note)) {
      if (paragraph.has("results") && paragraph.getAsJsonObject("results").has("msg")) {
        for (JsonElement message : ResultMessages.output(paragraph.getAsJsonObject("results"))) {
          chars += message.getAsJsonObject().get("data").getAsString().length();
        }
      }
    }
    return chars;
  }

  /**
   * Opens the note on each server by websocket and REST. Then edits it through one server, exports
   * it and imports the copy.
   */
  private void use(String noteId, int editor, long chars) throws Exception {
    List<Browser> browsers = new ArrayList<>();
    try {
      for (int server = 1; server <= SERVERS; server++) {
        Browser browser = Browser.open(cluster, server, noteId);
        browsers.add(browser);
        JsonObject shown = browser.heard("NOTE").get(0).getAsJsonObject("note");
        assertEquals("server " + server, chars, resultChars(shown));
        JsonObject read = cluster.get(server, "/notebook/" + noteId).getAsJsonObject();
        assertEquals("server " + server, chars, resultChars(read));
      }
      String last = cluster.paragraphIds(editor, noteId).get(1);
      browsers.get(editor - 1).commitText(noteId, last, "%sample echo by " + editor);
      for (Browser browser : browsers) {
        cluster.await(
            "the edit in each browser",
            () -> browser.heard("PARAGRAPH").toString() + browser.heard("ERROR_INFO"),
            heard -> heard.contains("echo by " + editor));
      }
      String exported = cluster.get(editor, "/notebook/export/" + noteId).getAsString();
      JsonObject note = new Gson().fromJson(exported, JsonObject.class);
      assertEquals(chars, resultChars(note));
      rename(note, "copy-of-" + noteId);
      String copy = imported(editor % SERVERS + 1, note);
      assertEquals(chars, resultChars(cluster.get(editor, "/notebook/" + copy).getAsJsonObject()));
      cluster.delete(editor, "/notebook/" + copy);
    } finally {
      browsers.forEach(Browser::close);
    }
  }

  @Test
  public void aNoteOf36MegabytesCanBeUsedOnEveryServer() throws Exception {
    int chars = 36 * MEGABYTE;
    JsonObject note = exported("plots", List.of(plot(chars), text("%sample echo small")));
    use(imported(3, note), 1, chars + "<div></div>".length());
  }

  @Test
  public void aNoteOf300ParagraphsCanBeUsedOnEveryServer() throws Exception {
    List<JsonObject> paragraphs = new ArrayList<>();
    for (int i = 0; i < PARAGRAPHS; i++) {
      paragraphs.add(plot(SMALL_PLOT));
    }
    String noteId = imported(1, exported("paragraphs", paragraphs));
    use(noteId, 2, (long) PARAGRAPHS * (SMALL_PLOT + "<div></div>".length()));
    List<String> ids = cluster.paragraphIds(3, noteId);
    assertEquals(PARAGRAPHS, ids.size());
    runAllAtOnce(noteId, ids);
  }

  private void runAllAtOnce(String noteId, List<String> ids) throws Exception {
    List<Browser> browsers = new ArrayList<>();
    try {
      for (int server = 1; server <= SERVERS; server++) {
        browsers.add(Browser.open(cluster, server, noteId));
      }
      for (int i = 0; i < PARAGRAPHS; i++) {
        browsers.get(i % SERVERS).run(ids.get(i), "%sample echo run " + i);
      }
      for (int i = 0; i < PARAGRAPHS; i++) {
        browsers.get((i + 1) % SERVERS).awaitStatus(ids.get(i), "FINISHED");
      }
      for (int server = 1; server <= SERVERS; server++) {
        JsonObject note = cluster.get(server, "/notebook/" + noteId).getAsJsonObject();
        for (int i = 0; i < PARAGRAPHS; i++) {
          JsonObject paragraph = paragraphs(note).get(i);
          assertEquals("run " + i, "FINISHED", paragraph.get("status").getAsString());
          String results = paragraph.get("results").toString();
          assertTrue(results, results.contains("run " + i + "\\n"));
        }
      }
    } finally {
      browsers.forEach(Browser::close);
    }
  }

  /** The owner of the note is first the manager of the process, and then another server. */
  @Test
  public void aResultOf17MegabytesIsShownByEveryServer() throws Exception {
    cluster.run(1, "%sample pid").success();
    int manager = cluster.manager(1, "sample");
    showLargeResult(manager);
    showLargeResult(manager % SERVERS + 1);
  }

  private void showLargeResult(int owner) throws Exception {
    String html = "%html <div>" + "0123456789".repeat(17 * MEGABYTE / 10) + "</div>";
    String noteId = cluster.note(owner, "html-" + owner);
    String paragraphId = cluster.paragraph(owner, noteId, "");
    try (Browser browser = Browser.open(cluster, owner % SERVERS + 1, noteId)) {
      browser.run(paragraphId, "%sample echo " + html);
      // In two steps, because each can take 30 s on a busy machine.
      cluster.await(
          "the begin of the run",
          () -> browser.statuses(paragraphId),
          statuses -> statuses.contains("RUNNING") || statuses.contains("FINISHED"));
      browser.awaitStatus(paragraphId, "FINISHED");
    }
    for (int server = 1; server <= SERVERS; server++) {
      JsonObject paragraph = cluster.paragraphOf(server, noteId, paragraphId);
      assertEquals("FINISHED", paragraph.get("status").getAsString());
      assertTrue(paragraph.get("results").toString().length() > 17 * MEGABYTE);
    }
  }
}
