// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;

/**
 * Selects the servers on which a process may start: applies the rules, then the policy.
 * Thread-safe; calls no other server.
 */
public final class Placement {

  private static final int PERCENT = 100;

  private final Config settings;

  /** Uses the policy that the settings name. */
  public Placement(Config settings) {
    this.settings = settings;
  }

  /**
   * Returns the servers on which the process may start, or why it cannot start.
   *
   * @param servers all servers of the cluster, including those that are offline
   */
  public PlacementDecision decide(PlacementRequest request, List<Candidate> servers) {
    return overLimit(request.user(), servers).orElseGet(() -> place(request, servers));
  }

  /**
   * Returns a refusal if the user may have no further process.
   *
   * @param servers includes those on which this start has failed
   */
  public Optional<PlacementDecision> overLimit(String user, List<Candidate> servers) {
    int ofUser = servers.stream().mapToInt(Candidate::userProcesses).sum();
    int most = settings.get(Settings.PLACEMENT_USER_MAX);
    if (most == 0 || ofUser < most) {
      return Optional.empty();
    }
    // A higher count can include earlier starts that are being refused too.
    String count = (ofUser == most ? most + " of " : "at most ") + most;
    return Optional.of(
        PlacementDecision.refused(
                "User "
                    + user
                    + " has reached the limit of processes: "
                    + count
                    + ". Stop one of your interpreters first.")
            .lacking(
                servers.stream()
                    .collect(Collectors.toMap(Candidate::server, any -> Shortage.USER_PROCESSES))));
  }

  private PlacementDecision place(PlacementRequest request, List<Candidate> servers) {
    List<Candidate> admitted = new ArrayList<>();
    List<Obstacle> obstacles = new ArrayList<>();
    List<Candidate> byId = new ArrayList<>(servers);
    byId.sort(Comparator.comparing(Candidate::server));
    for (Candidate server : byId) {
      Optional<Obstacle> obstacle = obstacle(request, server);
      obstacle.ifPresentOrElse(obstacles::add, () -> admitted.add(server));
    }
    if (admitted.isEmpty()) {
      return explain(request, obstacles).lacking(shortages(obstacles));
    }
    List<Obstacle> atHome = new ArrayList<>();
    if (admitted.stream().noneMatch(server -> server.distance() == 0)) {
      for (Candidate server : byId) {
        if (server.distance() == 0 && server.labels().containsAll(request.labels())) {
          Obstacle obstacle = obstacle(request, server).orElseThrow();
          if (server.isSoonReady()) {
            String reason =
                server.notReady().isEmpty() ? "has not reported its load yet" : obstacle.reason();
            return PlacementDecision.wait(
                "Interpreter "
                    + request.setting()
                    + " waits for its home: "
                    + server.server()
                    + " "
                    + reason
                    + ".",
                Map.of(server.server(), reason));
          }
          atHome.add(obstacle);
        }
      }
    }
    return PlacementDecision.place(Policies.rank(settings, request, admitted))
        .lacking(shortages(atHome));
  }

  /** See {@link Policies#followHomes}. */
  public boolean followsHomes() {
    return Policies.followHomes(settings);
  }

  private static Map<String, Shortage> shortages(List<Obstacle> obstacles) {
    Map<String, Shortage> shortages = new HashMap<>();
    obstacles.forEach(each -> each.shortage().ifPresent(it -> shortages.put(each.server(), it)));
    return shortages;
  }

  /**
   * Returns the first rule that the server does not meet. Rules that waiting alone does not satisfy
   * are checked first.
   */
  private Optional<Obstacle> obstacle(PlacementRequest request, Candidate server) {
    if (!server.labels().containsAll(request.labels())) {
      return obstacle(Obstacle.Kind.LABELS, server, "lacks a required label");
    }
    if (server.state() != ServerState.ONLINE) {
      return obstacle(Obstacle.Kind.STATE, server, "is " + server.state());
    }
    if (!server.notReady().isEmpty()) {
      return obstacle(Obstacle.Kind.NOT_READY, server, server.notReady());
    }
    int ofUser = settings.get(Settings.PLACEMENT_USER_SERVER_MAX);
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
    double cpu = server.cpuWithPending(settings.get(Fixed.PENDING_CPU));
    double mostCpu = settings.get(Settings.PLACEMENT_THRESHOLD_CPU).orElse(1.0);
    if (isOver(cpu, mostCpu)) {
      return overThreshold(server, Obstacle.Kind.CPU, cpu, mostCpu);
    }
    double memory = server.memoryWithPending(settings.get(Fixed.PENDING_MEMORY_BYTES));
    if (isOver(memory, settings.get(Settings.PLACEMENT_THRESHOLD_MEMORY))) {
      return overThreshold(
          server, Obstacle.Kind.MEMORY, memory, settings.get(Settings.PLACEMENT_THRESHOLD_MEMORY));
    }
    return Optional.empty();
  }

  private int most(Candidate server) {
    return server.maxProcesses() > 0 ? server.maxProcesses() : settings.get(Settings.PLACEMENT_MAX);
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

  private static PlacementDecision explain(PlacementRequest request, List<Obstacle> obstacles) {
    String setting = request.setting();
    List<Obstacle> eligible =
        obstacles.stream()
            .filter(obstacle -> obstacle.kind() != Obstacle.Kind.LABELS)
            .collect(Collectors.toList());
    if (eligible.isEmpty() && !request.labels().isEmpty()) {
      String labels = String.join(", ", request.labels());
      return PlacementDecision.refused(
          "No server has label " + labels + ", which interpreter " + setting + " requires.");
    }
    Set<Obstacle.Kind> kinds = EnumSet.noneOf(Obstacle.Kind.class);
    eligible.forEach(obstacle -> kinds.add(obstacle.kind()));
    String each = eligible.stream().map(Obstacle::sentence).collect(Collectors.joining(", "));
    if (kinds.equals(EnumSet.of(Obstacle.Kind.USER_LIMIT))) {
      return PlacementDecision.refused(
          "User "
              + request.user()
              + " has reached the limit of processes on every server: "
              + each
              + ".");
    }
    return PlacementDecision.wait(
        "Interpreter " + setting + " waits for a server: " + summary(kinds, each) + ".",
        obstacles.stream().collect(Collectors.toMap(Obstacle::server, Obstacle::reason)));
  }

  private static String summary(Set<Obstacle.Kind> kinds, String each) {
    if (kinds.isEmpty()) {
      return "the cluster has no servers";
    }
    if (EnumSet.of(Obstacle.Kind.CPU, Obstacle.Kind.MEMORY).containsAll(kinds)) {
      return "all servers are over their thresholds: " + each;
    }
    if (kinds.equals(EnumSet.of(Obstacle.Kind.SERVER_LIMIT))) {
      return "all servers have reached their limits: " + each;
    }
    if (kinds.equals(EnumSet.of(Obstacle.Kind.STATE))) {
      return "no server is online: " + each;
    }
    return "no server can start it now: " + each;
  }
}
