// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.raft.StorageFiles.deleteAll;
import static org.apache.zeppelin.clustering.metadata.raft.StorageFiles.files;
import static org.apache.zeppelin.clustering.metadata.raft.StorageFiles.logs;
import static org.apache.zeppelin.clustering.metadata.raft.StorageFiles.snapshots;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.zeppelin.clustering.Slow;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests that a server does not start with damaged or missing files. */
@Category(Slow.class)
public class DamagedStorageTest extends StorageServers {

  /** Length of the header of Ratis's log files. */
  private static final int HEADER_BYTES = 8;

  /** Length of the checksum after each log entry. */
  private static final int SUM_BYTES = 4;

  private static void flip(Path file, long position) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[(int) position] ^= 0x10;
    Files.write(file, bytes);
  }

  /** Returns a cluster of one stopped server that has several snapshots. */
  private TestCluster stoppedWithSnapshots() throws Exception {
    TestCluster cluster = cluster(1, THRESHOLD);
    RaftMetadata server = cluster.start(cluster.ids().get(0));
    fill(server, 5 * THRESHOLD);
    cluster.stop(server.serverId());
    return cluster;
  }

  private static Path newestSnapshot(TestCluster cluster) throws IOException {
    return snapshots(cluster.home(cluster.ids().get(0))).stream()
        .max(
            Comparator.comparing(
                file -> Long.valueOf(file.getFileName().toString().replaceAll(".*_", ""))))
        .get();
  }

  @Test
  public void aDamagedSnapshotStopsTheStart() throws Exception {
    TestCluster cluster = stoppedWithSnapshots();
    Path newest = newestSnapshot(cluster);
    flip(newest, Files.size(newest) / 2);
    assertDoesNotStart(cluster, newest.toString(), "damaged", "Restore it");
    flip(newest, Files.size(newest) / 2);
    cluster.start(cluster.ids().get(0));
  }

  @Test
  public void aSnapshotWithoutItsChecksumStopsTheStart() throws Exception {
    TestCluster cluster = stoppedWithSnapshots();
    for (Path md5 : files(cluster.home(cluster.ids().get(0)), name -> name.endsWith(".md5"))) {
      Files.delete(md5);
    }
    assertDoesNotStart(cluster, newestSnapshot(cluster).toString(), "checksum");
  }

  @Test
  public void missingSnapshotsStopTheStart() throws Exception {
    TestCluster cluster = stoppedWithSnapshots();
    for (Path file :
        files(cluster.home(cluster.ids().get(0)), name -> name.startsWith("snapshot."))) {
      Files.delete(file);
    }
    assertDoesNotStart(cluster, "missing", "snapshot");
  }

  /** Returns a cluster of one stopped server that has a log of 50 writes and no snapshot. */
  private TestCluster stoppedWithALog() throws Exception {
    TestCluster cluster = cluster(1, 1_000_000);
    RaftMetadata server = cluster.start(cluster.ids().get(0));
    for (int i = 0; i < 50; i++) {
      commit(server, put("note/" + i, "x"));
    }
    cluster.stop(server.serverId());
    return cluster;
  }

  @Test
  public void aDamagedLogStopsTheStart() throws Exception {
    TestCluster cluster = stoppedWithALog();
    String id = cluster.ids().get(0);
    Path log = logs(cluster.home(id)).get(0);
    flip(log, 2000);
    assertDoesNotStart(cluster, log.getFileName().toString(), "backup");
    flip(log, 2000);
    assertEquals(50, cluster.start(id).list("").get(60, SECONDS).size());
  }

  @Test
  public void aLogThatLacksAnEntryStopsTheStart() throws Exception {
    TestCluster cluster = stoppedWithALog();
    String id = cluster.ids().get(0);
    Path log = logs(cluster.home(id)).get(0);
    byte[] sound = Files.readAllBytes(log);
    for (int entry : new int[] {0, 7}) {
      Files.write(log, withoutEntry(sound, entry));
      assertDoesNotStart(cluster, log + " is damaged", "backup");
    }
    Files.write(log, sound);
    assertEquals(50, cluster.start(id).list("").get(60, SECONDS).size());
  }

  /** Removes a complete entry, so that all checksums remain correct. */
  private static byte[] withoutEntry(byte[] log, int entry) throws IOException {
    int from = HEADER_BYTES;
    for (int skipped = 0; skipped < entry; skipped++) {
      from += entryBytes(log, from);
    }
    int until = from + entryBytes(log, from);
    byte[] left = Arrays.copyOf(log, log.length - (until - from));
    System.arraycopy(log, until, left, from, log.length - until);
    return left;
  }

  private static int entryBytes(byte[] log, int at) throws IOException {
    CodedInputStream in = CodedInputStream.newInstance(log, at, log.length - at);
    int length = in.readRawVarint32();
    return in.getTotalBytesRead() + length + SUM_BYTES;
  }

  @Test
  public void missingLogsStopTheStart() throws Exception {
    TestCluster cluster = cluster(1, 1_000_000);
    String id = cluster.ids().get(0);
    commit(cluster.start(id), put("note/a", "x"));
    cluster.stop(id);
    for (Path file : files(cluster.home(id), name -> name.matches("(log_|snapshot).*"))) {
      Files.delete(file);
    }
    assertDoesNotStart(cluster, "log", "missing");
  }

  @Test
  public void anEmptiedDirectoryStopsTheStart() throws Exception {
    TestCluster cluster = cluster(1, 1_000_000);
    String id = cluster.ids().get(0);
    commit(cluster.start(id), put("note/a", "x"));
    cluster.stop(id);
    deleteAll(cluster.home(id).resolve("raft"));
    assertDoesNotStart(cluster, cluster.home(id).toString(), "gone", "move aside");
    deleteAll(cluster.home(id));
    assertTrue("start after the repair", cluster.start(id).list("").get(60, SECONDS).isEmpty());
  }
}
