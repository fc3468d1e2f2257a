// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.zeppelin.clustering.metadata.Commands.put;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.junit.Test;

/**
 * Checks that a follower accepts entries after an append has failed. An append can fail if it comes
 * from a former leader after a snapshot of the new one. With Ratis's defaults, no later append
 * succeeds until the follower restarts.
 */
public class FailedAppendTest extends RaftServers {

  @Test
  public void aFailedAppendDoesNotAffectLaterOnes() throws Exception {
    TestCluster cluster = cluster(3).startAll();
    RaftMetadata leader = cluster.leader();
    RaftMetadata follower = cluster.follower();
    leader.commit(List.of(put("note/a", "x"))).get(60, SECONDS);
    // Repeated, because Ratis sometimes writes an entry of its own. The append does not fail
    // then.
    Await.until("an append fails", () -> fails(leader, follower));
    leader.commit(List.of(put("note/b", "y"))).get(60, SECONDS);
    Await.until("the follower has the entry", () -> follower.local().get("note/b").isPresent());
  }

  /**
   * Sends an entry that must be rejected, because its term is earlier than that of the follower's
   * last entry. Returns whether the append failed.
   */
  private boolean fails(RaftMetadata leader, RaftMetadata follower) throws Exception {
    TermIndexProto last = lastEntry(follower.serverId());
    AppendEntriesRequestProto append =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(
                RaftRpcRequestProto.newBuilder()
                    .setRequestorId(id(leader))
                    .setReplyId(id(follower))
                    .setRaftGroupId(
                        RaftGroupIdProto.newBuilder().setId(TestCluster.GROUP.toByteString())))
            .setLeaderTerm(last.getTerm())
            .setPreviousLog(last)
            .addEntries(
                LogEntryProto.newBuilder()
                    .setTerm(last.getTerm() - 1)
                    .setIndex(last.getIndex() + 1)
                    .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder()
                            .setClientId(ClientId.randomId().toByteString())
                            .setLogData(ByteString.copyFromUtf8("nonsense"))))
            .build();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", Membership.port(follower.serverId()))
            .usePlaintext()
            .build();
    try {
      Answer answer = new Answer();
      RaftServerProtocolServiceGrpc.newStub(channel)
          .appendEntries(answer)
          .onNext(IdentityGuard.mark(append, ClusterIdentity.NEW));
      answer.first.get(60, SECONDS);
      return false;
    } catch (ExecutionException e) {
      return true;
    } finally {
      channel.shutdownNow();
    }
  }

  private static ByteString id(RaftMetadata server) {
    return RaftOptions.peerId(server.serverId()).toByteString();
  }

  private TermIndexProto lastEntry(String server) throws Exception {
    try (RaftClientRpc rpc =
        new RaftChannels(TestCluster.CALLER, Optional.empty())
            .client(Membership.of(List.of(server), List.of()))) {
      GroupInfoReply info =
          (GroupInfoReply) rpc.sendRequest(TestCluster.infoRequest(ClientId.randomId(), server));
      return info.getLogInfoProto().getLastEntry();
    }
  }

  private static final class Answer implements StreamObserver<AppendEntriesReplyProto> {
    final CompletableFuture<AppendEntriesReplyProto> first = new CompletableFuture<>();

    @Override
    public void onNext(AppendEntriesReplyProto reply) {
      first.complete(reply);
    }

    @Override
    public void onError(Throwable failure) {
      first.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      first.cancel(false);
    }
  }
}
