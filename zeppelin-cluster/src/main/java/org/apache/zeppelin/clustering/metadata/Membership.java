// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.config.ServerIds;
import org.apache.zeppelin.clustering.config.Setting;

/**
 * The servers of a cluster and their roles. Voters elect the leader and commit changes. Listeners
 * receive all committed changes but have no vote. This class also contains the rules that choose
 * the voters. Immutable.
 */
public final class Membership {

  /**
   * Seven voters tolerate the loss of three. More would slow down every write and add little
   * safety.
   */
  public static final int MAX_VOTERS = 7;

  /** Tests lower it to get listeners in a small cluster. */
  public static final Setting<Integer> VOTERS = Setting.fixed(MAX_VOTERS);

  private static final int BOTH = 2;

  private final List<String> voters;
  private final List<String> listeners;

  private Membership(Collection<String> voters, Collection<String> listeners) {
    this.voters = List.copyOf(new TreeSet<>(voters));
    this.listeners = List.copyOf(new TreeSet<>(listeners));
  }

  /** Returns whether the text has the form {@code host:port}. */
  public static boolean isServer(String text) {
    return ServerIds.isValid(text);
  }

  /** The host of a server, or the whole text if it has no port. */
  public static String host(String server) {
    int colon = server.lastIndexOf(':');
    return colon < 0 ? server : server.substring(0, colon);
  }

  /** The port in {@code host:port}. */
  public static int port(String server) {
    return Integer.parseInt(server.substring(server.lastIndexOf(':') + 1));
  }

  public static Membership of(Collection<String> voters, Collection<String> listeners) {
    return new Membership(voters, listeners);
  }

  /**
   * Returns the initial members of a cluster. The order of the servers does not matter.
   *
   * @param maxVoters highest number of voters
   */
  public static Membership initial(Collection<String> servers, int maxVoters) {
    List<String> sorted = List.copyOf(new TreeSet<>(servers));
    int voters = votersFor(sorted.size(), maxVoters);
    return new Membership(sorted.subList(0, voters), sorted.subList(voters, sorted.size()));
  }

  /**
   * Returns the number of voters in a cluster of this size. It is odd, because four voters need a
   * larger majority than three but tolerate no more losses. A cluster of two servers has two
   * voters, so that both have every acknowledged write on disk.
   */
  public static int votersFor(int servers, int maxVoters) {
    int most = Math.min(servers, maxVoters);
    return most <= BOTH || most % 2 == 1 ? most : most - 1;
  }

  /**
   * Returns the members after a server was added. All voters keep their vote.
   *
   * @param present returns whether a listener is reachable; only such a listener can become a voter
   * @param maxVoters highest number of voters
   */
  public Membership with(String server, Predicate<String> present, int maxVoters) {
    if (contains(server)) {
      return this;
    }
    List<String> waiting = new ArrayList<>(listeners);
    // Last, because the other listeners already have all committed entries.
    waiting.add(server);
    return promoted(voters, waiting, s -> s.equals(server) || present.test(s), maxVoters);
  }

  /**
   * Returns the members after a server was removed. The other voters keep their vote, and listeners
   * can become voters.
   *
   * @param present returns whether a listener is reachable; only such a listener can become a voter
   * @param maxVoters highest number of voters
   */
  public Membership without(String server, Predicate<String> present, int maxVoters) {
    List<String> voting = new ArrayList<>(voters);
    List<String> waiting = new ArrayList<>(listeners);
    voting.remove(server);
    waiting.remove(server);
    return promoted(voting, waiting, present, maxVoters);
  }

  private static Membership promoted(
      List<String> voting, List<String> waiting, Predicate<String> present, int maxVoters) {
    // Add fewer voters than there are, so that the present voters keep a majority. Only a single
    // voter gets one more.
    int most = Math.min(BOTH, Math.max(1, voting.size() - 1));
    int votes =
        Math.min(votersFor(voting.size() + waiting.size(), maxVoters), voting.size() + most);
    List<String> voters = new ArrayList<>(voting);
    List<String> listeners = new ArrayList<>();
    for (String server : waiting) {
      if (voters.size() < votes && present.test(server)) {
        voters.add(server);
      } else {
        listeners.add(server);
      }
    }
    return new Membership(voters, listeners);
  }

  /** Sorted by id. */
  public List<String> voters() {
    return voters;
  }

  /** Sorted by id. */
  public List<String> listeners() {
    return listeners;
  }

  /** Voters and listeners, sorted by id. */
  public List<String> all() {
    TreeSet<String> all = new TreeSet<>(voters);
    all.addAll(listeners);
    return List.copyOf(all);
  }

  public boolean contains(String server) {
    return voters.contains(server) || listeners.contains(server);
  }

  public boolean votes(String server) {
    return voters.contains(server);
  }

  /** Number of voters that must store an entry before it is committed. */
  public int majority() {
    return voters.size() / 2 + 1;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Membership
        && ((Membership) other).voters.equals(voters)
        && ((Membership) other).listeners.equals(listeners);
  }

  @Override
  public int hashCode() {
    return Objects.hash(voters, listeners);
  }

  @Override
  public String toString() {
    return String.join(", ", voters)
        + (listeners.isEmpty() ? "" : "; listeners " + String.join(", ", listeners));
  }
}
