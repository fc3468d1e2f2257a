// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** The command line drains and restarts a server while users edit and run notes. */
public class RollingRestartCases {

  private static final int SERVERS = 3;
  private static final String SETTING = "sample";
  private static final long PAUSE_MILLIS = 200;

  @ClassRule public static final SharedServers SHARED = StoppedServersIT.SHARED;

  private static RealCluster cluster;

  @BeforeClass
  public static void up() {
    cluster = SHARED.cluster();
  }

  @Test
  public void noEditOrRunIsLostDuringARollingRestart() throws Exception {
    String pid = cluster.run(1, "%sample pid").success();
    cluster.run(1, "%sample set colour green").success();
    // One server leads, manages the process, owns the note, and has stored values of %conf.
    int busy = cluster.manager(1, SETTING);
    cluster.lead(busy);
    cluster.sampleSetting("unused", Map.of());
    cluster.await("the setting", () -> cluster.setting(busy, "unused"), found -> found != null);
    cluster.run(busy, "%unused.conf\ntarget staging").success();
    String note = cluster.note(busy, "rolling", "%sample echo typed", "%sample pid");

    List<String> added;
    HealthWitness health = new HealthWitness(cluster, SERVERS);
    try (health) {
      added = restart(busy, note, cluster.paragraphIds(busy, note).get(0));
    }

    assertEquals("green", cluster.run(busy, "%sample get colour").success());
    assertEquals(pid, cluster.run(busy, "%sample pid").success());
    assertEquals("staging", cluster.run(busy, "%unused property target").success());
    assertTrue("too few paragraphs were added: " + added.size(), added.size() > 3);
    for (int server = 1; server <= SERVERS; server++) {
      List<String> ids = cluster.paragraphIds(server, note);
      assertEquals("duplicate paragraphs", new TreeSet<>(ids).size(), ids.size());
      assertTrue(ids + " lacks some of " + added, ids.containsAll(added));
      assertEquals(added.size() + 2, ids.size());
    }
  }

  /**
   * Restarts the server while users work on the others. Returns the ids of the added paragraphs.
   */
  private static List<String> restart(int server, String note, String typed) throws Exception {
    int stays = server % SERVERS + 1;
    int other = stays % SERVERS + 1;
    AtomicBoolean working = new AtomicBoolean(true);
    ExecutorService people = Executors.newFixedThreadPool(3);
    try (Browser browser = Browser.open(cluster, stays, note)) {
      Future<List<String>> adding = people.submit(() -> add(other, note, working));
      Future<Integer> running = people.submit(() -> run(stays, working));
      Future<Integer> typing = people.submit(() -> type(browser, typed, working));
      long before = cluster.pid(server);
      String id = cluster.server(stays, server).get("id").getAsString();
      CommandLine.run(cluster, stays, "rolling-restart", id, "--command", restartCommand(server));
      assertNotEquals("process of server " + server, before, cluster.pid(server));
      cluster.awaitOnline(SERVERS);
      working.set(false);
      List<String> added = adding.get(60, TimeUnit.SECONDS);
      assertTrue("too few runs", running.get(60, TimeUnit.SECONDS) > 3);
      int last = typing.get(60, TimeUnit.SECONDS);
      assertEquals(List.of(), browser.heard("ERROR_INFO"));
      cluster.await(
          "the last edit is saved",
          () -> cluster.paragraphOf(other, note, typed).get("text").getAsString(),
          ("%sample echo " + last)::equals);
      return added;
    } finally {
      working.set(false);
      people.shutdownNow();
    }
  }

  private static String restartCommand(int server) {
    String script = System.getProperty("cluster.script") + " %s " + server + " --dir '%s'";
    return String.format(script, "stop", SHARED.dir())
        + " && "
        + String.format(script, "start", SHARED.dir());
  }

  private static List<String> add(int server, String note, AtomicBoolean working) throws Exception {
    List<String> added = new ArrayList<>();
    while (working.get()) {
      added.add(cluster.paragraph(server, note, "%sample echo " + added.size()));
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
    return added;
  }

  private static int run(int server, AtomicBoolean working) throws Exception {
    String note = cluster.note(server, "runs-" + server);
    String paragraph = cluster.paragraph(server, note, "%sample stream 5 40");
    int runs = 0;
    while (working.get()) {
      assertEquals(
          "line 1\nline 2\nline 3\nline 4\nline 5", cluster.run(server, note, paragraph).success());
      runs++;
    }
    return runs;
  }

  /**
   * Edits a paragraph as fast as the browser receives the edits. Returns the number of the last.
   */
  private static int type(Browser browser, String paragraph, AtomicBoolean working)
      throws Exception {
    int typed = 0;
    while (working.get()) {
      typed++;
      String text = "%sample echo " + typed;
      JsonObject commit = new JsonObject();
      commit.addProperty("id", paragraph);
      commit.addProperty("title", "");
      commit.addProperty("paragraph", text);
      commit.add("config", new JsonObject());
      commit.add("params", new JsonObject());
      browser.say("COMMIT_PARAGRAPH", commit);
      cluster.await(
          text,
          () -> browser.heard("PARAGRAPH").stream().anyMatch(data -> shows(data, text)),
          shown -> shown);
    }
    return typed;
  }

  private static boolean shows(JsonObject data, String text) {
    JsonObject paragraph = data.getAsJsonObject("paragraph");
    return paragraph.has("text") && paragraph.get("text").getAsString().equals(text);
  }
}
