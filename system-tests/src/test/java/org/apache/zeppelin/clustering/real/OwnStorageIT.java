// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Three servers that share no directory: each keeps the notes on its own disk. */
public class OwnStorageIT {

  private static final int SERVERS = 3;
  private static final int EDITS_WITHOUT_SERVER = 5;
  private static final String FORMER = "2FORMER01";
  private static final String LATE = "%sample echo late";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path dir;
  private Path shiro;

  /** Sends requests as ann, who owns all notes. */
  private RealCluster cluster;

  /** The text of each paragraph that a server has acknowledged, by note and paragraph. */
  private final Map<String, Map<String, String>> acknowledged = new TreeMap<>();

  /** The permissions before the disks were emptied, by note. */
  private final Map<String, JsonElement> permissions = new TreeMap<>();

  @Test
  public void acknowledgedEditsSurviveLostDisksARestoreAndTheWayBack() throws Exception {
    dir = folder.newFolder("cluster").toPath();
    shiro = folder.newFile("shiro.ini").toPath();
    Logins.writeShared(shiro);
    // The other servers are new, and one of them can be ready first.
    Path former = Files.createDirectories(home(2).resolve("notebook"));
    Files.writeString(
        former.resolve("former_" + FORMER + ".zpln"),
        "{\"paragraphs\":[],\"name\":\"former\",\"id\":\"" + FORMER + "\"}");
    OldNotes.writePublic(home(2).resolve("conf"), FORMER);
    NoteBackups backups = new NoteBackups(dir, folder.newFolder("backups").toPath());
    String plan;
    String secret;
    try (RealCluster up = start()) {
      logIn(up);
      awaitPaths(SERVERS, "/former");

      plan = cluster.note(1, "team/plan");
      String removed = cluster.note(2, "team/old");
      secret = cluster.note(3, "team/secret");
      String late = cluster.note(3, "team/late", LATE);
      for (int server = 1; server <= SERVERS; server++) {
        edit(server, plan);
        edit(server, secret);
      }
      permit(plan, "bob");
      permit(secret, "ann");
      cluster.put(2, "/notebook/" + plan + "/rename", Map.of("name", "/group/plan"));
      cluster.delete(3, "/notebook/" + removed);
      awaitPaths(SERVERS, "/former", "/group/plan", "/team/secret", "/team/late");

      loseDisk(plan, secret);
      // The next owner of its notes reads them from its own disk.
      cluster.script("kill", "2");
      for (String note : acknowledged.keySet()) {
        awaitTexts(1, note);
      }
      assertFalse("no shared directory", Files.exists(dir.resolve("notebook/.zeppelin-cluster")));

      removeAndImport(late);
      backups.assertWritesOnlyChanges(cluster, plan, () -> editSoon(3, plan));
      for (String note : acknowledged.keySet()) {
        permissions.put(note, cluster.get(1, "/notebook/" + note + "/permissions"));
      }
    }

    backups.restore(SERVERS, "first");
    try (RealCluster up = start()) {
      logIn(up);
      assertRestored(up, SERVERS, secret);
      backups.assertRefusesOtherNotes(cluster, "first");
      backups.write(cluster, "second");
    }

    backups.restore(SERVERS, "second");
    // Without the lines of conf/shiro-cluster.ini, which need the module.
    Logins.write(shiro);
    try (RealCluster plain =
        Launcher.USUAL.up(
            dir,
            1,
            "--plain",
            "--shiro",
            shiro.toString(),
            "--set",
            "zeppelin.notebook.dir=" + home(1).resolve("notebook"))) {
      cluster = plain.as(1, "ann", "spring");
      assertRestored(plain, 1, secret);
    }
  }

  private RealCluster start() throws IOException, InterruptedException {
    return Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
        .up(
            dir,
            SERVERS,
            "--set",
            "zeppelin.cluster.notes.storage=auto",
            "--shiro",
            shiro.toString(),
            "--set",
            "zeppelin.cluster.note.idle.ms=3000");
  }

  private void logIn(RealCluster up) throws IOException, InterruptedException {
    cluster = up.as(SERVERS, "ann", "spring");
  }

  /** Server 1 loses the notes on its disk, while two notes are edited on the others. */
  private void loseDisk(String note, String other) throws IOException, InterruptedException {
    cluster.script("kill", "1");
    NoteBackups.delete(notes(1));
    for (int i = 0; i < EDITS_WITHOUT_SERVER; i++) {
      editSoon(2, note);
      editSoon(3, other);
    }
    // Above 16 KiB, so that the server also misses a segment.
    String large = "%sample echo" + " x".repeat(9_000);
    acknowledged.get(note).put(cluster.paragraph(2, note, large), large);
    cluster.script("start", "1");
    cluster.awaitOnline(SERVERS);
    cluster.await(
        "all disks have the same segments",
        () -> List.of(segments(1), segments(2), segments(3)),
        disks -> disks.stream().distinct().count() == 1 && !disks.get(0).isEmpty());
  }

