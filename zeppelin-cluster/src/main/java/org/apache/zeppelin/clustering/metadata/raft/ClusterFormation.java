// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.RaftProtos.GroupInfoRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc.AdminProtocolServiceImplBase;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.MetadataException;

/**
 * Delays the start of Raft on a server without metadata until it is certain whether a cluster
 * exists. A server that does not answer may have the only log. If the others elected a leader
 * without it, that leader would append its entries to this unrelated log.
 *
 * <p>Meanwhile, the Raft port answers only the query for the status: no members and no log. The
 * server cannot vote or acknowledge an entry, and writes no file. Not thread safe.
 */
final class ClusterFormation implements AutoCloseable {

  private static final long FIRST_PAUSE_MILLIS = 50;
  private static final long LAST_PAUSE_MILLIS = 1_000;
  private static final long TELL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Config settings;
  private final RaftGroupId group;
  private final StatusPort port;

  ClusterFormation(Config settings, RaftChannels channels) {
    this.settings = settings;
    this.port = new StatusPort(settings, channels, new NoMetadata());
    this.group = RaftOptions.groupId(settings.get(Settings.NAME));
  }

  /**
   * Waits without a timeout until a server reports a cluster, or all report none at the same time.
   *
   * <p>A server that is not in zeppelin.cluster.addr forms no cluster, and waits until one has a
   * log.
   *
   * @param known the other servers in the settings; they can change during the wait
   * @param told gets a message for people when other servers are missing, and every minute
   * @return the answers that decide the start
   * @throws MetadataException if the Raft port cannot be used, or the thread is interrupted
   */
  List<PeerStatus> await(
      PeerStatusClient client, Supplier<List<String>> known, Consumer<String> told) {
    boolean mayForm = settings.get(Settings.ADDR).contains(settings.get(Settings.SERVER));
    List<String> named = List.of();
    long toldAt = 0;
    for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(2 * pause, LAST_PAUSE_MILLIS)) {
      List<String> others = known.get();
      List<PeerStatus> answers = client.askAll(others, settings.get(Fixed.ATTEMPT_TIMEOUT_MS));
      if (mayForm
          ? StartupDecision.isCertain(settings.get(Settings.SERVER), others, answers)
          : answers.stream().anyMatch(answer -> answer.belongs() && answer.hasLog())) {
        return answers;
      }
      listen();
      List<String> silent = new ArrayList<>(others);
      answers.forEach(answer -> silent.remove(answer.by()));
      if (!silent.isEmpty()
          && (!silent.equals(named) || System.nanoTime() - toldAt >= TELL_NANOS)) {
        told.accept(message(silent, client));
        named = silent;
        toldAt = System.nanoTime();
      }
      try {
        TimeUnit.MILLISECONDS.sleep(pause);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new MetadataException("This server was stopped before it joined the cluster", e);
      }
    }
  }

  private String message(List<String> silent, PeerStatusClient client) {
    String setting =
        "zeppelin.cluster.addr"
            + (settings.get(Settings.MEMBERS_FILE).isPresent()
                ? " and " + Settings.MEMBERS_FILE
                : "");
    return "Server "
        + settings.get(Settings.SERVER)
        + " has no metadata, and waits for all servers in "
        + setting
        + ": one of them may have the data of an existing cluster. No answer from: "
        + String.join(", ", silent)
        + ". Start these servers. For a new cluster without them, remove them from "
        + setting
        + " on all servers. If disks were lost, see \"Lost disks\" in"
        + " docs/disasters.md. Last errors: "
        + silent.stream()
            .map(server -> server + " (" + client.lastError(server) + ")")
            .collect(Collectors.joining(", "));
  }

  /** Begins to answer on the Raft port, unless this object does so already. */
  void listen() {
    port.open();
  }

  /** Frees the Raft port. */
  @Override
  public void close() {
    port.close();
  }

  /** Answers in the protocol of Ratis, which servers of all releases use for this query. */
  private final class NoMetadata extends AdminProtocolServiceImplBase {

    @Override
    public void groupInfo(GroupInfoRequestProto query, StreamObserver<GroupInfoReplyProto> reply) {
      RaftRpcRequestProto header = query.getRpcRequest();
      if (!header.getRaftGroupId().getId().equals(group.toByteString())) {
        reply.onError(
            Status.FAILED_PRECONDITION
                .withDescription("The server has another zeppelin.cluster.name")
                .asException());
        return;
      }
      reply.onNext(
          IdentityGuard.markStatus(
              GroupInfoReplyProto.newBuilder()
                  .setRpcReply(
                      RaftRpcReplyProto.newBuilder()
                          .setRequestorId(header.getRequestorId())
                          .setReplyId(header.getReplyId())
                          .setRaftGroupId(header.getRaftGroupId())
                          .setCallId(header.getCallId())
                          .setSuccess(true))
                  .setGroup(RaftGroupProto.newBuilder().setGroupId(header.getRaftGroupId()))
                  .build(),
              ClusterIdentity.NEW));
      reply.onCompleted();
    }
  }
}
