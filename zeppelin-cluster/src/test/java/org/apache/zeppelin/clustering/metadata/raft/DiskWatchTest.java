// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Only the disk of the notes hangs here, so Ratis itself could go on to lead. */
@Category(Slow.class)
public class DiskWatchTest extends RaftServers {

  @Test
  public void anIdleLeaderWithdrawsAndCatchesUpLater() throws Exception {
    CompletableFuture<Void> repaired = new CompletableFuture<>();
    Path notes = folder.newFolder().toPath();
    Files.writeString(notes.resolve(".disk-check"), "longer than the file of the metadata");
    DurableFiles files =
        new DurableFiles() {
          @Override
          public void flush(FileChannel file) throws IOException {
            if (file.size() > 1) {
              repaired.join();
            }
          }
        };
    try (TestCluster cluster = cluster(3).startAll()) {
      RaftMetadata sick = cluster.leader();
      RaftMetadata other = cluster.follower();
      String id = sick.serverId();
      cluster.server(id).watchDisks(notes, files);

      Await.until(
          "the report",
          () -> other.status().disks().getOrDefault(id, DiskState.WORKING).withdrawn());
      assertEquals(notes.toString(), other.status().disks().get(id).directory());
      assertEquals(0, other.status().toleratedFailures());
      assertTrue(cluster.server(id).diskHangs(DiskState.NOTES));
      assertFalse(cluster.server(id).diskHangs(DiskState.METADATA));
      Await.until("another leader", () -> !cluster.leader().serverId().equals(id));
      // The server needs this to end its session.
      long index = TestCluster.commit(sick).getIndex();
      assertFalse(sick.applied(index).isDone());

      repaired.complete(null);
      sick.applied(index).get();
      Await.until("the end of the report", () -> other.status().disks().isEmpty());
    } finally {
      repaired.complete(null);
    }
  }

  @Test
  public void aServerOfAnEarlierReleaseCountsAsWorking() {
    assertEquals(DiskState.Level.OK, DiskGuard.of(RoleInfoProto.getDefaultInstance()).level());
  }
}
