// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.placement.Candidate;
import org.apache.zeppelin.clustering.interpreters.placement.Placement;
import org.apache.zeppelin.clustering.interpreters.placement.PlacementDecision;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.rpc.wire.LaunchFailure;
import org.apache.zeppelin.clustering.threads.Pause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits until {@link Placement} offers a server that can start the process. */
final class ServerChoice {

  private static final Logger LOGGER = LoggerFactory.getLogger(ServerChoice.class);

  private final Candidates candidates;
  private final Homes homes;
  private final ChosenServers chosen;
  private final Placement placement;
  private final Config settings;
  private final LongSupplier nanoTicker;
  private final ProcessMetrics metrics;
  private final WaitingStarts waiting;
  private final BlockingQueue<BooleanSupplier> undecided = new LinkedBlockingQueue<>();
  private volatile Room room = (request, shortages) -> false;

  ServerChoice(
      Candidates candidates,
      Homes homes,
      ChosenServers chosen,
      Placement placement,
      Config settings,
      LongSupplier nanoTicker,
      ProcessMetrics metrics,
      WaitingStarts waiting) {
    this.candidates = candidates;
    this.homes = homes;
    this.chosen = chosen;
    this.placement = placement;
    this.settings = settings;
    this.nanoTicker = nanoTicker;
    this.metrics = metrics;
    this.waiting = waiting;
  }

  /** See {@link InterpreterCluster#serversWithRoom}. */
  List<String> withRoom(GroupRequest request) {
    return room.overBudget(request).isPresent()
        ? List.of()
        : placement
            .decide(
                candidates.request(request),
                candidates.present(request, homes.machines(request.scopes())))
            .servers()
            .stream()
            .filter(server -> homes.otherThan(server, request.scopes()).isEmpty())
            .collect(Collectors.toList());
  }

  /** Records the start on that server. Returns false if the process has its home elsewhere. */
  boolean settle(GroupRequest request, String server) {
    homes.record(request.scopes(), server);
    return homes.otherThan(server, request.scopes()).isEmpty();
  }

  /** Records the start again, because another one may have failed and withdrawn the home. */
  void started(GroupRequest request, String server) {
    try {
      homes.record(request.scopes(), server);
    } catch (MetadataException e) {
      LOGGER.warn("Home of a process not recorded group={}", request.interpreterGroupId(), e);
    }
  }

  /** See {@link Homes#withdraw}. */
  void failed(GroupRequest request, String server, long index) {
    if (!withdraw(request.interpreterGroupId(), request, server, index)) {
      // Later, the group can have a new process on that machine.
      undecided.add(() -> withdraw("", request, server, index));
    }
  }

  /** Continues what {@link #failed} could not decide. Call this at intervals. Blocks. */
  void reviewFailures() {
    List<BooleanSupplier> due = new ArrayList<>();
    undecided.drainTo(due);
    due.removeIf(BooleanSupplier::getAsBoolean);
    undecided.addAll(due);
  }

  private boolean withdraw(String ignoredGroup, GroupRequest request, String server, long index) {
    try {
      return homes.withdraw(ignoredGroup, request.scopes(), server, index);
    } catch (MetadataException e) {
      // Not repeated: processes that this server does not see can write files meanwhile.
      LOGGER.info("Home of a failed start not deleted group={}", request.interpreterGroupId(), e);
      return true;
    }
  }

  void use(Room value) {
    room = value;
  }

