// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/**
 * Tests what follows on three real servers when their interpreter process crashes or is stopped.
 */
public class StoppedProcessCases {

  private static final int SERVERS = 3;
  private static final String SETTING = "sample";

  @ClassRule public static final SharedServers SHARED = UnequalServers.THREE;

  private static RealCluster cluster;
  private static Path dir;

  @BeforeClass
  public static void up() {
    cluster = SHARED.cluster();
    dir = SHARED.dir();
  }

  @Before
  public void withoutProcesses() throws Exception {
    cluster.put(1, "/interpreter/setting/restart/" + SETTING, null);
    cluster.await("no process left", () -> cluster.processes(2), List::isEmpty);
  }

  @Test
  public void theNextErrorOfEachNoteSaysWhenAndWhyTheProcessHasEnded() throws Exception {
    List<String> notes = List.of(cluster.note(1, "told/1"), cluster.note(2, "told/2"));
    for (String note : notes) {
      echo(note).success();
    }

    cluster.put(3, "/interpreter/setting/restart/" + SETTING, null);
    assertToldOnce(notes, "restarted");

    cluster.changeProperty(3, SETTING, "changed", "yes");
    assertToldOnce(notes, "setting was changed");

    JsonObject killed = cluster.process(1, SETTING);
    ProcessHandle.of(killed.get("pid").getAsLong()).orElseThrow().destroyForcibly();
    assertToldOnce(notes, "crashed|killed|unexpectedly");
    JsonObject next = cluster.process(2, SETTING);
    assertTrue(next.get("epoch").getAsLong() > killed.get("epoch").getAsLong());
    for (int server = 1; server <= SERVERS; server++) {
      assertEquals(next.get("pid").getAsString(), cluster.run(server, "%sample pid").success());
    }
  }

  @Test
  public void aCancelAfterTheEndOfAParagraphAndOfItsProcessChangesNothing() throws Exception {
    // At least two of these servers do not manage the process.
    List<String> notes = new ArrayList<>();
    for (int server = 1; server <= SERVERS; server++) {
      String note = cluster.note(server, "cancelled late/" + server, "%sample echo done");
      cluster.run(server, note, cluster.paragraphIds(server, note).get(0)).success();
      notes.add(note);
    }
    long pid = cluster.process(1, SETTING).get("pid").getAsLong();
    ProcessHandle.of(pid).orElseThrow().destroyForcibly();
    cluster.await("no process left", () -> cluster.processes(2), List::isEmpty);

    for (String note : notes) {
      String id = cluster.paragraphIds(1, note).get(0);
      cluster.delete(1, "/notebook/job/" + note + "/" + id);
      assertEquals("FINISHED", cluster.statusOf(1, note, id));
    }
    assertEquals(List.of(), cluster.processes(2));
  }

  /** A run whose second step waits in another process. The third one leaves a file. */
  private static final class PausedRun {
    final String note;
    private final Path files;

    PausedRun(int owner, String name) throws Exception {
      files = Files.createDirectory(dir.resolve(name));
      note =
          cluster.note(
              owner,
              name,
              "%own set rate 7",
              "%sample append " + files.resolve("waits") + " yes\nwait " + files.resolve("go"),
              "%own append " + files.resolve("ran") + " yes");
      cluster.post(owner, "/notebook/job/" + note, null);
      cluster.await("the second step", () -> files.resolve("waits"), Files::exists);
    }

    String end(String outcome) throws Exception {
      Files.createFile(files.resolve("go"));
      JsonObject last =
          cluster
              .await(
                  "the end of the run",
                  () -> cluster.get(1, "/cluster/runs/" + note).getAsJsonObject(),
                  runs -> runs.has("last"))
              .getAsJsonObject("last");
      assertEquals(last.toString(), outcome, last.get("outcome").getAsString());
      assertEquals(outcome.equals("succeeded"), Files.exists(files.resolve("ran")));
      return last.toString();
    }

    void assertFails(String cause) throws Exception {
      String record = end("failed");
      JsonObject third = cluster.paragraphOf(2, note, cluster.paragraphIds(2, note).get(2));
      for (String text : List.of(record, third.toString())) {
        assertTrue(text, text.matches(".*variables of earlier paragraphs.*(" + cause + ").*"));
      }
    }
  }

  @Test
  public void aRunFailsWithTheCauseIfItsVariablesEndBetweenItsSteps() throws Exception {
    cluster.sampleSetting("own", Map.of());
    try {
      endVariablesInEachWay();
    } finally {
      // The refused step has started a process, and the next test waits until there is none.
      cluster.delete(1, "/interpreter/setting/own");
    }
  }

  private static void endVariablesInEachWay() throws Exception {
    cluster.changeOption(SERVERS, "own", option -> option.addProperty("perNote", "scoped"));
    PausedRun spared = new PausedRun(1, "spared");
    PausedRun restarted = new PausedRun(2, "restarted");
    PausedRun childless = new PausedRun(3, "childless");
    PausedRun killed = new PausedRun(1, "killed");
    long pid = cluster.process(1, "own").get("pid").getAsLong();

    cluster.put(3, "/interpreter/setting/restart/own", Map.of("noteId", restarted.note));
    restarted.assertFails("session was restarted");

    Path exit = dir.resolve("exit-of-child");
    cluster
        .runIn(
            3, childless.note, "%own child until [ -e " + exit + " ]; do sleep 0.1; done; exit 3")
        .success();
    Files.createFile(exit);
    cluster.awaitText(
        "a new child", () -> cluster.runIn(3, childless.note, "%own pid"), "starts a new one");
    childless.assertFails("The Python process");
    spared.end("succeeded");

    ProcessHandle.of(pid).orElseThrow().destroyForcibly();
    killed.assertFails("ended at .*(crashed|killed|unexpectedly)");
  }

