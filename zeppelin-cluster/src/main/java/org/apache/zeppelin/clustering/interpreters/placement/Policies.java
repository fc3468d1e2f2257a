// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

  private static final Comparator<Candidate> BY_ID = Comparator.comparing(Candidate::server);

  private interface Order {
    Comparator<Candidate> of(PlacementRequest request, List<Candidate> all);
  }

  private Policies() {}

  /** True if the policy starts processes at their homes. */
  public static boolean followHomes(Config settings) {
    return settings.get(Settings.PLACEMENT_POLICY).equals(TOGETHER);
  }

  /** Returns the policy that the settings name. */
  public static PlacementPolicy named(Config settings) {
    Map<String, Order> policies = new TreeMap<>();
    Comparator<Candidate> leastLoaded =
        Comparator.comparingDouble(server -> load(settings, server) / server.weight());
    policies.put(LEAST_LOADED, (request, all) -> leastLoaded);
    policies.put(TOGETHER, (request, all) -> together(settings, request, all));
    policies.put(
        SPREAD,
        (request, all) ->
            Comparator.comparingDouble(server -> server.processes() / server.weight()));
    policies.put(
        PACK, (request, all) -> Comparator.comparingDouble(server -> -load(settings, server)));
    policies.put(
        LOCAL_FIRST,
        (request, all) ->
            Comparator.<Candidate, Boolean>comparing(
                    server -> !server.server().equals(request.localServer()))
                .thenComparing(leastLoaded));
    Order policy = policies.get(settings.get(Settings.PLACEMENT_POLICY));
    return (request, candidates) ->
        candidates.stream()
            .sorted(policy.of(request, candidates).thenComparing(BY_ID))
            .collect(Collectors.toList());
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
