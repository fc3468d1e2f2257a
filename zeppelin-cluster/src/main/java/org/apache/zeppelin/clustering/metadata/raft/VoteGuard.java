// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents votes that could lose committed entries.
 *
 * <p>A vote is sent only when it is on disk. Otherwise a server could forget it in a power loss,
 * and vote for a second leader in the same term.
 *
 * <p>A server without a log does not vote for a candidate that has one. If there is a log, there
 * was a leader, and this server may have voted and acknowledged entries before its disk was
 * emptied. With its vote, a candidate that lacks such an entry could win. The server votes again
 * when a leader has sent it the log. Ratis 3.3.0 has the same rule, but only for candidates with a
 * commit index, which is missing after a crash before the first snapshot.
 *
 * <p>A candidate for which this server has voted last gets the vote again. It had no log at that
 * time, so this server's disk was not emptied since the candidate's log began. Without this
 * exception, a new cluster could not start if its first leader lost the lead before it sent its
 * first entry.
 */
final class VoteGuard implements ServerInterceptor {

  private static final Logger LOG = LoggerFactory.getLogger(VoteGuard.class);

  private static final String REQUEST_VOTE = "requestVote";

  private final BooleanSupplier logIsEmpty;
  private final Supplier<RaftPeerId> lastVote;
  private final Runnable flush;

  /**
   * Ratis clears the vote when it sees a higher term. That can be the candidate's, between its
   * pre-vote and its request for the vote.
   */
  private final AtomicReference<RaftPeerId> lastSeenVote = new AtomicReference<>();

  /**
   * @param logIsEmpty true while this server has no log
   * @param lastVote the server for which this one has voted in its current term; called while it
   *     has no log
   * @param flush writes the last vote to disk; if it fails, the candidate gets an error
   */
  VoteGuard(BooleanSupplier logIsEmpty, Supplier<RaftPeerId> lastVote, Runnable flush) {
    this.logIsEmpty = logIsEmpty;
    this.lastVote = lastVote;
    this.flush = flush;
  }

  static boolean mayVote(
      boolean logIsEmpty, boolean candidatesLogIsEmpty, boolean lastVoteWasForCandidate) {
    return !logIsEmpty || candidatesLogIsEmpty || lastVoteWasForCandidate;
  }

  boolean mayVote(RequestVoteRequestProto request) {
    boolean empty = logIsEmpty.getAsBoolean();
    RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
    // The terms of a log begin at 1.
    boolean candidatesLogIsEmpty = request.getCandidateLastEntry().getTerm() == 0;
    return mayVote(empty, candidatesLogIsEmpty, empty && candidate.equals(votedLast()));
  }

  private RaftPeerId votedLast() {
    RaftPeerId vote = lastVote.get();
    boolean cleared = vote == null || vote.toString().isEmpty();
    return lastSeenVote.updateAndGet(seen -> cleared ? seen : vote);
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    return REQUEST_VOTE.equals(call.getMethodDescriptor().getBareMethodName())
        ? new CheckedRequests<>(
            call,
            next.startCall(CheckedRequests.replying(call, this::flushed), headers),
            this::refusal)
        : next.startCall(call, headers);
  }

  private Optional<String> refusal(Object message) {
    RequestVoteRequestProto request = (RequestVoteRequestProto) message;
    if (mayVote(request)) {
      return Optional.empty();
    }
    LOG.info(
        "Vote refused, this server has no log yet candidate={}",
        request.getServerRequest().getRequestorId().toStringUtf8());
    return Optional.of("This server has no log yet");
  }

  private Object flushed(Object reply) {
    flush.run();
    return reply;
  }
}
