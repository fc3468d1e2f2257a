// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.segments.AllChunks;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** What the history must keep, and what a purge must leave on no disk. Bob owns the notes. */
public class KeptHistoryCases {
  @ClassRule public static final SharedServers SHARED = AskedChangesIT.SHARED;

  /** No part occurs twice, so that the search index cannot compress them. */
  private static final String IN_VERSION = "qzj7xk2vw9fy4gb";

  private static final String IN_REMOVED = "wv8pq3zh6jx1kd5";
  private static final String WORK =
      "%sample echo " + "a line of long work, not to be lost. ".repeat(98);

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RealCluster ann;
  private RealCluster bob;

  @Before
  public void logIn() throws Exception {
    ann = SHARED.cluster().as(3, "ann", "spring");
    bob = SHARED.cluster().as(3, "bob", "autumn");
  }

  private List<JsonObject> versions(String note) throws IOException, InterruptedException {
    return RealCluster.objects(
        bob.get(1, "/cluster/history/" + note).getAsJsonObject().get("versions"));
  }

  private void assertNewest(String note, String message, String part) throws Exception {
    List<JsonObject> versions = versions(note);
    assertTrue(
        versions.toString(),
        !versions.isEmpty() && versions.get(0).get("message").getAsString().endsWith(message));
    String shown = shown(note, versions.get(0));
    assertTrue(shown, shown.contains(part));
  }

  private String shown(String note, JsonObject version) throws Exception {
    return shown(bob, note, version);
  }

  private static String shown(RealCluster user, String note, JsonObject version) throws Exception {
    try (Browser page = Browser.connect(user, 3)) {
      Map<String, String> id =
          Map.of("noteId", note, "revisionId", version.get("id").getAsString());
      return page.ask("NOTE_REVISION", id, "NOTE_REVISION").toString();
    }
  }

  @Test
  public void whateverDestroysMuchKeepsAVersionFirst() throws Exception {
    String note = bob.note(2, "kept/replaced", "%sample echo first");
    String id = bob.paragraphIds(2, note).get(0);
    String paragraph = "/notebook/" + note + "/paragraph/" + id;
    try (Browser page = Browser.open(bob, 2, note);
        Browser other = Browser.open(ann, 1, note)) {
      bob.put(2, paragraph, Map.of("text", WORK + "by page"));
      other.commitText(note, id, "x");
      bob.await(
          "the new text",
          () -> bob.paragraphOf(2, note, id).get("text").getAsString(),
          "x"::equals);
      bob.put(2, paragraph, Map.of("text", "x"));
      assertNewest(note, "Before ann replaced text", WORK + "by page");

      bob.put(2, paragraph, Map.of("text", WORK + "by script"));
      ann.put(2, paragraph, Map.of("text", "y"));
      assertNewest(note, "Before ann replaced text", WORK + "by script");

      bob.put(2, paragraph, Map.of("text", WORK + "by keys"));
      int before = versions(note).size();
      String patch = "@@ -1," + (WORK.length() + 7) + " +0,0 @@\n-" + WORK + "by keys\n";
      page.say(
          "PATCH_PARAGRAPH", Map.of("id", id, "noteId", note, "patch", patch.replace("%", "%25")));
      bob.await("a version", () -> versions(note).size(), count -> count > before);
      assertNewest(note, "Before bob replaced text", WORK + "by keys");
    }
  }

  @Test
  public void aRunThatNobodyWatchesKeepsTheResultThatItReplaces() throws Exception {
    String note = bob.note(2, "kept/unwatched", "%sample echo first");
    String id = bob.paragraphIds(2, note).get(0);
    String paragraph = "/notebook/" + note + "/paragraph/" + id;
    bob.put(2, paragraph, Map.of("text", WORK + "printed"));
    bob.run(2, note, id).success();
    bob.put(2, paragraph, Map.of("text", "%sample echo short"));
    // Until now, the newest version has had the result.
    bob.delete(2, "/cluster/history/" + note + "/all");
    bob.run(2, note, id).success();
    assertNewest(note, "replaced results", "lost. printed");
  }

