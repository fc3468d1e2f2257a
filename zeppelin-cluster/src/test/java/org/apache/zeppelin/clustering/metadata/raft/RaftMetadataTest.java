// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.zeppelin.clustering.metadata.Commands.cas;
import static org.apache.zeppelin.clustering.metadata.Commands.delete;
import static org.apache.zeppelin.clustering.metadata.Commands.publish;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.owner;
import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.LeaderReply;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.RecordingListener;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests servers with real Raft logs in this JVM, each with its own port and directory. */
@Category(Slow.class)
public class RaftMetadataTest extends RaftServers {

  private void writesAndReadsEverywhere(int servers) throws Exception {
    TestCluster cluster = cluster(servers).startAll();
    List<RecordingListener> listeners = new ArrayList<>();
    for (RaftMetadata server : cluster.all()) {
      RecordingListener listener = new RecordingListener();
      listeners.add(listener);
      server.watch(listener);
    }
    List<String> expected = new ArrayList<>();
    int round = 0;
    for (RaftMetadata writer : cluster.all()) {
      String key = "note/n" + round++;
      assertEquals(ResultCode.OK, commit(writer, put(key, "a")).getCode());
      assertEquals(ResultCode.CONFLICT, commit(writer, cas(key, 0, "b")).getCode());
      assertEquals(ResultCode.OK, commit(writer, publish("news", key)).getCode());
      expected.add(key + " - -> a");
      expected.add("published news " + key);
      for (RaftMetadata reader : cluster.all()) {
        assertEquals("a", owner(reader, key));
        assertEquals(round, reader.list("note/").get(60, SECONDS).size());
      }
    }
    for (RecordingListener listener : listeners) {
      Await.until("all events", () -> listener.heard().size() >= expected.size());
      assertEquals(expected, listener.heard());
    }
  }

  @Test
  public void oneServerIsACluster() throws Exception {
    writesAndReadsEverywhere(1);
  }

  @Test
  public void threeServersAgree() throws Exception {
    writesAndReadsEverywhere(3);
  }

  /** By default, Ratis writes another entry with the commit index after each commit. */
  @Test
  public void aCommitWritesOneLogEntry() throws Exception {
    TestCluster cluster = cluster(3).startAll();
    Await.until("20 commits in one term", () -> eachCommitIsOneEntry(cluster));
  }

  /** Returns false if the leader changed meanwhile: a new leader writes an entry of its own. */
  private static boolean eachCommitIsOneEntry(TestCluster cluster) throws Exception {
    RaftMetadata leader = cluster.leader();
    long term = leader.status().term();
    long first = leader.commit(List.of(put("note/a", "0"))).get(60, SECONDS).getIndex();
    for (int i = 1; i <= 20; i++) {
      String owner = String.valueOf(i);
      long index = leader.commit(List.of(put("note/a", owner))).get(60, SECONDS).getIndex();
      if (leader.status().term() != term) {
        return false;
      }
      assertEquals(first + i, index);
      for (RaftMetadata server : cluster.all()) {
        Await.until(
            "all servers have applied the write",
            () -> server.local().index() >= leader.local().index());
      }
    }
    return true;
  }

  @Test
  public void concurrentWritesShareLogEntriesAndHaveTheirOwnResults() throws Exception {
    TestCluster cluster = cluster(3).startAll();
    for (RaftMetadata server : cluster.all()) {
      long before = server.commit(List.of()).get(60, SECONDS).getIndex();
      Map<String, CompletableFuture<Result>> claims = new TreeMap<>();
      Map<String, CompletableFuture<Result>> late = new TreeMap<>();
      for (int i = 0; i < 200; i++) {
        String key = "note/" + server.serverId() + i;
        claims.put(key, server.commit(List.of(cas(key, 0, "first"))));
      }
      for (String key : claims.keySet()) {
        // One of the two claims succeeds.
        late.put(key, server.commit(List.of(cas(key, 0, "second"))));
      }
      for (String key : claims.keySet()) {
        Result first = claims.get(key).get(60, SECONDS);
        Result second = late.get(key).get(60, SECONDS);
        boolean firstWon = first.getCode() == ResultCode.OK;
        assertEquals(firstWon ? ResultCode.CONFLICT : ResultCode.OK, second.getCode());
        Entry entry = server.get(key).get(60, SECONDS).orElseThrow();
        assertEquals(firstWon ? "first" : "second", entry.getValue().getNote().getOwner());
        assertEquals((firstWon ? first : second).getIndex(), entry.getVersion());
      }
      long after = server.commit(List.of()).get(60, SECONDS).getIndex();
      assertTrue(after - before + " entries for 400 writes", after - before < 200);
    }
  }

