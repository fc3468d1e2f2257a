// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.servers.RendezvousHash;

/** The built-in placement policies, by their name in the settings. */
public final class Policies {

  /** The home of the process; without one, the machine with the lowest load. */
  public static final String TOGETHER = "together";

  /** The server with the lowest load relative to its weight. */
  public static final String LEAST_LOADED = "least-loaded";

  /** The server with the fewest processes relative to its weight. */
  public static final String SPREAD = "spread";

  /** The server with the highest load that is still below its limits. */
  public static final String PACK = "pack";

  /** The requesting server, then the one with the lowest load. */
  public static final String LOCAL_FIRST = "local-first";

  private Policies() {}

  /** True if the policy starts processes at their homes. */
  public static boolean followHomes(Config settings) {
    return settings.get(Settings.PLACEMENT_POLICY).equals(TOGETHER);
  }

  /**
   * Returns the ids of the servers, best first, ties broken by id. Pure: the same arguments must
   * give the same result on every server.
   */
  static List<String> rank(Config settings, PlacementRequest request, List<Candidate> all) {
    return all.stream()
        .sorted(order(settings, request, all).thenComparing(Candidate::server))
        .map(Candidate::server)
        .collect(Collectors.toList());
  }

  private static Comparator<Candidate> order(
      Config settings, PlacementRequest request, List<Candidate> all) {
    Comparator<Candidate> leastLoaded =
        Comparator.comparingDouble(server -> load(settings, server) / server.weight());
    switch (request.policy().orElse(settings.get(Settings.PLACEMENT_POLICY))) {
      case LEAST_LOADED:
        return leastLoaded;
      case SPREAD:
        return Comparator.comparingDouble(server -> server.processes() / server.weight());
      case PACK:
        return Comparator.comparingDouble(server -> -load(settings, server));
      case LOCAL_FIRST:
        return Comparator.<Candidate, Boolean>comparing(
                server -> !server.server().equals(request.localServer()))
            .thenComparing(leastLoaded);
      case TOGETHER:
      default:
        return together(settings, request, all);
    }
  }

  private static Comparator<Candidate> together(
      Config settings, PlacementRequest request, List<Candidate> all) {
    double most = settings.get(Settings.PLACEMENT_THRESHOLD_TOGETHER);
    Predicate<Candidate> hasRoom =
        server -> most >= 1 || (server.cpu() <= most && server.memory() <= most);
    Map<String, Double> loads =
        all.stream()
            .collect(
                Collectors.toMap(
                    Candidate::machine,
                    server -> load(settings, server) / server.weight(),
                    Math::min));
    return Comparator.<Candidate, Boolean>comparing(server -> !hasRoom.test(server))
        .thenComparingInt(server -> hasRoom.test(server) ? server.distance() : 0)
        .thenComparingDouble(server -> loads.get(server.machine()))
        // The servers of one machine can have different working directories.
        .thenComparingDouble(
            server -> RendezvousHash.rank(request.scope(), server.server(), server.weight()));
  }

  /** The weighted sum of CPU usage, memory usage and processes per core. An idle server has 0. */
  private static double load(Config settings, Candidate server) {
    return settings.get(Settings.PLACEMENT_WEIGHT_CPU)
            * server.cpuWithPending(settings.get(Fixed.PENDING_CPU))
        + settings.get(Settings.PLACEMENT_WEIGHT_MEMORY)
            * server.memoryWithPending(settings.get(Fixed.PENDING_MEMORY_BYTES))
        + settings.get(Settings.PLACEMENT_WEIGHT_PROCESSES) * server.processes() / server.cores();
  }
}