  /** Server 2 cannot save two notes, and has no majority at its stop. */
  @Test
  @SuppressWarnings("try") // An open page keeps its note on its server.
  public void changesThatAServerCannotSaveBeforeItsStopBecomeAVersion() throws Exception {
    String note = bob.note(2, "kept/unsaved", "%sample echo saved");
    String purged = bob.note(2, "kept/unsaved and purged", "%sample echo saved");
    Map<String, Object> imported =
        Map.of("name", "kept/unchanged", "paragraphs", List.of(Map.of("text", "%md only read")));
    String unchanged = bob.post(1, "/notebook/import", imported).getAsString();
    bob.await("the release", () -> ann.owner(2, unchanged), String::isEmpty);
    Path unsaved = SHARED.dir().resolve("n2/raft/unsaved");
    try (BlockedSaves saves = new BlockedSaves(bob, SHARED.dir());
        Browser viewer = Browser.open(bob, 2, unchanged)) {
      saves.pasteInto(note);
      saves.pasteInto(purged);
      assertEquals(bob.id(2), ann.owner(2, unchanged));
      bob.script("pause", "1");
      bob.script("pause", "3");
      bob.script("stop", "2");
    } finally {
      bob.script("resume", "1");
      bob.script("resume", "3");
    }
    try {
      assertEquals(Set.of(note, purged), notesIn(unsaved));
      bob.awaitBody(3, "/notebook/" + note, "echo saved");
      try (Browser page = Browser.open(bob, 3, note)) {
        bob.awaitBody(3, "/notebook/" + purged, "echo saved");
        bob.delete(3, "/cluster/history/" + purged + "/all");
        SHARED.startIfDown(2);
        bob.await("no file", () -> notesIn(unsaved), Set::isEmpty);
        assertEquals(bob.id(3), ann.owner(3, note));
      }
    } finally {
      SHARED.startIfDown(2);
    }
    assertNewest(note, "Unsaved changes from the stop of " + bob.id(2), BlockedSaves.PASTE);
    assertFalse(bob.raw(1, "/notebook/" + note).contains(BlockedSaves.PASTE));
    assertEquals(List.of(), versions(purged));
  }

  /** The crash comes while the revisions are staged, so the note is still a removed one. */
  @Test
  public void aRestoreThatACrashHasEndedCanBeRepeated() throws Exception {
    String note = bob.note(2, "kept/restored", "%sample echo in the backup");
    bob.permit(2, note, List.of("bob"));
    try (Browser page = Browser.open(bob, 2, note)) {
      for (int i = 0; i < 200; i++) {
        Map<String, String> revision = Map.of("noteId", note, "commitMessage", "r" + i);
        page.ask("CHECKPOINT_NOTE", revision, "LIST_REVISION_HISTORY");
        bob.put(2, paragraphOf(note), Map.of("text", "%sample echo in the backup " + i));
      }
    }
    Path backup = ClosedFolder.at(folder.getRoot().toPath().resolve("backup"));
    ann.post(1, "/cluster/backup", Map.of("directory", backup.toString()));
    // The restore must add all revisions again, which leaves time for the crash.
    bob.delete(2, "/cluster/history/" + note + "/all");
    bob.put(2, paragraphOf(note), Map.of("text", "%sample echo after the backup"));
    bob.delete(2, "/notebook/" + note);
    bob.awaitBody(1, "/cluster/removed", note);

    File segments = SHARED.dir().resolve("n2/raft/notes/" + note).toFile();
    Set<String> before = Set.of(segments.list());
    ProcessHandle server = ProcessHandle.of(bob.pid(2)).orElseThrow();
    FutureTask<Printed> first = new FutureTask<>(() -> restore(2, backup, note));
    new Thread(first).start();
    try {
      bob.await(
          "the first revisions",
          60,
          10,
          () -> Stream.of(segments.list()).filter(name -> !before.contains(name)).count(),
          staged -> staged > 5);
      server.destroyForcibly();
      assertNotEquals(0, first.get().status);
      assertFalse(bob.notePaths(1).containsKey(note));
      bob.awaitBody(1, "/cluster/removed", note);
      bob.await(
              "the second restore",
              () -> restore(1, backup, note),
              second -> !second.out.contains("Try again"))
          .exits(0);
    } finally {
      SHARED.startIfDown(2);
    }
    bob.awaitBody(3, "/notebook/" + note, "in the backup 199");
    assertEquals(403, ann.call(3, "GET", "/notebook/" + note, null).statusCode());
    List<JsonObject> automatic = new ArrayList<>(versions(note));
    assertEquals(
        200, automatic.stream().filter(any -> !any.get("automatic").getAsBoolean()).count());
    automatic.removeIf(any -> !any.get("automatic").getAsBoolean());
    StringBuilder texts = new StringBuilder();
    for (JsonObject version : automatic) {
      texts.append(shown(note, version));
    }
    assertTrue(texts.toString(), texts.indexOf("after the backup") >= 0);
  }

  @Test
  public void aRestoreShowsNoPrivateVersionToALaterReader() throws Exception {
    String note = bob.note(2, "kept/shared later", "%sample echo first");
    List<String> owners = List.of("bob");
    bob.permit(2, note, owners);
    bob.put(2, paragraphOf(note), Map.of("text", WORK + "private"));
    bob.put(2, paragraphOf(note), Map.of("text", "%sample echo for Ann"));
    bob.permit(2, note, owners, owners, List.of("ann"));
    Path backup = ClosedFolder.at(folder.getRoot().toPath().resolve("backup"));
    ann.post(1, "/cluster/backup", Map.of("directory", backup.toString()));
    // The versions come from the removed note, and then from the backup.
    for (boolean purged : List.of(false, true)) {
      bob.delete(2, "/notebook/" + note);
      bob.awaitBody(1, "/cluster/removed", note);
      if (purged) {
        bob.delete(1, "/cluster/removed/" + note);
      }
      restore(1, backup, note).exits(0);
      ann.awaitBody(3, "/notebook/" + note, "echo for Ann");
      assertFalse(historyFor(ann, note).contains("lost. private"));
      assertTrue(historyFor(bob, note).contains("lost. private"));
    }
  }

