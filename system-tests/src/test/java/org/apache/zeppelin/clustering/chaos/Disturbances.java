// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The faults that occurred, which can explain a failure. Times are in nanoseconds. */
final class Disturbances {

  private static final Set<Fault.Kind> NETWORK =
      EnumSet.of(
          Fault.Kind.CUT,
          Fault.Kind.CUT_LEADER,
          Fault.Kind.DEAF,
          Fault.Kind.MUTE,
          Fault.Kind.REJECT,
          Fault.Kind.SUSPEND,
          Fault.Kind.EMPTY_DISK,
          Fault.Kind.UNPLUG,
          Fault.Kind.POWER_OFF,
          Fault.Kind.PAIR,
          Fault.Kind.RESET,
          Fault.Kind.LOSS,
          Fault.Kind.DELAY,
          Fault.Kind.NARROW);

  private static final Set<Fault.Kind> SLOW =
      EnumSet.of(
          Fault.Kind.LOSS,
          Fault.Kind.DELAY,
          Fault.Kind.NARROW,
          Fault.Kind.SLOW_FSYNC,
          Fault.Kind.EAT_MEMORY);

  /** One fault and its time. A restart of the affected servers may take longer. */
  static final class Span {
    final Fault.Kind kind;
    final long from;
    final long to;

    /** The ids of the affected servers. */
    final Set<String> servers;

    /** The interpreter processes that were killed or paused, by their pids in the metadata. */
    final Set<Long> pids;

    Span(Fault.Kind kind, long from, long to) {
      this(kind, from, to, Set.of(), Set.of());
    }

    Span(Fault.Kind kind, long from, long to, Set<String> servers, Set<Long> pids) {
      this.servers = Set.copyOf(servers);
      this.pids = Set.copyOf(pids);
      this.kind = kind;
      this.from = from;
      this.to = to;
    }
  }

  private final List<Span> spans;

  Disturbances(List<Span> spans) {
    this.spans = List.copyOf(spans);
  }

  List<Span> spans() {
    return spans;
  }

  private boolean any(Predicate<Fault.Kind> kind, long from, long to) {
    return spans.stream().anyMatch(s -> kind.test(s.kind) && s.from < to && s.to > from);
  }

  /** Returns true if the network had a fault during this time. */
  boolean network(long from, long to) {
    return any(NETWORK::contains, from, to);
  }

  /**
   * Returns true if a fault during this time could delay a request for longer than a failover. A
   * kill cannot.
   */
  boolean stalled(long from, long to) {
    return network(from, to)
        || slowed(from, to)
        || any(kind -> kind.weight == Fault.Weight.HEAVY && kind != Fault.Kind.KILL, from, to);
  }

  /** Returns true if a link, disk or machine worked, but slowly, during this time. */
  boolean slowed(long from, long to) {
    return any(SLOW::contains, from, to);
  }

  /** Returns true if fsync hung on a machine during this time, so that commits could time out. */
  boolean hung(long from, long to) {
    return any(kind -> kind == Fault.Kind.HANG_FSYNC, from, to);
  }

  /** Returns true if connections were reset during this time. */
  boolean reset(long from, long to) {
    return any(EnumSet.of(Fault.Kind.RESET, Fault.Kind.REJECT)::contains, from, to);
  }

  /**
   * Returns when all managers that were paused at this time had resumed. Returns the time itself if
   * none was paused.
   */
  long awake(long time) {
    return spans.stream()
        .filter(s -> s.kind == Fault.Kind.KILL_UNSEEN && s.from <= time && time <= s.to)
        .mapToLong(s -> s.to)
        .max()
        .orElse(time);
  }
}
