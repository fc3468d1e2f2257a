// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.RequestGroup;
import org.apache.zeppelin.clustering.metadata.state.StateChange;
import org.apache.zeppelin.clustering.metadata.state.StateDiff;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.Results;
import org.apache.zeppelin.clustering.metadata.wire.TermAnswer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects Ratis to the replicated state: applies log entries, and writes and loads snapshots. The
 * effects of commands are defined in {@link MetadataState}.
 */
final class ReplicatedMachine extends BaseStateMachine {

  /** Events for the rest of the server. Called on threads of Ratis, which must not block. */
  interface Notices {
    /** The leader may have changed. */
    void leadershipMayHaveMoved();

    /**
     * This server has a new leader, or leads. Called before it acknowledges or sends an entry of
     * the new term. Throws an {@link UncheckedIOException} if the term was not written to disk.
     */
    void leaderRecognized();

    /** More log entries were applied. */
    void applied();

    /** In place of {@link #applied()}, for an entry with requests. */
    default void applied(ApplyResult entry) {
      applied();
    }

    /**
     * The cluster has agreed on a format, which this server may not understand. Called before the
     * first state with this format is published, and for each snapshot that is loaded. May write a
     * file.
     */
    void agreed(Format format);

    /** Ratis could not write to the disk. A new Raft server in this JVM can continue. */
    void notWritten(Throwable cause);

    /** This server cannot take part until its JVM is restarted. */
    void stopped(MetadataException reason);
  }

  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedMachine.class);

  private final AppliedState appliedState;
  private final SnapshotStore snapshots;
  private final LeaderAnswers answers;
  private final ProposalAdmission admission;
  private final EntryApplier entries;
  private final LongSupplier term;
  private final LongSupplier wallClockMillis;
  private final Notices notices;

  /**
   * Why the log or a snapshot could not be applied. Reported after Ratis has stopped applying: if
   * the Raft server is closed earlier, the applying thread never ends.
   */
  private volatile MetadataException failure;

  /**
   * The state of this machine while it repeats entries that an earlier one in this JVM has
   * published; otherwise null. Readers never go back, and listeners get no change twice.
   */
  private volatile MetadataState repeated;

  /**
   * @param understood the highest format of the log that this server understands
   * @param members the servers that may open a session; used on the leader only
   * @param term the latest term that this server has received; 0 while it is not known
   */
  ReplicatedMachine(
      int understood,
      AppliedState appliedState,
      SnapshotStore snapshots,
      LeaderAnswers answers,
      Supplier<Membership> members,
      LongSupplier term,
      LongSupplier wallClockMillis,
      Notices notices) {
    this.appliedState = appliedState;
    this.snapshots = snapshots;
    this.answers = answers;
    this.admission = new ProposalAdmission(understood, members);
    this.entries = new EntryApplier(understood, notices::agreed);
    this.term = term;
    this.wallClockMillis = wallClockMillis;
    this.notices = notices;
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage)
      throws IOException {
    super.initialize(server, groupId, storage);
    getLifeCycle().startAndTransition(() -> open(storage), IOException.class);
  }

  private void open(RaftStorage storage) throws IOException {
    snapshots.open(storage);
    repeated = MetadataState.empty();
    load();
  }

  private MetadataState state() {
    MetadataState behind = repeated;
    return behind == null ? appliedState.state() : behind;
  }

  private void advance(MetadataState next, List<StateChange> changes) {
    if (repeated != null && next.index() <= appliedState.state().index()) {
      repeated = next;
    } else {
      appliedState.publish(next, changes);
      repeated = null;
    }
  }

  @Override
  public void pause() {
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    snapshots.pause();
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  @Override
  public void reinitialize() throws IOException {
    getLifeCycle().startAndTransition(this::reload, IOException.class);
  }

  private void reload() {
    try {
      load();
    } catch (MetadataException e) {
      failure = e;
      throw e;
    } catch (Error e) {
      failure = restart(e);
      throw e;
    }
    snapshots.resume();
  }

  private void load() {
    SingleFileSnapshotInfo newest = snapshots.newest();
    if (newest == null) {
      return;
    }
    MetadataState state = snapshots.read(newest);
    notices.agreed(state.format());
    setLastAppliedTermIndex(newest.getTermIndex());
    advance(state, StateDiff.between(appliedState.state(), state));
    LOG.info("Metadata restored snapshot={}", newest.getFile().getPath());
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return snapshots.storage();
  }

  @Override
  public long takeSnapshot() {
    return snapshots.take(state(), getLastAppliedTermIndex());
  }

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) {
    TransactionContext.Builder builder =
        TransactionContext.newBuilder().setStateMachine(this).setClientRequest(request);
    try {
      byte[] bytes = request.getMessage().getContent().toByteArray();
      List<Request> requests = admission.admitted(bytes, appliedState.state());
      LogRecord record = RequestGroup.record(requests, wallClockMillis.getAsLong());
      return builder.setLogData(UnsafeByteOperations.unsafeWrap(Codec.encode(record))).build();
    } catch (IllegalArgumentException | MetadataException e) {
      return builder
          .build()
          .setException(
              new MetadataException("The leader rejected the request: " + e.getMessage()));
    }
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    try {
      ApplyResult applied = entries.apply(state(), entry);
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      advance(applied.state(), applied.changes());
      notices.applied(applied);
      byte[] results = Codec.encode(new Results(applied.results()));
      return CompletableFuture.completedFuture(
          Message.valueOf(UnsafeByteOperations.unsafeWrap(results)));
    } catch (MetadataException e) {
      failure = e;
      throw e;
    } catch (Error e) {
      failure = restart(e);
      throw e;
    }
  }

  /** An error, for example OutOfMemoryError, ends the thread of Ratis that called. */
  private static MetadataException restart(Error reason) {
    return new MetadataException(
        "This server cannot apply the metadata log, for example because its memory is full",
        reason);
  }

  @Override
  public CompletableFuture<Message> query(Message request) {
    return answers.answer(request.getContent().toByteArray());
  }

  /** Returns this server's term to a leader that asks for it, see {@link TermRound}. */
  @Override
  public CompletableFuture<Message> queryStale(Message request, long minIndex) {
    long known = term.getAsLong();
    if (known <= 0) {
      // The server has just started, and may have voted in an earlier run.
      return CompletableFuture.failedFuture(
          new StateMachineException("The term of this server is not known yet"));
    }
    byte[] answer = Codec.encode(new TermAnswer(known));
    return CompletableFuture.completedFuture(
        Message.valueOf(UnsafeByteOperations.unsafeWrap(answer)));
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    // An entry of Ratis itself. A reader can wait for its index, too.
    updateLastAppliedTermIndex(term, index);
    advance(state().at(index), List.of());
    notices.applied();
  }

  @Override
  public void notifyLeaderReady() {
    notices.leadershipMayHaveMoved();
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pendingEntries) {
    notices.leadershipMayHaveMoved();
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId newLeader) {
    try {
      notices.leaderRecognized();
    } catch (UncheckedIOException e) {
      notifyLogFailed(e, null);
      throw e;
    }
  }

  /** Ratis does not write the log again until it is restarted. */
  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto failedEntry) {
    LOG.debug("Log entry not written entry={}", failedEntry, cause);
    notices.notWritten(cause);
  }

  @Override
  public void notifyServerShutdown(RoleInfoProto roleInfo, boolean allServer) {
    notices.leadershipMayHaveMoved();
  }

  @Override
  public void close() {
    getLifeCycle().checkStateAndClose(snapshots::close);
    if (failure != null) {
      notices.stopped(failure);
    }
  }
}
