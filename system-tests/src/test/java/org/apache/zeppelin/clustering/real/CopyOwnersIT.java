// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.real.StorageCall.Kind;
import org.junit.After;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.ErrorCollector;
import org.junit.rules.TemporaryFolder;

/** Two clusters have the same storage in their settings, and one at a time writes it. */
public class CopyOwnersIT {

  private static final String AUTO = "zeppelin.cluster.notes.storage=auto";
  private static final String TAKEN = "Another cluster owns the copy";
  private static final String MARK = "CLUSTEROWNER";
  private static final String CONFIG_CLASS =
      "zeppelin.config.storage.class=org.apache.zeppelin.storage.FileSystemConfigStorage";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Rule public final ErrorCollector errors = new ErrorCollector();

  private RemoteStorage storage;

  @After
  public void down() throws IOException {
    if (storage != null) {
      storage.close();
    }
  }

  /** The site also has Zeppelin's settings and permissions in HDFS. */
  @Test
  @SuppressWarnings("try") // The restored cluster starts twice.
  public void aRestoredClusterWaitsForTheCommandAlthoughTheOwnerIsOff() throws Exception {
    storage = RemoteStorage.hdfs(folder.newFolder().toPath());
    Path backup = ClosedFolder.at(folder.getRoot().toPath().resolve("backup"));
    Path shiro = folder.getRoot().toPath().resolve("shiro.ini");
    Logins.write(shiro);
    String conf =
        "zeppelin.config.fs.dir=hdfs://" + storage.relay().address() + "/zeppelin/notebook/conf";
    String[] site = {"--shiro", shiro.toString(), "--set", CONFIG_CLASS, "--set", conf};
    String old;
    String newer;
    try (RealCluster first = start(folder.newFolder().toPath(), site)) {
      RealCluster ann = first.as(1, "ann", "spring");
      old = ann.note(1, "old", "%md in the backup");
      ann.permit(1, old, List.of("ann"));
      ann.sampleSetting("saved", Map.of());
      ann.post(1, "/cluster/backup", Map.of("directory", backup.toString()));
      ann.paragraph(1, old, "%md after the backup");
      ann.delete(1, "/interpreter/setting/saved");
      newer = ann.note(1, "newer");
      ann.permit(1, newer, List.of("ann"));
      first.script("stop", "1");
    }
    Map<String, String> evening = files();
    assertTrue(evening.toString(), evening.toString().contains("after the backup"));

    try (RealCluster restored =
        start(restoreForRehearsal(backup, conf), "--shiro", shiro.toString())) {
      RealCluster ann = restored.as(1, "ann", "spring");
      assertEquals(Map.of(old, "/old"), ann.notePaths(1));
      String own = ann.note(1, "only-restored");
      ann.permit(1, own, List.of("ann"));
      ann.awaitHealth(1, "the rehearsal of a restore");
      assertFalse(ann.findings(1), ann.findings(1).contains(TAKEN));
      command(restored, "end-rehearsal");
      ann.awaitHealth(1, "'zeppelin-cluster take-over copy'");
      assertEquals(evening, files());

      command(restored, "take-over", "copy");
      awaitFile(restored, own);
      restored.script("stop", "1");
      assertEquals(1, storage.filesOf(newer).size());
      assertTrue(files().toString(), files().toString().contains("after the backup"));

      restored.close();
      restored.up(1, options(site));
      restored.as(1, "ann", "spring").awaitSetting(1, "saved");
      restored.awaitText(
          "the permissions",
          () -> storage.read("/conf/notebook-authorization.json"),
          old,
          own,
          newer);
      restored.awaitText("the settings", () -> storage.read("/conf/interpreter.json"), "\"saved\"");
      RealCluster owner = restored.as(1, "ann", "spring");
      // The cluster cannot tell whether that file is as new as the note.
      owner.awaitCode(403, 1, "GET", "/notebook/" + newer, null);
      assertEquals(Map.of(), restored.as(1, "bob", "autumn").notePaths(1));
    }
  }

  @Test
  public void aNewClusterWaitsForALiveOwnerWhichStopsWritingAfterTheCommand() throws Exception {
    storage = RemoteStorage.s3(folder.newFolder().toPath());
    try (RealCluster first = start(folder.newFolder().toPath())) {
      awaitFile(first, first.note(1, "old"));
      try (RealCluster next = start(folder.newFolder().toPath())) {
        String own = next.note(1, "only-next");
        next.await(
            "a renewal of the mark",
            () -> next.findings(1),
            health -> health.contains(TAKEN) && !health.contains("by itself"));
        assertEquals(List.of(), storage.filesOf(own));

        CommandLine.run(next, 1, "take-over", "copy");
        awaitFile(next, own);
        first.awaitHealth(1, TAKEN);
        String late = first.note(1, "late");
        first.script("stop", "1");
        assertEquals(List.of(), storage.filesOf(late));
      }
    }
  }

