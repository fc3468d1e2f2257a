// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.MetadataException;

/**
 * Confirms that this server still leads, by a {@link TermRound}: one round trip to a majority,
 * without a log entry.
 */
final class LeaderConfirmation {

  /** More than a busy voter needs to answer. After this time the other voters are asked, too. */
  private static final long OTHERS_MILLIS = 15;

  /** Short compared with a lease, and long enough not to flood a crashed voter with connections. */
  private static final long AGAIN_MILLIS = 200;

  private final String self;
  private final LongSupplier leadingTerm;
  private final LongSupplier committed;
  private final Supplier<List<Set<String>>> electorates;
  private final Function<String, CompletableFuture<Long>> termOf;
  private final BiFunction<Runnable, Long, Future<?>> later;
  private final PeerRanking order = new PeerRanking();

  /**
   * @param self this server
   * @param leadingTerm the term in which this server leads and is ready, or {@link
   *     LeaderRole#NOT_LEADING}
   * @param committed the commit index of this server
   * @param electorates the voters; during a membership change also the previous voters, as a second
   *     set
   * @param termOf asks a voter for its term; does not block
   * @param later runs a task after so many milliseconds
   */
  LeaderConfirmation(
      String self,
      LongSupplier leadingTerm,
      LongSupplier committed,
      Supplier<List<Set<String>>> electorates,
      Function<String, CompletableFuture<Long>> termOf,
      BiFunction<Runnable, Long, Future<?>> later) {
    this.self = self;
    this.leadingTerm = leadingTerm;
    this.committed = committed;
    this.electorates = electorates;
    this.termOf = termOf;
    this.later = later;
  }

  /**
   * Returns a log index that covers everything committed before the call.
   *
   * @return fails with {@link MetadataException} if this server does not lead, or cannot confirm it
   */
  CompletableFuture<Long> confirm() {
    long term = leadingTerm.getAsLong();
    if (term == LeaderRole.NOT_LEADING) {
      return CompletableFuture.failedFuture(new MetadataException(self + " is not the leader"));
    }
    // Read before the voters are asked: it does not cover entries that a later leader commits.
    long index = committed.getAsLong();
    Asking asking = new Asking(term, index);
    asking.begin();
    return asking.confirmed;
  }

  /**
   * Like {@link #confirm}, but without asking voters: the term of the server that sent the query
   * can be enough for a majority.
   *
   * @param asker the server that sent the query; counts only if it votes
   * @param askersTerm its term, read after the operation began for which it asks
   * @return empty if voters must be asked, or if this server does not lead
   */
  Optional<Long> confirmedBy(String asker, long askersTerm) {
    long term = leadingTerm.getAsLong();
    if (term == LeaderRole.NOT_LEADING) {
      return Optional.empty();
    }
    long index = committed.getAsLong();
    TermRound round = new TermRound(term, self, electorates.get());
    TermRound.Verdict verdict = round.heard(asker, askersTerm);
    return verdict == TermRound.Verdict.CONFIRMED && leadingTerm.getAsLong() == term
        ? Optional.of(index)
        : Optional.empty();
  }

  /**
   * One round. It asks as few voters as can confirm the term, and the others if one of these fails
   * or is late. A voter that has failed is asked again until the round ends: its connection may
   * only have been replaced, and the others may be silent until their timeout.
   */
  private final class Asking {

    private final long term;
    private final long index;
    private final TermRound round;
    private final List<String> voters;
    private final CompletableFuture<Long> confirmed = new CompletableFuture<>();
    private final Set<String> unanswered = new HashSet<>();
    private int asked;

    Asking(long term, long index) {
      this.term = term;
      this.index = index;
      round = new TermRound(term, self, electorates.get());
      voters = order.of(round.others());
    }

    void begin() {
      settle(round.verdict());
      ask(round.enough(voters).size());
      if (asked < voters.size()) {
        whileOpen(this::waitedLong, OTHERS_MILLIS);
      }
    }

    private void whileOpen(Runnable task, long afterMillis) {
      if (!confirmed.isDone()) {
        Future<?> timer = later.apply(task, afterMillis);
        confirmed.whenComplete((read, failure) -> timer.cancel(false));
      }
    }

    private void ask(int count) {
      List<String> next;
      synchronized (round) {
        next = voters.subList(asked, Math.max(asked, count));
        asked += next.size();
        unanswered.addAll(next);
      }
      next.forEach(this::ask);
    }

    private void ask(String voter) {
      if (!confirmed.isDone()) {
        termOf.apply(voter).whenComplete((answer, failure) -> heard(voter, answer, failure));
      }
    }

    private void heard(String voter, Long votersTerm, Throwable failure) {
      TermRound.Verdict verdict;
      synchronized (round) {
        unanswered.remove(voter);
        verdict = failure == null ? round.heard(voter, votersTerm) : round.failed(voter);
      }
      settle(verdict);
      if (failure != null) {
        order.late(voter);
        askTheOthers();
        whileOpen(() -> ask(voter), AGAIN_MILLIS);
      }
    }

    private void waitedLong() {
      synchronized (round) {
        unanswered.forEach(order::late);
      }
      askTheOthers();
    }

    private void askTheOthers() {
      if (!confirmed.isDone()) {
        ask(voters.size());
      }
    }

    private void settle(TermRound.Verdict verdict) {
      if (verdict == TermRound.Verdict.CONFIRMED && leadingTerm.getAsLong() == term) {
        confirmed.complete(index);
      } else if (verdict != TermRound.Verdict.OPEN) {
        confirmed.completeExceptionally(
            new MetadataException("Cannot confirm that " + self + " leads in term " + term));
      }
    }
  }
}
