// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.figures;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The processor time of a JVM and of each of its threads, in milliseconds. Linux only. */
public final class ThreadTimes {

  private static final int MILLIS_PER_TICK = 10;
  private static final Pattern COMPILER = Pattern.compile("C[12] CompilerThre.*");

  /** The parts of a name that differ within a pool: Raft group, session, ports and counters. */
  private static final Pattern VARYING =
      Pattern.compile("@group-\\w+|paragraph_[-\\d_]+|(?<!\\b[CG])\\d+");

  private final long total;
  private final Map<Long, Long> millis = new HashMap<>();
  private final Map<Long, String> names = new HashMap<>();

  private ThreadTimes(long total) {
    this.total = total;
  }

  /** Parses the files {@code stat} of a process and of its threads. */
  ThreadTimes(String process, List<String> threads) {
    this(millis(process));
    for (String stat : threads) {
      long id = Long.parseLong(stat.substring(0, stat.indexOf(' ')));
      millis.put(id, millis(stat));
      names.put(id, stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')')));
    }
  }

  /** Reads the times since the start of the process. */
  public static ThreadTimes of(long pid) throws IOException {
    Path process = Path.of("/proc", String.valueOf(pid));
    List<String> threads = new ArrayList<>();
    try (DirectoryStream<Path> tasks = Files.newDirectoryStream(process.resolve("task"))) {
      for (Path task : tasks) {
        try {
          threads.add(stat(task));
        } catch (IOException e) {
          // The thread ended after the directory was listed.
          continue;
        }
      }
    }
    return new ThreadTimes(stat(process), threads);
  }

  private static String stat(Path dir) throws IOException {
    return Files.readString(dir.resolve("stat"), StandardCharsets.ISO_8859_1);
  }

  /** The sum of utime and stime. The name before them can contain any character. */
  private static long millis(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return MILLIS_PER_TICK * (Long.parseLong(fields[11]) + Long.parseLong(fields[12]));
  }

  /** The times of each process between two readings. */
  public static List<ThreadTimes> between(List<ThreadTimes> before, List<ThreadTimes> after) {
    List<ThreadTimes> used = new ArrayList<>();
    for (int i = 0; i < after.size(); i++) {
      used.add(after.get(i).since(before.get(i)));
    }
    return used;
  }

  ThreadTimes since(ThreadTimes before) {
    ThreadTimes used = new ThreadTimes(total - before.total);
    millis.forEach((id, now) -> used.millis.put(id, now - before.millis.getOrDefault(id, 0L)));
    used.names.putAll(names);
    return used;
  }

  /** Includes the threads that have ended. */
  double total() {
    return total;
  }

  double jit() {
    return millis.keySet().stream()
        .filter(id -> COMPILER.matcher(names.get(id)).matches())
        .mapToLong(millis::get)
        .sum();
  }

  double jitPercent() {
    return total == 0 ? 0 : 100 * jit() / total;
  }

  int threads() {
    return millis.size();
  }

  /** The time of each group of threads. A thread without a whole name has that of Linux. */
  Map<String, Long> groups(Map<Long, String> wholeNames) {
    Map<String, Long> groups = new HashMap<>();
    long rest = total;
    for (Map.Entry<Long, Long> thread : millis.entrySet()) {
      String name = wholeNames.getOrDefault(thread.getKey(), names.get(thread.getKey()));
      groups.merge(VARYING.matcher(name).replaceAll("*"), thread.getValue(), Long::sum);
      rest -= thread.getValue();
    }
    groups.put("ended threads", rest);
    groups.values().removeIf(time -> time <= 0);
    return groups;
  }
}
