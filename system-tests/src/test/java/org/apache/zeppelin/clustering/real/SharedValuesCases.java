// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.After;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/**
 * Tests what interpreter processes share: values of the resource pool, angular variables, and runs
 * of other notes.
 *
 * <p>Interpreter {@code sample} has one process for all notes, {@code apart} has one for each note.
 */
public class SharedValuesCases {

  private static final int SERVERS = 3;
  private static final int READS = 300;
  private static final String SHARED_GROUP = "sample-shared_process";

  @ClassRule public static final StateServers SHARED = StateServers.THREE;

  private static RealCluster cluster;

  /** The number of the killed server, or 0. */
  private int lost;

  @BeforeClass
  public static void up() throws Exception {
    cluster = SHARED.cluster();
    JsonObject apart = cluster.setting(1, "sample").deepCopy();
    apart.addProperty("name", "apart");
    apart.remove("id");
    apart.getAsJsonObject("option").addProperty("perNote", "isolated");
    cluster.post(1, "/interpreter/setting", apart);
    for (int server = 1; server <= SERVERS; server++) {
      cluster.awaitBody(server, "/interpreter/setting", "\"apart\"");
    }
  }

  @After
  public void allServers() throws Exception {
    if (lost > 0) {
      cluster.script("start", String.valueOf(lost));
      lost = 0;
    }
    cluster.awaitOnline(SERVERS);
  }

  private static int managerOf(int asked, String group) throws Exception {
    List<String> managers =
        cluster.processes(asked).stream()
            .filter(p -> p.get("interpreterGroupId").getAsString().endsWith(group))
            .map(p -> p.get("server").getAsString())
            .collect(Collectors.toList());
    assertEquals(group + " in " + cluster.processes(asked), 1, managers.size());
    return cluster.numberOf(asked, managers.get(0));
  }

  private static String runIn(int server, String noteId, String text) throws Exception {
    return cluster.runIn(server, noteId, text).success();
  }

  /** Starts a paragraph that keeps reading a value for some seconds, and returns its id. */
  private static String startReads(int server, String noteId, String name) throws Exception {
    String text = "%apart " + ("shared " + name + "\nsleep 20\n").repeat(READS);
    String paragraph = cluster.paragraph(server, noteId, text);
    cluster.start(server, noteId, paragraph);
    cluster.awaitStatus(server, noteId, paragraph, "RUNNING");
    return paragraph;
  }

  @Test
  public void valuesAndVariablesSurviveTheLossOfTheManager() throws Exception {
    String writer = cluster.note(1, "writer");
    runIn(1, writer, "%apart share colour green\nbind taste sweet");
    String reader = cluster.note(2, "reader");
    String third = cluster.note(3, "third");
    assertEquals("green", runIn(2, reader, "%apart shared colour"));
    assertEquals("green", runIn(3, third, "%apart shared colour"));
    runIn(2, reader, "%apart share shade green");

    lost = managerOf(1, writer);
    int left = lost % SERVERS + 1;
    // The writer loses the server that finds values, and the others the manager of their value.
    Map<String, String> reading =
        Map.of(
            writer, startReads(left, writer, "shade"),
            reader, startReads(left, reader, "colour"),
            third, startReads(left, third, "colour"));
    cluster.script("kill", String.valueOf(lost));
    cluster.await(
        "loss of server " + lost,
        () -> cluster.server(left, lost).get("state").getAsString(),
        state -> !state.equals("ONLINE"));
    for (Map.Entry<String, String> reads : reading.entrySet()) {
      JsonObject ended =
          cluster.await(
              "the end of the reads",
              () -> cluster.paragraphOf(left, reads.getKey(), reads.getValue()),
              paragraph -> paragraph.get("status").getAsString().matches("FINISHED|ERROR"));
      String results = ended.get("results").toString();
      assertEquals(results, READS, results.split("green", -1).length - 1);
    }
    try (Browser browser = Browser.open(cluster, left, writer)) {
      awaitVariable(browser, "taste", "sweet");
      for (String note : List.of(reader, third, writer)) {
        assertEquals("green", runIn(left, note, "%apart shared colour"));
        assertEquals("none", runIn(left, note, "%apart shared unknown"));
      }
      runIn(left, writer, "%apart share colour blue\nbind taste sour");
      assertEquals("blue", runIn(left, reader, "%apart shared colour"));
      assertEquals("sour", runIn(left, writer, "%apart bound taste"));
      awaitVariable(browser, "taste", "sour");
    }
  }

