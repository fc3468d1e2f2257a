// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Determines whether a leader was still the newest one when the round began, by asking the voters
 * for their terms. A leader of a later term has the votes of a majority, and each of these voters
 * has stored that term. So if a majority reports no later term, there was no later leader when the
 * round began. This is the read index of Raft (Ongaro's dissertation, section 6.4) with a query
 * instead of a heartbeat. No clock is involved. Not thread safe.
 */
final class TermRound {

  enum Verdict {
    OPEN,
    CONFIRMED,
    /** A voter has a later term, or too few voters answer. */
    REFUTED
  }

  private final long term;
  private final List<Set<String>> electorates;
  private final Set<String> agreed = new HashSet<>();
  private final Set<String> lost = new HashSet<>();
  private boolean later;

  /**
   * @param term the term of the leader
   * @param self the leader
   * @param electorates the voters; two sets during a membership change, and a majority of each is
   *     needed
   */
  TermRound(long term, String self, List<Set<String>> electorates) {
    this.term = term;
    this.electorates = List.copyOf(electorates);
    agreed.add(self);
  }

  /** The voters that have not agreed yet. */
  Set<String> others() {
    Set<String> others = new TreeSet<>();
    electorates.forEach(others::addAll);
    others.removeAll(agreed);
    return others;
  }

  /** Returns the first servers of {@code order}, as many as are sufficient if all of them agree. */
  List<String> enough(List<String> order) {
    Set<String> agreeing = new HashSet<>(agreed);
    int count = 0;
    while (count < order.size() && !confirmedBy(agreeing)) {
      agreeing.add(order.get(count++));
    }
    return order.subList(0, count);
  }

  Verdict heard(String voter, long votersTerm) {
    if (votersTerm > term) {
      later = true;
    } else {
      agreed.add(voter);
      lost.remove(voter);
    }
    return verdict();
  }

  Verdict failed(String voter) {
    lost.add(voter);
    return verdict();
  }

  Verdict verdict() {
    if (later
        || electorates.isEmpty()
        || !electorates.stream().allMatch(voters -> majority(voters, lost, false))) {
      return Verdict.REFUTED;
    }
    return confirmedBy(agreed) ? Verdict.CONFIRMED : Verdict.OPEN;
  }

  private boolean confirmedBy(Set<String> agreeing) {
    return electorates.stream().allMatch(voters -> majority(voters, agreeing, true));
  }

  /**
   * Whether more than half of the voters are in {@code them}, or not in {@code them} if {@code
   * among} is false.
   */
  private static boolean majority(Set<String> voters, Set<String> them, boolean among) {
    return voters.stream().filter(voter -> them.contains(voter) == among).count()
        > voters.size() / 2;
  }
}
