// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** The warm and idle processes that this server manages, and their stops. Thread-safe. */
public final class IdleMetrics {

  /** Why a process that nobody uses is kept. */
  public enum Kind {
    /** Started ahead of need, and never used. */
    WARM,
    /** Used before. */
    IDLE
  }

  private final Map<Kind, LongAdder> timeouts = counters();
  private final Map<Kind, LongAdder> evictions = counters();
  private volatile Map<Kind, List<Long>> bytesOfEach = Map.of();

  private static Map<Kind, LongAdder> counters() {
    return Map.of(Kind.WARM, new LongAdder(), Kind.IDLE, new LongAdder());
  }

  void measured(Map<Kind, List<Long>> bytes) {
    bytesOfEach = Map.copyOf(bytes);
  }

  void stopped(Kind kind, boolean evicted) {
    (evicted ? evictions : timeouts).get(kind).increment();
  }

  public int processes(Kind kind) {
    return bytesOfEach.getOrDefault(kind, List.of()).size();
  }

  public long bytes(Kind kind) {
    return bytesOfEach.getOrDefault(kind, List.of()).stream().mapToLong(Long::longValue).sum();
  }

  /** Stops since the start of this server, for another start or at the time limit. */
  public long stops(Kind kind, boolean evicted) {
    return (evicted ? evictions : timeouts).get(kind).sum();
  }
}
