// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.junit.rules.ErrorCollector;

/**
 * Puts files back into one bucket, through the lives of three clusters with one server. Each step
 * continues the one before, so a wrong result does not end the story.
 */
final class ReturningFiles {

  private static final String OPEN = "2OPEN0001";
  private static final String OPEN_FILE = "/Open_" + OPEN + ".zpln";
  private static final String PERMISSIONS = "n1/conf/notebook-authorization.json";

  private final RemoteStorage storage;
  private final Path top;
  private final ErrorCollector errors;
  private final Path backup;
  private final Path login;
  private final String[] options;

  private String newer;
  private String plan;
  private String edited;
  private String trashedFile;
  private String trashedText;

  ReturningFiles(RemoteStorage storage, Path top, ErrorCollector errors) throws IOException {
    this.storage = storage;
    this.top = top;
    this.errors = errors;
    this.backup = ClosedFolder.at(top.resolve("backup"));
    // Only the owner can read a temporary file.
    this.login = Files.writeString(Files.createTempFile(top, "login", ""), "ann:spring");
    Logins.write(top.resolve("shiro.ini"));
    this.options =
        storage.options(
            "--shiro",
            top.resolve("shiro.ini").toString(),
            "--set",
            "zeppelin.cluster.notes.storage=auto");
  }

  void run() throws IOException, InterruptedException {
    storage.write(OPEN_FILE, CopyServers.file(OPEN, "%md at the start"));
    String owned = "{'owners':['ann'],'readers':[],'writers':[],'runners':[]}";
    String permissions = ("{'authInfo':{'" + OPEN + "':" + owned + "}}").replace('\'', '"');
    TestFiles.write(top.resolve("first").resolve(PERMISSIONS), permissions);
    try (RealCluster first = start("first")) {
      olderPermissionsDoNotReturn(first);
      changeNotes(first);
      first.script("stop", "1");
      expect("the log", first.log(1), "Copy in the storage is complete");
    }
    Path download = top.resolve("download");
    for (String file : storage.files()) {
      TestFiles.write(Path.of(download + file), storage.read(file));
    }
    newClusterTakesTheNewerFile();
    downloadedBucketIsLocked(download);
  }

  private void olderPermissionsDoNotReturn(RealCluster cluster)
      throws IOException, InterruptedException {
    RealCluster ann = cluster.as(1, "ann", "spring");
    ann.awaitHealth(1, "storage is up to date");
    String restored = ann.note(1, "restored", "%md for all");
    edited = ann.note(1, "edited", "%md for all");
    String unchanged = ann.note(1, "unchanged", "%md for all");
    ann.post(1, "/cluster/backup", Map.of("directory", backup.toString()));
    assertEquals(
        Set.of(OPEN, restored, edited, unchanged),
        cluster.as(1, "bob", "autumn").notePaths(1).keySet());

    ann.permit(1, OPEN, List.of("ann"));
    ann.paragraph(1, OPEN, "%md secret");
    String secret = awaitFile(ann, OPEN_FILE, "secret");
    ann.permit(1, restored, List.of("ann"));
    ann.delete(1, "/notebook/" + OPEN);
    ann.delete(1, "/notebook/" + restored);
    ann.delete(1, "/cluster/removed/" + restored);
    ann.await("the removal", () -> storage.filesOf(OPEN), List::isEmpty);
    ann.awaitHealth(1, "storage is up to date");

    storage.write(OPEN_FILE, secret);
    ann.get(1, "/notebook-repositories/reload");
    expect(cluster, "bob", OPEN, 403);
    expect(cluster, "ann", OPEN, 200);
    expect("the history", ann.raw(1, "/cluster/history/" + OPEN), "removed the note");

    command(cluster, "restore", backup.toString(), "--only", "/restored");
    expect(cluster, "ann", restored, 200);
    expect(cluster, "bob", restored, 403);
  }

  private void changeNotes(RealCluster cluster) throws IOException, InterruptedException {
    RealCluster ann = cluster.as(1, "ann", "spring");
    newer = ann.note(1, "newer", "%md secret");
    ann.permit(1, newer, List.of("ann"));
    ann.permit(1, edited, List.of("ann"));
    ann.paragraph(1, edited, "%md secret");
    plan = ann.note(1, "plan", "%md old");
    trashedFile = "/~Trash/plan_" + plan + ".zpln";
    try (Browser page = Browser.connect(ann, 1)) {
      page.say("MOVE_NOTE_TO_TRASH", Map.of("id", plan));
      trashedText = awaitFile(ann, trashedFile, "%md old");
      page.say("RESTORE_NOTE", Map.of("id", plan));
      ann.await("the restored note", () -> ann.notePaths(1).get(plan), "/plan"::equals);
    }
    ann.paragraph(1, plan, "%md edited");
  }

