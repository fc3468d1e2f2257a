// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.zeppelin.clustering.metadata.Commands.delete;
import static org.apache.zeppelin.clustering.metadata.Commands.open;
import static org.apache.zeppelin.clustering.metadata.Commands.publish;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.raft.StorageFiles.snapshots;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.RecordingListener;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests restarts, snapshots, and the checks of the storage directory. */
@Category(Slow.class)
public class StorageTest extends StorageServers {

  /** A log segment has 4 MB. */
  @Test
  public void anEntryMayBeLargerThanASegment() throws Exception {
    String large = "x".repeat(4_000_000);
    TestCluster cluster = cluster(3).startAll();
    commit(cluster.leader(), put("note/small", "s"));
    commit(cluster.leader(), put("note/large", large));
    commit(cluster.leader(), put("note/last", "l"));
    String id = cluster.sorted().get(0);
    cluster.stop(id);
    RaftMetadata back = cluster.start(id);
    Entry found = back.get("note/large").get(60, SECONDS).get();
    assertEquals(large, found.getValue().getNote().getOwner());
    assertTrue(back.get("note/last").get(60, SECONDS).isPresent());
  }

  @Test
  public void aRestartRestoresAllEntriesFromSnapshotAndLog() throws Exception {
    TestCluster cluster = cluster(1, THRESHOLD);
    String id = cluster.ids().get(0);
    for (int round = 0; round < 3; round++) {
      RaftMetadata server = cluster.start(id);
      cluster.leader();
      for (int i = 0; i < 3 * THRESHOLD + 7; i++) {
        commit(server, put("note/" + i, "round " + round), put("note/last", "" + i));
      }
      commit(server, open("s" + round, id), put("note/tied", "x", "s" + round));
      assertFalse(snapshots(cluster.home(id)).isEmpty());
      assertTrue(snapshots(cluster.home(id)).size() <= SnapshotStore.RETAINED + 1);
      List<?> before = server.list("").get(60, SECONDS);
      cluster.stop(id);
      RaftMetadata again = cluster.start(id);
      assertEquals(before, again.list("").get(60, SECONDS));
      assertEquals(1, again.local().sessions().size());
      cluster.stop(id);
    }
  }

  @Test
  public void aFollowerThatWasAwayGetsASnapshotAndItsListenersTheChanges() throws Exception {
    TestCluster cluster = cluster(3, THRESHOLD).startAll();
    RaftMetadata away = cluster.follower();
    commit(away, open("s1", away.serverId()), put("note/tied", "x", "s1"), put("note/gone", "x"));
    commit(away, put("note/kept", "1"));
    cluster.stop(away.serverId());
    RaftMetadata leader = cluster.leader();
    commit(leader, delete("note/gone"), put("note/kept", "2"), publish("missed", "p"));
    commit(leader, open("s2", away.serverId()));
    for (int i = 0; i < 10 * THRESHOLD; i++) {
      commit(leader, put("note/busy", FAT + i));
    }
    awaitPurge(cluster, leader);
    MetadataServer server = cluster.create(away.serverId());
    RaftMetadata back = server.metadata();
    try {
      RecordingListener listener = new RecordingListener();
      back.watch(listener);
      server.start(cluster.duties(away.serverId()));
      assertEquals(leader.list("").get(60, SECONDS), back.list("").get(60, SECONDS));
      Await.until("the listener skips to the snapshot", () -> listener.heard().contains("skipped"));
      commit(leader, put("note/end", "x"));
      Await.until("the last write", () -> listener.heard().contains("note/end - -> x"));
      List<String> heard = listener.heard();
      assertTrue(heard.toString(), heard.contains("opened s2"));
      assertTrue(heard.toString(), heard.stream().anyMatch(l -> l.startsWith("note/kept")));
      assertFalse(heard.toString(), heard.contains("published missed p"));
      assertEquals(1, back.local().sessions().size());
      assertFalse(back.local().get("note/tied").isPresent());
    } finally {
      server.close();
    }
  }

  @Test
  public void aDirectoryOfAnotherServerStopsTheStart() throws Exception {
    TestCluster first = cluster(1, 1_000_000);
    commit(first.start(first.ids().get(0)), put("note/a", "x"));
    first.close();
    TestCluster second = cluster(1, 1_000_000);
    assertDoesNotStart(second, first.ids().get(0), second.ids().get(0), "belongs to");
  }

  @Test
  public void aServerStartsAfterAnInterruptedFirstStart() throws Exception {
    TestCluster cluster = cluster(1, 1_000_000);
    String id = cluster.ids().get(0);
    Path group =
        cluster
            .home(id)
            .resolve("raft")
            .resolve(RaftOptions.groupId("zeppelin").getUuid().toString());
    Files.createDirectories(group.resolve("current"));
    Files.createFile(group.resolve("in_use.lock"));
    commit(cluster.start(id), put("note/a", "x"));
  }

  @Test
  public void aPortInUseIsReportedAndALaterStartSucceeds() throws Exception {
    TestCluster cluster = cluster(1, 1_000_000);
    String id = cluster.ids().get(0);
    try (ServerSocket taken =
        new ServerSocket(Membership.port(id), 1, InetAddress.getLoopbackAddress())) {
      assertDoesNotStart(cluster, "zeppelin.cluster.addr", id, "port " + taken.getLocalPort());
    }
    commit(cluster.start(id), put("note/a", "x"));
  }

  @Test
  public void twoServersDoNotShareADirectory() throws Exception {
    TestCluster first = cluster(1, 1_000_000);
    first.start(first.ids().get(0));
    Path marker = first.home(first.ids().get(0)).resolve("member");
    TestCluster second = cluster(1, 1_000_000);
    // The marker names the second server, as if somebody had edited it.
    Files.write(marker, List.of("cluster=zeppelin", "server=" + second.ids().get(0)));
    assertDoesNotStart(second, "used by another running server");
  }
}
