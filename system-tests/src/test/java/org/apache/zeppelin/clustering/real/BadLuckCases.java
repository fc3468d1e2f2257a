// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests crashes and restarts of servers, the loss of the majority, and damaged files. */
public class BadLuckCases {

  private static final int SERVERS = 3;
  private static final String SETTING = "sample";
  private static final String MAIN_CLASS =
      "org.apache.zeppelin.interpreter.remote.RemoteInterpreterServer";

  @ClassRule public static final SharedServers SHARED = SharedServers.USUAL;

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

  private void start(int server) throws Exception {
    cluster.script("start", String.valueOf(server));
  }

  /**
   * Returns an empty result if the server cannot create a note because the cluster has no leader.
   */
  private Optional<RealCluster.Outcome> attempt(int server) throws InterruptedException {
    try {
      return Optional.of(cluster.run(server, "%sample pid"));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @Test
  public void anInterpreterProcessIsUsedAgainAfterACrashOfAllServers() throws Exception {
    cluster.run(1, "%sample pid").success();
    JsonObject before = cluster.process(1, SETTING);
    for (int server = 1; server <= SERVERS; server++) {
      kill(server);
    }
    // The script waits only for /api/version, which a server answers without a majority.
    for (int server = 1; server <= SERVERS; server++) {
      start(server);
    }
    cluster.awaitOnline(SERVERS);
    String after =
        cluster
            .await(
                "a run after the restart",
                () -> attempt(2),
                run -> run.filter(r -> r.code.equals("SUCCESS")).isPresent())
            .get()
            .success();
    // No other server was running to take the process over, so its manager takes it back.
    assertEquals(before.get("pid").getAsString(), after);
    assertEquals(before.get("epoch"), cluster.process(3, SETTING).get("epoch"));
    cluster.put(1, "/interpreter/setting/restart/" + SETTING, null);
    assertNotEquals(after, cluster.run(2, "%sample pid").success());
    assertTrue(
        "the new epoch must be higher than the old one",
        cluster.process(3, SETTING).get("epoch").getAsLong() > before.get("epoch").getAsLong());
  }

  @Test
  public void browsersAreNotifiedWhenTheirServerLosesAndRegainsTheCluster() throws Exception {
    String note = cluster.note(1, "cut-off", "%sample echo one");
    String paragraph = cluster.paragraphIds(1, note).get(0);
    Browser browser = Browser.open(cluster, 1, note);
    try {
      cluster.script("pause", "2");
      cluster.script("pause", "3");
      cluster.await(
          "a notice of the lost connection",
          () -> browser.heard("ERROR_INFO"),
          told -> told.stream().anyMatch(t -> t.toString().contains("has lost its connection")));
      int told = browser.heard("ERROR_INFO").size();
      browser.run(paragraph, "%sample echo two");
      cluster.await(
          "an error for the edit", () -> browser.heard("ERROR_INFO"), now -> now.size() > told);
      int shown = browser.heard("NOTE").size();
      cluster.script("resume", "2");
      cluster.script("resume", "3");
      cluster.await(
          "a notice of the restored connection",
          () -> browser.heard("NOTICE"),
          now -> now.toString().contains("connected to the cluster again"));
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
  }

  @Test
  public void anUnregisteredProcessIsStoppedAfterACrashOfItsServer() throws Exception {
    cluster.put(1, "/interpreter/setting/restart/" + SETTING, null);
    cluster.await("no process left", () -> cluster.processes(1), List::isEmpty);
    String note = cluster.note(1, "orphan", "%sample pid");
    String paragraph = cluster.paragraphIds(1, note).get(0);
    cluster.post(1, "/notebook/job/" + note + "/" + paragraph, Map.of());
    long orphan = cluster.await("a new process", this::launched, pids -> !pids.isEmpty()).get(0);
    // It must not register before its server is killed.
    signal("STOP", orphan);
    int server = launchedBy(orphan);
    kill(server);
    signal("CONT", orphan);
    start(server);
    cluster.awaitOnline(SERVERS);
    cluster.await("the end of the orphan", this::launched, pids -> !pids.contains(orphan));
    cluster.await(
        "a successful run",
        () -> cluster.run(server, "%sample pid"),
        run -> run.code.equals("SUCCESS"));
  }

  static void signal(String name, long pid) throws Exception {
    assertEquals(0, new ProcessBuilder("kill", "-" + name, String.valueOf(pid)).start().waitFor());
  }

  /** Returns the pids of the interpreter processes of this cluster. */
  private List<Long> launched() {
    return ProcessHandle.allProcesses()
        .filter(p -> commandLine(p.pid()).contains(MAIN_CLASS))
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

  @Test
  public void aServerWithADamagedLogDoesNotStartAndNamesTheFile() throws Exception {
    cluster.run(1, "%sample pid").success();
    kill(2);
    Path log = newestLog(dir.resolve("n2").resolve("raft"));
    byte[] sound = Files.readAllBytes(log);
    byte[] damaged = sound.clone();
    int middle = lastNonZero(damaged) / 2;
    damaged[middle] ^= 0x55;
    Files.write(log, damaged);
    String said = assertThrows(IOException.class, () -> start(2)).getMessage();
    assertTrue(said, said.contains(log.getFileName().toString()));
    Files.write(log, sound);
    start(2);
    cluster.awaitOnline(SERVERS);
  }

  private static int lastNonZero(byte[] bytes) {
    int last = bytes.length - 1;
    while (bytes[last] == 0) {
      last--;
    }
    return last;
  }

  private static Path newestLog(Path storage) throws IOException {
    try (Stream<Path> files = Files.walk(storage)) {
      return files
          .filter(f -> f.getFileName().toString().startsWith("log_"))
          .max(Comparator.comparing(f -> f.toFile().length()))
          .orElseThrow();
    }
  }
}