  @Test
  public void variablesAreKeptWhenAnotherServerUsesTheProcess() throws Exception {
    String first = cluster.note(1, "first");
    runIn(1, first, "%sample bind size large");
    for (int server = 2; server <= SERVERS; server++) {
      runIn(server, cluster.note(server, "other-" + server), "%sample echo used");
      assertEquals("large", runIn(1, first, "%sample bound size"));
    }
  }

  private static void awaitVariable(Browser browser, String name, String value)
      throws IOException, InterruptedException {
    cluster.await(
        name + " is " + value,
        () ->
            browser.heard("ANGULAR_OBJECT_UPDATE").stream()
                .map(data -> data.getAsJsonObject("angularObject"))
                .map(object -> object.get("name").getAsString() + "=" + object.get("object"))
                .collect(Collectors.toList()),
        heard -> heard.contains(name + "=\"" + value + "\""));
  }

  @Test
  public void formerOwnerShowsTheNewValueOfAVariable() throws Exception {
    String note = cluster.note(1, "moving");
    runIn(1, note, "%sample bind taste sweet");
    for (int server = 1; server <= 2; server++) {
      int owner = server;
      cluster.awaitText(
          "server " + server + " releases the note",
          () -> cluster.log(owner),
          "Note released note=" + note);
      cluster.await(
          "the note has no owner",
          () -> cluster.get(1, "/cluster/notes").toString(),
          owned -> !owned.contains(note));
      if (server == 1) {
        runIn(2, note, "%sample bind taste sour");
      }
    }
    try (Browser browser = Browser.open(cluster, 1, note)) {
      awaitVariable(browser, "taste", "sour");
    }
  }

  @Test
  public void globalVariableIsShownOnAllServers() throws Exception {
    String binder = cluster.note(1, "binder");
    String[] notes = new String[SERVERS + 1];
    Browser[] browsers = new Browser[SERVERS + 1];
    for (int server = 1; server <= SERVERS; server++) {
      notes[server] = cluster.note(server, "shown-" + server, "%sample echo x");
      browsers[server] = Browser.open(cluster, server, notes[server]);
    }
    runIn(1, binder, "%sample bindall weather sunny");
    for (int server = 1; server <= SERVERS; server++) {
      awaitVariable(browsers[server], "weather", "sunny");
    }
    runIn(1, binder, "%sample bindall weather windy");
    for (int server = 1; server <= SERVERS; server++) {
      awaitVariable(browsers[server], "weather", "windy");
    }
    JsonObject change = new JsonObject();
    change.addProperty("noteId", notes[2]);
    change.addProperty("name", "weather");
    change.addProperty("value", "foggy");
    change.addProperty("interpreterGroupId", SHARED_GROUP);
    browsers[2].say("ANGULAR_OBJECT_UPDATED", change);
    for (int server = 1; server <= SERVERS; server++) {
      if (server != 2) {
        awaitVariable(browsers[server], "weather", "foggy");
      }
      browsers[server].close();
      try (Browser later = Browser.open(cluster, server, notes[server])) {
        awaitVariable(later, "weather", "foggy");
      }
    }
    assertEquals("foggy", runIn(1, binder, "%sample bound weather"));
  }

  @Test
  public void noteWithoutAnOwnerCanBeRunFromAnotherNote() throws Exception {
    String called = cluster.note(2, "called");
    String paragraph = cluster.paragraph(2, called, "%sample echo old");
    cluster.put(
        2, "/notebook/" + called + "/paragraph/" + paragraph, Map.of("text", "%sample echo new"));
    cluster.awaitText(
        "server 2 releases the note", () -> cluster.log(2), "Note released note=" + called);
    runIn(1, cluster.note(1, "caller"), "%sample run " + called);
    for (int server = SERVERS; server > 0; server--) {
      int asked = server;
      cluster.awaitText(
          "the result on server " + server,
          () -> cluster.paragraphOf(asked, called, paragraph),
          "FINISHED",
          "new\\n");
    }
    cluster.await(
        "the note is released again",
        () -> cluster.get(1, "/cluster/notes").toString(),
        owned -> !owned.contains(called));
  }
}
