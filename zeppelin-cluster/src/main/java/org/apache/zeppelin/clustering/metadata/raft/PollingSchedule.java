// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.Membership;

/**
 * Selects the servers to poll in each round: in a small cluster all others, in a large one some of
 * them in turn. If every server polled all others, the load would grow with the square of the
 * number of servers. If every server polled in each round, the load of the voters would grow with
 * that number. Not thread safe.
 */
final class PollingSchedule {

  /** Rounds that a listener skips after each poll while all servers answer. */
  private static final int LEFT_WHEN_CALM = 2;

  /** Up to this number of other servers, all are polled in each round. */
  private static final int ALL = Membership.MAX_VOTERS;

  private int nextVoter;
  private int nextListener;
  private int left;

  /**
   * Returns the servers to poll in this round.
   *
   * @param others all servers but this one
   * @param voting the voters
   * @param votes whether this server votes; it then polls all other voters
   * @param calm true if no server is known to be unreachable
   */
  List<String> take(
      Collection<String> others, Collection<String> voting, boolean votes, boolean calm) {
    if (others.size() <= ALL) {
      return List.copyOf(others);
    }
    if (calm && !votes && left > 0) {
      left--;
      return List.of();
    }
    left = LEFT_WHEN_CALM;
    List<String> voterOnes = new ArrayList<>();
    List<String> listenerOnes = new ArrayList<>();
    others.forEach(server -> (voting.contains(server) ? voterOnes : listenerOnes).add(server));
    List<String> turn = new ArrayList<>(votes ? voterOnes : one(voterOnes, nextVoter++));
    turn.addAll(one(listenerOnes, nextListener++));
    return turn;
  }

  private static List<String> one(List<String> servers, int turn) {
    return servers.isEmpty() ? servers : List.of(servers.get(Math.floorMod(turn, servers.size())));
  }
}
