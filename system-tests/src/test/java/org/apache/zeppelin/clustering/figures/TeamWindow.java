// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.figures;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The rows of {@code dev/bench.sh team} for one number of servers and one period. */
public final class TeamWindow {

  static final String BUSIEST = "processor, busiest server";
  static final String WITHOUT_JIT = "processor without JIT, busiest server";
  static final String JIT = "share of JIT, largest";
  static final String THREADS = "threads, most";
  static final String EDIT = "an edit, median";
  static final String RUN = "a run, median";
  static final String FAILED = "failed actions";
  static final String TIMED_OUT = "timed-out actions";

  private static final int GROUPS = 12;

  final Map<String, Double> values = new LinkedHashMap<>();
  final Map<String, String> units = new HashMap<>();

  private final List<ThreadTimes> servers;
  private final double seconds;

  /** The processor times of the servers, and the length of the period. */
  public TeamWindow(List<ThreadTimes> servers, double seconds) {
    this.servers = servers;
    this.seconds = seconds;
  }

  /** The index of the server with the most processor time. */
  public int busiest() {
    return servers.indexOf(
        Collections.max(servers, Comparator.comparingDouble(ThreadTimes::total)));
  }

  /** Adds the rows of a period without users, with the thread names of the busiest server. */
  public void idle(Map<Long, String> names) {
    processor("% of a core", seconds * 10, names);
  }

  /** Adds the rows of a period with these completed edits and runs, in nanoseconds. */
  public void work(List<Long> edits, List<Long> runs, Map<Long, String> names) {
    int actions = edits.size() + runs.size();
    add("completed actions", "a second", actions / seconds);
    median(EDIT, edits);
    median(RUN, runs);
    add("load, busiest server", "% of a core", most(ThreadTimes::total) / seconds / 10);
    processor("ms an action", actions, names);
  }

  public void failures(int failed, int timedOut) {
    add(FAILED, "", failed);
    add(TIMED_OUT, "", timedOut);
  }

  /** Adds a row, unless its value is undefined because no action was completed. */
  public void add(String row, String unit, double value) {
    if (Double.isFinite(value)) {
      values.put(row, value);
      units.put(row, unit);
    }
  }

  private void median(String row, List<Long> nanos) {
    if (!nanos.isEmpty()) {
      add(row, "ms", new Samples(nanos.stream().mapToLong(Long::longValue).toArray()).median());
    }
  }

  private void processor(String unit, double divisor, Map<Long, String> names) {
    add(BUSIEST, unit, most(ThreadTimes::total) / divisor);
    add(WITHOUT_JIT, unit, most(server -> server.total() - server.jit()) / divisor);
    add(JIT, "%", most(ThreadTimes::jitPercent));
    add(THREADS, "", most(ThreadTimes::threads));
    for (int n = 1; servers.size() > 1 && n <= servers.size(); n++) {
      ThreadTimes server = servers.get(n - 1);
      add("processor, server " + n, unit, server.total() / divisor);
      add("processor without JIT, server " + n, unit, (server.total() - server.jit()) / divisor);
    }
    servers.get(busiest()).groups(names).entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(GROUPS)
        .forEach(
            group -> add("busiest server in " + group.getKey(), unit, group.getValue() / divisor));
  }

  private double most(ToDoubleFunction<ThreadTimes> value) {
    return servers.stream().mapToDouble(value).max().orElseThrow();
  }

  @Override
  public String toString() {
    return values.keySet().stream()
        .map(
            row ->
                String.format(
                    "  %8s %-12s %s", Report.number(values.get(row)), units.get(row), row))
        .collect(Collectors.joining("\n"));
  }
}
