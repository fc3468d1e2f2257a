// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.apache.zeppelin.clustering.servers.ControlGroups.number;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.servers.wire.Load;

/**
 * Measures the use of the smallest CPU quota of this process's control groups. The JVM rounds a
 * quota up to whole cores, and counts only the periods in which the group has run. Used by one
 * thread.
 */
final class CpuQuota {

  private static final int THOUSANDTHS = 1_000;
  private static final int NANOS_PER_MICRO = 1_000;

  private final Map<Path, Path> limits;
  private final Map<Path, Path> accounts;
  private Path lastGroup;
  private long lastUsedNanos;
  private long lastNanos;

  /**
   * @param root the directory that contains {@code proc} and {@code sys}
   */
  CpuQuota(Path root) {
    this.limits = ControlGroups.of(root, "cpu");
    this.accounts = ControlGroups.of(root, "cpuacct");
  }

  /**
   * Returns a load without memory: the use since the last call, and 0 at the first.
   *
   * @param most the thousandths of a core that this process could use without a quota
   * @param nowNanos monotonic time
   * @return empty if no quota is within {@code most}, or if its use is not reported
   */
  Optional<Load> sample(long most, long nowNanos) {
    Optional<Path> group = limits.keySet().stream().min(Comparator.comparingLong(this::quota));
    long capacity = group.map(this::quota).orElse(Long.MAX_VALUE);
    Optional<Long> usedNanos = capacity <= most ? usedNanos(group.get()) : Optional.empty();
    if (usedNanos.isEmpty()) {
      return Optional.empty();
    }
    long elapsed = group.get().equals(lastGroup) ? nowNanos - lastNanos : 0;
    double cores = elapsed > 0 ? (double) (usedNanos.get() - lastUsedNanos) / elapsed : 0;
    lastGroup = group.get();
    lastUsedNanos = usedNanos.get();
    lastNanos = nowNanos;
    long used = Math.max(0, Math.min(capacity, Math.round(cores * THOUSANDTHS)));
    return Optional.of(new Load(capacity, used, 0, 0));
  }

  /** {@link Long#MAX_VALUE} if there is none. */
  private long quota(Path group) {
    Path directory = limits.get(group);
    Path both = directory.resolve("cpu.max");
    return number(both, 0)
        .or(() -> number(directory.resolve("cpu.cfs_quota_us"), 0))
        .flatMap(
            quota ->
                number(both, 1)
                    .or(() -> number(directory.resolve("cpu.cfs_period_us"), 0))
                    .filter(period -> period > 0)
                    .map(period -> Math.max(1, quota * THOUSANDTHS / period)))
        .orElse(Long.MAX_VALUE);
  }

  private Optional<Long> usedNanos(Path group) {
    return number(limits.get(group).resolve("cpu.stat"), "usage_usec")
        .map(micros -> micros * NANOS_PER_MICRO)
        .or(
            () ->
                Optional.ofNullable(accounts.get(group))
                    .flatMap(directory -> number(directory.resolve("cpuacct.usage"), 0)));
  }
}
