// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.client.Caller;
import org.apache.zeppelin.clustering.real.NoteOperations.Step;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/**
 * Server 1 handles each operation that changes a note, and is killed. Each operation has its own
 * note, so that a later save cannot hide a missing one.
 */
public class OwnerCrashCases {

  @ClassRule public static final UserServers SHARED = SchedulesIT.SHARED;

  private static final Pattern CALL = Pattern.compile("`([A-Z]+ [^`]+)`");
  private static final Map<String, String> NOTE_IDS = new LinkedHashMap<>();
  private static final Map<String, JsonObject> ACCEPTED = new LinkedHashMap<>();

  private static Path dir;
  private static RealCluster cluster;
  private static String backedUp;
  private static byte[] fromOwner;
  private static byte[] forwarded;
  private static String large;
  private static String interrupted;

  @BeforeClass
  public static void workAndCrash() throws Exception {
    dir = SHARED.dir();
    cluster = SHARED.as("ann", "spring");
    // First, because a backup saves the changes of all notes.
    typeAndBackUp();
    for (List<Step> steps : NoteOperations.TYPING) {
      walk(steps, true);
    }
    String version = cluster.get(1, "/version").getAsJsonObject().get("version").getAsString();
    int release = Integer.parseInt(version.split("\\.", -1)[1]);
    for (List<Step> steps : NoteOperations.OTHERS) {
      if (last(steps).release <= release) {
        walk(steps, false);
      }
    }
    crashDuringALongAnswer();
  }

  @AfterClass
  public static void restart() throws Exception {
    if (interrupted != null) {
      cluster.awaitCode(200, 2, "DELETE", "/notebook/" + large, null);
      cluster.script("start", "1");
    }
  }

  private static void typeAndBackUp() throws Exception {
    NoteOperations note = new NoteOperations(cluster, "backed-up", 1);
    note.take(NoteOperations.PATCH);
    String file = "backed-up_" + note.noteId + ".zpln";
    backedUp = Files.readString(cluster.storedNotes(2).resolve(file));
    note.close();
  }

  private static Step last(List<Step> steps) {
    return steps.get(steps.size() - 1);
  }

  /** Every second operation goes through another server, unless that would own a new note. */
  private static void walk(List<Step> steps, boolean typing) throws Exception {
    Step last = last(steps);
    int number = NOTE_IDS.size();
    NoteOperations note =
        new NoteOperations(cluster, "note-" + number, last.makesNote() ? 1 : 1 + number % 2);
    for (Step step : steps.subList(0, steps.size() - 1)) {
      note.take(step);
    }
    JsonObject before = content(1, note.noteId);
    Set<String> saves = typing ? saves(note.noteId) : Set.of();
    note.take(last);
    String noteId = last.makesNote() ? idOf("/made " + note.noteId) : note.noteId;
    if (typing) {
      // The other operations follow, so the commit of this save precedes the crash.
      cluster.await(
          "a save after " + last.operation, () -> saves(noteId), all -> !saves.containsAll(all));
    }
    JsonObject after = content(1, noteId);
    assertNotEquals(last.operation + " has changed nothing", before, after);
    NOTE_IDS.put(last.operation, noteId);
    ACCEPTED.put(last.operation, after);
    note.close();
  }

  /** The answer is longer than the buffers of a connection, and a large part of the heap. */
  private static void crashDuringALongAnswer() throws Exception {
    large = NoteOperations.imported(cluster, "large", 36, "0123456789".repeat(100_000));
    try (InputStream own = download(1, large);
        InputStream other = download(2, large)) {
      fromOwner = own.readAllBytes();
      forwarded = other.readAllBytes();
    }
    try (InputStream answer = download(2, large)) {
      cluster.script("kill", "1");
      try {
        interrupted = "complete with " + answer.readAllBytes().length + " bytes";
      } catch (IOException e) {
        interrupted = "broken";
      }
    }
  }

