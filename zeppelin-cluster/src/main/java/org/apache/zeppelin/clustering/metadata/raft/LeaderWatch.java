// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a crash of the leader's process at once, instead of after an election timeout. A request
 * is kept pending at the leader. If the process ends, the connection breaks, and the host refuses
 * new connections. If the leader is paused or cut off, the connection does not break; the election
 * timeout handles these cases.
 *
 * <p>A firewall that refuses the connections of one server only can cause one needless election.
 */
final class LeaderWatch {

  /** Access to the Raft server of this JVM. */
  interface Voter {

    /** Empty if no leader is known, or if this server leads. */
    Optional<String> leader();

    /** Starts an election at once, unless another server leads by now. */
    void stand(String lostLeader);
  }

  /**
   * Number of attempts to connect: the connections of a process break shortly before its port is
   * closed.
   */
  private static final int INQUIRIES = 5;

  private static final int INQUIRE_AGAIN_MILLIS = 20;
  private static final int HOLD_AGAIN_MILLIS = 500;

  private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);

  private final Voter voter;
  private final Function<String, CompletableFuture<?>> hold;
  private final Predicate<String> refuses;
  private final Function<String, Optional<Integer>> turn;
  private final ScheduledExecutorService thread = DaemonThreads.scheduler("metadata-leader-watch");

  /** The server at which a request is pending. Used by {@code thread} only. */
  private String held = "";

  /**
   * @param hold sends a request that the server leaves unanswered for some seconds while it leads
   * @param refuses whether the host refuses connections to the server's port; may block
   * @param turn delay before this server stands for election, see {@link CrashedLeader#refuses}
   */
  LeaderWatch(
      Voter voter,
      Function<String, CompletableFuture<?>> hold,
      Predicate<String> refuses,
      Function<String, Optional<Integer>> turn) {
    this.voter = voter;
    this.hold = hold;
    this.refuses = refuses;
    this.turn = turn;
  }

  /** Called when the leader may have changed. Does not block. */
  void moved() {
    after(0, this::look);
  }

  void close() {
    thread.shutdownNow();
  }

  private void look() {
    Optional<String> leader = voter.leader();
    if (leader.isPresent() && !leader.get().equals(held)) {
      String now = leader.get();
      held = now;
      hold.apply(now).whenComplete((answer, failure) -> after(0, () -> ended(now)));
    }
  }

  private void ended(String leader) {
    if (leader.equals(held)) {
      held = "";
    }
    inquire(leader, INQUIRIES);
    after(HOLD_AGAIN_MILLIS, this::look);
  }

  private void inquire(String leader, int inquiries) {
    if (inquiries == 0 || succeeded(leader)) {
      return;
    }
    if (refuses.test(leader)) {
      turn.apply(leader).ifPresent(millis -> after(millis, () -> stand(leader)));
    } else {
      after(INQUIRE_AGAIN_MILLIS, () -> inquire(leader, inquiries - 1));
    }
  }

  private void stand(String leader) {
    if (!succeeded(leader)) {
      LOG.info("Leader crashed (connection refused), standing for election leader={}", leader);
      voter.stand(leader);
    }
  }

  private boolean succeeded(String leader) {
    return voter.leader().filter(leader::equals).isEmpty();
  }

  private void after(int millis, Runnable task) {
    DaemonThreads.offer(thread, () -> logged(task), millis, TimeUnit.MILLISECONDS);
  }

  private static void logged(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.warn("Leader watch failed, a crash is noticed after the election timeout", e);
    }
  }
}
