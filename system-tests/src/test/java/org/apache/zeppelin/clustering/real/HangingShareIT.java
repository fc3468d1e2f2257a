// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertTrue;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests shared storages that hang: a directory, like a lost mount, and a remote one. */
public class HangingShareIT {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void theServerWithdrawsUntilItsDirectoryAnswers() throws Exception {
    Path dir = folder.newFolder().toPath();
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(dir, 3, "--shared-storage")) {
      String note = cluster.note(3, "kept", "%md text");
      List<String> paragraphs = new ArrayList<>(cluster.paragraphIds(3, note));
      Path check =
          dir.resolve("notebook/.zeppelin-cluster/.disk-check-" + cluster.id(3).replace(':', '_'));
      cluster.await("the first check", () -> Files.exists(check), there -> there);

      // Whoever opens a pipe to write waits for a reader.
      Path pipe = dir.resolve("pipe");
      cluster.execute(List.of("mkfifo", pipe.toString()));
      Files.move(pipe, check, StandardCopyOption.ATOMIC_MOVE);
      cluster.awaitReadiness(3, 500, "its disk with the notes");
      awaitHealth(cluster, "The other servers take over");
      paragraphs.add(
          cluster.await("an edit", () -> cluster.paragraph(1, note, "%md more"), any -> true));

      Files.move(check, pipe);
      new RandomAccessFile(pipe.toFile(), "rw").close();
      cluster.awaitReadiness(3, 200, "cluster");
      awaitHealth(cluster, "All is well");
      assertTrue(cluster.paragraphIds(3, note).containsAll(paragraphs));
    }
  }

  @Test
  public void healthNamesARemoteStorageThatHangs() throws Exception {
    Path dir = folder.newFolder().toPath();
    Path plugins = folder.newFolder().toPath();
    StoragePlugin.install(plugins, HangingRepo.class);
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING)
            .up(
                dir,
                1,
                "--shared-storage",
                "--set",
                "zeppelin.plugins.dir=" + plugins,
                "--set",
                "zeppelin.notebook.storage=" + HangingRepo.class.getName())) {
      String note = cluster.note(1, "kept");
      awaitHealth(cluster, "All is well");
      // First with nobody at work, then with a storage that still answers reads.
      FutureTask<String> edit = new FutureTask<>(() -> cluster.paragraph(1, note, "text"));
      for (String call : List.of("get", "save")) {
        Path pipe = dir.resolve("n1").resolve(call);
        cluster.execute(List.of("mkfifo", pipe.toString()));
        if (call.equals("save")) {
          new Thread(edit).start();
        }
        awaitHealth(
            cluster, call.equals("get") ? "Checking the storage fails" : "Saving notes fails");
        new RandomAccessFile(Files.move(pipe, dir.resolve(call)).toFile(), "rw").close();
        awaitHealth(cluster, "All is well");
      }
      String added = edit.get();
      assertTrue(cluster.paragraphIds(1, note).contains(added));
    }
  }

  private static void awaitHealth(RealCluster cluster, String text) throws Exception {
    cluster.await(
        text,
        () -> cluster.get(1, "/cluster/status").getAsJsonObject().get("health").toString(),
        health -> health.contains(text));
  }
}
