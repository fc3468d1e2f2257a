// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.zeppelin.clustering.metadata.DiskState;

/**
 * Adds the state of this server's disks to its status, and refuses Raft's messages while the server
 * is withdrawn. Ratis would wait for the disk with its locks held, and then answer no query for the
 * status. The state is a protobuf field that Ratis ignores.
 */
final class DiskGuard implements ServerInterceptor {
  static final String REFUSAL = "A disk of the server hangs";

  private static final int FIELD = 10_001;
  private static final Set<String> WRITING =
      Set.of("appendEntries", "installSnapshot", "requestVote", "startLeaderElection");

  private final Supplier<DiskState> own;

  DiskGuard(Supplier<DiskState> own) {
    this.own = own;
  }

  @SuppressWarnings("EnumOrdinal") // Levels are sent by their number, so new ones go at the end.
  static RoleInfoProto mark(RoleInfoProto role, DiskState disk) {
    UnknownFieldSet.Field value =
        UnknownFieldSet.Field.newBuilder()
            .addVarint(disk.level().ordinal())
            .addVarint(disk.waitMillis())
            .addLengthDelimited(ByteString.copyFromUtf8(disk.content()))
            .addLengthDelimited(ByteString.copyFromUtf8(disk.directory()))
            .build();
    return role.toBuilder()
        .mergeUnknownFields(UnknownFieldSet.newBuilder().addField(FIELD, value).build())
        .build();
  }

  static DiskState of(RoleInfoProto role) {
    UnknownFieldSet.Field value = role.getUnknownFields().getField(FIELD);
    List<Long> numbers = value.getVarintList();
    List<ByteString> texts = value.getLengthDelimitedList();
    DiskState.Level[] levels = DiskState.Level.values();
    if (numbers.size() < 2
        || texts.size() < 2
        || numbers.get(0) < 0
        || numbers.get(0) >= levels.length) {
      return DiskState.WORKING;
    }
    return new DiskState(
        levels[numbers.get(0).intValue()],
        numbers.get(1),
        texts.get(0).toStringUtf8(),
        texts.get(1).toStringUtf8());
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String method = call.getMethodDescriptor().getBareMethodName();
    if (WRITING.contains(method)) {
      return new CheckedRequests<>(
          call,
          next.startCall(call, headers),
          request -> own.get().withdrawn() ? Optional.of(REFUSAL) : Optional.empty());
    }
    return next.startCall(
        "groupInfo".equals(method) ? CheckedRequests.replying(call, this::marked) : call, headers);
  }

  private Object marked(Object reply) {
    GroupInfoReplyProto status = (GroupInfoReplyProto) reply;
    return status.toBuilder().setRole(mark(status.getRole(), own.get())).build();
  }
}
