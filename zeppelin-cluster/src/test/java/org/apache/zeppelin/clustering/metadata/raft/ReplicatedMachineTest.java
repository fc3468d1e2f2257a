// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Requests;
import org.apache.zeppelin.clustering.metadata.wire.TermAnswer;
import org.junit.Test;

public class ReplicatedMachineTest {

  private static final int UNDERSTOOD = 3;

  private final AppliedState appliedState = new AppliedState(Runnable::run);
  private final ReplicatedMachine.Notices notices = mock(ReplicatedMachine.Notices.class);

  private ReplicatedMachine machine(long term) {
    return new ReplicatedMachine(
        UNDERSTOOD,
        appliedState,
        new SnapshotStore(UNDERSTOOD),
        null,
        () -> Membership.of(List.of("a:1"), List.of()),
        () -> term,
        () -> 0,
        notices);
  }

  private CompletableFuture<Message> asked(long term) {
    return machine(term).queryStale(Message.EMPTY, 0);
  }

  @Test
  public void returnsTheTermOfTheServer() throws Exception {
    byte[] answer = asked(7).get().getContent().toByteArray();
    assertEquals(7, Codec.decode(answer, new TermAnswer()).getTerm());
  }

  /** Otherwise a leader would count this server among those that have no later term. */
  @Test
  public void failsWhileTheTermIsNotKnown() {
    ExecutionException e = assertThrows(ExecutionException.class, () -> asked(0).get());
    assertEquals(StateMachineException.class, e.getCause().getClass());
  }

  private static Request request(Command command) {
    return new Request(new RequestId("c", 1, 1), List.of(command));
  }

  private Exception refusal(Requests requests) throws Exception {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(ClientId.randomId())
            .setServerId(RaftPeerId.valueOf("a_1"))
            .setGroupId(RaftGroupId.randomId())
            .setType(RaftClientRequest.writeRequestType())
            .setMessage(Message.valueOf(ByteString.copyFrom(Codec.encode(requests))))
            .build();
    return machine(1).startTransaction(request).getException();
  }

  @Test
  public void theLeaderRejectsRequestsFromServersThatDoNotSupportTheFormat() throws Exception {
    Requests old = new Requests(List.of(request(Commands.open("s", "a:1"))));
    assertEquals(null, refusal(old));
    LogRecord raise = new LogRecord(request(Commands.raise(2, "0.2.0")), 0);
    appliedState.publish(MetadataState.empty().apply(raise, 1, 1).state(), List.of());
    assertTrue(refusal(old).getMessage().contains("install zeppelin-cluster 0.2.0 or later"));
    assertEquals(null, refusal(new Requests(old).setFormat(2)));
  }

  @Test
  public void theLeaderDoesNotRaiseTheFormatAboveItsOwn() throws Exception {
    assertEquals(
        null, refusal(new Requests(List.of(request(Commands.raise(UNDERSTOOD, "0.3.0"))))));
    Exception refusal =
        refusal(new Requests(List.of(request(Commands.raise(UNDERSTOOD + 1, "0.4.0")))));
    assertTrue(refusal.getMessage().contains("install zeppelin-cluster 0.4.0 or later"));
  }

  @Test
  public void anUnknownEntryStopsTheServer() {
    byte[] unknown = Codec.encode(new LogRecord(request(Commands.put("later/a", "x")), 0));
    TransactionContext transaction = mock(TransactionContext.class);
    when(transaction.getLogEntry())
        .thenReturn(
            LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(17)
                .setStateMachineLogEntry(
                    StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(unknown)))
                .build());
    MetadataState before = appliedState.state();
    ReplicatedMachine machine = machine(1);
    MetadataException stopped =
        assertThrows(MetadataException.class, () -> machine.applyTransaction(transaction));
    assertTrue(stopped.getMessage(), stopped.getMessage().contains("entry 17"));
    // Reported only when Ratis closes the state machine, after it has stopped applying entries.
    verify(notices, never()).stopped(any());
    machine.close();
    verify(notices).stopped(stopped);
    assertSame(before, appliedState.state());
  }

  /** Otherwise it could acknowledge entries of a leader whose term it loses in a power loss. */
  @Test
  public void aServerThatCannotWriteItsTermFollowsNoLeader() {
    UncheckedIOException full = new UncheckedIOException(new IOException("Input/output error"));
    doThrow(full).when(notices).leaderRecognized();
    assertSame(
        full,
        assertThrows(UncheckedIOException.class, () -> machine(1).notifyLeaderChanged(null, null)));
    verify(notices).notWritten(full);
  }
}