  private void newClusterTakesTheNewerFile() throws IOException, InterruptedException {
    storage.write(trashedFile, trashedText);
    // The plugin lists the folder "notebook_old" too, and after "notebook".
    storage.write("_old/newer_" + newer + ".zpln", CopyServers.file(newer, "%md beside"));
    TestFiles.write(
        top.resolve("next").resolve(PERMISSIONS),
        Files.readString(top.resolve("first").resolve(PERMISSIONS)));
    try (RealCluster next = start("next")) {
      RealCluster ann = next.as(1, "ann", "spring");
      ann.awaitHealth(1, "storage is up to date");
      expect("the note", ann.get(1, "/notebook/" + plan).toString(), "%md edited");
      Path report = top.resolve("next/n1/raft/before-cluster/report.txt");
      String named = Files.exists(report) ? Files.readString(report) : "";
      expect("the report", named, trashedFile.substring(1));
      expect("the report", named, "notebook_old/newer_");
      expect(next, "ann", newer, 200);
      next.script("stop", "1");
      expect("the log", next.log(1), "Copy in the storage is complete");
    }
  }

  private void downloadedBucketIsLocked(Path download) throws IOException, InterruptedException {
    Path dir = top.resolve("restored");
    List<String> settings = new ArrayList<>(storage.settings());
    settings.add("zeppelin.notebook.storage=org.apache.zeppelin.notebook.repo.S3NotebookRepo");
    settings.add("zeppelin.cluster.addr=127.0.0.1:6000");
    CommandLine.configure(dir, "n1/notebook", settings);
    CommandLine.restore(dir, backup);
    // Another program has written this file, so it has no stamp.
    String plain = "/Plain_2PLAIN001.zpln";
    storage.write(plain, CopyServers.file("2PLAIN001", "x"));
    TestFiles.write(Path.of(download + plain), storage.read(plain));
    // The administrator overlooks this note.
    Files.delete(download.resolve("edited_" + edited + ".zpln"));
    try (RealCluster restored = start("restored")) {
      RealCluster ann = restored.as(1, "ann", "spring");
      ann.awaitHealth(1, "'zeppelin-cluster take-over copy'");
      Path single = Files.createDirectory(top.resolve("single")).resolve("plan_" + plan + ".zpln");
      Files.copy(download.resolve(single.getFileName()), single);
      command(restored, "import", single.toString());
      expect(restored, "bob", plan, 403);

      expect("the output", command(restored, "import", download.toString()), "is skipped");
      expect(restored, "bob", newer, 403);
      expect(restored, "bob", "2PLAIN001", 403);
      // In the backup, this note is open to all.
      expect(restored, "bob", OPEN, 403);
      expect(restored, "ann", "CLUSTEROWNER", 404);
      expect("health", ann.findings(1), "4 notes are locked");
      command(restored, "take-over", "copy");
      String own = ann.note(1, "own", "%md after the take-over");
      awaitFile(ann, "/own_" + own + ".zpln", "after the take-over");
      ann.awaitHealth(1, "storage is up to date");

      restored.script("stop", "1");
      Path unlock = dir.resolve("n1/raft/before-cluster/unlock.json");
      Files.copy(top.resolve("first").resolve(PERMISSIONS), unlock);
      restored.script("start", "1");
      restored.awaitOnline(1);
      RealCluster owner = restored.as(1, "ann", "spring");
      owner.await("the unlocked note", () -> owner.notePaths(1), all -> all.containsKey(newer));
      // The take-over keeps a second text only of the note that differs from its file.
      String kept = "/edited (changed in the storage)";
      expect("health", owner.findings(1), "are kept as " + kept + ".");
      expect("the notes of ann", owner.notePaths(1).toString(), kept);
      assertFalse(restored.as(1, "bob", "autumn").notePaths(1).containsValue(kept));
      expect(restored, "bob", newer, 403);
      expect(restored, "bob", plan, 200);
      assertFalse(Files.exists(unlock));
    }
  }

  private RealCluster start(String name) throws IOException, InterruptedException {
    return Launcher.with(Unusual.NO_WARMING).up(top.resolve(name), 1, options);
  }

  private String awaitFile(RealCluster writer, String file, String text)
      throws IOException, InterruptedException {
    writer.await(file, storage::files, all -> all.contains(file));
    return writer.awaitText(file, () -> storage.read(file), text);
  }

  private String command(RealCluster cluster, String... words)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--login", login.toString()));
    return CommandLine.run(cluster, 1, all.toArray(new String[0]));
  }

  private void expect(RealCluster cluster, String user, String noteId, int status)
      throws IOException, InterruptedException {
    RealCluster as = cluster.as(1, user, user.equals("ann") ? "spring" : "autumn");
    int actual = as.call(1, "GET", "/notebook/" + noteId, null).statusCode();
    if (actual != status) {
      errors.addError(new AssertionError(user + " gets " + actual + " for the note " + noteId));
    }
  }

  private void expect(String what, String text, String part) {
    if (!text.contains(part)) {
      errors.addError(new AssertionError("No '" + part + "' in " + what + ": " + text));
    }
  }
}
