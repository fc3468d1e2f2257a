// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.zeppelin.clustering.metadata.raft.StorageFiles.logs;
import static org.apache.zeppelin.clustering.metadata.raft.StorageFiles.snapshots;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.junit.Test;

/** Tests what an export reads from a server whose log begins after a snapshot. */
public class ExportFromSnapshotTest extends StorageServers {

  @Test
  public void aSnapshotAndTheLogGiveAllEntriesAndADamagedSnapshotIsNamed() throws Exception {
    Path home;
    List<Entry> committed;
    try (TestCluster cluster = cluster(1, THRESHOLD)) {
      RaftMetadata server = cluster.start(cluster.ids().get(0));
      fill(server, 5 * THRESHOLD + 7);
      committed = server.list("note/").get(60, SECONDS);
      home = cluster.home(server.serverId());
      cluster.stop(server.serverId());
    }
    // Ratis purges the log in the background.
    for (Path log : logs(home)) {
      if (log.getFileName().toString().startsWith("log_0-")) {
        Files.delete(log);
      }
    }
    StoredMetadata stored = StoredMetadata.read(home);
    assertEquals(List.of(), stored.lacks());
    assertTrue(committed.equals(stored.view().list("note/")));

    for (Path snapshot : snapshots(home)) {
      Files.write(snapshot, new byte[(int) Files.size(snapshot)]);
    }
    stored = StoredMetadata.read(home);
    assertFalse(stored.view().get("note/0").isPresent());
    assertTrue(
        stored.lacks().toString(), stored.lacks().toString().contains("snapshot is damaged"));
  }
}