  /**
   * Returns the best server that was not tried yet; empty if there is none after a failure.
   *
   * @param failures causes of the failures on the servers that were tried
   * @throws LaunchException when no server can start the process and none was tried
   * @throws AwayFromHomeException when only another machine could start a process for its home
   */
  Optional<String> next(
      GroupRequest request, Set<String> tried, List<LaunchFailure> failures, WaitListener listener)
      throws IOException {
    long begin = nanoTicker.getAsLong();
    String told = "";
    boolean confirmed = false;
    try {
      while (true) {
        long choices = chosen.version();
        List<String> machines = homes.machines(request.scopes());
        List<Candidate> all = candidates.present(request, machines);
        List<Candidate> present = new ArrayList<>(all);
        present.removeIf(each -> tried.contains(each.server()));
        if (present.isEmpty() && !tried.isEmpty()) {
          return Optional.empty();
        }
        PlacementDecision decision =
            room.overBudget(request)
                .map(reason -> PlacementDecision.overBudget(reason, present))
                .or(() -> placement.overLimit(request.userName(), all))
                .orElseGet(() -> placement.decide(candidates.request(request), present));
        if (request.scopes().homeOnly && isElsewhere(decision, machines)) {
          if (atHome(present).isEmpty() && !tried.isEmpty()) {
            return Optional.empty();
          }
          decision = placement.decide(candidates.request(request), atHome(present));
          if (decision.kind() == PlacementDecision.Kind.WAIT) {
            throw away(request, decision.obstacles());
          }
        }
        if (decision.kind() == PlacementDecision.Kind.PLACE) {
          String server = decision.servers().get(0);
          if (makesRoomAtHome(request, decision, begin)) {
            pause();
          } else if (!chosen.record(request.interpreterGroupId(), server, choices)) {
            continue;
          } else if (settle(request, server)) {
            return Optional.of(server);
          } else if (machines.equals(homes.machines(request.scopes()))) {
            LOGGER.warn(
                "Interpreter process starts away from its home group={} homes={} server={}",
                request.interpreterGroupId(),
                machines,
                server);
            return Optional.of(server);
          }
          // Another start may have founded the home, or chosen the machine that stands in.
          continue;
        }
        boolean refused = decision.kind() == PlacementDecision.Kind.REFUSED;
        long waitMillis = refused ? 0 : settings.get(Settings.PLACEMENT_WAIT_MS);
        boolean inLine =
            decision.isLimitOfUser()
                && candidates.canAwaitOtherRun(request)
                && !listener.isCancelled();
        if (inLine) {
          // This wait has no limit of its own: the other run has one.
          begin = nanoTicker.getAsLong();
          waitMillis = Supervisor.stopTimeoutMillis(settings);
        }
        if (room.make(request, decision.shortages())) {
          waitMillis = Math.max(waitMillis, Supervisor.stopTimeoutMillis(settings));
          confirmed = false;
        } else if (inLine) {
          confirmed = false;
        } else if (!confirmed && !decision.shortages().isEmpty()) {
          // A process in the way may have ended since the decision.
          confirmed = true;
          continue;
        }
        long deadline = begin + TimeUnit.MILLISECONDS.toNanos(waitMillis);
        if (deadline - nanoTicker.getAsLong() <= 0) {
          if (!failures.isEmpty()) {
            return Optional.empty();
          }
          metrics.starts().failed();
          throw new LaunchException(
              "No server can start interpreter " + request.settingName() + ": " + decision.reason(),
              failures,
              decision.isLimitOfUser());
        }
        candidates.reportUnready(request, present, decision.reason());
        waiting.waits(
            request,
            TimeUnit.NANOSECONDS.toMillis(deadline - nanoTicker.getAsLong()),
            decision.obstacles());
        if (told.isEmpty()) {
          // Only once, because the load in the reason changes all the time.
          LOGGER.info(
              "Start of interpreter process waits group={}: {}",
              request.interpreterGroupId(),
              decision.reason());
        }
        String reason =
            refused
                ? "Interpreter "
                    + request.settingName()
                    + (inLine
                        ? " waits for other scheduled runs of " + request.userName() + "."
                        : " waits until an unused process has ended.")
                : decision.reason();
        if (!told.equals(reason)) {
          told = reason;
          listener.waiting(told);
        }
        pause();
      }
    } finally {
      waiting.ended(request);
    }
  }

  /**
   * Returns why each server of the home cannot start the process, and makes room there. Empty
   * unless the start would go to another machine. Blocks, but does not wait.
   */
  Map<String, String> prepareHome(GroupRequest request) {
    List<String> machines = homes.machines(request.scopes());
    List<Candidate> all = candidates.present(request, machines);
    if (!isElsewhere(placement.decide(candidates.request(request), all), machines)) {
      return Map.of();
    }
    PlacementDecision decision = placement.decide(candidates.request(request), atHome(all));
    if (decision.kind() == PlacementDecision.Kind.WAIT) {
      room.make(request, decision.shortages());
    }
    return decision.obstacles();
  }

  /** True if the request excludes other machines of the cluster. */
  boolean allowsOnlyHome(GroupRequest request) {
    return request.scopes().homeOnly && !homes.machines(request.scopes()).isEmpty();
  }

  private static boolean isElsewhere(PlacementDecision decision, List<String> machines) {
    return decision.kind() == PlacementDecision.Kind.PLACE
        && !machines.isEmpty()
        && !Membership.host(decision.servers().get(0)).equals(machines.get(0));
  }

  private static List<Candidate> atHome(List<Candidate> servers) {
    return servers.stream().filter(server -> server.distance() == 0).collect(Collectors.toList());
  }

  /** Names one of the obstacles, which are by server. */
  static AwayFromHomeException away(GroupRequest request, Map<String, String> obstacles) {
    return new AwayFromHomeException(
        request,
        obstacles.entrySet().stream()
            .map(obstacle -> obstacle.getKey() + " " + obstacle.getValue())
            .findFirst()
            .orElse("it has no server"));
  }

  /** A warm process, or one that is ending, must not drive a real one from its home. */
  private boolean makesRoomAtHome(GroupRequest request, PlacementDecision decision, long begin) {
    return !decision.shortages().isEmpty()
        && TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong() - begin)
            < Supervisor.stopTimeoutMillis(settings)
        && candidates.haveSpareProcess(decision.shortages().keySet())
        && room.make(request, decision.shortages());
  }

  private void pause() throws IOException {
    Pause.of(
        settings.get(Settings.PLACEMENT_RECHECK_MS),
        "Interrupted while waiting for a server with free capacity");
  }
}