  @Test
  public void anIdleClusterWritesNothingAndRolledBackDisksKeepTheNewerText() throws Exception {
    storage = RemoteStorage.s3(folder.newFolder().toPath());
    Path dir = folder.newFolder().toPath();
    Path disk = dir.resolve("n1/raft");
    Path snapshot = dir.resolve("snapshot");
    try (RealCluster cluster = start(dir)) {
      String edited = cluster.note(1, "edited", "%md old");
      String other = cluster.note(1, "other", "%md other");
      awaitFile(cluster, other);
      cluster.awaitHealth(1, "storage is up to date");
      assertWritesNothingForALease(cluster);

      cluster.script("pause", "1");
      cluster.execute(List.of("cp", "-a", disk.toString(), snapshot.toString()));
      cluster.script("resume", "1");
      edit(cluster, edited, "%md newer ", 150);
      cluster.script("stop", "1");
      Map<String, String> newest = files();
      assertTrue(newest.toString(), newest.toString().contains("%md newer 150"));

      Files.move(disk, dir.resolve("lost"));
      Files.move(snapshot, disk);
      cluster.script("start", "1");
      cluster.awaitOnline(1);
      edit(cluster, other, "%md other ", 300);
      cluster.awaitText(
          "health", () -> cluster.findings(1), "rolled back", "'zeppelin-cluster take-over copy'");
      assertEquals(newest, files());

      CommandLine.run(cluster, 1, "take-over", "copy");
      cluster.awaitHealth(1, "/edited (changed in the storage)");
      cluster.awaitText("both texts", this::files, "%md old", "%md newer 150", "%md other 300");
    }
  }

  /** The mark is read twelve times in a lease. */
  private void assertWritesNothingForALease(RealCluster cluster) throws Exception {
    try (StorageRelay.Rule seen =
        storage.relay().watch(call -> call.kind == Kind.WRITE || call.is(Kind.READ, MARK))) {
      cluster.await(
          "a lease without a write",
          () -> Lists.reverse(seen.calls()).stream().takeWhile(it -> it.kind == Kind.READ).count(),
          looks -> looks > 12);
    }
  }

  private static void edit(RealCluster cluster, String noteId, String text, int times)
      throws Exception {
    String path = "/notebook/" + noteId + "/paragraph/" + cluster.paragraphIds(1, noteId).get(0);
    for (int edit = 1; edit <= times; edit++) {
      cluster.put(1, path, Map.of("text", text + edit));
    }
  }

  @Test
  public void filesThatComeBackOpenNoNoteAndHideNoNewerText() throws Exception {
    storage = RemoteStorage.s3(folder.newFolder().toPath());
    new ReturningFiles(storage, folder.newFolder().toPath(), errors).run();
  }

  private Path restoreForRehearsal(Path backup, String conf) throws Exception {
    Path dir = folder.newFolder().toPath();
    List<String> settings = new ArrayList<>(storage.settings());
    settings.add(
        "zeppelin.notebook.storage=org.apache.zeppelin.notebook.repo.FileSystemNotebookRepo");
    settings.add("zeppelin.cluster.addr=127.0.0.1:6000");
    List<String> copied = new ArrayList<>(settings);
    copied.addAll(List.of(CONFIG_CLASS, conf));
    CommandLine.configure(dir, "n1/notebook", copied);
    String refusal = CommandLine.at(dir, 1, 2, "restore", backup.toString());
    assertTrue(refusal, refusal.contains("this setting and zeppelin.config.fs.dir"));

    CommandLine.configure(dir, "n1/notebook", settings);
    String output = CommandLine.at(dir, 1, 0, "restore", backup.toString(), "--rehearsal");
    assertTrue(output, output.contains("\n  the copy in zeppelin.notebook.storage"));
    return dir;
  }

  private void command(RealCluster cluster, String... words) throws Exception {
    // Only the owner can read a temporary file.
    Path login = Files.createTempFile(folder.getRoot().toPath(), "login", "");
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--login", Files.writeString(login, "ann:spring").toString()));
    CommandLine.run(cluster, 1, all.toArray(new String[0]));
  }

  private RealCluster start(Path dir, String... more) throws Exception {
    return Launcher.with(Unusual.NO_WARMING).up(dir, 1, options(more));
  }

  private String[] options(String... more) {
    // The mark is read and renewed in shorter intervals than with the default.
    String lease = "zeppelin.cluster.notes.owner.lease.ms=12000";
    List<String> all = new ArrayList<>(List.of("--set", AUTO, "--set", lease));
    all.addAll(List.of(more));
    return storage.options(all.toArray(new String[0]));
  }

  private void awaitFile(RealCluster writer, String noteId) throws Exception {
    writer.await("the file of " + noteId, () -> storage.filesOf(noteId), all -> !all.isEmpty());
  }

  private Map<String, String> files() throws IOException, InterruptedException {
    Map<String, String> texts = new TreeMap<>();
    for (String file : storage.files()) {
      texts.put(file, storage.read(file));
    }
    return texts;
  }
}
