// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Each confirmed start or cancel has its effect, and a paragraph shows what its process has done.
 */
public class JobCases {
  @ClassRule public static final SharedServers SHARED = StoppedServersIT.SHARED;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final RealCluster cluster = SHARED.cluster();
  private Path effects;

  /** Paragraphs wait until this file exists. */
  private Path gate;

  @Before
  public void prepare() throws Exception {
    cluster.awaitOnline(SharedServers.SERVERS);
    effects = folder.newFile().toPath();
    gate = folder.getRoot().toPath().resolve("gate");
  }

  private String append(String setting, String line) {
    return "%" + setting + " append " + effects + " " + line;
  }

  private List<String> awaitEffects(int count) throws Exception {
    return cluster.await(
        count + " effects", () -> Files.readAllLines(effects), all -> all.size() >= count);
  }

  private String first(String note) throws Exception {
    return cluster.paragraphIds(1, note).get(0);
  }

  private String status(String note) throws IOException, InterruptedException {
    return cluster.statusOf(1, note, cluster.paragraphIds(1, note).get(0));
  }

  private void awaitStatus(String note, String status) throws Exception {
    cluster.await(status + " in " + note, () -> status(note), status::equals);
  }

  private void cancel(String note) throws Exception {
    cluster.delete(1, "/notebook/job/" + note + "/" + first(note));
  }

  @Test
  public void neitherAStartNorACancelIsConfirmedAfterAFailedSave() throws Exception {
    String running = cluster.note(1, "unsaved/cancel", "%sample sleep 600000");
    String idle = cluster.note(1, "unsaved/start", "%sample echo hi");
    cluster.run(1, idle, first(idle)).success();
    cluster.start(1, running, first(running));
    awaitStatus(running, "RUNNING");
    String start = "/notebook/job/" + idle + "/" + first(idle);
    String cancel = "/notebook/job/" + running + "/" + first(running);
    List<Long> others = List.of(cluster.pid(2), cluster.pid(3));
    try {
      for (long pid : others) {
        BadLuckCases.signal("STOP", pid);
      }
      FutureTask<Integer> cancelled =
          new FutureTask<>(() -> cluster.call(1, "DELETE", cancel, null).statusCode());
      new Thread(cancelled).start();
      int started = cluster.call(1, "POST", start, null).statusCode();
      assertEquals(List.of(5, 5), List.of(started / 100, cancelled.get() / 100));
    } finally {
      for (long pid : others) {
        BadLuckCases.signal("CONT", pid);
      }
    }
  }

  @Test
  public void allParagraphsThatCodeHasStartedOutliveTheirOwner() throws Exception {
    cluster.sampleSetting("called", Map.of("sample.concurrency", "1"));
    String note = cluster.note(1, "called");
    List<String> lines = new ArrayList<>();
    List<String> calls = new ArrayList<>();
    for (int i = 0; i < 14; i++) {
      lines.add("line" + i);
      String id = cluster.paragraph(1, note, append("called", "line" + i) + "\nwait " + gate);
      calls.add("call " + note + " " + id);
    }
    // The paragraphs of one call follow each other, whatever their interpreters are.
    lines.add("last");
    calls.set(13, calls.get(13) + " " + cluster.paragraph(1, note, append("sample", "last")));
    cluster
        .run(1, note, cluster.paragraph(1, note, "%sample " + String.join("\n", calls)))
        .success();
    awaitEffects(1);

    cluster.script("kill", "1");
    try {
      Files.createFile(gate);
      assertEquals(lines, awaitEffects(lines.size()));
    } finally {
      cluster.script("start", "1");
    }
  }

  @Test
  public void aCancelWhileTheProcessStartsEndsWithOneSentence() throws Exception {
    // The JVM creates the file, and waits until it is deleted.
    String pause =
        " -XX:+UnlockDiagnosticVMOptions -XX:+PauseAtStartup -XX:PauseAtStartupFile=" + gate;
    // By this property, the end of the cluster finds a JVM that still waits.
    String options = RealCluster.FAST_START + " -Dzeppelin.cluster.dev=" + SHARED.dir() + pause;
    cluster.sampleSetting("starting", Map.of("ZEPPELIN_INTP_JAVA_OPTS", options));
    String note = cluster.note(1, "starting", append("starting", "cancelled"));
    cluster.start(1, note, first(note));
    cluster.await("the JVM", () -> Files.exists(gate), paused -> paused);
    assertCancelledBeforeItsCode(note);
  }

