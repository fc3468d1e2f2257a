// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the identity of the cluster into each message to a Raft port, and refuses the messages of
 * other clusters. Only the query for the status is open, and its answer has the identity.
 *
 * <p>Ratis cannot add headers to its calls, and its group id cannot change in a rolling upgrade. So
 * the identity is a protobuf field that Ratis and earlier releases ignore. Ratis builds the
 * requests of clients itself; there, the identity is one half of the client's id.
 */
final class IdentityGuard implements ServerInterceptor {

  private static final Logger LOG = LoggerFactory.getLogger(IdentityGuard.class);
  private static final int FIELD = 10_000;
  private static final int CLIENT_ID_BYTES = 16;

  /** Moves the origin of an identity to the version of a UUID, which is 4 in a random one. */
  private static final int TO_UUID = 16;

  private static final String STATUS = "groupInfo";
  private static final Set<String> OF_LEADER = Set.of("appendEntries", "installSnapshot");

  private final OwnIdentity own;
  private final CurrentMembers membership;
  private final ByteString group;
  private final AtomicReference<ClusterIdentity> lastRefused = new AtomicReference<>();

  IdentityGuard(OwnIdentity own, CurrentMembers membership, RaftGroupId group) {
    this.membership = membership;
    this.own = own;
    this.group = group.toByteString();
  }

  /** Returns the message with the identity. */
  @SuppressWarnings("unchecked")
  static <M extends Message> M mark(M message, ClusterIdentity identity) {
    UnknownFieldSet.Field value =
        UnknownFieldSet.Field.newBuilder().addFixed64(identity.code()).build();
    return (M)
        message.toBuilder()
            .setUnknownFields(UnknownFieldSet.newBuilder().addField(FIELD, value).build())
            .build();
  }

  /** Returns the id of a client with the identity. */
  static ClientId mark(ClientId random, ClusterIdentity identity) {
    return ClientId.valueOf(
        new UUID(
            Long.rotateLeft(identity.code(), TO_UUID), random.getUuid().getLeastSignificantBits()));
  }

  /** Ratis's client passes only some parts of this answer on unchanged. */
  static GroupInfoReplyProto markStatus(GroupInfoReplyProto status, ClusterIdentity identity) {
    return status.toBuilder().setRole(mark(status.getRole(), identity)).build();
  }

  static ClusterIdentity of(GroupInfoReply status) {
    return of(status.getRoleInfoProto());
  }

  private static ClusterIdentity of(Message marked) {
    List<Long> values = marked.getUnknownFields().getField(FIELD).getFixed64List();
    return values.isEmpty() ? ClusterIdentity.NONE : ClusterIdentity.of(values.get(0));
  }

  private Optional<String> refusal(String method, Message request) {
    // All requests of Ratis begin with this field.
    RaftRpcRequestProto header =
        (RaftRpcRequestProto) request.getField(request.getDescriptorForType().findFieldByNumber(1));
    ByteString sender = header.getRequestorId();
    ClusterIdentity identity = of(request);
    boolean admitted;
    if (identity.equals(ClusterIdentity.NONE) && sender.size() == CLIENT_ID_BYTES) {
      identity =
          ClusterIdentity.of(Long.rotateRight(sender.asReadOnlyByteBuffer().getLong(), TO_UUID));
    }
    if (identity.isComplete()
        && own.get().equals(ClusterIdentity.NEW)
        && isStranger(request, sender)) {
      // This server has just formed a cluster, and another one still has it as a member.
      admitted = false;
    } else if (OF_LEADER.contains(method) && header.getRaftGroupId().getId().equals(group)) {
      // Ratis refuses a leader with another zeppelin.cluster.name.
      admitted = own.follows(identity);
    } else {
      admitted = own.accepts(identity);
    }
    if (!admitted && !identity.equals(lastRefused.getAndSet(identity))) {
      LOG.warn(
          "Messages of another cluster refused, see \"Two clusters\" in docs/disasters.md"
              + " identity={} own={}",
          identity,
          own.get());
    }
    return admitted
        ? Optional.empty()
        : Optional.of("The server has the data of another cluster, with the identity " + own.get());
  }

  /** False for the request of a client, which does not name its server. */
  private boolean isStranger(Message request, ByteString sender) {
    return request.getUnknownFields().hasField(FIELD)
        && membership.belongs()
        && membership.members().all().stream()
            .noneMatch(server -> RaftOptions.peerId(server).toByteString().equals(sender));
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String method = call.getMethodDescriptor().getBareMethodName();
    return STATUS.equals(method)
        ? next.startCall(CheckedRequests.replying(call, this::marked), headers)
        : new CheckedRequests<>(
            call, next.startCall(call, headers), request -> refusal(method, (Message) request));
  }

  private Object marked(Object reply) {
    return markStatus((GroupInfoReplyProto) reply, own.reported(membership.belongs()));
  }
}
