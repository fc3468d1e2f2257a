// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.junit.Assert.assertEquals;

import java.nio.file.Path;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Await;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests a follower that has lost entries after it has acknowledged them. */
public class LostEntriesTest extends RaftServers {

  @Category(Slow.class)
  @Test
  public void theSameLeaderSendsThemAgain() throws Exception {
    // Long timeouts, so that a busy machine causes no election.
    TestCluster cluster =
        cluster(
            3,
            b ->
                b.with(Settings.ELECTION_TIMEOUT_MIN_MS, 2_000)
                    .with(Settings.ELECTION_TIMEOUT_MAX_MS, 3_000));
    cluster.startAll();
    String id = cluster.follower().serverId();
    Path home = cluster.home(id);
    Path earlier = folder.getRoot().toPath().resolve("earlier");
    cluster.stop(id);
    StorageFiles.copy(home, earlier);
    commit(cluster.leader(), put("note/a", "x"));
    assertCatchesUp("nothing lost", cluster, id, "note/a");

    StorageFiles.deleteAll(home);
    StorageFiles.copy(earlier, home);
    assertCatchesUp("last entry lost, no later write", cluster, id, "note/a");

    StorageFiles.deleteAll(home);
    assertCatchesUp("disk lost, no later write", cluster, id, "note/a");

    StorageFiles.deleteAll(home);
    commit(cluster.leader(), put("note/b", "x"));
    assertCatchesUp("disk lost, a later write", cluster, id, "note/b");
  }

  /** Runs the stopped follower until it has the key. */
  private static void assertCatchesUp(String what, TestCluster cluster, String id, String key)
      throws Exception {
    long term = cluster.leader().status().term();
    RaftMetadata follower = cluster.start(id);
    Await.until(what, () -> follower.local().get(key).isPresent());
    assertEquals(what + ": term", term, follower.status().term());
    cluster.stop(id);
  }
}
