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
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Warns of misspelled settings, which would be ignored without a word. */
public final class UnknownSettings {

  private static final String PREFIX = "zeppelin.cluster.";

  /** A name that differs from a key in at most this many letters was meant to be that key. */
  private static final int SLIPS = 2;

  private static final Pattern SEPARATORS = Pattern.compile("[^a-z0-9]");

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

  /**
   * Says why a name that looks like one of the module's has no effect.
   *
   * @param spelling gives a key the form that it needs in the place of the name
   * @param ofInterpreter true for a property of an interpreter, false for a setting of a server
   */
  static Optional<String> warning(
      String name, UnaryOperator<String> spelling, boolean ofInterpreter) {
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
    ToIntFunction<String> distance =
        key -> LevenshteinDistance.getDefaultInstance().apply(letters, letters(key));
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
}
