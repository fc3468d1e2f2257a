// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.apache.zeppelin.clustering.servers.ControlGroups.number;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads how much memory a new process can get, on Linux. This includes the page cache, which the
 * kernel can free. By free memory alone, every server would look full after some hours.
 */
public final class AvailableMemory {

  private static final long BYTES_PER_KB = 1024;

  private final Path memInfo;
  private final Path swappiness;

  /** The control group of this process, and those above it. */
  private final List<Path> groups;

  /**
   * @param root the directory that contains {@code proc} and {@code sys}
   */
  public AvailableMemory(Path root) {
    this.memInfo = root.resolve("proc/meminfo");
    this.swappiness = root.resolve("proc/sys/vm/swappiness");
    this.groups = List.copyOf(ControlGroups.of(root, "memory").values());
  }

  /**
   * Returns the smallest limit.
   *
   * @param totalBytes total memory according to the JVM, which does not find every limit
   */
  public long capacity(long totalBytes) {
    return groups.stream().flatMap(group -> limit(group).stream()).reduce(totalBytes, Math::min);
  }

  /**
   * @param totalBytes total memory according to the JVM; less than the machine has if a container
   *     limits it
   * @return empty if the operating system does not report it
   */
  Optional<Long> bytes(long totalBytes) {
    return bytes(totalBytes, 0, 0);
  }

  /** Adds the swap that is usable when the machine is full, and when a group is at its limit. */
  private Optional<Long> bytes(long totalBytes, long machineSwap, long groupSwap) {
    long machineTotal =
        number(memInfo, "MemTotal:").map(kb -> kb * BYTES_PER_KB).orElse(Long.MAX_VALUE);
    Optional<Long> machine =
        number(memInfo, "MemAvailable:").map(kb -> kb * BYTES_PER_KB + machineSwap);
    if (capacity(totalBytes) >= machineTotal) {
      return machine;
    }
    // In a container, the JVM can report the limit of a group that is not visible.
    Stream<Optional<Long>> own = groups.stream().limit(1).map(group -> left(group, totalBytes));
    Stream<Optional<Long>> limited =
        groups.stream().map(group -> limit(group).flatMap(limit -> left(group, limit)));
    return Stream.concat(own, limited)
        .flatMap(Optional::stream)
        .min(Long::compare)
        .map(bytes -> bytes + groupSwap)
        .map(bytes -> Math.min(bytes, machine.orElse(bytes)));
  }

  /** Like {@link #bytes}, with usable swap: what is left until the kernel kills a process. */
  public Optional<Long> withSwap(long totalBytes) {
    long free = number(memInfo, "SwapFree:").orElse(0L) * BYTES_PER_KB;
    long swap =
        free == 0
            ? 0
            : groups.stream().flatMap(group -> swapLeft(group).stream()).reduce(free, Math::min);
    return swap <= 0 ? bytes(totalBytes) : bytes(totalBytes, swap, swapsAtLimit() ? swap : 0);
  }

  /** A group of version 2 has the swappiness of the machine. */
  private boolean swapsAtLimit() {
    return groups.stream()
        .findFirst()
        .flatMap(group -> number(group.resolve("memory.swappiness"), 0))
        .or(() -> number(swappiness, 0))
        .map(value -> value > 0)
        .orElse(true);
  }

  private static Optional<Long> swapLeft(Path group) {
    Optional<Long> limit = number(group.resolve("memory.limit_in_bytes"), 0);
    if (limit.isEmpty()) {
      return number(group.resolve("memory.swap.max"), 0)
          .map(most -> most - number(group.resolve("memory.swap.current"), 0).orElse(0L));
    }
    if (number(group.resolve("memory.swappiness"), 0).equals(Optional.of(0L))) {
      return Optional.of(0L);
    }
    // Version 1 limits the sum of memory and swap.
    return number(group.resolve("memory.memsw.limit_in_bytes"), 0)
        .map(
            sum ->
                sum - limit.get() - number(group.resolve("memory.stat"), "total_swap").orElse(0L));
  }

  /** Above memory.high, the kernel nearly stops all processes of the group, also the server. */
  private static Optional<Long> limit(Path group) {
    return Stream.of("memory.max", "memory.high", "memory.limit_in_bytes")
        .flatMap(file -> number(group.resolve(file), 0).stream())
        .min(Long::compare);
  }

  private static Optional<Long> left(Path group, long limit) {
    return used(group, "memory.current", "inactive_file", "active_file", "slab_reclaimable")
        .or(() -> used(group, "memory.usage_in_bytes", "total_inactive_file", "total_active_file"))
        .map(used -> Math.max(0, limit - used));
  }

  /**
   * @param caches the parts of the usage that the kernel can free; shared memory is none of them
   */
  private static Optional<Long> used(Path group, String usage, String... caches) {
    Path stat = group.resolve("memory.stat");
    return number(group.resolve(usage), 0)
        .map(all -> all - Stream.of(caches).mapToLong(name -> number(stat, name).orElse(0L)).sum())
        .map(used -> Math.max(0, used));
  }
}