  private static String historyFor(RealCluster user, String note) throws Exception {
    JsonObject history = user.get(1, "/cluster/history/" + note).getAsJsonObject();
    StringBuilder texts = new StringBuilder();
    for (JsonObject version : RealCluster.objects(history.get("versions"))) {
      texts.append(shown(user, note, version));
    }
    return texts.toString();
  }

  private String paragraphOf(String note) throws Exception {
    return "/notebook/" + note + "/paragraph/" + bob.paragraphIds(2, note).get(0);
  }

  private Printed restore(int server, Path backup, String note)
      throws IOException, InterruptedException {
    Map<String, String> access =
        Printed.access(folder.getRoot().toPath(), ann.url(server), "ann:spring");
    return new Printed(
        System.getProperty("cluster.jar"), access, "restore", backup, "--only", note);
  }

  private static Set<String> notesIn(Path unsaved) {
    return Stream.ofNullable(unsaved.toFile().list())
        .flatMap(Stream::of)
        .map(name -> name.replaceAll(".*_|\\.zpln", ""))
        .collect(Collectors.toSet());
  }

  @Test
  public void noFileOfAServerHasAPurgedText() throws Exception {
    // Each note runs at once. A released one could run on a server that keeps it for long.
    String note = bob.note(1, "kept/secret", "%sample echo stays", "%sample throw " + IN_VERSION);
    bob.post(1, "/cluster/runs/" + note, Map.of());
    bob.awaitBody(1, "/cluster/runs/" + note, IN_VERSION);
    String removed = bob.note(1, "kept/removed", "%sample throw " + IN_REMOVED);
    bob.post(1, "/cluster/runs/" + removed, Map.of());
    bob.awaitBody(1, "/cluster/runs/" + removed, IN_REMOVED);
    for (String secret : List.of(IN_VERSION, IN_REMOVED)) {
      bob.awaitOnEach(
          3,
          "the secret in the log, the segments and the search index",
          server -> filesWith(server, secret).toString(),
          files -> Stream.of("/log_", "notes/", "search/").allMatch(files::contains));
    }
    try (Browser page = Browser.open(bob, 2, note)) {
      // A stop writes the plain copy and a snapshot.
      bob.script("stop", "3");
      assertTrue(filesWith(3, IN_REMOVED).toString().contains("notebook-copy/"));
      page.ask(
          "PARAGRAPH_REMOVE", Map.of("id", bob.paragraphIds(2, note).get(1)), "PARAGRAPH_REMOVED");
      bob.delete(1, "/notebook/" + removed);
      List<String> answers =
          List.of(
              bob.call(1, "DELETE", "/cluster/history/" + note + "/all", null).body(),
              bob.call(2, "DELETE", "/cluster/removed/" + removed, null).body());
      awaitGone(1);
      awaitGone(2);
      answers.forEach(answer -> assertTrue(answer, answer.contains("log files")));
      SHARED.startIfDown(3);
      awaitGone(3);
      bob.awaitBody(3, "/notebook/search?q=stays", note);
    } finally {
      SHARED.startIfDown(3);
    }
    bob.awaitBody(3, "/cluster/runs/" + note, "\"failed\"");
    assertTrue(filesWith(3, "echo stays").toString().contains("notebook-copy/"));
  }

  private void awaitGone(int server) throws Exception {
    for (String secret : List.of(IN_VERSION, IN_REMOVED)) {
      bob.await(
          "no file of server " + server + " has " + secret,
          Long.getLong("purge.seconds", 120),
          1_000,
          () -> filesWith(server, secret),
          Set::isEmpty);
    }
  }

  /** Leaves out the log files of Zeppelin. Fails if the server deletes a file meanwhile. */
  private static Set<String> filesWith(int server, String text) throws IOException {
    Path home = SHARED.dir().resolve("n" + server);
    Set<String> found = new TreeSet<>();
    try (Stream<Path> all = Files.walk(home)) {
      for (Path file : all.filter(Files::isRegularFile).collect(Collectors.toList())) {
        Path name = home.relativize(file);
        if (!name.startsWith("logs")
            && !name.startsWith("webapps")
            && new String(Files.readAllBytes(file), ISO_8859_1).contains(text)) {
          found.add(name.toString());
        }
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    SegmentStore compressed = SegmentStore.readOnly(home.resolve("raft/notes"));
    for (String note : compressed.notes()) {
      if (AllChunks.of(compressed, note).contains(text)) {
        found.add("raft/notes/" + note);
      }
    }
    return found;
  }
}
