// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Backups of notes that the servers keep on their own disks. Follows the steps of "Backup and
 * restore of notes" in docs/storage.md.
 */
final class NoteBackups {

  private final Path cluster;
  private final Path backups;

  /**
   * @param cluster the directory of {@code dev/cluster.sh}
   * @param backups has a directory for each backup
   */
  NoteBackups(Path cluster, Path backups) {
    this.cluster = cluster;
    this.backups = backups;
  }

  /** Writes a backup on server 1. */
  void write(RealCluster admin, String name) throws IOException, InterruptedException {
    HttpResponse<String> response =
        admin.await(
            "the end of the import",
            () -> request(admin, name),
            answer -> !answer.body().contains("the import of the notes has not ended"));
    assertEquals(response.body(), 200, response.statusCode());
  }

  private HttpResponse<String> request(RealCluster admin, String name)
      throws IOException, InterruptedException {
    return admin.curl(1, "/cluster/backup", "{\"directory\":\"" + backups.resolve(name) + "\"}");
  }

  /** Checks that the servers do not write to the backup of a former cluster. */
  void assertRefusesOtherNotes(RealCluster admin, String name)
      throws IOException, InterruptedException {
    String refusal = request(admin, name).body();
    assertTrue(refusal, refusal.contains("use another directory"));
  }

  /**
   * Writes the backup "first" twice, while a note is being edited. The second time, only the file
   * of this note must be written.
   *
   * @param edit an edit between the two
   */
  void assertWritesOnlyChanges(RealCluster admin, String edited, Step edit) throws Exception {
    // A server saves a note when it releases it. With a server offline, the leader folds no patch.
    admin.await(
        "no note is open",
        () -> admin.get(1, "/cluster/notes").getAsJsonArray(),
        open -> open.size() == 0);
    writeDuringEdits(admin, edited);
    Map<String, Object> before = files();
    edit.run();
    writeDuringEdits(admin, edited);
    Map<String, Object> written = files();
    assertEquals(before.keySet(), written.keySet());
    written.entrySet().removeAll(before.entrySet());
    assertEquals(Set.of(edited), written.keySet());
  }

  interface Step {
    void run() throws IOException, InterruptedException;
  }

  private void writeDuringEdits(RealCluster admin, String note) throws Exception {
    Callable<Void> write =
        () -> {
          write(admin, "first");
          return null;
        };
    FutureTask<Void> backup = new FutureTask<>(write);
    new Thread(backup, "backup").start();
    do {
      admin.paragraph(3, note, "%sample echo during the backup");
    } while (!backup.isDone());
    backup.get();
  }

  /** The identity of the file of each note. It changes when the file is written again. */
  private Map<String, Object> files() throws IOException {
    Path notebook = backups.resolve("first").resolve("notebook");
    Map<String, Object> files = new TreeMap<>();
    for (Map.Entry<String, List<String>> note : new StoredNotes(notebook).paths().entrySet()) {
      assertEquals(note.toString(), 1, note.getValue().size());
      String file = note.getValue().get(0).substring(1) + "_" + note.getKey() + ".zpln";
      files.put(
          note.getKey(),
          Files.readAttributes(notebook.resolve(file), BasicFileAttributes.class).fileKey());
    }
    return files;
  }

  /** Empties the disks of the stopped servers, and copies the backup to server 1. */
  void restore(int servers, String name) throws IOException, InterruptedException {
    for (int server = 1; server <= servers; server++) {
      Path home = cluster.resolve("n" + server);
      delete(home.resolve("raft"));
      Files.move(home.resolve("notebook"), home.resolve("notebook-before-" + name));
    }
    String[] copy = {"cp", "-r", backups.resolve(name) + "/.", cluster.resolve("n1").toString()};
    assertEquals(0, new ProcessBuilder(copy).inheritIO().start().waitFor());
    // Otherwise dev/cluster.sh would require the same ports.
    Files.delete(cluster.resolve("cluster"));
  }

  /** Returns whether the server has imported its notes, from the list of servers. */
  static boolean isImported(JsonObject server) {
    JsonObject notes = server.getAsJsonObject("notes");
    return notes != null
        && notes.has("notesToImport")
        && notes.get("notesToImport").getAsInt() == 0;
  }

  static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).collect(Collectors.toList())) {
        Files.delete(file);
      }
    }
  }
}
