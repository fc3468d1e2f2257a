// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.probe.ConnectProbe;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks other servers for the state of the cluster, through their Raft ports. This server need not
 * be a member.
 */
final class PeerStatusClient {

  private static final Logger LOG = LoggerFactory.getLogger(PeerStatusClient.class);

  private static final int PATIENCE = 5;
  private static final int CONNECT_MILLIS = 1_000;

  private final RaftGroupId group;
  private final RaftClientRpc rpc;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();
  private final Map<String, String> errors = new ConcurrentHashMap<>();
  private final OwnIdentity own;
  private final Map<String, String> foreign = new ConcurrentHashMap<>();
  private final Map<String, DiskState> unwritable = new ConcurrentHashMap<>();

  /**
   * @param rpc used by this object only, because a failed query closes its connection
   */
  PeerStatusClient(RaftGroupId group, RaftClientRpc rpc, OwnIdentity own) {
    this.own = own;
    this.group = group;
    this.rpc = rpc;
  }

  /**
   * Blocks until the server answers. A server with the data of another cluster counts as one that
   * does not answer.
   */
  PeerStatus ask(String server) throws IOException {
    String conflict = null;
    DiskState disk = null;
    try {
      PeerStatus status = send(server);
      if (own.accepts(status.identity())
          || (status.identity().equals(ClusterIdentity.NEW) && !status.hasLog())) {
        return status;
      }
      conflict = conflict(status);
      throw new IOException(conflict);
    } catch (IOException e) {
      disk = UnwritableNotice.in(e).orElse(null);
      throw e;
    } finally {
      if (disk == null) {
        unwritable.remove(server);
      } else {
        unwritable.put(server, disk);
      }
      if (conflict == null) {
        foreign.remove(server);
      } else if (foreign.put(server, conflict) == null) {
        LOG.error("Server of another cluster found reason={}", conflict);
      }
    }
  }

  private String conflict(PeerStatus status) {
    return status.identity().isBlank(status.hasLog())
        ? "Server "
            + status.by()
            + " was started with an earlier release, which cannot join this cluster. Upgrade it,"
            + " and move its zeppelin.cluster.dir aside"
        : "Server "
            + status.by()
            + " has the data of another cluster (identity "
            + status.identity()
            + ", here "
            + own.get()
            + "). The two exchange nothing. Decide which data to keep, and see \"Two clusters\" in"
            + " docs/disasters.md";
  }

  /**
   * Says why a server that is no member must not become one; empty if it may, or does not answer.
   */
  Optional<String> obstacle(String server, long waitMillis) {
    // Without an identity, only its members show that a server has a cluster of its own.
    return askAll(List.of(server), waitMillis).stream()
        .filter(status -> own.get().isComplete() && !status.identity().isComplete())
        .filter(status -> status.belongs() && status.hasLog() && status.members().contains(server))
        .map(this::conflict)
        .findFirst()
        .or(() -> conflict(server));
  }

  /** Says what to do if the last answer of the server was of another cluster. */
  Optional<String> conflict(String server) {
    return Optional.ofNullable(foreign.get(server));
  }

  /** Present if the last answer of the server was an {@link UnwritableNotice}. */
  Optional<DiskState> unwritable(String server) {
    return Optional.ofNullable(unwritable.get(server));
  }

  private PeerStatus send(String server) throws IOException {
    try {
      rpc.addRaftPeers(RaftOptions.peer(server));
      GroupInfoRequest question =
          new GroupInfoRequest(client, RaftOptions.peerId(server), group, calls.incrementAndGet());
      return PeerStatus.of(server, (GroupInfoReply) rpc.sendRequest(question));
    } catch (RuntimeException e) {
      throw new IOException(e);
    }
  }

  /** Reconnects at once. gRPC would wait longer after each failed attempt. */
  void failed(String server, Throwable cause) {
    rpc.handleException(RaftOptions.peerId(server), cause, true);
  }

  /** Asks all servers at the same time, and returns the answers that arrive in time. */
  List<PeerStatus> askAll(List<String> servers, long waitMillis) {
    ExecutorService threads = DaemonThreads.pool("metadata-ask", Math.max(1, servers.size()));
    Map<String, PeerStatus> answers = new ConcurrentHashMap<>();
    List<Callable<PeerStatus>> queries = new ArrayList<>();
    servers.forEach(server -> queries.add(() -> answers.put(server, answer(server))));
    try {
      threads.invokeAll(queries, waitMillis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      threads.shutdownNow();
    }
    return servers.stream().map(answers::get).filter(Objects::nonNull).collect(Collectors.toList());
  }

  /**
   * Like {@link #askAll}, but tries again if no server answers although one accepts connections: it
   * may be busy.
   */
  List<PeerStatus> askPatiently(List<String> servers, long waitMillis) {
    List<PeerStatus> told = askAll(servers, waitMillis);
    for (int again = 0; again < PATIENCE && told.isEmpty(); again++) {
      if (servers.stream().noneMatch(PeerStatusClient::listens)) {
        return told;
      }
      told = askAll(servers, waitMillis);
    }
    return told;
  }

  /** Why the server is missing in the last result of {@link #askAll}, for people. */
  String lastError(String server) {
    return errors.getOrDefault(server, "timeout");
  }

  private static boolean listens(String server) {
    return new ConnectProbe(CONNECT_MILLIS).probe(Membership.host(server), Membership.port(server))
        == Probe.Outcome.ANSWERS;
  }

  private PeerStatus answer(String server) throws IOException {
    try {
      errors.remove(server);
      return ask(server);
    } catch (IOException e) {
      errors.put(server, Reachability.reason(e));
      LOG.debug("Server does not answer server={}", server, e);
      failed(server, e);
      throw e;
    }
  }

  void close() {
    try {
      rpc.close();
    } catch (IOException e) {
      LOG.debug("Connections to other servers not closed", e);
    }
  }
}
