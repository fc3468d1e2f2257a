// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.common.base.Ascii;
import com.google.common.base.Enums;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.health.Operations.Kind;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.web.Statement.Level;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Names the operations that keep failing, their servers and their errors. It needs no knowledge of
 * the cause. Pure functions.
 */
final class FailureHealth {

  private FailureHealth() {}

  /**
   * Only the steps have subjects and errors, because only administrators see the steps.
   *
   * @param failing by the id of the server that reports them
   * @param names names of the members in sentences, by id
   */
  static List<Statement> of(
      Map<String, List<FailingOperation>> failing, Map<String, String> names) {
    Map<String, ListMultimap<String, FailingOperation>> byOperation = new LinkedHashMap<>();
    new TreeMap<>(failing)
        .forEach(
            (server, all) ->
                all.forEach(
                    each ->
                        byOperation
                            .computeIfAbsent(
                                each.getOperation(), any -> LinkedListMultimap.create())
                            .put(names.getOrDefault(server, "a former member"), each)));
    List<Statement> statements = new ArrayList<>();
    byOperation.forEach((operation, all) -> statements.add(statement(operation, all, names)));
    return statements;
  }

  private static Statement statement(
      String operation, ListMultimap<String, FailingOperation> all, Map<String, String> names) {
    // A server of a later release can count further operations.
    Kind kind = Enums.getIfPresent(Kind.class, Ascii.toUpperCase(operation)).or(Kind.REQUEST);
    List<String> steps = new ArrayList<>();
    all.entries().forEach(each -> steps.add(step(each.getKey(), each.getValue(), kind, names)));
    steps.add(kind.advice + " The logs of the servers have the whole errors.");
    List<String> called =
        all.values().stream()
            .map(each -> names.get(each.getSubject()))
            .filter(Objects::nonNull)
            .distinct()
            .sorted()
            .collect(Collectors.toList());
    return Statement.of(
        Set.of(Kind.TAKEOVER, Kind.PLACEMENT, Kind.WEBHOOK, Kind.BACKGROUND).contains(kind)
            ? Level.WARNING
            : Level.ERROR,
        kind.activity
            + " fails on "
            + Words.names(List.copyOf(all.keySet()), "and")
            + (called.isEmpty() ? "." : ", for calls to " + Words.names(called, "and") + "."),
        kind.effect,
        steps.toArray(new String[0]));
  }

  private static String step(
      String server, FailingOperation failure, Kind kind, Map<String, String> names) {
    return server
        + ", "
        + kind.beforeSubject
        + " "
        + names.getOrDefault(failure.getSubject(), failure.getSubject())
        + ": "
        + Words.count(failure.getCount(), "failure")
        + " in "
        + Words.time(Duration.ofMillis(failure.getMillis()))
        + ". The last error: "
        + failure.getCause();
  }

  /**
   * Warns before certificates expire. Connections that are open go on after that, so the failures
   * alone would come late.
   *
   * @param reports by the name of their server
   */
  static List<Statement> certificates(Map<String, ServerDetails> reports) {
    Map<String, ServerDetails> due = Maps.filterValues(reports, ServerDetails::isRenewalDue);
    Map<String, ServerDetails> expired =
        Maps.filterValues(due, it -> it.getCertificateMillis() <= 0);
    if (due.isEmpty()) {
      return List.of();
    }
    List<String> servers = List.copyOf((expired.isEmpty() ? due : expired).keySet());
    boolean one = servers.size() == 1;
    long first =
        due.values().stream().mapToLong(ServerDetails::getCertificateMillis).min().orElseThrow();
    String when =
        expired.isEmpty()
            ? (one ? " expires in " : " begin to expire in ") + Words.time(Duration.ofMillis(first))
            : (one ? " has" : " have") + " expired";
    return List.of(
        Statement.of(
            expired.isEmpty() ? Level.WARNING : Level.ERROR,
            (one ? "The certificate of " : "The certificates of ")
                + Words.names(servers, "and")
                + when
                + ".",
            "With an expired certificate, a server cannot connect to the others. Edits and runs fail.",
            "Replace the files in zeppelin.cluster.tls.* on "
                + String.join(", ", due.keySet())
                + ". No restart is needed."));
  }
}
