// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertTrue;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests a remote storage that hangs. */
public class HangingShareIT {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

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
      cluster.awaitHealth(1, "All is well");
      // First with nobody at work, then with a storage that still answers reads.
      FutureTask<String> edit = new FutureTask<>(() -> cluster.paragraph(1, note, "text"));
      for (String call : List.of("get", "save")) {
        Path pipe = dir.resolve("n1").resolve(call);
        cluster.execute(List.of("mkfifo", pipe.toString()));
        if (call.equals("save")) {
          new Thread(edit).start();
        }
        cluster.awaitHealth(
            1, call.equals("get") ? "Checking the storage fails" : "Saving notes fails");
        new RandomAccessFile(Files.move(pipe, dir.resolve(call)).toFile(), "rw").close();
        cluster.awaitHealth(1, "All is well");
      }
      String added = edit.get();
      assertTrue(cluster.paragraphIds(1, note).contains(added));
    }
  }
}
