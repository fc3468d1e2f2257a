// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.LeaderAnswer;
import org.apache.zeppelin.clustering.metadata.wire.LeaderQuery;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers queries to the leader that arrive through Ratis's read path, on separate threads. The
 * leader confirms with the voters that it still leads. Ratis's lease is not used: with it, a
 * deposed leader answered after a pause (3.3.0, once in hundreds of trials).
 */
final class LeaderAnswers {

  private static final Logger LOG = LoggerFactory.getLogger(LeaderAnswers.class);

  private final Executor executor;
  private final LeaderRole role;
  private final Reads reads;
  private final AppliedState applied;

  LeaderAnswers(Executor executor, LeaderRole role, Reads reads, AppliedState applied) {
    this.executor = executor;
    this.role = role;
    this.reads = reads;
    this.applied = applied;
  }

  CompletableFuture<Message> answer(byte[] request) {
    LeaderQuery query;
    try {
      query = Codec.decode(request, new LeaderQuery());
    } catch (IllegalArgumentException e) {
      return CompletableFuture.completedFuture(
          message(new LeaderAnswer().setError(e.getMessage())));
    }
    return answer(query).thenApply(LeaderAnswers::message);
  }

  /** True if this server leads, as far as it can tell without asking the voters. */
  boolean leads() {
    return role.leads();
  }

  /** Never fails: if this server does not lead, the answer says so. */
  CompletableFuture<LeaderAnswer> answer(LeaderQuery query) {
    if (query.isReadIndex()) {
      return reads
          .confirm(query)
          .handle(
              (index, failure) ->
                  failure == null ? new LeaderAnswer().setReadIndex(index) : unconfirmed(failure));
    }
    return reads
        .confirm(query)
        .thenCompose(index -> applied.reached(index).thenApply(state -> index))
        .handleAsync(
            (index, failure) -> failure == null ? asked(query, index) : unconfirmed(failure),
            executor);
  }

  private static Message message(LeaderAnswer answer) {
    return Message.valueOf(UnsafeByteOperations.unsafeWrap(Codec.encode(answer)));
  }

  private static LeaderAnswer unconfirmed(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    LOG.debug("Leader not confirmed", cause);
    return new LeaderAnswer().setNotLeader(true);
  }

  private LeaderAnswer asked(LeaderQuery query, long index) {
    LeaderAnswer answer = new LeaderAnswer().setReadIndex(index);
    if (!role.leads()) {
      return answer.setNotLeader(true);
    }
    try {
      return answer.setPayload(role.duties().answer(query.getTopic(), query.getPayload()));
    } catch (MetadataException e) {
      return answer.setError(e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("Leader query failed topic={}", query.getTopic(), e);
      return answer.setError(
          "The leader failed to answer a query for " + query.getTopic() + ", see its log: " + e);
    }
  }
}
