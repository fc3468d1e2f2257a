// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;

/** Decides whether a server may start a process at all. The policy ranks only servers that may. */
final class PlacementRules {

  private static final int PERCENT = 100;

  private final PlacementSettings settings;

  PlacementRules(PlacementSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns the first rule that the server does not meet. Rules that waiting alone does not satisfy
   * are checked first.
   */
  Optional<Obstacle> obstacle(PlacementRequest request, Candidate server) {
    if (!server.labels().containsAll(request.labels())) {
      return obstacle(Obstacle.Kind.LABELS, server, "lacks a required label");
    }
    if (server.state() != ServerState.ONLINE) {
      return obstacle(Obstacle.Kind.STATE, server, "is " + server.state());
    }
    if (!server.notReady().isEmpty()) {
      return obstacle(Obstacle.Kind.NOT_READY, server, server.notReady());
    }
    int ofUser = settings.maxProcessesPerUserPerServer;
    if (ofUser > 0 && server.userProcesses() >= ofUser) {
      String what = "runs " + server.userProcesses() + " of " + ofUser + " processes of user ";
      return obstacle(Obstacle.Kind.USER_LIMIT, server, what + request.user());
    }
    int most = most(server);
    if (most > 0 && server.processes() >= most) {
      String setting =
          server.maxProcesses() > 0
              ? "zeppelin.cluster.processes.max"
              : "zeppelin.cluster.placement.max";
      String what = "runs " + server.processes() + " of " + most + " processes (" + setting + ")";
      return obstacle(Obstacle.Kind.SERVER_LIMIT, server, what);
    }
    double cpu = server.cpuWithPending(settings.pendingCpuThousandths);
    if (isOver(cpu, settings.cpuThreshold())) {
      return overThreshold(server, Obstacle.Kind.CPU, cpu, settings.cpuThreshold());
    }
    double memory = server.memoryWithPending(settings.pendingMemoryBytes);
    if (isOver(memory, settings.memoryThreshold)) {
      return overThreshold(server, Obstacle.Kind.MEMORY, memory, settings.memoryThreshold);
    }
    return Optional.empty();
  }

  private int most(Candidate server) {
    return server.maxProcesses() > 0 ? server.maxProcesses() : settings.maxProcessesPerServer;
  }

  private static boolean isOver(double used, double threshold) {
    return threshold < 1 && used > threshold;
  }

  private static Optional<Obstacle> overThreshold(
      Candidate server, Obstacle.Kind kind, double used, double threshold) {
    String what = kind == Obstacle.Kind.CPU ? "cpu" : "memory";
    String starting =
        server.pending() == 0 ? "" : " (with " + server.pending() + " processes just started)";
    return obstacle(
        kind, server, what + " " + percent(used) + " > " + percent(threshold) + starting);
  }

  /**
   * Rounds up to one decimal, so that a value above the threshold is also displayed above it. Whole
   * numbers have no decimal.
   */
  private static String percent(double fraction) {
    double percent = Math.ceil(fraction * PERCENT * 10 - 1e-6) / 10;
    return percent == Math.rint(percent) ? (long) percent + "%" : percent + "%";
  }

  private static Optional<Obstacle> obstacle(Obstacle.Kind kind, Candidate server, String what) {
    return Optional.of(new Obstacle(kind, server.server(), what));
  }
}