  @Test
  public void aCancelWhileTheInterpreterOpensKeepsTheCodeFromRunning() throws Exception {
    cluster.sampleSetting("opening", Map.of("sample.open.gate", Files.createFile(gate).toString()));
    String note = cluster.note(1, "opening", append("opening", "cancelled"));
    cluster.start(1, note, first(note));
    awaitStatus(note, "RUNNING");
    assertCancelledBeforeItsCode(note);
  }

  private void assertCancelledBeforeItsCode(String note) throws Exception {
    cancel(note);
    // Zeppelin's start script can run several JVMs.
    cluster.await(
        "the cancel",
        () -> {
          Files.deleteIfExists(gate);
          return status(note);
        },
        "ABORT"::equals);
    assertEquals(List.of(), Files.readAllLines(effects));
    JsonObject result = cluster.paragraphOf(1, note, first(note)).getAsJsonObject("results");
    assertEquals(
        "The paragraph was not run: it was cancelled before its code began.",
        result.getAsJsonArray("msg").get(0).getAsJsonObject().get("data").getAsString());
  }

  @Test
  public void aParagraphAndItsCloneShowTheirOwnStatus() throws Exception {
    cluster.sampleSetting("cloned", Map.of("sample.concurrency", "1"));
    String ahead = cluster.note(3, "ahead", append("cloned", "ahead") + "\nwait " + gate);
    cluster.start(3, ahead, first(ahead));
    awaitEffects(1);
    String original = cluster.note(1, "original", append("cloned", "0") + "\nsleep 600000");
    JsonElement exported =
        JsonParser.parseString(cluster.get(1, "/notebook/export/" + original).getAsString());
    List<String> notes =
        List.of(
            original, cluster.post(2, "/notebook/import?notePath=clone", exported).getAsString());
    String id = first(original);
    cluster.put(
        2,
        "/notebook/" + notes.get(1) + "/paragraph/" + id,
        Map.of("text", append("cloned", "1") + "\nsleep 600000"));
    for (int i = 0; i < 2; i++) {
      int owner = i + 1;
      cluster.start(owner, notes.get(i), id);
      cluster.awaitText(
          "the job's turn", () -> cluster.log(owner), "Run paragraph [paragraph_id: " + id);
    }
    cluster.run(2, "%sample sleep 500").success();

    Files.createFile(gate);
    int begun = Integer.parseInt(awaitEffects(2).get(1));
    awaitStatus(notes.get(begun), "RUNNING");
    assertEquals("PENDING", status(notes.get(1 - begun)));
    cancel(notes.get(1 - begun));
    cancel(notes.get(begun));
  }

  @Test
  public void anErrorOfTheCodeIsNoLossWhateverItSays() throws Exception {
    String note =
        cluster.note(1, "callee", "%sample throw The run was lost", append("sample", "next"));
    cluster.run(1, "%sample run " + note).success();
    assertEquals(List.of("next"), awaitEffects(1));
  }

  @Test
  public void aRunOfAPageEndsAtItsCancelAlthoughZeppelinHasNoThreadForIt() throws Exception {
    String text = "%sample wait " + gate;
    List<String> notes = new ArrayList<>();
    try (Browser page = Browser.connect(cluster, 1)) {
      // Zeppelin has ten threads.
      for (int i = 0; i < 11; i++) {
        String note = cluster.note(1, "page/" + i, text);
        notes.add(note);
        RunStarts.runAll(page, note, List.of(Map.of("id", first(note), "paragraph", text)));
        cluster.await("the run", () -> runs(note, "running"), all -> all.size() == 1);
      }
      String last = notes.get(10);
      cluster.delete(1, "/notebook/job/" + last);
      cluster.awaitText("its end", () -> runs(last, "history"), "cancelled");
    } finally {
      Files.createFile(gate);
      for (String note : notes) {
        cluster.await("the end of " + note, () -> runs(note, "running"), all -> all.size() == 0);
      }
    }
  }

  private JsonArray runs(String note, String kind) throws IOException, InterruptedException {
    return cluster.get(1, "/cluster/runs/" + note).getAsJsonObject().getAsJsonArray(kind);
  }
}
