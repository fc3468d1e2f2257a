// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.Commands.raise;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests clusters whose servers support different formats of the log, as during an upgrade. */
public class FormatTest extends StorageServers {

  private static final int OLD = OldFormats.JOBS;
  private static final int NEW = Format.UNDERSTOOD;
  private static final String INSTALL = "install zeppelin-cluster 0.3.0 or later";

  /** The format that the next started server supports. */
  private int installed = NEW;

  private TestCluster cluster() throws Exception {
    return cluster(
        3,
        b ->
            b.with(Format.ACCEPTED, installed)
                .with(Settings.SNAPSHOT_THRESHOLD, THRESHOLD)
                .with(Settings.MESSAGE_MAX_BYTES, 64 * 1024));
  }

  private RaftMetadata start(TestCluster cluster, String server, int understood) {
    installed = understood;
    return cluster.start(server);
  }

  private void assertOldReleaseDoesNotStart(TestCluster cluster, String server) {
    MetadataException refusal =
        assertThrows(MetadataException.class, () -> start(cluster, server, OLD));
    assertTrue(refusal.getMessage(), refusal.getMessage().contains(INSTALL));
  }

  @Test
  public void noSnapshotIsWrittenThatTheEarlierReleaseCannotRead() throws Exception {
    for (int format = 1; format <= Format.UNDERSTOOD; format++) {
      RaftStorage storage = mock(RaftStorage.class, RETURNS_DEEP_STUBS);
      when(storage.getStorageDir().getStateMachineDir()).thenReturn(folder.newFolder());
      when(storage.getStorageDir().getCurrentDir()).thenReturn(folder.newFolder());
      SnapshotStore snapshots = new SnapshotStore(Format.UNDERSTOOD);
      snapshots.open(storage);
      AppliedLog log = new AppliedLog();
      log.commit(raise(format, "test"));
      snapshots.take(log.state(), TermIndex.valueOf(1, 1));
      snapshots.close();
      assertEquals("format " + format, format >= 2 && format <= 5, snapshots.newest() == null);
    }
  }

  @Category(Slow.class)
  @Test
  public void aServerStopsBeforeAFormatThatItDoesNotSupport() throws Exception {
    TestCluster cluster = cluster();
    cluster.launch(cluster.ids().get(0));
    cluster.launch(cluster.ids().get(1));
    RaftMetadata older = start(cluster, cluster.ids().get(2), OLD);
    cluster.awaitAll();
    RaftMetadata newer = cluster.get(cluster.ids().get(0));
    commit(older, put("note/first", "x"));
    MetadataServer stopping = cluster.server(older.serverId());

    stopping.members().lead(older.serverId());
    ExecutionException refused =
        assertThrows(ExecutionException.class, () -> commit(newer, raise(NEW, "0.3.0")));
    assertTrue(refused.getMessage(), refused.getMessage().contains(INSTALL));

    stopping.members().lead(newer.serverId());
    commit(older, put("note/before", "x"));
    Command later = Schema.LOCK_OUTS.remove("a");
    refused = assertThrows(ExecutionException.class, () -> commit(newer, later));
    assertTrue(refused.getMessage(), refused.getMessage().contains("Finish the upgrade"));
    commit(newer, raise(NEW, "0.3.0"));
    commit(newer, later);
    commit(newer, put("note/after", "x"));
    Await.until("the older server has stopped", () -> stopping.problem().isPresent());
    assertTrue(stopping.problem().get(), stopping.problem().get().contains(INSTALL));
    List<String> exits = new ArrayList<>();
    stopping.onFailure(exits::add);
    assertEquals(List.of(stopping.problem().get()), exits);
    assertTrue(older.local().get("note/before").isPresent());
    assertFalse(older.local().get("note/after").isPresent());
    assertEquals(1, older.local().format().number());

    cluster.stop(older.serverId());
    assertOldReleaseDoesNotStart(cluster, older.serverId());
    RaftMetadata upgraded = start(cluster, older.serverId(), NEW);
    assertTrue(upgraded.get("note/after").get(60, SECONDS).isPresent());
    assertEquals(NEW, upgraded.local().format().number());
  }

  @Category(Slow.class)
  @Test
  public void aServerStopsAtASnapshotInAFormatThatItDoesNotSupport() throws Exception {
    TestCluster cluster = cluster();
    cluster.startAll();
    RaftMetadata away = cluster.follower();
    commit(away, put("note/before", "x"));
    cluster.stop(away.serverId());
    RaftMetadata leader = cluster.leader();
    commit(leader, raise(NEW, "0.3.0"));
    awaitPurge(cluster, leader);
    RaftMetadata older = start(cluster, away.serverId(), OLD);
    MetadataServer stopping = cluster.server(older.serverId());
    Await.until("the older server has stopped", () -> stopping.problem().isPresent());
    assertTrue(stopping.problem().get(), stopping.problem().get().contains(INSTALL));
    assertFalse(older.local().get("note/busy").isPresent());

    cluster.stop(older.serverId());
    assertOldReleaseDoesNotStart(cluster, older.serverId());
    RaftMetadata upgraded = start(cluster, older.serverId(), NEW);
    assertTrue(upgraded.get("note/busy").get(60, SECONDS).isPresent());
  }
}