  @Test
  public void everyServerCanQueryTheLeader() throws Exception {
    TestCluster cluster = cluster(3).startAll();
    String leader = cluster.leader().serverId();
    for (RaftMetadata server : cluster.all()) {
      byte[] answer = server.askLeader("topic", new byte[] {1}).get(60, SECONDS);
      assertEquals(leader + " topic", new String(answer, StandardCharsets.UTF_8));
      assertArrayEquals(
          answer, server.askLeaderPatiently("topic", new byte[] {1}).get(60, SECONDS));
      long index = commit(cluster.follower(), put("note/a", server.serverId())).getIndex();
      LeaderReply reply = server.askLeaderAndRead("topic", new byte[] {1}).get(60, SECONDS);
      assertArrayEquals(answer, reply.payload());
      assertTrue("the view contains earlier writes", reply.view().index() >= index);
      ExecutionException refused =
          assertThrows(
              ExecutionException.class,
              () -> server.askLeader("refuse", new byte[0]).get(60, SECONDS));
      assertEquals(MetadataException.class, refused.getCause().getClass());
      assertEquals("refused by the test", refused.getCause().getMessage());
    }
  }

  @Test
  public void aRequestRepeatedWithTheSameIdIsAppliedOnce() throws Exception {
    TestCluster cluster = cluster(3).startAll();
    RequestId id = new RequestId("client", 1, 1);
    List<Command> claim = List.of(cas("note/a", 0, "x"));
    Result first = cluster.follower().commit(id, claim).get(60, SECONDS);
    for (RaftMetadata server : cluster.all()) {
      assertEquals(first, server.commit(id, claim).get(60, SECONDS));
    }
  }

  @Test
  public void invalidAndTooLongCommandsAreRejected() throws Exception {
    TestCluster cluster = cluster(1, b -> b.with(Settings.MESSAGE_MAX_BYTES, 64 * 1024)).startAll();
    RaftMetadata server = cluster.leader();
    for (Command command :
        List.of(new Command(), put("nonsense", "x"), put("note/a", "x".repeat(65 * 1024)))) {
      ExecutionException failure =
          assertThrows(ExecutionException.class, () -> commit(server, command));
      assertEquals(MetadataException.class, failure.getCause().getClass());
    }
    assertEquals(ResultCode.OK, commit(server, put("note/a", "x".repeat(30 * 1024))).getCode());
  }

  @Test
  public void aWatchReportsChangesSinceItsStartUntilItIsClosed() throws Exception {
    TestCluster cluster = cluster(1).startAll();
    RaftMetadata server = cluster.leader();
    commit(server, put("note/a", "1"));
    RecordingListener listener = new RecordingListener();
    Watch watch = server.watch(listener);
    assertTrue(watch.start().get("note/a").isPresent());
    server.watch(
        new MetadataListener() {
          @Override
          public void changed(long i, String k, Optional<Entry> before, Optional<Entry> after) {
            throw new IllegalStateException("on purpose: other listeners are not affected");
          }
        });
    commit(server, put("note/a", "2"));
    Await.until("one event", () -> listener.heard().size() == 1);
    watch.close();
    RecordingListener later = new RecordingListener();
    server.watch(later);
    commit(server, delete("note/a"));
    Await.until("one event", () -> later.heard().size() == 1);
    assertEquals(List.of("note/a 1 -> 2"), listener.heard());
  }

  @Test
  public void listenersGetTheLogFromAListenerAppender() throws Exception {
    TestCluster cluster = cluster(2, builder -> builder.with(Membership.VOTERS, 1)).startAll();
    cluster.leader();
    Await.until(
        "a thread of a ListenerAppender",
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().contains("ListenerAppender")));
  }

  @Test
  public void closingEndsAllThreads() throws Exception {
    Set<Thread> earlier = Thread.getAllStackTraces().keySet();
    try (TestCluster cluster = cluster(3).startAll()) {
      commit(cluster.follower(), put("note/a", "x"));
      cluster.follower().watch(new RecordingListener());
    }
    Await.until(
        "the end of all metadata threads",
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(t -> !earlier.contains(t) && t.getName().startsWith("metadata-")));
  }
}
