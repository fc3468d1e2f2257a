// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.ReplicationLevel;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.probe.ConnectProbe;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * Replaces a crashed leader at once: connects {@link LeaderWatch} and {@link CrashedLeader} to the
 * Raft server of this JVM.
 */
final class LeaderReplacement {

  /**
   * A host whose server process has ended refuses connections at once. A host that is down does not
   * answer at all.
   */
  private static final int PROBE_MILLIS = 200;

  private static final int CONNECT_MILLIS = 100;

  private final ExecutorService connects = DaemonThreads.pool("metadata-leader-connect");
  private final Config settings;
  private final RaftNode node;
  private final CurrentMembers membership;
  private final PeerClient peers;
  private final Reachability reachability;
  private final CrashedLeader crashed;
  private final LeaderWatch watch;

  LeaderReplacement(
      Config settings,
      RaftNode node,
      CurrentMembers membership,
      PeerClient peers,
      Reachability reachability,
      BooleanSupplier withdrawn) {
    this.settings = settings;
    this.node = node;
    this.membership = membership;
    this.peers = peers;
    this.reachability = reachability;
    crashed = new CrashedLeader(settings.get(Settings.SERVER));
    watch =
        new LeaderWatch(
            new Voter(),
            this::hold,
            LeaderReplacement::refuses,
            leader ->
                withdrawn.getAsBoolean()
                    ? Optional.empty()
                    : crashed.refuses(leader, membership.members().voters()));
  }

  /** Called when the leader may have changed. Does not block. */
  void moved() {
    watch.moved();
  }

  /** Called when a server has answered this one. */
  void answered(String server) {
    crashed.answers(server);
  }

  void close() {
    watch.close();
    connects.shutdownNow();
  }

  private CompletableFuture<?> hold(String leader) {
    return peers.ask(
        leader,
        RaftClientRequest.watchRequestType(Long.MAX_VALUE, ReplicationLevel.MAJORITY),
        new byte[0],
        TimeUnit.SECONDS.toMillis(RaftOptions.HOLD_GIVEN_UP_SECONDS));
  }

  private static boolean refuses(String server) {
    return new ConnectProbe(PROBE_MILLIS).probe(Membership.host(server), Membership.port(server))
        == Probe.Outcome.REFUSED;
  }

  /**
   * Reconnects to servers that were missing: one may have just returned, and its vote may be
   * needed.
   */
  private void connectToWhomIsBack(String lostLeader) {
    CompletableFuture<?>[] made =
        reachability.missing().stream()
            .filter(server -> !server.equals(lostLeader))
            .map(server -> CompletableFuture.runAsync(() -> node.connectAgain(server), connects))
            .toArray(CompletableFuture<?>[]::new);
    // The new connection is ready at once. Closing the old one to a paused server takes long.
    CompletableFuture.allOf(made)
        .completeOnTimeout(null, CONNECT_MILLIS, TimeUnit.MILLISECONDS)
        .join();
  }

  private final class Voter implements LeaderWatch.Voter {
    @Override
    public Optional<String> leader() {
      return Optional.ofNullable(node.leader())
          .map(membership::name)
          .filter(leader -> !leader.equals(settings.get(Settings.SERVER)));
    }

    @Override
    public void stand(String lostLeader) {
      connectToWhomIsBack(lostLeader);
      try {
        node.stand(RaftOptions.peerId(lostLeader));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
