// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;

/**
 * Finds the time for schedules on the leader: the median of the wall clocks of the servers, so that
 * one wrong clock has no effect. A delayed heartbeat can only make it late. Not thread-safe.
 *
 * <p>{@code tickMillis} is the leader's monotonic clock. Other clocks are stored as offsets from
 * it.
 *
 * <p>Two servers cannot tell which of their clocks drifts slowly. If they start with clocks that
 * differ by more than 5 minutes, no scheduled note starts.
 */
final class ClockAgreement {

  /** If nothing decides between two clocks, the slower one counts up to this difference. */
  private static final long DOUBT_MILLIS = 300_000;

  private final Map<String, Long> offsets = new HashMap<>();

  /** The time that the servers have used so far, also under a previous leader. */
  private OptionalLong used = OptionalLong.empty();

  void put(Heartbeat heartbeat, long tickMillis) {
    if (heartbeat.isSetWallMillis()) {
      offsets.put(heartbeat.getServer(), heartbeat.getWallMillis() - tickMillis);
    }
    if (heartbeat.isSetScheduleMillis()) {
      used = OptionalLong.of(heartbeat.getScheduleMillis() - tickMillis);
    }
  }

  void retain(Set<String> servers) {
    offsets.keySet().retainAll(servers);
  }

  /** Milliseconds since 1970; empty if one wrong clock could decide. */
  OptionalLong time(int voters, long tickMillis) {
    if (offsets.size() < (voters > 1 ? 2 : 1)) {
      return OptionalLong.empty();
    }
    long[] middle = middle();
    return used.isEmpty() && middle[1] - middle[0] > DOUBT_MILLIS
        ? OptionalLong.empty()
        : OptionalLong.of(tickMillis + median());
  }

  /** How far the clock of the server is ahead of the median; 0 if it has reported none. */
  long aheadMillis(String server) {
    return offsets.containsKey(server) ? offsets.get(server) - median() : 0;
  }

  /** Of two middle clocks, the one that is nearer to the time used so far. */
  private long median() {
    long[] middle = middle();
    long previous = used.orElse(middle[0]);
    return previous - middle[0] <= middle[1] - previous ? middle[0] : middle[1];
  }

  private long[] middle() {
    long[] sorted = offsets.values().stream().mapToLong(Long::longValue).sorted().toArray();
    return new long[] {sorted[(sorted.length - 1) / 2], sorted[sorted.length / 2]};
  }
}
