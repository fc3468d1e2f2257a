// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Collects the violations and figures of a run, and prints messages. Thread-safe. */
final class Findings {

  private static final int SHOWN = 10;

  private final long start = System.nanoTime();
  private final Map<String, List<String>> violations = new LinkedHashMap<>();
  private final Map<String, Long> figures = new TreeMap<>();
  private long firstMillis = -1;

  /** Records and prints the violation of a guarantee. */
  synchronized void violation(String promise, String what) {
    long now = millis();
    firstMillis = firstMillis < 0 ? now : firstMillis;
    List<String> same = violations.computeIfAbsent(promise, p -> new ArrayList<>());
    same.add(what);
    if (same.size() <= SHOWN) {
      System.out.printf("%7.1f s  VIOLATION of \"%s\": %s%n", now / 1_000.0, promise, what);
    }
  }

  void say(String what) {
    System.out.printf("%7.1f s  %s%n", millis() / 1_000.0, what);
  }

  synchronized void count(String figure) {
    count(figure, 1);
  }

  synchronized void count(String figure, long more) {
    figures.merge(figure, more, Long::sum);
  }

  synchronized void most(String figure, long value) {
    figures.merge(figure, value, Math::max);
  }

  synchronized long figure(String name) {
    return figures.getOrDefault(name, 0L);
  }

  synchronized boolean clean() {
    return violations.isEmpty();
  }

  synchronized Map<String, Long> figures() {
    return new TreeMap<>(figures);
  }

  synchronized Map<String, List<String>> violations() {
    return new LinkedHashMap<>(violations);
  }

  /** Returns when the first violation was found; negative if there is none. */
  synchronized long firstMillis() {
    return firstMillis;
  }

  /** Returns the first three error lines of a server's log, or its last 400 characters. */
  static String brief(String log) {
    String errors =
        log.lines()
            .filter(line -> line.contains("does not start") || line.contains("ERROR"))
            .distinct()
            .limit(3)
            .collect(Collectors.joining(" | "));
    return errors.isEmpty() ? log.substring(Math.max(0, log.length() - 400)) : errors;
  }

  /** Returns the time since the start of this run. */
  long millis() {
    return millis(System.nanoTime());
  }

  /** Converts a value of {@link System#nanoTime} to the time since the start of this run. */
  long millis(long nanoTime) {
    return (nanoTime - start) / 1_000_000;
  }
}
