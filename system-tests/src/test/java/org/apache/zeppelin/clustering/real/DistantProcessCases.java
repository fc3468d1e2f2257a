// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.junit.After;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Tests interpreter processes that are used by servers on other machines. Each server has its own
 * IP address, so the module treats them as separate machines.
 */
public class DistantProcessCases {

  private static final int SERVERS = 3;
  private static final String SETTING = "sample";
  private static final int LINES = 80;

  @ClassRule public static final SharedServers SHARED = DistantServersIT.SHARED;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private final RealCluster cluster = SHARED.cluster();

  @After
  public void noProcessStays() throws Exception {
    cluster.awaitOnline(SERVERS);
    cluster.put(1, "/interpreter/setting/restart/" + SETTING, null);
    cluster.await("no process left", () -> cluster.processes(1), List::isEmpty);
  }

  private static int not(int... servers) {
    return IntStream.rangeClosed(1, SERVERS)
        .filter(s -> IntStream.of(servers).noneMatch(not -> not == s))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Starts a run that appends a line to the file and then prints for 8 s.
   *
   * @return the ids of the note and the paragraph
   */
  private String[] begin(int server, Path file) throws Exception {
    String text = "%sample append " + file + " begun\nstream " + LINES + " 100";
    String note = cluster.note(server, "distant-" + System.nanoTime(), text);
    String paragraph = cluster.paragraphIds(server, note).get(0);
    cluster.start(server, note, paragraph);
    cluster.await("start of the run", () -> Files.exists(file), begun -> begun);
    return new String[] {note, paragraph};
  }

  private void awaitAllOf(int server, String[] run, Path file) throws Exception {
    JsonObject ended =
        cluster.await(
            "end of the run",
            () -> cluster.paragraphOf(server, run[0], run[1]),
            p -> !List.of("RUNNING", "PENDING", "READY").contains(p.get("status").getAsString()));
    assertEquals(ended.toString(), "FINISHED", ended.get("status").getAsString());
    String printed =
        ended
            .getAsJsonObject("results")
            .getAsJsonArray("msg")
            .get(0)
            .getAsJsonObject()
            .get("data")
            .getAsString();
    assertEquals(
        IntStream.rangeClosed(1, LINES)
            .mapToObj(i -> "line " + i + "\n")
            .collect(Collectors.joining()),
        printed);
    assertEquals("the paragraph must run once", List.of("begun"), Files.readAllLines(file));
  }

  /**
   * Returns the local ports of the connections that exist both before and after a run. This leaves
   * out the short ones with which a server checks whether the process is alive.
   */
  private Set<Integer> lasting(int server, int port) throws Exception {
    Set<Integer> found = Connections.to(cluster.pid(server), port);
    cluster.run(server, "%sample pid").success();
    found.retainAll(Connections.to(cluster.pid(server), port));
    return found;
  }

  @Test
  public void onlyTheServerOnTheSameMachineConnectsToAProcessAndSendsNoTicket() throws Exception {
    cluster.run(1, "%sample pid").success();
    int manager = cluster.manager(1, SETTING);
    int owner = not(manager);
    int port = cluster.process(1, SETTING).get("port").getAsInt();
    Path file = FOLDER.getRoot().toPath().resolve("connections");
    String[] run = begin(owner, file);
    assertFalse("the manager must have a connection", lasting(manager, port).isEmpty());
    assertEquals(Set.of(), lasting(owner, port));
    assertEquals(Set.of(), lasting(not(manager, owner), port));
    awaitAllOf(owner, run, file);
    assertTrue(cluster.log(owner).contains("Call process over TLS"));

    String note = cluster.note(1, "ticket");
    String paragraph = cluster.paragraph(1, note, "%sample ticket");
    try (Browser browser = Browser.open(cluster, 1, note)) {
      browser.run(paragraph, "%sample ticket");
      browser.awaitStatus(paragraph, "FINISHED");
    }
    String said = cluster.paragraphOf(1, note, paragraph).get("results").toString();
    assertTrue(said, said.contains("anonymous has ticket null"));
  }

  @Test
  public void aRunSurvivesACrashOfTheManagerOfItsProcess() throws Exception {
    cluster.run(1, "%sample pid").success();
    int manager = cluster.manager(1, SETTING);
    int owner = not(manager);
    Path file = FOLDER.getRoot().toPath().resolve("killed");
    String[] run = begin(owner, file);
    cluster.script("kill", String.valueOf(manager));
    awaitAllOf(owner, run, file);
    assertTrue(cluster.log(owner).contains("Call process in clear"));
    cluster.script("start", String.valueOf(manager));
  }

  @Test
  public void aRunSurvivesTheStopOfTheDrainedManagerOfItsProcess() throws Exception {
    cluster.run(1, "%sample pid").success();
    int manager = cluster.manager(1, SETTING);
    int owner = not(manager);
    Path file = FOLDER.getRoot().toPath().resolve("drained");
    String[] run = begin(owner, file);
    cluster.script("drain", String.valueOf(manager));
    cluster.script("stop", String.valueOf(manager));
    awaitAllOf(owner, run, file);
    cluster.script("start", String.valueOf(manager));
  }

  /** The process runs on the machine of server 1, but server 2 is its manager. */
  @Test
  public void aManuallyStartedProcessIsCalledThroughTheServerOnItsMachine() throws Exception {
    int port = FreePorts.one();
    JsonObject before = cluster.setting(1, SETTING);
    Process process = ExistingProcessCases.launch(cluster, port, FOLDER.newFolder().toPath());
    try {
      cluster.await("the port of the process", () -> !FreePorts.isFree(port), listens -> listens);
      cluster.changeSetting(1, SETTING, setting -> existing(setting, port));
      JsonElement changed = cluster.setting(1, SETTING).get("option");
      for (int server : new int[] {2, 3}) {
        cluster.await(
            "the setting on server " + server,
            () -> cluster.setting(server, SETTING).get("option"),
            changed::equals);
      }
      for (int server : new int[] {2, 3, 1}) {
        assertEquals("" + process.pid(), cluster.run(server, "%sample pid").success());
      }
      assertEquals(2, cluster.manager(1, SETTING));
      // Zeppelin keeps the connection with which it has initialised the process.
      Set<Integer> first = lasting(2, port);
      assertTrue(first.toString(), first.size() <= 1);
      Path file = FOLDER.getRoot().toPath().resolve("existing");
      String[] run = begin(2, file);
      lasting(2, port);
      assertEquals("two runs at once must not open another connection", first, lasting(2, port));
      assertEquals(Set.of(), lasting(3, port));
      awaitAllOf(2, run, file);
      assertTrue(cluster.log(2).contains("sample-existing_process at 127.0.0.1:" + port));
    } finally {
      cluster.put(1, "/interpreter/setting/" + SETTING, before);
      process.destroyForcibly().waitFor();
    }
  }

  private static void existing(JsonObject setting, int port) {
    JsonObject option = setting.getAsJsonObject("option");
    option.addProperty("isExistingProcess", true);
    option.addProperty("host", "127.0.0.1");
    option.addProperty("port", port);
    ZeppelinClient.setProperty(setting, "zeppelin.cluster.placement.labels", "second");
  }
}
