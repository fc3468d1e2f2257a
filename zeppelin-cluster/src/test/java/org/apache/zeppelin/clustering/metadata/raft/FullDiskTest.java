// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/**
 * Checks that a server leaves the cluster if it cannot write its log. After the first error, Ratis
 * does not write the log again until a restart. If the server stayed, it would request another
 * leader again and again, because none could send it entries.
 */
@Category(Slow.class)
public class FullDiskTest extends RaftServers {

  private static final int ENTRIES = 500;

  /** Long enough that a few entries fill a log file. */
  private static final String FAT = "x".repeat(8 * 1024);

  /** Returns false if the write fails, for example while no server leads. */
  private static boolean commit(RaftMetadata server, String key) throws Exception {
    try {
      return server.commit(List.of(put(key, FAT))).get(60, SECONDS).getCode() == ResultCode.OK;
    } catch (ExecutionException e) {
      return false;
    }
  }

  /**
   * Prevents the creation of further log files: links with their names point to a folder that does
   * not exist. Returns the links.
   */
  private static List<Path> fill(Path home) throws Exception {
    Await.until("the server has a log", () -> !StorageFiles.logs(home).isEmpty());
    Path current = StorageFiles.logs(home).get(0).getParent();
    List<Path> obstacles = new ArrayList<>();
    for (int index = 1; index < ENTRIES; index++) {
      Path file = current.resolve("log_inprogress_" + index);
      if (!Files.exists(file)) {
        obstacles.add(Files.createSymbolicLink(file, home.resolve("nowhere/file")));
      }
    }
    return obstacles;
  }

  private void assertLeaves(boolean leader) throws Exception {
    TestCluster cluster = cluster(3, b -> b.with(Settings.MESSAGE_MAX_BYTES, 64 * 1024));
    cluster.startAll();
    RaftMetadata full = leader ? cluster.leader() : cluster.follower();
    RaftMetadata other = leader ? cluster.follower() : cluster.leader();
    List<Path> obstacles = fill(cluster.home(full.serverId()));
    Await.until(
        "the server has left",
        () -> {
          commit(other, "note/a");
          return cluster.server(full.serverId()).problem().isPresent();
        });
    String why = cluster.server(full.serverId()).problem().get();
    assertTrue(why, why.contains("check the disk, then restart this server"));
    Await.until("the other servers accept writes", () -> commit(other, "note/after"));

    cluster.stop(full.serverId());
    for (Path obstacle : obstacles) {
      Files.delete(obstacle);
    }
    assertTrue(cluster.start(full.serverId()).get("note/after").get().isPresent());
  }

  @Test
  public void aFollowerThatCannotWriteItsLogLeaves() throws Exception {
    assertLeaves(false);
  }

  @Test
  public void aLeaderThatCannotWriteItsLogLeaves() throws Exception {
    assertLeaves(true);
  }
}
