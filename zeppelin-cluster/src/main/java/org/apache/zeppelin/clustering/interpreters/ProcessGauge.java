// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.servers.wire.ProcessMeasurement;

/**
 * Decides from the measurements of one process whether it computes, and whether it exceeds its
 * memory limit. Times are monotonic. Pure; not thread-safe.
 */
final class ProcessGauge {

  /** CPU use is an average over at least this time. */
  static final long INTERVAL_MILLIS = 5_000;

  /** A busy process computes in most of these. A garbage collection touches one or two. */
  private static final int INTERVALS = 5;

  /** While a process starts a child, its memory can count twice for a moment. */
  private static final long EXCESS_MILLIS = 1_000;

  private static final double WARN_FROM = 0.8;
  private static final double WARN_AGAIN_AFTER = 0.7;
  private static final long THOUSANDTHS = 1_000;

  enum Step {
    NOTHING,
    WARN,
    END
  }

  /** Thousandths of a core, the latest last. */
  private final Deque<Long> cpu = new ArrayDeque<>();

  private long cpuNanos;
  private long intervalBeginMillis;
  private long memoryBytes;
  private OptionalLong excessBeginMillis = OptionalLong.empty();
  private boolean warned;

  ProcessGauge(ProcessMeter.Use first, long nowMillis) {
    this.cpuNanos = first.cpuNanos;
    this.intervalBeginMillis = nowMillis;
  }

  /**
   * Records a measurement.
   *
   * @param limitBytes 0 for none
   */
  Step next(ProcessMeter.Use use, long limitBytes, long nowMillis) {
    memoryBytes = use.memoryBytes;
    long millis = nowMillis - intervalBeginMillis;
    if (millis >= INTERVAL_MILLIS) {
      // The time of a descendant that has lost its parent is missing in the new sum.
      cpu.addLast(
          Math.max(0, use.cpuNanos - cpuNanos)
              * THOUSANDTHS
              / TimeUnit.MILLISECONDS.toNanos(millis));
      if (cpu.size() > INTERVALS) {
        cpu.removeFirst();
      }
      cpuNanos = use.cpuNanos;
      intervalBeginMillis = nowMillis;
    }
    return compare(limitBytes == 0 ? Long.MAX_VALUE : limitBytes, nowMillis);
  }

  private Step compare(long limitBytes, long nowMillis) {
    excessBeginMillis =
        memoryBytes > limitBytes
            ? OptionalLong.of(excessBeginMillis.orElse(nowMillis))
            : OptionalLong.empty();
    boolean warnedBefore = warned;
    warned = memoryBytes >= (warned ? WARN_AGAIN_AFTER : WARN_FROM) * (double) limitBytes;
    if (warned && !warnedBefore) {
      return Step.WARN;
    }
    return nowMillis - excessBeginMillis.orElse(nowMillis) >= EXCESS_MILLIS
        ? Step.END
        : Step.NOTHING;
  }

  /**
   * @param busyCores 0 if no process counts as busy
   */
  ProcessMeasurement measurement(long epoch, double busyCores) {
    long busy = cpu.stream().filter(used -> used.doubleValue() >= busyCores * THOUSANDTHS).count();
    ProcessMeasurement measurement =
        new ProcessMeasurement(epoch).setBusy(busyCores > 0 && busy > cpu.size() / 2);
    if (!cpu.isEmpty()) {
      measurement.setCpuUsed(cpu.getLast());
    }
    return memoryBytes > 0 ? measurement.setMemoryUsed(memoryBytes) : measurement;
  }

  boolean isWarned() {
    return warned;
  }
}
