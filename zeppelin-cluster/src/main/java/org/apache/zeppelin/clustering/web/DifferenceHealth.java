// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.access.StricterSettings;
import org.apache.zeppelin.clustering.health.OwnFacts;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.web.Statement.Level;
import org.apache.zeppelin.clustering.words.Words;

/** Compares the {@link OwnFacts} of the servers. Pure functions. */
final class DifferenceHealth {

  /** A rolling change goes on while some server has started or changed within this time. */
  private static final Duration ROLLING = Duration.ofMinutes(15);

  private static final int MOST_IN_TITLE = 3;

  private DifferenceHealth() {}

  /**
   * Only the steps have values, because only administrators see the steps.
   *
   * @param reports of the servers that are online, by name
   * @param draining true if some server is drained
   * @param reported the settings that {@link #ofRights} names
   */
  static Optional<Statement> of(
      Map<String, ServerDetails> reports, boolean draining, Set<String> reported) {
    Map<String, ServerDetails> comparable = Maps.filterValues(reports, ServerDetails::isSetFacts);
    // The servers by fact and value.
    Map<String, Map<String, List<String>>> facts = new TreeMap<>();
    comparable.forEach(
        (server, report) ->
            report
                .getFacts()
                .forEach(
                    (fact, value) ->
                        facts
                            .computeIfAbsent(fact, any -> new LinkedHashMap<>())
                            .computeIfAbsent(value, any -> new ArrayList<>())
                            .add(server)));
    facts.forEach(
        (fact, values) ->
            comparable.forEach(
                (server, report) -> {
                  if (fact.startsWith(OwnFacts.SETTING) && !report.getFacts().containsKey(fact)) {
                    values.computeIfAbsent("the default", any -> new ArrayList<>()).add(server);
                  }
                }));
    facts.keySet().removeAll(reported);
    facts.values().removeIf(values -> values.size() < 2);
    if (facts.isEmpty()) {
      return Optional.empty();
    }
    Set<String> odd = new TreeSet<>();
    List<String> steps = new ArrayList<>();
    facts.forEach(
        (fact, values) -> {
          odd.addAll(minority(values.values()));
          steps.add(step(fact, values));
        });
    steps.add("Make them the same, and restart the servers that you change.");
    boolean rolling =
        draining
            || comparable.values().stream()
                .anyMatch(it -> it.getFactsAgeMillis() < ROLLING.toMillis());
    return Optional.of(
        Statement.of(
            rolling ? Level.INFO : Level.WARNING,
            Words.names(List.copyOf(odd), "and")
                + (odd.size() == 1 ? " differs from the other servers in " : " differ in ")
                + (facts.size() > MOST_IN_TITLE
                    ? facts.size() + " points"
                    : Words.names(List.copyOf(facts.keySet()), "and"))
                + ".",
            "What users get depends on their server."
                + (rolling ? " This is normal during a rolling change." : ""),
            steps.toArray(new String[0])));
  }

  /**
   * A warning also during a rolling change, because users lose rights meanwhile.
   *
   * @param differences see {@link StricterSettings#differences}
   */
  static Optional<Statement> ofRights(Map<String, String> differences) {
    if (differences.isEmpty()) {
      return Optional.empty();
    }
    List<String> steps = new ArrayList<>();
    differences.values().forEach(sentence -> steps.add(sentence + "."));
    steps.add(StricterSettings.REMEDY + ". A server that is down counts until you remove it.");
    return Optional.of(
        Statement.of(
            Level.WARNING,
            "The servers differ in " + Words.names(List.copyOf(differences.keySet()), "and") + ".",
            "The stricter setting applies, so users can miss rights."
                + (differences.containsKey(StricterSettings.LOGINS)
                    ? " A server without logins serves nobody."
                    : ""),
            steps.toArray(new String[0])));
  }

  /** The servers outside the largest group; all of them if two groups are that large. */
  private static List<String> minority(Collection<List<String>> groups) {
    int most = groups.stream().mapToInt(List::size).max().orElse(0);
    boolean tie = groups.stream().filter(group -> group.size() == most).count() > 1;
    return groups.stream()
        .filter(group -> tie || group.size() < most)
        .flatMap(List::stream)
        .collect(Collectors.toList());
  }

  private static String step(String fact, Map<String, List<String>> values) {
    List<String> parts = new ArrayList<>();
    values.forEach(
        (value, servers) -> {
          String shown = value.isEmpty() ? "not set" : value;
          if (value.startsWith(OwnFacts.SECRET)) {
            shown = parts.isEmpty() ? "one value" : "another value";
          } else if (fact.equals(OwnFacts.INTERPRETERS)) {
            shown = missing(value, values.keySet());
          }
          parts.add(shown + " on " + String.join(", ", servers));
        });
    return "Compare " + fact + ": " + String.join("; ", parts) + ".";
  }

  private static String missing(String list, Set<String> all) {
    Splitter names = Splitter.on(',').omitEmptyStrings();
    Set<String> missing = new TreeSet<>(names.splitToList(String.join(",", all)));
    missing.removeAll(names.splitToList(list));
    return missing.isEmpty() ? "all" : "no " + String.join(", ", missing);
  }
}
