// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads how much CPU time and memory processes of this machine use, each with its descendants, such
 * as the Python process of an interpreter. Memory includes swap and {@link TmpfsFiles}, but no
 * other files, which the kernel can free. Shared pages count once. Thread-safe.
 */
public final class ProcessMeter {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessMeter.class);
  private static final long KIBIBYTE = 1024;
  private static final long TICK_NANOS = 10_000_000;

  // Positions in /proc/PID/stat after the name.
  private static final int FLAGS = 6;
  private static final int USER_TICKS_OF_ENDED_CHILDREN = 13;
  private static final int SYSTEM_TICKS_OF_ENDED_CHILDREN = 14;

  /** The flag of a process that was forked and has not executed another program. */
  private static final long FORKED = 0x40;

  /** Less shared memory is not worth the slower file. Each JVM maps a small file in /tmp. */
  private static final long SHARED_MIN_BYTES = 1 << 20;

  /** CPU time since the start and present memory. Immutable. */
  public static final class Use {
    final long cpuNanos;

    /** 0 if unknown. */
    final long memoryBytes;

    Use(long cpuNanos, long memoryBytes) {
      this.cpuNanos = cpuNanos;
      this.memoryBytes = memoryBytes;
    }
  }

  private final Map<Long, TmpfsFiles> files = new HashMap<>();

  /** Returns the use of each process that runs. */
  public synchronized Map<Long, Use> read(Collection<Long> pids) {
    files.keySet().retainAll(pids);
    if (pids.isEmpty()) {
      return Map.of();
    }
    Map<Long, Long> parents = new HashMap<>();
    ProcessHandle.allProcesses()
        .forEach(
            process ->
                parents.put(process.pid(), process.parent().map(ProcessHandle::pid).orElse(0L)));
    Map<Long, String> stats = new HashMap<>();
    Set<Long> sharing = new HashSet<>();
    parents.forEach(
        (pid, parent) -> {
          if (root(pid, pids, parents) != 0) {
            stats.put(pid, String.join(" ", lines(pid, "stat")));
            if (isForked(stats.get(pid))) {
              sharing.addAll(List.of(pid, parent));
            }
          }
        });
    Map<Long, Use> uses = new HashMap<>();
    stats.keySet().stream()
        .collect(Collectors.groupingBy(pid -> root(pid, pids, parents)))
        .forEach(
            (root, family) ->
                family.stream()
                    .flatMap(pid -> cpuNanos(pid, stats.get(pid)).stream())
                    .reduce(Long::sum)
                    .ifPresent(
                        cpu -> {
                          long written =
                              files.computeIfAbsent(root, any -> new TmpfsFiles()).bytes(family);
                          uses.put(root, new Use(cpu, memory(family, sharing, stats) + written));
                        }));
    return uses;
  }

  /** Returns the process of which this one is a descendant; 0 if there is none. */
  static long root(long pid, Collection<Long> roots, Map<Long, Long> parents) {
    long ancestor = pid;
    // Processes can end and their pids can be used again while the list is read.
    for (int steps = 0; steps <= parents.size() && ancestor != 0; steps++) {
      if (roots.contains(ancestor)) {
        return ancestor;
      }
      ancestor = parents.getOrDefault(ancestor, 0L);
    }
    return 0;
  }

  private static Optional<Long> cpuNanos(long pid, String stat) {
    long ticks =
        field(stat, USER_TICKS_OF_ENDED_CHILDREN) + field(stat, SYSTEM_TICKS_OF_ENDED_CHILDREN);
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .map(own -> own.toNanos() + ticks * TICK_NANOS);
  }

  /**
   * Workers share pages through a fork or through shared memory. Only the slower file counts them
   * once.
   *
   * @param forks the forked processes and their parents
   */
  private static long memory(List<Long> family, Set<Long> forks, Map<Long, String> stats) {
    long sum = 0;
    long largestShared = 0;
    for (long pid : family) {
      List<String> status = lines(pid, "status");
      long shared = bytes(status, "RssShmem:");
      List<String> parts =
          forks.contains(pid) || shared >= SHARED_MIN_BYTES
              ? lines(pid, "smaps_rollup")
              : List.of();
      if (!parts.isEmpty()) {
        sum += bytes(parts, "Pss:") - bytes(parts, "Pss_File:") + bytes(parts, "SwapPss:");
      } else if (!isForked(stats.get(pid))) {
        // That file is not readable for a process of another user. Too high a sum could end it.
        sum +=
            bytes(status, "VmRSS:") - bytes(status, "RssFile:") - shared + bytes(status, "VmSwap:");
        largestShared = Math.max(largestShared, shared);
      }
    }
    return sum + largestShared;
  }

  private static boolean isForked(String stat) {
    return (field(stat, FLAGS) & FORKED) != 0;
  }

  private static long field(String stat, int position) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 1).trim().split(" ", -1);
    return position < fields.length ? Long.parseLong(fields[position]) : 0;
  }

  /** Reads a line such as "VmRSS: 2000 kB"; 0 if there is none. */
  static long bytes(List<String> lines, String name) {
    return lines.stream()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * KIBIBYTE)
        .sum();
  }

  static List<String> lines(long pid, String file) {
    try {
      return Files.readAllLines(
          Path.of("/proc", Long.toString(pid), file), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      LOGGER.debug("Process not measured pid={} file={}", pid, file, e);
      return List.of();
    }
  }
}
