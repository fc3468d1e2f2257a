// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The servers on which a process may start, or the reason why it cannot start. Immutable. */
public final class PlacementDecision {

  /** What the caller does next. */
  public enum Kind {
    /** Try the servers in the given order. */
    PLACE,
    /** Ask again later, because the reason is temporary. */
    WAIT,
    /** Report the reason to the user, because waiting does not help. */
    REFUSED
  }

  private final Kind kind;
  private final List<String> servers;
  private final String reason;
  private final Map<String, String> obstacles;
  private final Map<String, Shortage> shortages;

  private PlacementDecision(
      Kind kind,
      List<String> servers,
      String reason,
      Map<String, String> obstacles,
      Map<String, Shortage> shortages) {
    this.kind = kind;
    this.shortages = Map.copyOf(shortages);
    this.servers = List.copyOf(servers);
    this.reason = Objects.requireNonNull(reason, "reason");
    this.obstacles = Collections.unmodifiableMap(new TreeMap<>(obstacles));
  }

  static PlacementDecision place(List<String> servers) {
    return new PlacementDecision(Kind.PLACE, servers, "", Map.of(), Map.of());
  }

  static PlacementDecision wait(String reason, Map<String, String> obstacles) {
    return new PlacementDecision(Kind.WAIT, List.of(), reason, obstacles, Map.of());
  }

  static PlacementDecision refused(String reason) {
    return new PlacementDecision(Kind.REFUSED, List.of(), reason, Map.of(), Map.of());
  }

  /** Refuses a start for a user whose processes on these servers exhaust the budget of memory. */
  public static PlacementDecision overBudget(String reason, List<Candidate> servers) {
    return refused(reason)
        .lacking(
            servers.stream()
                .collect(Collectors.toMap(Candidate::server, any -> Shortage.USER_MEMORY)));
  }

  PlacementDecision lacking(Map<String, Shortage> lacks) {
    return new PlacementDecision(kind, servers, reason, obstacles, lacks);
  }

  /**
   * The servers on which the end of another process would help. With {@link Kind#PLACE}, those of a
   * home that is full.
   */
  public Map<String, Shortage> shortages() {
    return shortages;
  }

  /** True if only the end of another process of the same user would help. */
  public boolean isLimitOfUser() {
    return kind == Kind.REFUSED && !shortages.isEmpty();
  }

  public Kind kind() {
    return kind;
  }

  /** Ids of the servers, best first; empty unless the kind is {@link Kind#PLACE}. */
  public List<String> servers() {
    return servers;
  }

  /** A sentence for the user; empty if the kind is {@link Kind#PLACE}. */
  public String reason() {
    return reason;
  }

  /** Why each server cannot start the process, if the kind is {@link Kind#WAIT}. */
  public Map<String, String> obstacles() {
    return obstacles;
  }

  @Override
  public String toString() {
    return kind == Kind.PLACE ? kind + " " + servers : kind + " " + reason;
  }
}
