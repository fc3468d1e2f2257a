// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.zeppelin.clustering.metadata.Commands.cas;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.owner;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests what the other servers do when one stops. */
public class StoppedServersTest extends RaftServers {

  @Rule public final TestThreads threads = new TestThreads();

  /**
   * Whether the server accepts writes. After a long separation, servers may need several elections.
   */
  private static boolean serves(RaftMetadata server) throws Exception {
    try {
      return commit(server, put("note/b", "x")).getCode() == ResultCode.OK;
    } catch (ExecutionException e) {
      assertEquals(MetadataUnavailableException.class, e.getCause().getClass());
      return false;
    }
  }

  @Test
  public void afterTheLeaderStopsAnotherLeadsAndNoWriteIsLost() throws Exception {
    TestCluster cluster = cluster(3).startAll();
    RaftMetadata old = cluster.leader();
    RaftMetadata follower = cluster.follower();
    commit(follower, put("note/a", "before"));
    // Writes are retried during the change of the leader, so none may fail.
    Future<Void> writer =
        threads.start(
            () -> {
              for (int i = 0; i < 100; i++) {
                ResultCode code = commit(follower, cas("note/w" + i, 0, "w")).getCode();
                assertEquals("a retried claim gets its first result", ResultCode.OK, code);
              }
            });
    Await.until("some writes", () -> follower.local().get("note/w10").isPresent());
    cluster.stop(old.serverId());
    writer.get(60, SECONDS);
    RaftMetadata leader = cluster.leader();
    assertFalse(leader.serverId().equals(old.serverId()));
    for (RaftMetadata server : cluster.all()) {
      assertEquals("before", owner(server, "note/a"));
      assertEquals(100, server.list("note/w").get(60, SECONDS).size());
      Await.until(
          "the stopped server is reported as missing",
          () -> server.status().missing().equals(List.of(old.serverId())));
      assertEquals(Optional.of(leader.serverId()), server.status().leader());
    }
    assertEquals(List.of("started", "stopped"), cluster.duties(old.serverId()).calls());
    assertEquals(List.of("started"), cluster.duties(leader.serverId()).calls());
    RaftMetadata back = cluster.start(old.serverId());
    assertEquals("before", owner(back, "note/a"));
    Await.until("no server is missing", () -> leader.status().missing().isEmpty());
  }

  @Category(Slow.class)
  @Test
  public void aCrashedLeaderIsReplacedBeforeTheElectionTimeout() throws Exception {
    TestCluster cluster =
        cluster(
                3,
                settings ->
                    settings
                        .with(MetadataServer.FIRST_ELECTION_MS, 1_000)
                        .with(Settings.ELECTION_TIMEOUT_MIN_MS, 12_000)
                        .with(Settings.ELECTION_TIMEOUT_MAX_MS, 13_000))
            .startAll();
    RaftMetadata leader = cluster.leader();
    RaftMetadata follower = cluster.follower();
    commit(follower, put("note/a", "before"));
    Await.until("no server is missing", () -> follower.status().missing().isEmpty());
    cluster.stop(leader.serverId());
    // The last heartbeat is at most 6 s old, so the election timeout needs at least 6 s more.
    assertEquals(
        ResultCode.OK, follower.commit(List.of(put("note/a", "after"))).get(5, SECONDS).getCode());
  }

  @Category(Slow.class)
  @Test
  public void withoutAMajorityErrorsNameTheMissingServers() throws Exception {
    TestCluster cluster =
        cluster(
                3,
                builder ->
                    builder
                        .with(Settings.REQUEST_TIMEOUT_MS, 3_000)
                        .with(Fixed.ATTEMPT_TIMEOUT_MS, 1_000))
            .startAll();
    RaftMetadata survivor = cluster.follower();
    commit(survivor, put("note/a", "before"));
    List<String> others = new ArrayList<>(cluster.sorted());
    others.remove(survivor.serverId());
    others.forEach(cluster::stop);
    Await.until(
        "both servers are reported as missing", () -> survivor.status().missing().equals(others));
    List<CompletableFuture<?>> futures =
        List.of(
            survivor.commit(List.of(put("note/a", "after"))),
            survivor.get("note/a"),
            survivor.list(""),
            survivor.askLeader("topic", new byte[0]),
            survivor.askLeaderPatiently("topic", new byte[0]));
    for (CompletableFuture<?> future : futures) {
      ExecutionException failure =
          assertThrows(ExecutionException.class, () -> future.get(60, SECONDS));
      assertEquals(MetadataUnavailableException.class, failure.getCause().getClass());
      assertEquals(
          "no majority: servers " + String.join(", ", others) + " do not answer",
          failure.getCause().getMessage());
      assertEquals(others, ((MetadataUnavailableException) failure.getCause()).missing());
    }
    assertFalse(survivor.status().leading());
    assertTrue("applied entries can still be read", survivor.local().get("note/a").isPresent());
    cluster.start(others.get(0));
    Await.until("the server accepts writes again", () -> serves(survivor));
  }

  @Test
  public void closingFailsWaitingRequests() throws Exception {
    TestCluster cluster =
        cluster(2, builder -> builder.with(Settings.REQUEST_TIMEOUT_MS, 3_600_000)).startAll();
    RaftMetadata left = cluster.follower();
    String other =
        cluster.sorted().stream().filter(id -> !id.equals(left.serverId())).findAny().get();
    cluster.stop(other);
    Await.until("the server has no leader", () -> left.status().leader().isEmpty());
    List<CompletableFuture<?>> futures =
        List.of(
            left.commit(List.of(put("note/a", "after"))),
            left.get("note/a"),
            left.askLeader("topic", new byte[0]));
    cluster.server(left.serverId()).close();
    for (CompletableFuture<?> future : futures) {
      ExecutionException failure =
          assertThrows(ExecutionException.class, () -> future.get(60, SECONDS));
      assertEquals("The metadata is closed", failure.getCause().getMessage());
    }
    ExecutionException late =
        assertThrows(ExecutionException.class, () -> left.get("note/a").get(60, SECONDS));
    assertEquals("The metadata is closed", late.getCause().getMessage());
  }
}
