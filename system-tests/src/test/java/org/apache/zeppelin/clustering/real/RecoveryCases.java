// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.After;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests running paragraphs when the owner of the note or the manager of the process is killed. */
public class RecoveryCases {

  private static final int SERVERS = 3;
  private static final String SETTING = "sample";
  private static final int LINES = 120;
  private static final String STREAM = "%sample stream " + LINES + " 100";
  private static final String OUTPUT =
      IntStream.rangeClosed(1, LINES)
          .mapToObj(i -> "line " + i + "\n")
          .collect(Collectors.joining());

  @ClassRule public static final SharedServers SHARED = InterruptedJobsIT.SHARED;

  private static RealCluster cluster;

  private final List<Integer> killed = new ArrayList<>();

  @BeforeClass
  public static void up() {
    cluster = SHARED.cluster();
  }

  @After
  public void allBack() throws Exception {
    for (int server : killed) {
      cluster.script("start", String.valueOf(server));
    }
    cluster.awaitOnline(SERVERS);
    cluster.put(1, "/interpreter/setting/restart/" + SETTING, null);
    cluster.await("no process left", () -> cluster.processes(1), List::isEmpty);
  }

  private void kill(int server) throws Exception {
    killed.add(server);
    cluster.script("kill", String.valueOf(server));
  }

  private static int manager(int asked) throws Exception {
    return cluster.numberOf(asked, cluster.process(asked, SETTING).get("server").getAsString());
  }

  private static int not(int... servers) {
    return IntStream.rangeClosed(1, SERVERS)
        .filter(s -> IntStream.of(servers).noneMatch(not -> not == s))
        .findFirst()
        .orElseThrow();
  }

  /** Starts a paragraph in a new note, without a browser. Returns the ids of note and paragraph. */
  private String[] begin(int server, String text) throws Exception {
    String note = cluster.note(server, "recovery-" + System.nanoTime(), text);
    String paragraph = cluster.paragraphIds(server, note).get(0);
    cluster.post(server, "/notebook/job/" + note + "/" + paragraph, Map.of());
    cluster.await("the run starts", () -> status(server, note, paragraph), "RUNNING"::equals);
    // The next owner continues only a run whose status was saved.
    cluster.await("the saved status", () -> stored(server, note), json -> json.contains("RUNNING"));
    return new String[] {note, paragraph};
  }

  private static String status(int server, String note, String paragraph)
      throws IOException, InterruptedException {
    return cluster.paragraphOf(server, note, paragraph).get("status").getAsString();
  }

  private static String output(int server, String note, String paragraph) throws Exception {
    JsonObject results = cluster.paragraphOf(server, note, paragraph).getAsJsonObject("results");
    JsonArray messages = ResultMessages.output(results);
    assertEquals(messages.toString(), 1, messages.size());
    return messages.get(0).getAsJsonObject().get("data").getAsString();
  }

  private static void awaitEnd(int server, String[] run, String status) throws Exception {
    cluster.await(
        "the run in note " + run[0] + " ends",
        () -> status(server, run[0], run[1]),
        s -> !List.of("RUNNING", "READY", "PENDING").contains(s));
    assertEquals(
        cluster.paragraphOf(server, run[0], run[1]).toString(),
        status,
        status(server, run[0], run[1]));
  }

  private static String stored(int server, String note) throws IOException, InterruptedException {
    try (Stream<Path> files = Files.walk(cluster.storedNotes(server))) {
      Path file =
          files
              .filter(f -> f.getFileName().toString().endsWith("_" + note + ".zpln"))
              .findFirst()
              // In a shared storage, Zeppelin deletes the file before it renames the new one.
              .orElseThrow(() -> new NoSuchFileException(note));
      return Files.readString(file);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  @Test
  public void resultIsStoredWhenTheOwnerThatAlsoManagesTheProcessIsKilled() throws Exception {
    cluster.run(1, "%sample pid").success();
    int manager = manager(1);
    String[] run = begin(manager, STREAM);
    kill(manager);
    // Reads the file, because a request to a server would open the note there.
    cluster.await(
        "the result is stored",
        () -> stored(not(manager), run[0]),
        text -> text.contains("line " + LINES) && text.contains("FINISHED"));
    for (int server = 1; server <= SERVERS; server++) {
      if (server != manager) {
        assertEquals("FINISHED", status(server, run[0], run[1]));
        assertEquals(OUTPUT, output(server, run[0], run[1]));
      }
    }
  }

  @Test
  public void errorNamesTheServerThatWasLostWithTheProcess() throws Exception {
    cluster.run(1, "%sample pid").success();
    int manager = manager(1);
    String id = cluster.process(1, SETTING).get("server").getAsString();
    long pid = cluster.process(1, SETTING).get("pid").getAsLong();
    int owner = not(manager);
    // These runs must not end before the kill.
    String endless = "%sample stream 6000 100";
    String[] ofOther = begin(owner, endless);
    String[] ofDead = begin(manager, endless);
    // Simulates the loss of a host: its server and its processes end together.
    cluster.script("pause", String.valueOf(manager));
    ProcessHandle.of(pid).orElseThrow().destroyForcibly();
    kill(manager);
    for (String[] run : List.of(ofOther, ofDead)) {
      awaitEnd(owner, run, "ERROR");
      String said = output(owner, run[0], run[1]);
      assertTrue(said, said.contains(id) && said.contains("Run the paragraph again"));
    }
    cluster.run(owner, "%sample pid").success();
  }
}
