// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.chaos.ChangeLog.Named;

/**
 * Finds processes of {@link RunClients} that the cluster has ended or given up without a cause. No
 * client restarts their interpreter. Pure functions; times are those of {@link System#nanoTime}.
 *
 * <p>The grace time counts from the request of the last run that a process has finished, because
 * its silence cannot have begun earlier. So an unused warm process has no grace time.
 */
final class GraceTime {

  static final String KEPT = "no healthy process is ended within its grace time";

  /** The default of zeppelin.cluster.interpreter.grace.ms. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(120);

  /** After a fault, a server can need a new session before it commits the end of a process. */
  private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private GraceTime() {}

  /** Returns a description of each such process. */
  static List<String> violations(
      ChangeLog changes, List<RunClients.Run> runs, Disturbances faults) {
    Map<Long, List<Named>> epochs =
        changes.processes().getOrDefault(RunClients.GROUP, List.of()).stream()
            .filter(entry -> entry.pid != 0)
            .collect(
                Collectors.groupingBy(entry -> entry.epoch, TreeMap::new, Collectors.toList()));
    List<String> found = new ArrayList<>();
    for (List<Named> versions : epochs.values()) {
      Named first = versions.get(0);
      changes
          .end(first)
          .filter(end -> runs.stream().anyMatch(run -> protects(run, first, end)))
          .filter(end -> faults.spans().stream().noneMatch(fault -> explains(fault, versions, end)))
          .ifPresent(end -> found.add(describe(first, end, faults)));
    }
    return found;
  }

  private static boolean protects(RunClients.Run run, Named process, long end) {
    return run.pid == process.pid && run.called < end && end - run.called < GRACE_NANOS;
  }

  private static boolean explains(Disturbances.Span fault, List<Named> versions, long end) {
    Named first = versions.get(0);
    if (!isRecent(fault, end) || fault.to < first.heard) {
      return false;
    }
    switch (fault.kind) {
      case STOP:
        return versions.stream().anyMatch(entry -> fault.servers.contains(entry.manager));
      case REJECT:
        // A refused connection is proof of the end, and all machines refuse the affected server.
        return true;
      case RESET:
      case POWER_OFF:
        // A process runs on the machine of its first manager.
        return fault.servers.contains(first.manager);
      default:
        return fault.pids.contains(first.pid);
    }
  }

  private static boolean isRecent(Disturbances.Span fault, long time) {
    return fault.from <= time && time - fault.to < LATE_NANOS;
  }

  private static String describe(Named first, long end, Disturbances faults) {
    return String.format(
        "%s epoch %d pid %d, launched by %s, was ended; recent faults: %s",
        first.group,
        first.epoch,
        first.pid,
        first.manager,
        faults.spans().stream()
            .filter(fault -> isRecent(fault, end))
            .map(
                fault ->
                    String.format(
                        "%s %s began %.1f s earlier",
                        fault.kind, fault.servers, (end - fault.from) / 1e9))
            .collect(Collectors.toList()));
  }
}
