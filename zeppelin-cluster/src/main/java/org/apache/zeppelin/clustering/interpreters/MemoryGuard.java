// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Decides which process makes a machine run out of memory. Size does not count: the process must
 * have taken the last free memory, and have grown into the reserve. Pure; not thread-safe.
 */
final class MemoryGuard {

  static final long SHORTEST_PAUSE_MILLIS = 100;
  static final long LONGEST_PAUSE_MILLIS = 1_000;

  /** About 2 GB/s, the speed at which one thread can fill new pages. */
  private static final long FASTEST_BYTES_PER_MILLI = 2 << 20;

  /** Free memory is compared in steps. The reserve has this many. */
  private static final long STEPS = 16;

  private final long reserve;
  private final long step;

  /** The last measurement at each level of free memory, from the present level upwards. */
  private final NavigableMap<Long, Sample> byLevel = new TreeMap<>();

  private long lastAvailable = Long.MAX_VALUE;

  private static final class Sample {
    private final long available;
    private final Map<LaunchedProcess, Long> used;

    private Sample(long available, Map<LaunchedProcess, Long> used) {
      this.available = available;
      this.used = Map.copyOf(used);
    }

    private long growth(LaunchedProcess process, Sample before) {
      return used.get(process) - before.used.getOrDefault(process, 0L);
    }
  }

  /**
   * @param reserve bytes; with 0, memory is never scarce
   */
  MemoryGuard(long reserve) {
    this.reserve = reserve;
    this.step = Math.max(1, reserve / STEPS);
  }

  /** Time until free memory must be read again. */
  long pauseMillis(long available) {
    long millis =
        reserve == 0 ? LONGEST_PAUSE_MILLIS : (available - reserve) / FASTEST_BYTES_PER_MILLI;
    return Math.max(SHORTEST_PAUSE_MILLIS, Math.min(LONGEST_PAUSE_MILLIS, millis));
  }

  /** True if unused warm processes must go. */
  boolean isScarce(long available) {
    return available < 2 * reserve;
  }

  /** False while memory is plentiful, and while a shortage does not change. */
  boolean needsMeasurement(long available) {
    return available < 3 * reserve && Math.abs(lastAvailable - available) >= step;
  }

  /**
   * Records a measurement.
   *
   * @param used bytes of each process
   * @return empty if the reserve is free, or if something else has taken most of the last memory
   */
  Optional<LaunchedProcess> culprit(long available, Map<LaunchedProcess, Long> used) {
    Sample now = new Sample(available, used);
    long level = Math.min(available / step, 2 * STEPS);
    lastAvailable = available;
    byLevel.headMap(level).clear();
    byLevel.put(level, now);
    Sample earlier = lastAtOrAbove(level + STEPS);
    long lost = earlier.available - available;
    if (available >= reserve || lost < reserve / 2) {
      return Optional.empty();
    }
    Sample beforeShortage = lastAtOrAbove(STEPS);
    List<LaunchedProcess> growing =
        used.keySet().stream()
            .filter(process -> now.growth(process, beforeShortage) >= step)
            .collect(Collectors.toList());
    ToLongFunction<LaunchedProcess> taken = process -> now.growth(process, earlier);
    return growing.stream().mapToLong(taken).sum() > lost / 2
        ? growing.stream().max(Comparator.comparingLong(taken))
        : Optional.empty();
  }

  private Sample lastAtOrAbove(long level) {
    return byLevel.ceilingEntry(Math.min(level, byLevel.lastKey())).getValue();
  }
}
