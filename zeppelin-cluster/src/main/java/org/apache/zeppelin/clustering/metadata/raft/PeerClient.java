// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * Sends a request once to a given server of the cluster, whether it leads or not. A request to this
 * server does not use the network.
 */
final class PeerClient {

  private final CurrentMembers membership;
  private final RaftPeerId self;
  private final RaftGroupId group;
  private final Function<RaftClientRequest, CompletableFuture<RaftClientReply>> local;
  private final RaftClientRpc rpc;
  private final ClientId client = ClientId.randomId();
  private final Supplier<ClusterIdentity> identity;
  private final AtomicLong calls = new AtomicLong();
  private final Set<String> connected = ConcurrentHashMap.newKeySet();
  private final Set<RaftPeerId> reconnecting = ConcurrentHashMap.newKeySet();
  private final ExecutorService reconnects = DaemonThreads.pool("metadata-reconnect");

  /**
   * @param local sends a request to the Raft server of this JVM
   * @param rpc connections to the other servers; not closed by this object
   */
  PeerClient(
      Config settings,
      CurrentMembers membership,
      Function<RaftClientRequest, CompletableFuture<RaftClientReply>> local,
      RaftClientRpc rpc,
      Supplier<ClusterIdentity> identity) {
    this.identity = identity;
    this.membership = membership;
    this.self = RaftOptions.peerId(settings.get(Settings.SERVER));
    this.group = RaftOptions.groupId(settings.get(Settings.NAME));
    this.local = local;
    this.rpc = rpc;
  }

  /** Returns an id for all attempts of one request. */
  long newCallId() {
    return calls.incrementAndGet();
  }

  /**
   * Returns the server's answer. There is no timeout; the caller can complete the future.
   *
   * @param callId see {@link #newCallId}
   */
  CompletableFuture<RaftClientReply> send(
      RaftPeerId target, long callId, RaftClientRequest.Type type, byte[] message) {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(IdentityGuard.mark(client, identity.get()))
            .setServerId(target)
            .setGroupId(group)
            .setCallId(callId)
            .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(message)))
            .setType(type)
            .build();
    try {
      CompletableFuture<RaftClientReply> reply =
          target.equals(self) ? local.apply(request) : sendRemotely(request, target);
      // A copy, because a timeout must not complete a future that belongs to Ratis.
      return reply.thenApply(Function.identity());
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<RaftClientReply> sendRemotely(
      RaftClientRequest request, RaftPeerId target) {
    String address = membership.name(target);
    if (connected.add(address)) {
      // The server may have become a member after this one started.
      rpc.addRaftPeers(RaftOptions.peer(address));
    }
    return rpc.sendRequestAsyncUnordered(request);
  }

  /** Returns the content of the server's answer. After a failure, the connection is replaced. */
  CompletableFuture<byte[]> ask(
      String server, RaftClientRequest.Type type, byte[] message, long timeoutMillis) {
    RaftPeerId target = RaftOptions.peerId(server);
    return send(target, newCallId(), type, message)
        .orTimeout(timeoutMillis, TimeUnit.MILLISECONDS)
        .whenComplete(
            (answer, failure) -> {
              if (failure != null) {
                reconnect(target, failure);
              }
            })
        .thenApply(
            answer -> {
              if (!answer.isSuccess()) {
                throw new MetadataException(server + " rejected a query: " + answer);
              }
              return answer.getMessage().getContent().toByteArray();
            });
  }

  /**
   * Replaces the connection to a server after a failure. Uses a thread for each server, because
   * closing a connection to a paused server takes seconds.
   */
  void reconnect(RaftPeerId target, Throwable cause) {
    if (!target.equals(self) && reconnecting.add(target)) {
      DaemonThreads.offer(
          reconnects,
          () -> {
            try {
              rpc.handleException(target, cause, true);
            } finally {
              reconnecting.remove(target);
            }
          });
    }
  }

  /** Replaces no more connections. */
  void close() {
    reconnects.shutdownNow();
  }
}
