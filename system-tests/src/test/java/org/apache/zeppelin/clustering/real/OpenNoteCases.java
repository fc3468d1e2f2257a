// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.After;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests a note that is open in browsers on three servers: edits, runs and changes of its owner. */
public class OpenNoteCases {

  private static final int SERVERS = 3;

  @ClassRule public static final SharedServers SHARED = SharedServers.THREE;

  private static RealCluster cluster;

  private final List<Browser> browsers = new ArrayList<>();
  private String note;
  private String paragraph;

  @BeforeClass
  public static void up() {
    cluster = SHARED.cluster();
  }

  @Before
  public void open() throws Exception {
    note = cluster.note(1, "open-" + System.nanoTime());
    paragraph = cluster.paragraph(1, note, "%sample echo start");
    for (int server = 1; server <= SERVERS; server++) {
      browsers.add(Browser.open(cluster, server, note));
    }
  }

  @After
  public void close() {
    browsers.forEach(Browser::close);
  }

  private Browser browser(int server) {
    return browsers.get(server - 1);
  }

  private JsonObject edit(String text) {
    JsonObject data = new JsonObject();
    data.addProperty("id", paragraph);
    data.addProperty("noteId", note);
    data.addProperty("title", "");
    data.addProperty("paragraph", text);
    data.add("params", new JsonObject());
    data.add("config", new JsonObject());
    return data;
  }

  private static List<String> texts(Browser browser) {
    return browser.heard("PARAGRAPH").stream()
        .map(d -> d.getAsJsonObject("paragraph").get("text").getAsString())
        .collect(Collectors.toList());
  }

  private static void awaitText(Browser browser, String text) throws Exception {
    cluster.await(
        "the browser receives the edit",
        () -> List.of(texts(browser), browser.heard("ERROR_INFO")),
        heard -> heard.get(0).contains(text));
  }

  private String text(int server) throws IOException, InterruptedException {
    return cluster.paragraphOf(server, note, paragraph).get("text").getAsString();
  }

