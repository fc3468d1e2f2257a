// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.Commands.open;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.raft.StorageFiles.files;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.Await;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests that other users of the machine cannot read the metadata. */
@Category(Slow.class)
public class PrivateFilesTest extends StorageServers {

  @Test
  public void onlyTheOwnerCanReadTheLogAndSnapshots() throws Exception {
    TestCluster cluster = cluster(1, THRESHOLD);
    String id = cluster.ids().get(0);
    Path home = cluster.home(id);
    fill(cluster.start(id), 2 * THRESHOLD);
    Await.until("a snapshot", () -> !files(home, name -> name.startsWith("snapshot.")).isEmpty());
    Await.until("other users can access no file", () -> openToOthers(home).isEmpty());
  }

  @Test
  public void onlyTheOwnerCanReadTheFilesOfANewServer() throws Exception {
    // A server that waits to be added takes part in no election, in which Ratis replaces a file.
    TestCluster cluster = cluster(1, THRESHOLD).startAll();
    commit(cluster.leader(), put("note/a", "x"));
    String id = cluster.prepare();
    cluster.start(id);
    assertEquals(1, files(cluster.home(id), "raft-meta"::equals).size());
    assertEquals(List.of(), openToOthers(cluster.home(id)));
  }

  /** The storage directory may also contain other files, such as programs. */
  @Test
  public void existingFilesKeepTheirPermissions() throws Exception {
    TestCluster cluster = cluster(1, THRESHOLD);
    String id = cluster.ids().get(0);
    Path bin = Files.createDirectories(cluster.home(id).resolve("bin"));
    Path program = Files.createFile(bin.resolve("program"));
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.setPosixFilePermissions(bin, PosixFilePermissions.fromString("rwxr-xr-x"));
    fill(cluster.start(id), 2 * THRESHOLD);
    cluster.stop(id);
    assertEquals(
        PosixFilePermissions.fromString("rwxr-xr-x"), Files.getPosixFilePermissions(program));
    assertEquals(PosixFilePermissions.fromString("rwxr-xr-x"), Files.getPosixFilePermissions(bin));
    Path marker = cluster.home(id).resolve("member");
    assertEquals(
        PosixFilePermissions.fromString("rw-------"), Files.getPosixFilePermissions(marker));
    assertEquals(List.of(), openToOthers(cluster.home(id).resolve("raft")));
  }

  /**
   * Returns the files and folders that other users can access. Files that are renamed meanwhile are
   * included, because the permissions of their new names were not checked.
   */
  private static List<Path> openToOthers(Path home) throws IOException {
    List<Path> open = new ArrayList<>();
    for (Path path : files(home, name -> true)) {
      if (!hasMode(path, "rw-------")) {
        open.add(path);
      }
      if (!hasMode(path.getParent(), "rwx------")) {
        open.add(path.getParent());
      }
    }
    return open;
  }

  private static boolean hasMode(Path path, String mode) throws IOException {
    try {
      return Files.getPosixFilePermissions(path).equals(PosixFilePermissions.fromString(mode));
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