  private static InputStream download(int server, String noteId) throws Exception {
    HttpResponse<InputStream> answer =
        new Caller()
            .withHeader("Cookie", "JSESSIONID=" + cluster.sessionId(server))
            .download(cluster.url(server) + "/api/notebook/" + noteId, 180);
    assertEquals(200, answer.statusCode());
    assertEquals("application/json", answer.headers().firstValue("Content-Type").orElseThrow());
    return answer.body();
  }

  private static String idOf(String path) throws Exception {
    for (JsonElement note : cluster.get(1, "/notebook").getAsJsonArray()) {
      if (note.getAsJsonObject().get("path").getAsString().equals(path)) {
        return note.getAsJsonObject().get("id").getAsString();
      }
    }
    throw new AssertionError("There is no note " + path);
  }

  /**
   * The positions of the note's pointers in the log, or its shared files with their times. Unlike a
   * backup, this causes no save.
   */
  private static Set<String> saves(String noteId) throws IOException {
    Set<String> found = new HashSet<>();

    Pattern key = Pattern.compile("content/" + noteId);
    for (Path file : Secrets.filesIn(dir.resolve("n1/raft/raft"))) {
      if (file.getFileName().toString().startsWith("log_")) {
        String log = Files.readString(file, StandardCharsets.ISO_8859_1);
        key.matcher(log).results().forEach(save -> found.add(String.valueOf(save.start())));
      }
    }

    return found;
  }

  private static JsonObject content(int server, String noteId)
      throws IOException, InterruptedException {
    JsonObject content = NoteOperations.content(cluster, server, noteId);
    if (!content.has("removed")) {
      try (Browser browser = Browser.connect(cluster, server)) {
        content.add("revisions", NoteOperations.revisions(cluster, browser, noteId));
      }
    }
    return content;
  }

  @Test
  public void theNextOwnerHasWhatEachOperationHasChanged() throws Exception {
    List<String> lost = new ArrayList<>();
    for (Map.Entry<String, JsonObject> accepted : ACCEPTED.entrySet()) {
      String noteId = NOTE_IDS.get(accepted.getKey());
      JsonObject found = cluster.await("the next owner", () -> content(2, noteId), note -> true);
      if (!found.equals(accepted.getValue())) {
        lost.add(accepted.getKey() + "\n had " + accepted.getValue() + "\n has " + found);
      }
    }
    assertEquals("", String.join("\n", lost));
  }

  @Test
  public void aBackupOnAnotherServerHasTheTypedText() {
    assertTrue(backedUp, backedUp.contains("typed%sample"));
  }

  @Test
  public void aLongAnswerIsTheSameThroughAnotherServer() {
    assertTrue(fromOwner.length > 36_000_000);
    assertArrayEquals(fromOwner, forwarded);
  }

  /** An answer that was complete at the crash would have been buffered. */
  @Test
  public void anAnswerThatTheCrashInterruptsLooksBroken() {
    assertEquals("broken", interrupted);
  }

  /** {@code OperationsPageTest} generates the page from the code and from Zeppelin. */
  @Test
  public void eachOperationOfTheTableThatChangesANoteHasAStep() throws IOException {
    Set<String> changing = new TreeSet<>();
    for (String line : Files.readAllLines(Path.of("..", "docs", "reference", "operations.md"))) {
      String[] cells = line.split("\\|", -1);
      if (cells.length > 6 && cells[1].matches(" [A-Z_]+ .*") && !cells[5].isBlank()) {
        changing.add(cells[1].split(" ", -1)[1]);
      } else if (cells.length == 5 && !cells[3].isBlank()) {
        CALL.matcher(cells[1]).results().forEach(call -> changing.add(call.group(1)));
      }
    }
    assertTrue(changing.toString(), changing.containsAll(Set.of("DEL_NOTE", "DELETE notebook/N")));
    Stream.concat(NoteOperations.TYPING.stream(), NoteOperations.OTHERS.stream())
        .forEach(steps -> changing.remove(last(steps).inTable()));
    assertEquals(Set.of(), changing);
  }
}
