// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  /** The sentences for one kind of operation. */
  private static final class Texts {
    private final String activity;
    private final String subject;
    private final String effect;
    private final String advice;

    /**
     * @param subject the words before the subject of a failure
     */
    Texts(String activity, String subject, String effect, String advice) {
      this.activity = activity;
      this.subject = subject;
      this.effect = effect;
      this.advice = advice;
    }
  }

  private static final String PORT =
      "Check the network, the firewall of the service port, and the certificates of both servers.";

  private static final Map<String, Texts> TEXTS =
      Map.of(
          Kind.SAVE.word(),
          new Texts(
              "Saving notes",
              "note",
              "Edits are not saved, and paragraphs may not start.",
              "Check the storage of notes: its free space, its rights and its network."),
          Kind.OPEN.word(),
          new Texts(
              "Opening notes",
              "note",
              "Users cannot read or change these notes.",
              "Check the storage of notes: its rights and its network."),
          Kind.FORWARD.word(),
          new Texts(
              "Forwarding requests",
              "to",
              "Users cannot work with notes that another server has open.",
              PORT),
          Kind.COMMIT.word(),
          new Texts(
              "Writing the metadata",
              "",
              "Edits, runs and logins wait or fail.",
              "Check the disks of zeppelin.cluster.dir, and the network between the servers."),
          Kind.START.word(),
          new Texts(
              "Starting interpreters",
              "interpreter",
              "Paragraphs that need a new process fail.",
              "Check the setting of the interpreter, and the servers that the error names."),
          Kind.SEND.word(),
          new Texts(
              "Sending paragraphs to interpreters",
              "interpreter",
              "These paragraphs wait or fail.",
              "Check the process and the network to it. If it hangs, restart it on the page \"Cluster\"."),
          Kind.LOGIN.word(),
          new Texts(
              "Logging in",
              "realm",
              "Users cannot log in. Present logins go on.",
              "Check the directory server or database that shiro.ini names."),
          Kind.REQUEST.word(),
          new Texts(
              "Answering requests",
              "path",
              "Pages and programs get errors.",
              "Look for that path in the log."),
          Kind.PROBE.word(),
          new Texts(
              "Calling other servers", "to", "Edits and runs that need both servers fail.", PORT));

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
    Texts texts =
        TEXTS.getOrDefault(
            operation, new Texts("The operation " + operation, "", "Users get errors.", ""));
    List<String> steps = new ArrayList<>();
    all.entries().forEach(each -> steps.add(step(each.getKey(), each.getValue(), texts, names)));
    steps.add((texts.advice + " The logs of the servers have the whole errors.").strip());
    List<String> called =
        all.values().stream()
            .map(each -> names.get(each.getSubject()))
            .filter(Objects::nonNull)
            .distinct()
            .sorted()
            .collect(Collectors.toList());
    return Statement.of(
        Level.ERROR,
        texts.activity
            + " fails on "
            + Words.names(List.copyOf(all.keySet()), "and")
            + (called.isEmpty() ? "." : ", for calls to " + Words.names(called, "and") + "."),
        texts.effect,
        steps.toArray(new String[0]));
  }

  private static String step(
      String server, FailingOperation failure, Texts texts, Map<String, String> names) {
    String subject = names.getOrDefault(failure.getSubject(), failure.getSubject());
    return server
        + (subject.isEmpty() ? "" : (", " + texts.subject).stripTrailing() + " " + subject)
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
