// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.interpreters.ProcessCommands;
import org.apache.zeppelin.clustering.interpreters.placement.Shortage;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.servers.wire.ProcessDetails;

/** Decides which process gives way to a start, and what a user's processes count. Pure. */
final class Eviction {

  /** A process or a claim of any server. Immutable. */
  static final class Holder {
    final Row<ProcessEntry> entry;
    private final ProcessEntry process;
    private final String machine;
    final boolean warm;
    private final ProcessDetails details;
    private final long expectedBytes;

    /**
     * @param machine id of the server whose load includes it
     * @param warm true if it is warm and unused
     * @param details as last reported
     * @param expectedBytes what it counts at least
     */
    Holder(
        Row<ProcessEntry> entry,
        String machine,
        boolean warm,
        ProcessDetails details,
        long expectedBytes) {
      this.expectedBytes = expectedBytes;
      this.entry = entry;
      this.process = entry.value();
      this.machine = machine;
      this.warm = warm;
      this.details = details;
    }

    private boolean is(ProcessState state) {
      return process.getState() == state;
    }
  }

  private final Optional<Row<ProcessEntry>> claim;
  private final String user;
  private final List<Holder> others;
  private final long allowedBytes;

  /**
   * @param all including the claim of the start, if it has one
   * @param allowedBytes what the user's other processes may count beside the start
   */
  Eviction(String interpreterGroupId, String user, List<Holder> all, long allowedBytes) {
    this.allowedBytes = allowedBytes;
    Map<Boolean, List<Holder>> parts =
        all.stream()
            .collect(
                Collectors.partitioningBy(
                    h -> h.process.getInterpreterGroupId().equals(interpreterGroupId)));
    this.claim = parts.get(true).stream().map(h -> h.entry).findFirst();
    this.user = user;
    this.others = parts.get(false);
  }

  private Eviction(Eviction previous, List<Holder> others) {
    this.claim = previous.claim;
    this.user = previous.user;
    this.allowedBytes = previous.allowedBytes;
    this.others = others;
  }

  /**
   * The memory of the user's other processes. Of the starts under way, only the earlier ones count,
   * so that two starts at the same time do not refuse each other.
   */
  long bytesOfUser() {
    return bytesOfUser(any -> true);
  }

  private long bytesOfUser(Predicate<Holder> counts) {
    return others.stream()
        .filter(h -> h.process.getUserName().equals(user) && !h.process.isExisting())
        .filter(
            h ->
                !h.is(ProcessState.STARTING)
                    || claim.isEmpty()
                    || ProcessCommands.precedes(h.entry, claim.get()))
        .filter(counts)
        .mapToLong(h -> Math.max(h.details.getMemoryUsed(), h.expectedBytes))
        .sum();
  }

  /** True if a process in the way is ending, or may be stopped now or when it has started. */
  boolean helps(Map<String, Shortage> shortages) {
    return victim(shortages).isPresent()
        || isEnding(shortages)
        || inTheWay(shortages).anyMatch(h -> h.warm);
  }

  boolean isEnding(Map<String, Shortage> shortages) {
    return inTheWay(shortages).anyMatch(h -> h.is(ProcessState.STOPPING));
  }

  /** The process to stop now: the oldest warm one, else the one that has been idle longest. */
  private Optional<Holder> victim(Map<String, Shortage> shortages) {
    long stopping = inTheWay(shortages).filter(h -> h.is(ProcessState.STOPPING)).count();
    if (inTheWay(shortages).anyMatch(h -> h.warm && !h.is(ProcessState.STOPPING))) {
      // Each start may have one process stopped at a time.
      long starts = 1 + others.stream().filter(h -> !h.warm && h.is(ProcessState.STARTING)).count();
      return inTheWay(shortages)
          .filter(h -> h.warm && h.is(ProcessState.RUNNING) && stopping < starts)
          .min(Comparator.comparingLong(h -> h.entry.epoch()));
    }
    return inTheWay(shortages)
        .filter(h -> stopping == 0 && h.is(ProcessState.RUNNING) && h.details.isEvictable())
        .filter(h -> shortages.get(h.machine).isOfMemory())
        // Nobody loses variables for a start that the budget refuses anyway.
        .filter(
            h -> bytesOfUser(other -> !other.details.isEvictable() && !other.warm) <= allowedBytes)
        .max(Comparator.comparingLong(h -> h.details.getIdleMillis()));
  }

  /**
   * Like {@link #victim(Map)}, but a warm process that works counts as used.
   *
   * @param works is asked only about a warm process that would be stopped
   */
  Optional<Holder> victim(Map<String, Shortage> shortages, Predicate<ProcessEntry> works) {
    Optional<Holder> first = victim(shortages);
    if (first.filter(h -> h.warm && works.test(h.process)).isEmpty()) {
      return first;
    }
    Holder working = first.get();
    List<Holder> rest = new ArrayList<>(others);
    rest.set(
        rest.indexOf(working),
        new Holder(working.entry, working.machine, false, working.details, working.expectedBytes));
    return new Eviction(this, rest).victim(shortages, works);
  }

  private Stream<Holder> inTheWay(Map<String, Shortage> shortages) {
    return others.stream()
        .filter(h -> shortages.containsKey(h.machine))
        .filter(h -> !shortages.get(h.machine).isOfUser() || h.process.getUserName().equals(user));
  }
}
