// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Await;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/**
 * Checks that no acknowledged write is lost if the disk of one server was emptied. An entry that
 * two of three servers have acknowledged is then on only one disk. The third server, which lacks
 * the entry, must not be elected with the vote of the emptied one.
 */
@Category(Slow.class)
public class EmptiedDiskTest extends RaftServers {

  private static void commit(RaftMetadata server, String key) throws Exception {
    server.commit(List.of(put(key, "x"))).get(60, SECONDS);
  }

  private interface Start {
    void of(TestCluster cluster, String emptied, String behind) throws Exception;
  }

  private void assertNothingIsLost(Start start) throws Exception {
    TestCluster cluster =
        cluster(
            3,
            b -> b.with(Fixed.ATTEMPT_TIMEOUT_MS, 1_000).with(Settings.REQUEST_TIMEOUT_MS, 5_000));
    cluster.startAll();
    String behind = cluster.follower().serverId();
    commit(cluster.leader(), "note/before");
    cluster.stop(behind);
    // As after a crash. If the server had a commit index from a snapshot, Ratis itself would
    // prevent the vote of a server without a log.
    for (Path snapshot : StorageFiles.snapshots(cluster.home(behind))) {
      Files.delete(snapshot);
    }
    commit(cluster.leader(), "note/acknowledged");
    String whole = cluster.leader().serverId();
    String emptied = cluster.follower().serverId();
    cluster.stop(emptied);
    cluster.stop(whole);
    StorageFiles.deleteAll(cluster.home(emptied));

    start.of(cluster, emptied, behind);
    assertThrows(ExecutionException.class, () -> commit(cluster.get(behind), "note/other"));

    cluster.start(whole);
    for (RaftMetadata server : cluster.all()) {
      assertTrue(server.serverId(), server.get("note/acknowledged").get().isPresent());
    }
    commit(cluster.get(emptied), "note/after");
  }

  /** The repair by hand, which the manual of earlier releases describes. */
  @Test
  public void anEmptiedServerOfTwoIsRestoredFromACopyOfTheOther() throws Exception {
    TestCluster cluster = cluster(2).startAll();
    String whole = cluster.leader().serverId();
    String emptied = cluster.follower().serverId();
    commit(cluster.leader(), "note/acknowledged");
    cluster.stop(emptied);
    cluster.stop(whole);
    StorageFiles.deleteAll(cluster.home(emptied));
    StorageFiles.copy(cluster.home(whole).resolve("raft"), cluster.home(emptied).resolve("raft"));
    cluster.startAll();
    assertTrue(cluster.get(emptied).get("note/acknowledged").get().isPresent());
    commit(cluster.get(emptied), "note/after");
  }

  @Test
  public void anEmptiedServerDoesNotVoteIfOnlyAFollowerAnswers() throws Exception {
    assertNothingIsLost(
        (cluster, emptied, behind) -> {
          cluster.start(behind);
          cluster.start(emptied);
        });
  }

  @Test
  public void anEmptiedServerDoesNotVoteIfNoServerAnswers() throws Exception {
    assertNothingIsLost(
        (cluster, emptied, behind) -> {
          cluster.launch(emptied);
          cluster.start(behind);
          Await.until("the emptied server runs", () -> cluster.runs(emptied));
        });
  }
}
