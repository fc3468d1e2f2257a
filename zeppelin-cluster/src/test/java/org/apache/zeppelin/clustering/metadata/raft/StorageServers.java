// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.MetadataException;

/** Starts metadata servers for tests of their files. */
public abstract class StorageServers extends RaftServers {

  static final int THRESHOLD = 20;

  /** Long enough that a few entries fill a log segment. Ratis purges only whole segments. */
  static final String FAT = "x".repeat(4 * 1024);

  TestCluster cluster(int servers, int snapshotThreshold) throws IOException {
    return cluster(
        servers,
        b ->
            b.with(Settings.SNAPSHOT_THRESHOLD, snapshotThreshold)
                .with(Settings.MESSAGE_MAX_BYTES, 64 * 1024));
  }

  static MetadataException assertDoesNotStart(TestCluster cluster, String... parts) {
    String id = cluster.ids().get(0);
    MetadataException refused = assertThrows(MetadataException.class, () -> cluster.start(id));
    for (String part : parts) {
      assertTrue(refused.getMessage(), refused.getMessage().contains(part));
    }
    return refused;
  }

  /** Writes that many long entries, from {@code note/0} upwards. */
  static void fill(RaftMetadata server, int entries) throws Exception {
    for (int i = 0; i < entries; i++) {
      commit(server, put("note/" + i, FAT));
    }
  }

  /** Writes {@code note/busy} until a server that was away needs a snapshot. */
  static void awaitPurge(TestCluster cluster, RaftMetadata leader) throws Exception {
    Await.until(
        "the leader purges the start of its log",
        () -> {
          commit(leader, put("note/busy", FAT));
          return StorageFiles.logs(cluster.home(leader.serverId())).stream()
              .noneMatch(file -> file.getFileName().toString().matches("log_(inprogress_)?0.*"));
        });
  }
}
