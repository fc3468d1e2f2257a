// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.Commands.open;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.fuzz.Heap;
import org.apache.zeppelin.clustering.fuzz.Inputs;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Reads damaged log files, as Ratis does at a start. */
public class LogFuzzTest extends RaftServers {

  private static final long MAX_ENTRY_BYTES = 1 << 20;
  private static final int KEPT_MEGABYTES = 32;
  private static final int ZERO_BYTES_AFTER_THE_END = 64;

  /** Returns a log file of a stopped server. A closed file has no unused space at its end. */
  private Path segment() throws Exception {
    TestCluster cluster = cluster(1).startAll();
    RaftMetadata server = cluster.leader();
    TestCluster.commit(server, open("s1", server.serverId()), put("note/a", "x", "s1"));
    for (int i = 0; i < 5; i++) {
      TestCluster.commit(server, put("note/" + i, "y"));
    }
    cluster.stop(server.serverId());
    return StorageFiles.logs(cluster.home(server.serverId())).get(0);
  }

  private static List<LogEntryProto> read(Path file) throws IOException {
    List<LogEntryProto> entries = new ArrayList<>();
    LogInspection.read(
        file, MAX_ENTRY_BYTES, e -> entries.add(LogEntryProto.newBuilder(e).build()));
    return entries;
  }

  /**
   * Returns the content without most of the zeros at the end: an open log file has megabytes of
   * them.
   */
  private static byte[] written(Path file) throws IOException {
    byte[] all = Files.readAllBytes(file);
    int end = all.length;
    while (end > 0 && all[end - 1] == 0) {
      end--;
    }
    return Arrays.copyOf(all, Math.min(all.length, end + ZERO_BYTES_AFTER_THE_END));
  }

  @Category(Slow.class)
  @Test
  public void aDamagedLogIsRejectedOrReadUpToTheDamage() throws Exception {
    Path file = segment();
    List<LogEntryProto> sound = read(file);
    assertTrue(sound.size() > 5);
    Inputs inputs = new Inputs(List.of(written(file)));
    Heap heap = new Heap();
    int refused = 0;
    while (inputs.hasNext()) {
      Files.write(file, inputs.next());
      try {
        List<LogEntryProto> read = read(file);
        assertTrue(read.size() <= sound.size());
        assertEquals(sound.subList(0, read.size()), read);
      } catch (IOException | RuntimeException e) {
        refused++;
      }
    }
    assertTrue(refused > 0);
    heap.assertGrewByAtMost(KEPT_MEGABYTES);
  }
}
