// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Warns of misspelled and former settings, which would be ignored without a word. */
public final class UnknownSettings {

  private static final String PREFIX = "zeppelin.cluster.";

  /** A name that differs from a key in at most this many letters was meant to be that key. */
  private static final int SLIPS = 2;

  private static final Pattern SEPARATORS = Pattern.compile("[^a-z0-9]");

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
   * @param keys also those of other programs
   */
  public static List<String> warnings(Collection<String> keys) {
    return keys.stream()
        .flatMap(key -> warning(key, UnaryOperator.identity(), false).stream())
        .collect(Collectors.toList());
  }

  /** Like {@link #warnings}, for the names of environment variables. */
  public static List<String> ofVariables(Collection<String> names) {
    return names.stream()
        .filter(name -> !OTHER_VARIABLES.contains(name))
        .flatMap(name -> warning(name, Setting::variable, false).stream())
        .collect(Collectors.toList());
  }

  /** True for a setting that a former release had. Scripts may still set it. */
  public static boolean isFormer(String key) {
    return SUCCESSORS.containsKey(key);
  }

  /**
   * Says why a name that looks like one of the module's has no effect.
   *
   * @param spelling gives a key the form that it needs in the place of the name
   * @param ofInterpreter true for a property of an interpreter, false for a setting of a server
   */
  static Optional<String> warning(
      String name, UnaryOperator<String> spelling, boolean ofInterpreter) {
    for (Map.Entry<String, String> former : SUCCESSORS.entrySet()) {
      if (spelling.apply(former.getKey()).equals(name)) {
        return Optional.of(
            name
                + " has no effect any more. Its successor is "
                + spelling.apply(former.getValue()));
      }
    }
    Map<Boolean, List<String>> fitting =
        Settings.all()
            .collect(
                Collectors.partitioningBy(
                    each -> ofInterpreter ? each.isOfInterpreters() : each.isOfServers(),
                    Collectors.mapping(each -> spelling.apply(each.key()), Collectors.toList())));
    if (fitting.get(false).contains(name)) {
      return Optional.of(
          name
              + " has no effect here. It is "
              + (ofInterpreter ? "a setting of servers" : "a property of an interpreter"));
    }
    return name.startsWith(spelling.apply(PREFIX))
        ? unknown(name, fitting.get(true), Integer.MAX_VALUE)
        : misspelled(name, fitting.get(true));
  }

  /** Present if the name is none of the known ones, but nearly. */
  public static Optional<String> misspelled(String name, Collection<String> known) {
    return unknown(name, known, SLIPS);
  }

  private static Optional<String> unknown(String name, Collection<String> known, int most) {
    String letters = letters(name);
    ToIntFunction<String> distance = key -> distance(letters, letters(key));
    return known.contains(name)
        ? Optional.empty()
        : known.stream()
            .filter(key -> Math.abs(key.length() - name.length()) <= (long) most + SLIPS)
            .sorted()
            .min(Comparator.comparingInt(distance))
            .filter(key -> distance.applyAsInt(key) <= most)
            .map(key -> name + " is unknown and has no effect. The nearest setting is " + key);
  }

  /** Other separators and another case count as no slip. */
  private static String letters(String name) {
    return SEPARATORS.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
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
