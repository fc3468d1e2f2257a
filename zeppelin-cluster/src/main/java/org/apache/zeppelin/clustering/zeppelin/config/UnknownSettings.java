// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;

/** Warns of misspelled and former settings, which would be ignored without a word. */
final class UnknownSettings {

  private static final String PREFIX = "zeppelin.cluster.";

  /** Settings of former releases and of Zeppelin's old cluster mode, with their successors. */
  private static final Map<String, String> SUCCESSORS =
      Map.of(
          "zeppelin.cluster.rpc.frame.max.bytes", Settings.RPC_CALL_MAX_BYTES.key(),
          "zeppelin.cluster.heartbeat.interval", "zeppelin.cluster.heartbeat.interval.ms",
          "zeppelin.cluster.heartbeat.timeout", "zeppelin.cluster.session.timeout.ms");

  /** Environment variables of the command line and of interpreter processes. */
  private static final Set<String> OTHER_VARIABLES =
      Set.of("ZEPPELIN_CLUSTER_URL", "ZEPPELIN_CLUSTER_LOGIN", "ZEPPELIN_CLUSTER_LAUNCHED_BY");

  private UnknownSettings() {}

  /**
   * Returns sentences without the final full stop, in the order of the given names.
   *
   * @param given names of properties and environment variables, also those of other programs
   */
  static List<String> warnings(Collection<String> given) {
    Set<String> known = Settings.ofServers().stream().map(Setting::key).collect(Collectors.toSet());
    List<String> warnings = new ArrayList<>();
    for (String name : given) {
      if (name.startsWith(PREFIX)) {
        warning(name, known, UnaryOperator.identity()).ifPresent(warnings::add);
      } else if (name.startsWith(Setting.variable(PREFIX)) && !OTHER_VARIABLES.contains(name)) {
        warning(name, known, Setting::variable).ifPresent(warnings::add);
      }
    }
    return warnings;
  }

  /**
   * @param spelling converts the name of a setting to the form of the given name
   */
  private static Optional<String> warning(
      String name, Set<String> known, UnaryOperator<String> spelling) {
    for (Map.Entry<String, String> former : SUCCESSORS.entrySet()) {
      if (spelling.apply(former.getKey()).equals(name)) {
        return Optional.of(
            name
                + " has no effect any more. Its successor is "
                + spelling.apply(former.getValue()));
      }
    }
    return known.stream()
        .map(spelling)
        .sorted()
        .min(Comparator.comparingInt(candidate -> distance(name, candidate)))
        .filter(nearest -> !nearest.equals(name))
        .map(nearest -> name + " is unknown and has no effect. The nearest setting is " + nearest);
  }

  /** The Levenshtein distance. */
  private static int distance(String from, String to) {
    int[] row = IntStream.rangeClosed(0, to.length()).toArray();
    for (int i = 1; i <= from.length(); i++) {
      int[] above = row.clone();
      row[0] = i;
      for (int j = 1; j <= to.length(); j++) {
        int replaced = above[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        row[j] = Math.min(replaced, Math.min(above[j], row[j - 1]) + 1);
      }
    }
    return row[to.length()];
  }
}
