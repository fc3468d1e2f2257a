// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Test;
import org.junit.runners.MethodSorters;

/**
 * Tests a process that hangs, and the loss of a server with its process, of the majority, and of
 * all servers.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class BadLuckCases {

  private static final int SERVERS = 3;
  private static final String SETTING = "sample";
  private static final String MAIN_CLASS =
      "org.apache.zeppelin.interpreter.remote.RemoteInterpreterServer";

  @ClassRule public static final SharedServers SHARED = StoppedServersIT.SHARED;

  private static Path dir;
  private static RealCluster cluster;

  @BeforeClass
  public static void up() {
    cluster = SHARED.cluster();
    dir = SHARED.dir();
  }

  private void kill(int server) throws Exception {
    cluster.script("kill", String.valueOf(server));
  }

  @Test
  public void aReadWaitsForAValueWhoseProcessHangs() throws Exception {
    cluster.sampleSetting("hanging", Map.of());
    cluster.sampleSetting("sound", Map.of());
    long pid = Long.parseLong(cluster.run(1, "%hanging pid").success());
    cluster.run(1, "%hanging share hidden green").success();
    cluster.run(2, "%sound share open blue").success();
    StartedParagraph read;
    signal("STOP", pid);
    try {
      assertEquals("blue", cluster.run(3, "%sample shared open").success());
      int manager = cluster.manager(1, SETTING);
      int before = questionsWithoutAnswer(manager);
      read = new StartedParagraph(cluster, 3, "%sample shared hidden");
      cluster.await(
          "the process has missed a question, or counts as silent",
          () ->
              questionsWithoutAnswer(manager) > before
                  || cluster.processes(manager).toString().contains("\"silent\":true"),
          missed -> missed);
    } finally {
      signal("CONT", pid);
    }
    assertEquals("green", read.awaitEnd("FINISHED"));
    assertEquals("none", cluster.run(3, "%sample shared unknown").success());
    for (String setting : List.of("hanging", "sound")) {
      cluster.delete(1, "/interpreter/setting/" + setting);
    }
  }

  private static int questionsWithoutAnswer(int server) throws IOException {
    return cluster.log(server).split("Shared values left out", -1).length - 1;
  }

  @Test
  public void serversCrashOneAfterTheOtherAndReturn() throws Exception {
    cluster.sampleSetting("orphan", Map.of());
    int first = killAManagerWithItsProcess();
    int asked = first % SERVERS + 1;
    String pid = cluster.run(asked, "%sample pid").success();
    long epoch = epoch(asked);
    Map<Integer, String> notes = new HashMap<>();
    for (int server : GuardedServers.others(first)) {
      notes.put(server, cluster.note(server, "of-" + server, "%orphan pid"));
    }

    cluster.start(asked, notes.get(asked), cluster.paragraphIds(asked, notes.get(asked)).get(0));
    long orphan = cluster.await("a new process", this::launched, pids -> !pids.isEmpty()).get(0);
    // It must not register before its server is killed.
    signal("STOP", orphan);
    int second = launchedBy(orphan);
    int last = second == asked ? asked % SERVERS + 1 : asked;
    String paragraph = cluster.paragraph(last, notes.get(last), "%sample pid");
    cluster.get(last, "/cluster/status");
    kill(second);
    signal("CONT", orphan);

    assertExplainsItsMinority(last, notes.get(last), paragraph);
    kill(last);

    // The script waits only for /api/version, which a server answers without a majority.
    for (int server : List.of(last, second, first)) {
      cluster.script("start", String.valueOf(server));
    }
    cluster.awaitOnline(SERVERS);
    assertEquals(pid, awaitRun(first, "%sample pid"));
    assertEquals(epoch, epoch(first));
    cluster.await("the end of the orphan", this::launched, pids -> !pids.contains(orphan));
    awaitRun(second, "%orphan pid");

    cluster.put(1, "/interpreter/setting/restart/" + SETTING, null);
    assertNotEquals(pid, cluster.run(2, "%sample pid").success());
    assertTrue("the new epoch must be higher than the old one", epoch(3) > epoch);
  }

  /** Returns that server. Its own run and that of another owner must fail, and name it. */
  private int killAManagerWithItsProcess() throws Exception {
    long pid = Long.parseLong(cluster.run(1, "%sample pid").success());
    int manager = cluster.manager(1, SETTING);
    int other = manager % SERVERS + 1;
    Map<String, String> paragraphs = new HashMap<>();
    for (int owner : List.of(other, manager)) {
      String note = cluster.note(owner, "endless-" + owner);
      paragraphs.put(note, cluster.paragraph(owner, note, "%sample stream 6000 100"));
      cluster.start(owner, note, paragraphs.get(note));
      cluster.awaitStatus(owner, note, paragraphs.get(note), "RUNNING");
      // An edit saves the note, with this status.
      cluster.paragraph(owner, note, "%sample");
    }

    cluster.script("pause", String.valueOf(manager));
    ProcessHandle.of(pid).orElseThrow().destroyForcibly();
    kill(manager);

    for (Map.Entry<String, String> run : paragraphs.entrySet()) {
      String said =
          cluster
              .awaitStatus(other, run.getKey(), run.getValue(), "ERROR")
              .get("results")
              .toString();
      assertTrue(
          said, said.contains(cluster.id(manager)) && said.contains("Run the paragraph again"));
    }
    return manager;
  }

  private static void assertExplainsItsMinority(int server, String note, String paragraph)
      throws Exception {
    List<String> refusals =
        List.of(
            assertThrows(IOException.class, () -> cluster.note(server, "nowhere")).getMessage(),
            cluster.await(
                "an error for the note",
                () -> cluster.raw(server, "/notebook/" + note),
                answer -> answer.startsWith("503")),
            cluster.refused(server, "/notebook/run/" + note + "/" + paragraph, Map.of()));
    for (int missing : GuardedServers.others(server)) {
      refusals.forEach(refusal -> assertTrue(refusal, refusal.contains(cluster.id(missing))));
    }
    cluster.awaitHealth(server, "\"level\":\"error\"");
    JsonObject status = cluster.get(server, "/cluster/status").getAsJsonObject();
    assertFalse(status.get("majority").getAsBoolean());
    assertEquals(SERVERS, status.getAsJsonArray("servers").size());
  }

  private static String awaitRun(int server, String text) throws Exception {
    return cluster
        .await("a run", () -> cluster.run(server, text), run -> run.code.equals("SUCCESS"))
        .success();
  }

  private static long epoch(int asked) throws Exception {
    return cluster.process(asked, SETTING).get("epoch").getAsLong();
  }

  @Test
  public void browsersAreNotifiedWhenTheirServerLosesAndRegainsTheCluster() throws Exception {
    String note = cluster.note(1, "cut-off", "%sample echo one");
    String paragraph = cluster.paragraphIds(1, note).get(0);
    Browser browser = Browser.open(cluster, 1, note);
    try {
      cluster.script("pause", "2");
      cluster.script("pause", "3");
      browser.awaitHeard("ERROR_INFO", "has lost its connection");
      int told = browser.heard("ERROR_INFO").size();
      browser.run(paragraph, "%sample echo two");
      cluster.await(
          "an error for the edit", () -> browser.heard("ERROR_INFO"), now -> now.size() > told);
      int shown = browser.heard("NOTE").size();
      cluster.script("resume", "2");
      cluster.script("resume", "3");
      browser.awaitHeard("NOTICE", "connected to the cluster again");
      cluster.await("a new copy of the note", () -> browser.heard("NOTE"), n -> n.size() > shown);
      List<JsonObject> notes = browser.heard("NOTE");
      assertTrue(
          "the rejected edit must not be in the note",
          notes.get(notes.size() - 1).toString().contains("%sample echo one"));
      cluster.awaitOnline(SERVERS);
      browser.run(paragraph, "%sample echo three");
      browser.awaitStatus(paragraph, "FINISHED");
      assertTrue(cluster.paragraphOf(2, note, paragraph).toString().contains("echo three"));
    } finally {
      browser.close();
      cluster.script("resume", "2");
      cluster.script("resume", "3");
    }
    cluster.awaitOnline(SERVERS);
    cluster.awaitHealth(1, "All is well");
  }

  static void signal(String name, long pid) throws Exception {
    assertEquals(0, new ProcessBuilder("kill", "-" + name, String.valueOf(pid)).start().waitFor());
  }

  /** Returns the pids of the processes of the interpreter "orphan" in this cluster. */
  private List<Long> launched() {
    return ProcessHandle.allProcesses()
        .filter(p -> commandLine(p.pid()).contains(MAIN_CLASS))
        .filter(p -> commandLine(p.pid()).contains("orphan-shared_process"))
        .filter(p -> commandLine(p.pid()).contains("-Dzeppelin.cluster.dev=" + dir))
        .map(ProcessHandle::pid)
        .collect(Collectors.toList());
  }

  private static String commandLine(long pid) {
    try {
      return Files.readString(Path.of("/proc", String.valueOf(pid), "cmdline"));
    } catch (IOException e) {
      return "";
    }
  }

  private int launchedBy(long pid) throws Exception {
    String environment = Files.readString(Path.of("/proc", String.valueOf(pid), "environ"));
    for (int server = 1; server <= SERVERS; server++) {
      if (environment.contains("ZEPPELIN_CLUSTER_LAUNCHED_BY=" + cluster.id(server) + "\0")) {
        return server;
      }
    }
    throw new AssertionError("No server of this cluster launched pid " + pid);
  }
}
