// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.LeaderAnswer;
import org.apache.zeppelin.clustering.metadata.wire.LeaderQuery;
import org.apache.zeppelin.clustering.metadata.wire.TermAnswer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes linearizable reads. The leader returns its commit index (Raft, Ongaro's dissertation,
 * section 6.4), and this server waits until it has applied its log up to there.
 */
final class Reads {

  private static final Logger LOG = LoggerFactory.getLogger(Reads.class);

  /**
   * About one round trip of busy servers, and short compared with a heartbeat interval of Ratis.
   */
  private static final long NUDGE_MILLIS = 4;

  /**
   * How long queries that are not urgent are collected, which limits them to five rounds a second.
   * They are heartbeats of servers, whose leases start before the query. The time is a quarter of
   * the shortest lease that can be set.
   */
  private static final long GATHER_MILLIS = 200;

  private final Config settings;
  private final RaftNode node;
  private final LeaderRouter router;
  private final PeerClient peers;
  private final AppliedState appliedState;
  private final ScheduledExecutorService clock;
  private final LeaderConfirmation confirmation;
  private final ReadPoint rounds;
  private final ReadPoint patientRounds;
  private final ReadPoint readPoint = new ReadPoint(this::readIndex);
  private final CommitIndexRequest nudge;

  Reads(
      Config settings,
      RaftNode node,
      CurrentMembers membership,
      LeaderRouter router,
      PeerClient peers,
      AppliedState appliedState,
      ScheduledExecutorService clock) {
    this.settings = settings;
    this.node = node;
    this.router = router;
    this.peers = peers;
    this.appliedState = appliedState;
    this.clock = clock;
    confirmation =
        new LeaderConfirmation(
            settings.get(Settings.SERVER),
            node::leadingTerm,
            node::committed,
            membership::electorates,
            this::termOf,
            this::afterAWhile);
    rounds = new ReadPoint(confirmation::confirm);
    patientRounds =
        new ReadPoint(
            confirmation::confirm,
            (former, send) -> clock.schedule(send, GATHER_MILLIS, TimeUnit.MILLISECONDS));
    nudge = new CommitIndexRequest(clock, node::stored, this::askToBeTold, NUDGE_MILLIS);
  }

  /** Returns a state that includes everything committed before this call. */
  CompletableFuture<MetadataState> current() {
    return inTime(readPoint.take().thenCompose(this::reached));
  }

  /** Completes when this server has applied its log up to the index. */
  CompletableFuture<MetadataState> applied(long index) {
    return inTime(reached(index));
  }

  private CompletableFuture<MetadataState> reached(long index) {
    return nudge.hurry(appliedState.reached(index), index);
  }

  /** Adds the timeout of a read. */
  <T> CompletableFuture<T> inTime(CompletableFuture<T> stage) {
    return stage.copy().orTimeout(settings.get(Settings.REQUEST_TIMEOUT_MS), TimeUnit.MILLISECONDS);
  }

  /**
   * As the leader, returns a log index that covers everything committed before the query was sent.
   * Fails if this server does not lead, or cannot confirm it.
   */
  CompletableFuture<Long> confirm(LeaderQuery query) {
    Supplier<CompletableFuture<Long>> others =
        query.isPatient() ? patientRounds::take : rounds::take;
    CompletableFuture<Long> confirmed =
        query.isSetAsker() && query.isSetAskersTerm()
            ? confirmation
                .confirmedBy(query.getAsker(), query.getAskersTerm())
                .map(CompletableFuture::completedFuture)
                .orElseGet(others)
            : others.get();
    return query.isSetAskersIndex()
        ? confirmed.whenComplete((index, failure) -> tell(query, index))
        : confirmed;
  }

  private void tell(LeaderQuery query, Long index) {
    // A server that lacks the entry must not get the commit index yet: see Appenders.
    if (index != null
        && query.getAskersIndex() < index
        && (!query.isSetAskersStored() || query.getAskersStored() >= index)) {
      node.appenders().tellCommitted(query.getAsker());
    }
  }

  /**
   * Adds this server's term to the query, so that the leader need not ask for it if this server
   * votes. The answer then confirms the leader for the time of this call, however late it arrives.
   * That is sufficient for heartbeats, because the sender's lease starts before the query.
   */
  LeaderQuery signed(LeaderQuery query) {
    return query.setAsker(settings.get(Settings.SERVER)).setAskersTerm(node.term());
  }

  private CompletableFuture<Long> readIndex() {
    if (node.leadingTerm() == LeaderRole.NOT_LEADING) {
      return ask(following(readIndexQuery()));
    }
    // Directly, because Ratis would only add changes of threads.
    return rounds
        .take()
        .handle(
            (index, failure) ->
                failure == null
                    ? CompletableFuture.completedFuture(index)
                    : ask(following(readIndexQuery())))
        .thenCompose(stage -> stage);
  }

  /** Like {@link #signed}, for a server that reads: the leader then sends it the commit index. */
  LeaderQuery following(LeaderQuery query) {
    return signed(query).setAskersIndex(node.applied()).setAskersStored(node.stored());
  }

  private LeaderQuery readIndexQuery() {
    return signed(new LeaderQuery().setTopic("").setPayload(new byte[0]).setReadIndex(true));
  }

  private CompletableFuture<Long> askToBeTold() {
    return ask(readIndexQuery().setAskersIndex(node.applied()));
  }

  private CompletableFuture<Long> ask(LeaderQuery query) {
    return send(query).thenApply(LeaderAnswer::getReadIndex);
  }

  /** Sends the query through Ratis, and again while the server that answers does not lead. */
  CompletableFuture<LeaderAnswer> send(LeaderQuery query) {
    return router.send(
        RaftClientRequest.readRequestType(),
        Codec.encode(query),
        reply -> {
          LeaderAnswer answer = checked(Codec.decode(reply, new LeaderAnswer()));
          return answer.isNotLeader() || !answer.isSetReadIndex() ? null : answer;
        });
  }

  static LeaderAnswer checked(LeaderAnswer answer) {
    if (answer.isSetError()) {
      throw new MetadataException(answer.getError());
    }
    return answer;
  }

  private Future<?> afterAWhile(Runnable task, long millis) {
    try {
      return clock.schedule(task, millis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("Closed, no other voters asked", e);
      return CompletableFuture.completedFuture(null);
    }
  }

  private CompletableFuture<Long> termOf(String voter) {
    return peers
        .ask(
            voter,
            RaftClientRequest.staleReadRequestType(0),
            new byte[0],
            settings.get(Fixed.ATTEMPT_TIMEOUT_MS))
        .thenApply(answer -> Codec.decode(answer, new TermAnswer()).getTerm());
  }
}
