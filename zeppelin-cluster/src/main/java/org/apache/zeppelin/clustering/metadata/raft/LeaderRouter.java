// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to the leader, and retries until they are answered or time out. All attempts of a
 * request have the same call id and content, by which Ratis and the replicated state detect a
 * retry.
 */
final class LeaderRouter {

  /** Long enough that retries cost little, and short compared with an election. */
  private static final int RETRY_MILLIS = 40;

  private static final Logger LOG = LoggerFactory.getLogger(LeaderRouter.class);

  private final Config settings;
  private final CurrentMembers membership;
  private final PeerClient peers;
  private final Supplier<RaftPeerId> leader;
  private final Unavailability unavailability;
  private final LongSupplier nanoTicker;
  private final ExecutorService executor;
  private final ScheduledExecutorService clock;
  private final Map<CompletableFuture<RaftClientReply>, RaftPeerId> waiting =
      new ConcurrentHashMap<>();
  private final Set<Call<?>> unanswered = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * @param leader the present leader; null if no leader is known
   */
  LeaderRouter(
      Config settings,
      CurrentMembers membership,
      PeerClient peers,
      Supplier<RaftPeerId> leader,
      Unavailability unavailability,
      LongSupplier nanoTicker,
      ExecutorService executor,
      ScheduledExecutorService clock) {
    this.settings = settings;
    this.membership = membership;
    this.peers = peers;
    this.leader = leader;
    this.unavailability = unavailability;
    this.nanoTicker = nanoTicker;
    this.executor = executor;
    this.clock = clock;
  }

  /**
   * Returns the leader's answer to a write or a query.
   *
   * @param parse converts the answer to the result; null means that the request must be sent again
   */
  <T> CompletableFuture<T> send(
      RaftClientRequest.Type type, byte[] message, Function<byte[], T> parse) {
    Call<T> call = new Call<>(type, message, parse);
    unanswered.add(call);
    call.future.whenComplete((result, failure) -> unanswered.remove(call));
    // Each attempt has a timeout, but an Error between two of them would end the retries.
    call.future.orTimeout(
        settings.get(Settings.REQUEST_TIMEOUT_MS) + settings.get(Fixed.ATTEMPT_TIMEOUT_MS),
        TimeUnit.MILLISECONDS);
    if (closed) {
      fail(call, null);
      return call.future;
    }
    // On the calling thread: it does not block, and starting a thread would delay the commit.
    attempt(call);
    return call.future;
  }

  private final class Call<T> {
    final CompletableFuture<T> future = new CompletableFuture<>();
    final long id = peers.newCallId();
    final RaftClientRequest.Type type;
    final byte[] message;
    final Function<byte[], T> parse;
    final long startNanos = nanoTicker.getAsLong();
    RaftPeerId hint;
    String last = "no leader is known";

    Call(RaftClientRequest.Type type, byte[] message, Function<byte[], T> parse) {
      this.type = type;
      this.message = message;
      this.parse = parse;
    }

    long millisLeft() {
      long passed = TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong() - startNanos);
      return settings.get(Settings.REQUEST_TIMEOUT_MS) - passed;
    }
  }

  /** Called when the leader may have changed. Does not block. */
  void moved() {
    DaemonThreads.offer(executor, this::leaveFormerLeader);
  }

  /**
   * Sends requests that wait for the previous leader, which may be paused, to the new one at once
   * instead of after a timeout.
   */
  private void leaveFormerLeader() {
    RaftPeerId now = leader.get();
    if (now == null) {
      return;
    }
    waiting.forEach(
        (reply, target) -> {
          if (!target.equals(now)) {
            reply.completeExceptionally(new IllegalStateException(name(now) + " is the leader"));
          }
        });
  }

  private String name(RaftPeerId peer) {
    return membership.name(peer);
  }

  private void run(Call<?> call) {
    try {
      executor.execute(() -> attempt(call));
    } catch (RejectedExecutionException e) {
      fail(call, e);
    }
  }

  private void again(Call<?> call) {
    try {
      clock.schedule(() -> run(call), RETRY_MILLIS, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      fail(call, e);
    }
  }

  private <T> void attempt(Call<T> call) {
    long left = call.millisLeft();
    if (left <= 0 || unavailability.permanent()) {
      call.future.completeExceptionally(unavailability.exception(call.last, null));
      return;
    }
    boolean hinted = call.hint != null;
    RaftPeerId target = hinted ? call.hint : leader.get();
    call.hint = null;
    if (target == null) {
      again(call);
      return;
    }
    CompletableFuture<RaftClientReply> reply = peers.send(target, call.id, call.type, call.message);
    waiting.put(reply, target);
    reply
        .orTimeout(Math.min(left, settings.get(Fixed.ATTEMPT_TIMEOUT_MS)), TimeUnit.MILLISECONDS)
        .whenComplete((r, failure) -> waiting.remove(reply))
        .whenCompleteAsync((r, failure) -> settle(call, target, r, failure), executor);
    if (!hinted && !target.equals(leader.get())) {
      leaveFormerLeader();
    }
  }

  private <T> void settle(
      Call<T> call, RaftPeerId target, RaftClientReply reply, Throwable failure) {
    if (failure != null) {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      call.last =
          cause instanceof TimeoutException
              ? name(target) + " did not answer in time"
              : name(target) + ": " + cause.getMessage();
      LOG.debug("Request failed, trying again server={}", target, cause);
      again(call);
      peers.reconnect(target, cause);
    } else if (reply.isSuccess()) {
      accept(call, reply);
    } else {
      refuse(call, target, reply);
    }
  }

  /** Fails all requests that wait for an answer. */
  void close() {
    closed = true;
    unanswered.forEach(call -> fail(call, null));
  }

  private static void fail(Call<?> call, Throwable cause) {
    call.future.completeExceptionally(new MetadataException("The metadata is closed", cause));
  }

  private <T> void accept(Call<T> call, RaftClientReply reply) {
    try {
      T result = call.parse.apply(reply.getMessage().getContent().toByteArray());
      if (result == null) {
        again(call);
      } else {
        call.future.complete(result);
      }
    } catch (MetadataException e) {
      call.future.completeExceptionally(e);
    } catch (RuntimeException e) {
      call.future.completeExceptionally(
          new MetadataException("Cannot read the leader's answer: " + e.getMessage(), e));
    }
  }

  private <T> void refuse(Call<T> call, RaftPeerId target, RaftClientReply reply) {
    StateMachineException refusal = reply.getStateMachineException();
    if (refusal != null) {
      Throwable cause = refusal.getCause() == null ? refusal : refusal.getCause();
      call.future.completeExceptionally(new MetadataException(cause.getMessage(), refusal));
      return;
    }
    NotLeaderException notLeader = reply.getNotLeaderException();
    if (notLeader != null && notLeader.getSuggestedLeader() != null) {
      call.hint = notLeader.getSuggestedLeader().getId();
    }
    call.last =
        name(target)
            + ": "
            + (reply.getException() == null ? reply : reply.getException().getMessage());
    again(call);
  }
}
