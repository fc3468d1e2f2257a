// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.zeppelin.clustering.metadata.Commands.delete;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.PurgeEntry;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** After a purge, no file of a real Raft server has a deleted value, and all else is whole. */
@Category(Slow.class)
public class LogScrubTest extends StorageServers {
  private static final String SECRET = "qzj7xk2vw9fy4gb";

  @Test
  public void idleServersAndOneThatWasOffDeleteTheValueAndGoOn() throws Exception {
    TestCluster cluster = cluster(3, THRESHOLD).startAll();
    RaftMetadata leader = cluster.leader();
    commit(leader, Commands.raise(Format.UNDERSTOOD, "test"));
    commit(leader, put("note/secret", SECRET), put("note/kept", "1"));
    fill(leader, 2 * THRESHOLD);
    for (String id : cluster.ids()) {
      Await.until("the value on the disk of " + id, () -> hasSecret(cluster.home(id)));
    }
    String away = cluster.follower().serverId();
    cluster.stop(away);
    commit(leader, delete("note/secret"), Schema.PURGE.put(new PurgeEntry()));
    List<?> state = leader.list("").get(60, SECONDS);
    Await.until("the leader's files", () -> !hasSecret(cluster.home(leader.serverId())));
    cluster.start(away);
    for (String id : cluster.ids()) {
      Await.until("the files of " + id, () -> !hasSecret(cluster.home(id)));
    }

    // No log has an entry now.
    cluster.stopAll();
    cluster.startAll();
    for (RaftMetadata server : cluster.all()) {
      assertEquals(state, server.list("").get(60, SECONDS));
    }
    commit(cluster.leader(), put("note/later", "2"));
    for (RaftMetadata server : cluster.all()) {
      assertTrue(server.get("note/later").get(60, SECONDS).isPresent());
    }
  }

  @Test
  public void manyPurgesShareOneSnapshot() throws IOException {
    LogScrub.Store store = mock(LogScrub.Store.class);
    when(store.hasFilesBefore(anyLong())).thenReturn(true);
    when(store.requireSnapshot(anyLong())).thenReturn(true);
    LogScrub scrub = new LogScrub(store);
    for (long purge = 1; purge <= 2 * LogScrub.ROUND_TICKS; purge++) {
      when(store.lastIndex()).thenReturn(purge);
      scrub.tick(purge);
    }
    verify(store, times(2)).requireSnapshot(anyLong());
  }

  private static boolean hasSecret(Path home) throws IOException {
    try (Stream<Path> all = Files.walk(home)) {
      for (Path file : all.filter(Files::isRegularFile).collect(Collectors.toList())) {
        if (new String(Files.readAllBytes(file), ISO_8859_1).contains(SECRET)) {
          return true;
        }
      }
      return false;
    } catch (NoSuchFileException | UncheckedIOException renamedMeanwhile) {
      return hasSecret(home);
    }
  }
}
