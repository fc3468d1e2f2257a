// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.After;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests that output, progress and information of a running paragraph reach its browsers. */
public class StreamingCases {

  private static final int SERVERS = 3;
  private static final String SETTING = "sample";
  private static final String STREAM = "%sample stream 50 20";
  private static final String LINES =
      IntStream.rangeClosed(1, 50).mapToObj(i -> "line " + i + "\n").collect(Collectors.joining());

  @ClassRule public static final SharedServers SHARED = SharedServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  private final List<Browser> browsers = new ArrayList<>();

  @After
  public void closeBrowsers() {
    browsers.forEach(Browser::close);
  }

  private Browser open(int server, String note) throws Exception {
    Browser browser = Browser.open(cluster, server, note);
    browsers.add(browser);
    return browser;
  }

  /** Starts a process, and returns the number of a server that does not manage it. */
  private int notTheManager() throws Exception {
    cluster.run(1, "%sample pid").success();
    return cluster.manager(1, SETTING) % SERVERS + 1;
  }

  @Test
  public void browserReceivesEachLineOfARunOnceAndInOrder() throws Exception {
    notTheManager();
    List<String> notes = new ArrayList<>();
    List<List<String>> paragraphs = new ArrayList<>();
    for (int server = 1; server <= SERVERS; server++) {
      String note = cluster.note(server, "stream-" + server, STREAM, "%sample echo over");
      notes.add(note);
      paragraphs.add(cluster.paragraphIds(server, note));
      // One page is on the owner of its note.
      open(1, note);
    }
    for (int i = 0; i < SERVERS; i++) {
      browsers.get(i).run(paragraphs.get(i).get(0), STREAM);
    }
    for (int i = 0; i < SERVERS; i++) {
      Browser browser = browsers.get(i);
      String paragraph = paragraphs.get(i).get(0);
      browser.awaitStatus(paragraph, "FINISHED");
      cluster.await(
          "all lines in browser " + (i + 1),
          () -> String.join("", browser.pieces(paragraph)),
          text -> text.length() >= LINES.length());
      // Messages arrive in order. After the output of a later run, none of this run can follow.
      String fence = paragraphs.get(i).get(1);
      browser.run(fence, "%sample echo over");
      browser.awaitStatus(fence, "FINISHED");
      cluster.await(
          "later output", () -> browser.pieces(fence), pieces -> pieces.equals(List.of("over\n")));
      assertEquals(LINES, String.join("", browser.pieces(paragraph)));
      assertTrue("the output was not streamed", browser.pieces(paragraph).size() > 1);
    }
    for (int i = 0; i < SERVERS; i++) {
      for (int server = 1; server <= SERVERS; server++) {
        assertEquals(LINES, savedOutput(server, notes.get(i), paragraphs.get(i).get(0)));
      }
    }
  }

  private String savedOutput(int server, String note, String paragraph) throws Exception {
    JsonObject results = cluster.paragraphOf(server, note, paragraph).getAsJsonObject("results");
    JsonArray messages = ResultMessages.output(results);
    assertEquals(messages.toString(), 1, messages.size());
    return messages.get(0).getAsJsonObject().get("data").getAsString();
  }

  @Test
  public void progressReachesTheBrowser() throws Exception {
    int server = notTheManager();
    String text = "%sample progress 12 300";
    String note = cluster.note(server, "progress", text);
    String paragraph = cluster.paragraphIds(server, note).get(0);
    Browser browser = open(server, note);
    browser.run(paragraph, text);
    browser.awaitStatus(paragraph, "FINISHED");
    // Zeppelin also sends a progress of 0 before and after a run.
    List<Integer> values =
        browser.heard("PROGRESS").stream()
            .filter(d -> d.get("id").getAsString().equals(paragraph))
            .map(d -> d.get("progress").getAsInt())
            .filter(value -> value > 0)
            .collect(Collectors.toList());
    assertTrue("too few values: progress was not streamed", values.stream().distinct().count() > 1);
    assertEquals(values.stream().sorted().collect(Collectors.toList()), values);
  }

  @Test
  public void paragraphInfoReachesTheBrowser() throws Exception {
    int server = notTheManager();
    String text = "%sample info jobUrl http://example.org/job/7";
    String note = cluster.note(server, "info", text);
    String paragraph = cluster.paragraphIds(server, note).get(0);
    Browser browser = open(server, note);
    browser.run(paragraph, text);
    browser.awaitStatus(paragraph, "FINISHED");
    browser.awaitFirst("PARAS_INFO");
    List<JsonObject> infos = browser.heard("PARAS_INFO");
    assertEquals(infos.toString(), 1, infos.size());
    assertEquals(paragraph, infos.get(0).get("id").getAsString());
    JsonObject info = infos.get(0).getAsJsonObject("infos").getAsJsonObject("jobUrl");
    assertTrue(
        infos.toString(), info.get("values").toString().contains("http://example.org/job/7"));
    assertEquals(SETTING, info.get("interpreterSettingId").getAsString());
  }
}
