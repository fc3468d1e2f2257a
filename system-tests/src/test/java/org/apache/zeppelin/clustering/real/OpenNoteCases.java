// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests a note that is open in browsers on three servers: edits and changes of its owner. */
public class OpenNoteCases {

  private static final int SERVERS = 3;

  @ClassRule public static final SharedServers SHARED = SharedServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  private final List<Browser> browsers = new ArrayList<>();
  private String note;
  private String paragraph;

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

  private static List<String> texts(Browser browser) {
    return browser.heard("PARAGRAPH").stream()
        .map(d -> d.getAsJsonObject("paragraph").get("text").getAsString())
        .collect(Collectors.toList());
  }

  private void awaitText(Browser browser, String text) throws Exception {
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
      browser(server).commitText(note, paragraph, text);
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
      browser(2).commitText(note, paragraph, "%sample echo lost or said");
      // The user gets an error for the uncertain edit.
      browser(2).awaitFirst("ERROR_INFO");
      cluster.await(
          "another server becomes the owner",
          () -> cluster.owner(3, note),
          owner -> !owner.isEmpty() && !owner.equals(sleeper));
      for (int server = 2; server <= SERVERS; server++) {
        Browser each = browser(server);
        int before = shown.get(server - 1);
        cluster.await("the note is sent again", () -> each.heard("NOTE"), n -> n.size() > before);
      }
      browser(3).commitText(note, paragraph, "%sample echo while it slept");
      awaitText(browser(2), "%sample echo while it slept");
    } finally {
      cluster.script("resume", "1");
    }
    cluster.awaitOnline(SERVERS);
    // Server 1 tries to save the result of its run after the pause.
    cluster.awaitText(
        "server 1 cannot save its run", () -> cluster.log(1), "does not own note " + note);
    cluster.await(
        "server 1 returns the edit of the new owner",
        () -> text(1),
        text -> text.equals("%sample echo while it slept"));
    assertEquals("%sample echo while it slept", text(2));
    browser(1).commitText(note, paragraph, "%sample echo again");
    awaitText(browser(3), "%sample echo again");
  }
}