  private static RealCluster.Outcome echo(String note) throws Exception {
    return cluster.runIn(3, note, "%sample echo hi");
  }

  private static void assertToldOnce(List<String> notes, String cause) throws Exception {
    cluster.awaitOnEach(SERVERS, "the process is removed", cluster::processes, List::isEmpty);
    for (String note : notes) {
      assertEquals("hi", echo(note).success());
      String failing = cluster.paragraph(3, note, "%sample get missing");
      RealCluster.Outcome first = cluster.run(3, note, failing);
      assertTrue(
          first.toString(),
          first.afresh.matches(".* ended at [0-9-]{10} [0-9:]{8} \\S+: .*(" + cause + ").*"));
      assertEquals("", cluster.run(3, note, failing).afresh);
    }
  }

  @Test
  public void restartOnAnyServerStopsTheProcessForAllAndAPageGetsTheReason() throws Exception {
    String note = cluster.note(1, "told/page");
    echo(note).success();
    String before = cluster.run(1, "%sample pid").success();
    cluster.run(2, "%sample pid").success();
    int manager = cluster.numberOf(1, cluster.process(1, SETTING).get("server").getAsString());
    int other = 1 + manager % SERVERS;
    cluster.put(other, "/interpreter/setting/restart/" + SETTING, null);
    String after = cluster.run(2, "%sample pid").success();
    assertNotEquals(before, after);
    try (Browser page = Browser.open(cluster, 2, note)) {
      assertEquals("hi", echo(note).success());
      page.awaitHeard("NOTICE", "was restarted");
    }
    assertEquals(after, cluster.run(1, "%sample pid").success());
    assertEquals(1, SHARED.liveProcesses("sample-shared_process"));
  }

  /**
   * A run that begins while its process is being stopped waits for the next process. A restart
   * aborts other unfinished runs, as on a plain Zeppelin, or they fail and ask for a new run.
   */
  @Test
  public void noRunDuringARestartIsExecutedTwice() throws Exception {
    Path file = dir.resolve("executed");
    List<String> notes = new ArrayList<>();
    for (int server = 1; server <= SERVERS; server++) {
      notes.add(cluster.note(server, "restart-" + server));
      cluster.run(server, "%sample pid").success();
    }
    Set<String> finished = new TreeSet<>();
    ExecutorService threads = Executors.newFixedThreadPool(SERVERS + 1);
    try {
      for (int round = 0; round < SERVERS; round++) {
        JsonElement epoch = cluster.process(1, SETTING).get("epoch");
        String path = "/interpreter/setting/restart/" + SETTING;
        int asked = 1 + round;
        Future<?> restart = threads.submit(() -> cluster.put(asked, path, null));
        List<Callable<List<String>>> users = new ArrayList<>();
        for (String note : notes) {
          int server = 1 + users.size();
          users.add(() -> appendUntil(restart, file, server, note));
        }
        for (Future<List<String>> lines : threads.invokeAll(users)) {
          finished.addAll(lines.get());
        }
        restart.get();
        assertNotEquals(epoch, cluster.process(1, SETTING).get("epoch"));
      }
    } finally {
      threads.shutdownNow();
    }
    List<String> executed = Files.readAllLines(file);
    Set<String> lines = new TreeSet<>(executed);
    assertEquals("runs that were executed twice", lines.size(), executed.size());
    assertTrue("finished " + finished + " executed " + lines, lines.containsAll(finished));
  }

  /**
   * Runs paragraphs until one has begun after the restart. Each appends a line to the file.
   *
   * @return the lines of the finished runs
   */
  private static List<String> appendUntil(Future<?> restart, Path file, int server, String note)
      throws Exception {
    List<String> lines = new ArrayList<>();
    boolean last;
    do {
      last = restart.isDone();
      String line = server + "-" + System.nanoTime();
      String text = "%sample append " + file + " " + line + "\necho " + line;
      String id = cluster.paragraph(server, note, text);
      cluster.start(server, note, id);
      cluster.awaitStatus(server, note, id, "FINISHED|ERROR|ABORT");
      // Zeppelin writes the result before the status, without a lock. The run can end in between.
      JsonObject run = cluster.paragraphOf(server, note, id);
      String status = run.get("status").getAsString();
      if (!last && status.equals("ERROR")) {
        // Sent in the moment in which the process ended.
        assertTrue(run.toString(), run.toString().contains("Run the paragraph again"));
      } else if (last || status.equals("FINISHED")) {
        assertEquals(run.toString(), "FINISHED", status);
        assertTrue(run.toString(), String.valueOf(run.get("results")).contains(line));
        lines.add(line);
      }
    } while (!last);
    return lines;
  }
}
