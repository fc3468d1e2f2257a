// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Polls the interpreter processes of the cluster, records their ends, and compares them with the
 * metadata.
 */
final class ProcessWatch {

  private static final long POLL_MILLIS = 250;

  private static final long LONG_MILLIS = 10_000;

  private final Processes processes;
  private final Findings findings;
  private final Map<Long, String> seen = new HashMap<>();
  private final Set<String> told = new HashSet<>();
  private final Queue<ChangeLog.Death> deaths = new ConcurrentLinkedQueue<>();
  private final Map<Long, String> paired = new ConcurrentHashMap<>();
  private Map<Long, String> living = Map.of();
  private final Map<String, Long> sideBySide = new HashMap<>();

  ProcessWatch(Processes processes, Findings findings) {
    this.processes = processes;
    this.findings = findings;
  }

  void start(Work work) {
    work.repeat("processes-1", POLL_MILLIS, this::look);
  }

  /** Returns the ends of processes that were detected so far. */
  List<ChangeLog.Death> deaths() {
    return List.copyOf(deaths);
  }

  private void look() throws IOException {
    Map<Long, String> alive = processes.interpreters();
    findings.count("polls of the interpreter processes");
    Set<String> groups = new HashSet<>();
    Set<String> doubled = new HashSet<>();
    alive.forEach(
        (pid, group) -> {
          if (seen.put(pid, group) == null) {
            findings.count("interpreter processes");
          }
          if (!groups.add(group)) {
            doubled.add(group);
          }
        });
    long looked = System.nanoTime();
    living.forEach(
        (pid, group) -> {
          if (!alive.containsKey(pid)) {
            deaths.add(new ChangeLog.Death(group, pid, looked));
          }
        });
    living = alive;
    // While an old process stops, its group may have two. The longest such time is reported.
    sideBySide.keySet().retainAll(doubled);
    long now = findings.millis();
    for (String group : doubled) {
      long since = sideBySide.computeIfAbsent(group, g -> now);
      findings.most("longest time with two processes of a group, ms", now - since);
      if (now - since > LONG_MILLIS && told.add(group + since)) {
        Map<Long, String> both = new TreeMap<>(alive);
        both.values().retainAll(Set.of(group));
        findings.say("two processes of " + group + " have coexisted for long: " + both.keySet());
        paired.putAll(both);
      }
    }
  }

  /** Tells what the metadata last said of each process that coexisted with another for long. */
  void explainPairs(ChangeLog changes) {
    Map<String, List<ChangeLog.Named>> entries = changes.processes();
    paired.forEach(
        (pid, group) ->
            findings.say(
                entries.getOrDefault(group, List.of()).stream()
                    .filter(entry -> entry.pid == pid)
                    .reduce((first, second) -> second)
                    .map(last -> "the last entry of a coexisting process: " + last)
                    .orElse("the coexisting process " + pid + " was never in the metadata")));
  }

  /**
   * Returns the processes that run but are not in the metadata, and the reverse. Empty if there are
   * none.
   */
  String difference(Api api, int server) throws IOException, InterruptedException {
    List<JsonObject> named = api.list(server, "/cluster/processes");
    if (named == null) {
      return "server " + server + " does not list the processes";
    }
    Map<Long, String> alive = new TreeMap<>(processes.interpreters());
    StringBuilder difference = new StringBuilder();
    for (JsonObject each : named) {
      long pid = each.get("pid").getAsLong();
      String group = each.get("interpreterGroupId").getAsString();
      if (each.get("state").getAsString().equals("RUNNING") && alive.remove(pid) == null) {
        difference.append("server ").append(server).append(" lists ").append(group);
        difference.append(" with pid ").append(pid).append(", which does not run. ");
      }
    }
    alive.forEach(
        (pid, group) ->
            difference
                .append("pid ")
                .append(pid)
                .append(" of ")
                .append(group)
                .append(" runs, but is not listed by server ")
                .append(server)
                .append(". "));
    return difference.toString();
  }
}