  /** Removes the note, and imports the file that server 3 keeps. */
  private void removeAndImport(String note) throws IOException, InterruptedException {
    Path copies = home(3).resolve("raft").resolve("notebook-copy");
    String file = "team/late_" + note + ".zpln";
    // The copy is written a minute after the last change, which can be the fold of a patch.
    cluster.await("a copy", 120, 200, () -> Files.exists(copies.resolve(file)), exists -> exists);
    cluster.delete(3, "/notebook/" + note);
    Path kept = copies.resolve(".removed").resolve(file);
    cluster.await("the file of the removed note", () -> Files.exists(kept), exists -> exists);
    JsonObject text = new Gson().fromJson(Files.readString(kept), JsonObject.class);
    String imported = cluster.post(3, "/notebook/import?notePath=/team/again", text).getAsString();
    Map<String, String> texts = texts(3, imported);
    assertTrue(texts.toString(), texts.containsValue(LATE));
    acknowledged.put(imported, texts);
  }

  /** Lets ann do everything with the note, and one user read it. */
  private void permit(String note, String reader) throws IOException, InterruptedException {
    List<String> ann = List.of("ann");
    cluster.put(
        1,
        "/notebook/" + note + "/permissions",
        Map.of("owners", ann, "writers", ann, "runners", ann, "readers", List.of(reader)));
  }

  /** Checks the paths, texts and permissions. Bob must not be able to read the secret note. */
  private void assertRestored(RealCluster up, int servers, String secret)
      throws IOException, InterruptedException {
    awaitPaths(servers, "/former", "/group/plan", "/team/secret", "/team/again");
    RealCluster bob = up.as(servers, "bob", "autumn");
    for (int server = 1; server <= servers; server++) {
      for (String note : acknowledged.keySet()) {
        String path = "/notebook/" + note;
        awaitTexts(server, note);
        assertEquals(permissions.get(note), cluster.get(server, path + "/permissions"));
        assertEquals(
            note.equals(secret) ? 403 : 200, bob.call(server, "GET", path, null).statusCode());
      }
    }
  }

  /** Adds a paragraph, runs it, and remembers what was acknowledged. */
  private void edit(int server, String note) throws IOException, InterruptedException {
    String text = "%sample echo " + System.nanoTime();
    String paragraph = cluster.paragraph(server, note, text);
    acknowledged.computeIfAbsent(note, id -> new TreeMap<>()).put(paragraph, text);
    assertEquals("SUCCESS", cluster.run(server, note, paragraph).code);
  }

  /** Edits the note as soon as a server owns it. */
  private void editSoon(int server, String note) throws IOException, InterruptedException {
    String text = "%sample echo " + System.nanoTime();
    List<String> made = new ArrayList<>();
    cluster.await(
        "an edit of note " + note,
        () -> {
          try {
            made.add(cluster.paragraph(server, note, text));
          } catch (IOException e) {
            // The owner was lost a moment ago.
          }
          return made;
        },
        paragraphs -> !paragraphs.isEmpty());
    acknowledged.get(note).put(made.get(0), text);
  }

  private void awaitTexts(int server, String note) throws IOException, InterruptedException {
    cluster.await(
        "acknowledged edits of note " + note + " on server " + server,
        () -> texts(server, note),
        texts -> texts.entrySet().containsAll(acknowledged.get(note).entrySet()));
  }

  private Map<String, String> texts(int server, String note)
      throws IOException, InterruptedException {
    Map<String, String> texts = new TreeMap<>();
    try {
      for (JsonElement each :
          cluster.get(server, "/notebook/" + note).getAsJsonObject().getAsJsonArray("paragraphs")) {
        JsonElement text = each.getAsJsonObject().get("text");
        texts.put(
            each.getAsJsonObject().get("id").getAsString(), text == null ? "" : text.getAsString());
      }
    } catch (IOException e) {
      // The owner was lost a moment ago.
      return Map.of();
    }
    return texts;
  }

  private void awaitPaths(int servers, String... paths) throws IOException, InterruptedException {
    for (int server = 1; server <= servers; server++) {
      int asked = server;
      cluster.await(
          "the paths of all notes on server " + server,
          () -> {
            TreeSet<String> present = new TreeSet<>();
            for (JsonElement note : cluster.get(asked, "/notebook").getAsJsonArray()) {
              present.add(note.getAsJsonObject().get("path").getAsString());
            }
            return present;
          },
          present -> present.equals(new TreeSet<>(List.of(paths))));
    }
  }

  private Path notes(int server) {
    return home(server).resolve("raft").resolve("notes");
  }

  private Path home(int server) {
    return dir.resolve("n" + server);
  }

  private TreeSet<String> segments(int server) throws IOException {
    Path notes = notes(server);
    try (Stream<Path> files = Files.walk(notes)) {
      return files
          .map(file -> notes.relativize(file))
          .filter(file -> file.getNameCount() == 2)
          .map(Path::toString)
          .collect(Collectors.toCollection(TreeSet::new));
    } catch (UncheckedIOException e) {
      // A file was deleted after its directory was listed.
      return new TreeSet<>();
    }
  }
}
