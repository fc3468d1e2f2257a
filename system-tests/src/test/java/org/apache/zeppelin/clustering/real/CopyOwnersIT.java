// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Two clusters have the same bucket in their settings, and one at a time writes it. */
public class CopyOwnersIT {

  private static final String AUTO = "zeppelin.cluster.notes.storage=auto";
  private static final String TAKEN = "Another cluster owns the copy";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RemoteStorage storage;

  @Before
  public void up() throws Exception {
    storage = RemoteStorage.s3(folder.newFolder().toPath());
  }

  @After
  public void down() throws IOException {
    if (storage != null) {
      storage.close();
    }
  }

  @Test
  public void aRestoredClusterWaitsForTheCommandAlthoughTheOwnerIsOff() throws Exception {
    Path backup = folder.getRoot().toPath().resolve("backup");
    String old;
    String newer;
    try (RealCluster first = start(folder.newFolder().toPath())) {
      old = first.note(1, "old", "%md in the backup");
      CommandLine.run(first, 1, "backup", backup.toString());
      first.paragraph(1, old, "%md after the backup");
      newer = first.note(1, "newer");
      first.script("stop", "1");
    }
    Map<String, String> evening = files();
    assertTrue(evening.toString(), evening.toString().contains("after the backup"));

    try (RealCluster restored = start(restoreForRehearsal(backup))) {
      assertEquals(Map.of(old, "/old"), restored.notePaths(1));
      String own = restored.note(1, "only-restored");
      restored.awaitHealth(1, "the rehearsal of a restore");
      assertFalse(restored.findings(1), restored.findings(1).contains(TAKEN));
      CommandLine.run(restored, 1, "end-rehearsal");
      restored.awaitHealth(1, "'zeppelin-cluster take-over copy'");
      assertEquals(evening, files());

      CommandLine.run(restored, 1, "take-over", "copy");
      awaitFile(restored, own);
      restored.script("stop", "1");
    }
    assertEquals(1, storage.filesOf(newer).size());
    assertTrue(files().toString(), files().toString().contains("after the backup"));
  }

  @Test
  public void aNewClusterWaitsForALiveOwnerWhichStopsWritingAfterTheCommand() throws Exception {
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

  private Path restoreForRehearsal(Path backup) throws Exception {
    Path dir = folder.newFolder().toPath();
    List<String> settings = new ArrayList<>(storage.settings());
    settings.add("zeppelin.notebook.storage=org.apache.zeppelin.notebook.repo.S3NotebookRepo");
    settings.add("zeppelin.cluster.addr=127.0.0.1:6000");
    CommandLine.configure(dir, "n1/notebook", settings);
    String output = CommandLine.at(dir, 1, 0, "restore", backup.toString(), "--rehearsal");
    assertTrue(output, output.contains("\n  the copy in zeppelin.notebook.storage"));
    return dir;
  }

  private RealCluster start(Path dir) throws Exception {
    // The mark is read and renewed in shorter intervals than with the default.
    String lease = "zeppelin.cluster.notes.owner.lease.ms=12000";
    return Launcher.USUAL.up(dir, 1, storage.options("--set", AUTO, "--set", lease));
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
