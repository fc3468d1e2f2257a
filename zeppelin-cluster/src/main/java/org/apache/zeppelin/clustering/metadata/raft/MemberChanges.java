// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Members;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds and removes servers, and transfers leadership. The leader gets each membership change
 * together with the members that this server knows. If these are out of date, the change is
 * computed again.
 */
final class MemberChanges implements Members {

  private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);
  private static final long CHANGE_MILLIS = 30_000;
  private static final int ATTEMPT_MILLIS = 15_000;
  private static final long PAUSE_MILLIS = 200;

  private final Config settings;
  private final RaftChannels channels;
  private final RaftPeerId self;
  private final RaftGroupId group;
  private final CurrentMembers membership;
  private final RaftNode local;
  private final Predicate<String> present;
  private final PeerStatusClient statusClient;
  private final Runnable confirm;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();

  /** Creates a request with the id of the call. */
  private interface Request {
    RaftClientRequest to(long id, RaftPeerId leader);
  }

  /**
   * @param present whether a server is reachable, as far as this server knows
   * @param confirm waits until everything in this server's log is committed
   */
  MemberChanges(
      Config settings,
      RaftChannels channels,
      CurrentMembers membership,
      RaftNode local,
      Predicate<String> present,
      PeerStatusClient statusClient,
      Runnable confirm) {
    this.settings = settings;
    this.channels = channels;
    this.self = RaftOptions.peerId(settings.get(Settings.SERVER));
    this.group = RaftOptions.groupId(settings.get(Settings.NAME));
    this.membership = membership;
    this.local = local;
    this.present = present;
    this.statusClient = statusClient;
    this.confirm = confirm;
  }

  private ClientId client() {
    return IdentityGuard.mark(client, local.identity().get());
  }

  @Override
  public Membership present() {
    return membership.members();
  }

  @Override
  public List<String> waiting(List<String> servers) {
    return statusClient.askAll(servers, settings.get(Fixed.ATTEMPT_TIMEOUT_MS)).stream()
        .filter(status -> !status.belongs())
        .map(PeerStatus::by)
        .collect(Collectors.toList());
  }

  @Override
  public void add(String server) {
    if (!Membership.isServer(server)) {
      throw new MetadataException("'" + server + "' is not host:port");
    }
    Optional<String> obstacle =
        present().contains(server)
            ? Optional.empty()
            : statusClient.obstacle(server, settings.get(Fixed.ATTEMPT_TIMEOUT_MS));
    if (obstacle.isPresent()) {
      throw new MetadataException(obstacle.get());
    }
    change(
        "Server " + server + " could not be added",
        members -> members.with(server, present, settings.get(Membership.VOTERS)));
  }

  @Override
  public void remove(String server) {
    Membership members = present();
    if (!members.contains(server)) {
      throw new MetadataException(
          "Server " + server + " is not a member of the cluster: " + members);
    }
    if (members.voters().equals(List.of(server))) {
      throw new MetadataException("Server " + server + " cannot be removed: it is the only voter");
    }
    if (RaftOptions.peerId(server).equals(local.leader())) {
      lead(successor(members, server));
    }
    change(
        "Server " + server + " could not be removed",
        now -> now.without(server, present, settings.get(Membership.VOTERS)));
  }

  private String successor(Membership members, String leader) {
    return members.voters().stream()
        .filter(voter -> !voter.equals(leader))
        .min(Comparator.comparing((String voter) -> !present.test(voter)))
        .orElseThrow(
            () -> new MetadataException("Server " + leader + " leads and is the only voter"));
  }

  @Override
  public void lead(String server) {
    Membership members = present();
    if (!members.votes(server)) {
      throw new MetadataException(
          "Server "
              + server
              + " cannot lead: it has no vote. The voters are "
              + String.join(", ", members.voters()));
    }
    lead(server, CHANGE_MILLIS);
  }

  /** Transfers leadership from this server to another voter. A failure is only logged. */
  void stepDown(long waitMillis) {
    try {
      lead(successor(present(), settings.get(Settings.SERVER)), waitMillis);
    } catch (MetadataException e) {
      LOG.info("Leadership not transferred reason={}", e.getMessage());
    }
  }

  private void lead(String server, long waitMillis) {

    RaftPeerId wanted = RaftOptions.peerId(server);
    repeat(
        "Server " + server + " did not become the leader",
        () -> wanted.equals(local.leader()),
        (id, leader) ->
            new TransferLeadershipRequest(client(), leader, group, id, wanted, waitMillis),
        waitMillis);
  }

  private void change(String failure, UnaryOperator<Membership> change) {
    if (!membership.belongs()) {
      throw new MetadataException(
          failure
              + ": this server, "
              + settings.get(Settings.SERVER)
              + ", is no member of the cluster");
    }
    repeat(
        failure,
        () -> change.apply(present()).equals(present()),
        (id, leader) -> request(id, leader, present(), change.apply(present())),
        CHANGE_MILLIS);
    // A server uses a new configuration before it is committed.
    confirm.run();
  }

  private SetConfigurationRequest request(
      long id, RaftPeerId leader, Membership from, Membership to) {
    LOG.info("Membership change requested from={} to={}", from, to);
    return new SetConfigurationRequest(
        client(),
        leader,
        group,
        id,
        SetConfigurationRequest.Arguments.newBuilder()
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(peers(from.voters(), RaftPeerRole.FOLLOWER))
            .setListenersInCurrentConf(peers(from.listeners(), RaftPeerRole.LISTENER))
            .setServersInNewConf(peers(to.voters(), RaftPeerRole.FOLLOWER))
            .setListenersInNewConf(peers(to.listeners(), RaftPeerRole.LISTENER))
            .build());
  }

  private static List<RaftPeer> peers(List<String> servers, RaftPeerRole role) {
    return servers.stream().map(s -> RaftOptions.peer(s, role)).collect(Collectors.toList());
  }

  /**
   * Sends a change to the leader, until this server has received the change.
   *
   * @param failure the first part of the error message
   * @throws MetadataException if the leader refuses the change, or does not carry it out in time
   */
  private void repeat(String failure, BooleanSupplier done, Request request, long waitMillis) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    String last = "no leader is known";
    try (RaftClientRpc rpc = channels.client(present(), ATTEMPT_MILLIS)) {
      while (!done.getAsBoolean()) {
        if (end - System.nanoTime() <= 0) {
          throw new MetadataException(failure + ": " + last);
        }
        RaftPeerId leader = local.leader();
        if (leader != null) {
          RaftClientRequest next = request.to(calls.incrementAndGet(), leader);
          last = Objects.requireNonNullElse(attempt(rpc, next, failure), last);
        }
        pause();
      }
    } catch (IOException e) {
      LOG.debug("Connection to the leader not closed", e);
    }
  }

  /** Sends a request once, and returns its outcome as a text for people; null if it has none. */
  private String attempt(RaftClientRpc rpc, RaftClientRequest request, String failure) {
    RaftPeerId leader = request.getServerId();
    try {
      RaftClientReply reply =
          leader.equals(self) ? local.change(request) : rpc.sendRequest(request);
      if (reply.isSuccess()) {
        return "the leader has accepted the change, but this server has not received it yet";
      }
      return refusal(reply.getException(), failure);
    } catch (IOException | CompletionException e) {
      rpc.handleException(leader, e, false);
      return refusal(e instanceof CompletionException ? e.getCause() : e, failure);
    }
  }

  private static String refusal(Throwable cause, String failure) {
    boolean passing =
        cause instanceof NotLeaderException
            || cause instanceof LeaderNotReadyException
            || cause instanceof ReconfigurationInProgressException
            || cause instanceof SetConfigurationException
            || cause instanceof TransferLeadershipException;
    LOG.info("Leader refused it{} reason={}", passing ? " for now" : "", String.valueOf(cause));
    if (cause instanceof ReconfigurationTimeoutException) {
      throw new MetadataException(
          failure + ": it does not answer. Start it with a member in its zeppelin.cluster.addr");
    }
    return cause == null ? null : cause.getMessage();
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MetadataException("Interrupted during a change of the members", e);
    }
  }
}