  @Test
  public void editsReachAllBrowsersOnce() throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      String text = "%sample echo by " + server;
      browser(server).say("COMMIT_PARAGRAPH", edit(text));
      for (Browser each : browsers) {
        awaitText(each, text);
      }
      for (int asked = 1; asked <= SERVERS; asked++) {
        assertEquals(text, text(asked));
      }
    }
    for (Browser each : browsers) {
      assertEquals(
          List.of("%sample echo by 1", "%sample echo by 2", "%sample echo by 3"), texts(each));
    }
  }

  @Test
  public void newParagraphIsAddedOnceOnEveryServer() throws Exception {
    JsonObject insert = new JsonObject();
    insert.addProperty("index", 1);
    browser(2).say("INSERT_PARAGRAPH", insert);
    for (Browser each : browsers) {
      cluster.await(
          "the new paragraph", () -> each.heard("PARAGRAPH_ADDED"), heard -> !heard.isEmpty());
      assertEquals(1, each.heard("PARAGRAPH_ADDED").size());
    }
    List<String> ids = cluster.paragraphIds(1, note);
    assertEquals(2, ids.size());
    assertEquals(ids, cluster.paragraphIds(2, note));
    assertEquals(ids, cluster.paragraphIds(3, note));
  }

  @Test
  public void outputIsStreamedOnceToEveryBrowser() throws Exception {
    StringBuilder text = new StringBuilder("%sample");
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      text.append("\nsleep 200\necho line ").append(i);
      lines.add("line " + i);
    }
    browser(3).run(paragraph, text.toString());
    for (Browser each : browsers) {
      each.awaitStatus(paragraph, "FINISHED");
      // Zeppelin sends the last output on another thread than the status.
      cluster.await(
          "all lines in the browser",
          () -> String.join("", each.pieces(paragraph)),
          streamed -> lines.stream().allMatch(line -> streamed.contains(line + "\n")));
    }
    for (Browser each : browsers) {
      String streamed = String.join("", each.pieces(paragraph));
      for (String line : lines) {
        assertEquals(streamed, 1, Collections.frequency(List.of(streamed.split("\n")), line));
      }
    }
    List<JsonObject> saved = new ArrayList<>();
    for (int server = 1; server <= SERVERS; server++) {
      saved.add(cluster.paragraphOf(server, note, paragraph));
    }
    assertEquals(saved.get(0), saved.get(1));
    assertEquals(saved.get(0), saved.get(2));
    assertEquals("FINISHED", saved.get(0).get("status").getAsString());
  }

  @Test
  public void restRunReturnsItsResultOnEveryServer() throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      assertEquals("start", cluster.run(server, note, paragraph).success());
    }
  }

  @Test
  public void anotherServerBecomesOwnerWhenTheOwnerIsKilled() throws Exception {
    browser(2).say("COMMIT_PARAGRAPH", edit("%sample echo before"));
    awaitText(browser(3), "%sample echo before");
    int[] before = new int[SERVERS + 1];
    for (int server = 2; server <= SERVERS; server++) {
      before[server] = browser(server).heard("NOTE").size();
    }
    cluster.script("kill", "1");
    try {
      for (int server = 2; server <= SERVERS; server++) {
        Browser each = browser(server);
        int notes = before[server];
        cluster.await("the note is sent again", () -> each.heard("NOTE"), n -> n.size() > notes);
      }
      browser(2).say("COMMIT_PARAGRAPH", edit("%sample echo after"));
      awaitText(browser(3), "%sample echo after");
      assertEquals("%sample echo after", text(3));
    } finally {
      cluster.script("start", "1");
      cluster.awaitOnline(SERVERS);
    }
    assertEquals("%sample echo after", text(1));
  }

  /** The run of the former owner ends after the pause. Its result must not replace later edits. */
  @Test
  public void pausedOwnerCannotOverwriteLaterEdits() throws Exception {
    String slow = cluster.paragraph(1, note, "%sample sleep 12000");
    browser(1).run(slow, "%sample sleep 12000");
    browser(2).awaitStatus(slow, "RUNNING");
    String sleeper = cluster.owner(1, note);
    List<Integer> shown =
        browsers.stream().map(b -> b.heard("NOTE").size()).collect(Collectors.toList());
    cluster.script("pause", "1");
    try {
      browser(2).say("COMMIT_PARAGRAPH", edit("%sample echo lost or said"));
      cluster.await(
          "the user gets an error for the uncertain edit",
          () -> browser(2).heard("ERROR_INFO"),
          errors -> !errors.isEmpty());
      cluster.await(
          "another server becomes the owner",
          () -> cluster.owner(3, note),
          owner -> !owner.isEmpty() && !owner.equals(sleeper));
      for (int server = 2; server <= SERVERS; server++) {
        Browser each = browser(server);
        int before = shown.get(server - 1);
        cluster.await("the note is sent again", () -> each.heard("NOTE"), n -> n.size() > before);
      }
      browser(3).say("COMMIT_PARAGRAPH", edit("%sample echo while it slept"));
      awaitText(browser(2), "%sample echo while it slept");
    } finally {
      cluster.script("resume", "1");
    }
    cluster.awaitOnline(SERVERS);
    // Server 1 tries to save the result of its run after the pause.
    cluster.await(
        "server 1 cannot save its run",
        () -> cluster.log(1),
        log -> log.contains("does not own note " + note));
    cluster.await(
        "server 1 returns the edit of the new owner",
        () -> text(1),
        text -> text.equals("%sample echo while it slept"));
    assertEquals("%sample echo while it slept", text(2));
    browser(1).say("COMMIT_PARAGRAPH", edit("%sample echo again"));
    awaitText(browser(3), "%sample echo again");
  }

  @Test
  public void idleNoteIsReleased() throws Exception {
    String other = cluster.note(2, "idle-" + System.nanoTime());
    Browser looker = Browser.open(cluster, 3, other);
    looker.close();
    cluster.await(
        "server 2 releases the note",
        () -> cluster.log(2),
        log -> log.contains("Note released note=" + other));
    cluster.await(
        "the note has no owner",
        () -> cluster.get(1, "/cluster/notes").toString(),
        owned -> !owned.contains(other));
    Browser.open(cluster, 1, other).close();
    cluster.await(
        "server 1 claims the note",
        () -> cluster.log(1),
        log -> log.contains("Note claimed note=" + other));
  }
}
