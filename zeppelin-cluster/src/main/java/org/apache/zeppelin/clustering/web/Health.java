// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.web.HealthInput.Drain;
import org.apache.zeppelin.clustering.web.HealthInput.Server;
import org.apache.zeppelin.clustering.web.Statement.Level;
import org.apache.zeppelin.clustering.words.Words;

/** Describes the health of the cluster in sentences. Pure functions. */
final class Health {

  private static final String STOPS = "nobody can save or run anything.";

  /** A leader on a busy machine can be silent for this time. */
  private static final Duration SLOW = Duration.ofSeconds(10);

  private Health() {}

  /**
   * Returns at least one statement, the most urgent first.
   *
   * @param installation the statements of {@link InstallHealth}
   */
  static List<Statement> of(HealthInput cluster, List<Statement> installation) {
    if (!cluster.majority) {
      // Everything else is out of date.
      return List.of(noMajority(cluster));
    }
    List<String> silent = names(cluster, server -> !server.answers);
    if (NoteHealth.isNew(cluster.servers)) {
      return List.of(NoteHealth.firstStart(silent));
    }
    List<Statement> statements = new ArrayList<>(NoteHealth.of(cluster.servers));
    statements.addAll(DiskHealth.of(cluster.servers));
    if (!silent.isEmpty()) {
      statements.add(silent(cluster, silent));
    }
    for (Server server : cluster.servers) {
      server.drain.filter(drain -> server.answers).ifPresent(d -> statements.add(drain(server, d)));
    }
    statements.addAll(installation);
    if (statements.isEmpty()) {
      statements.add(well(cluster));
    }
    statements.sort(Comparator.comparing(Statement::level));
    return statements;
  }

  /**
   * @param servers names of the members that have the data of another cluster
   * @param majority false if the answering server reaches no majority without them
   */
  static Statement foreign(String answering, List<String> servers, boolean majority) {
    return Statement.of(
        majority ? Level.WARNING : Level.ERROR,
        Words.names(servers, "and")
            + (servers.size() == 1 ? " has" : " have")
            + " the data of another cluster than "
            + answering
            + ".",
        "The two clusters exchange nothing, so neither changes the notes of the other.",
        "Decide which data to keep. 'zeppelin-cluster export' writes those of a stopped server.",
        "Stop the servers with the other data, move their zeppelin.cluster.dir aside, and start them"
            + " with the zeppelin.cluster.addr of the cluster that you keep.",
        "If that cluster has lost its majority, run 'zeppelin-cluster recover' on a survivor first.");
  }

  private static Statement well(HealthInput cluster) {
    int all = cluster.servers.size();
    if (all == 1) {
      return Statement.of(
          Level.OK,
          "All is well: the only server works.",
          "If it fails, nobody can work until it runs again.");
    }
    int spare = spare(cluster);
    return Statement.of(
        Level.OK,
        "All is well: " + all + " of " + all + " servers work.",
        spare <= 0
            ? "If one of them fails, " + STOPS
            : "If " + Words.number(spare) + " of them " + fail(spare) + ", work goes on.");
  }

  private static String fail(int number) {
    return number == 1 ? "fails" : "fail";
  }

  private static Statement silent(HealthInput cluster, List<String> silent) {
    List<String> working = names(cluster, server -> server.answers);
    if (working.isEmpty()) {
      // Each of them answers the others, but none has joined yet.
      return Statement.of(
          Level.INFO,
          "The servers are starting.",
          "Users can work in some seconds.",
          "If this takes more than a minute, read the logs of the servers.");
    }
    boolean allVote = cluster.servers.stream().allMatch(server -> server.votes);
    String next =
        working.size() == 1
            ? "If it fails too, "
            : allVote ? "If one of them fails too, " : "If another server with a vote fails, ";
    String names = Words.names(silent, "and");
    return Statement.of(
        Level.WARNING,
        names + (silent.size() == 1 ? " does not answer." : " do not answer."),
        "Work goes on with "
            + Words.names(working, "and")
            + ". "
            + next
            + (spare(cluster) <= 0 ? STOPS : "work still goes on."),
        "Start Zeppelin on " + names + ". If you cannot, check the machine and its network.",
        "If a server will not come back, add another one, then remove it from the cluster.");
  }

  private static Statement noMajority(HealthInput cluster) {
    List<String> silent = names(cluster, server -> server.votes && !server.answers);
    int missing = -spare(cluster);
    boolean allVote = cluster.servers.stream().allMatch(server -> server.votes);
    int voters = voters(cluster, any -> true);
    String effect =
        "Users of "
            + cluster.answering
            + " still see their open notes. They cannot edit, run or log in."
            + cluster
                .silence
                .map(time -> " The lists show what was known " + Words.time(time) + " ago.")
                .orElse("");
    if (missing <= 0 && cluster.silence.filter(time -> time.compareTo(SLOW) < 0).isPresent()) {
      return Statement.of(
          Level.INFO,
          "The leader answers slowly.",
          "Edits and runs wait for it. If it does not answer soon, the servers elect another one.");
    }
    if (missing <= 0) {
      return Statement.of(
          Level.ERROR,
          "Nothing can be saved: the servers have no leader.",
          effect,
          "Wait some seconds: the servers elect a leader by themselves.",
          "If this takes longer, check the network between the servers and their logs.");
    }
    return Statement.of(
        Level.ERROR,
        "Nothing can be saved: "
            + silent.size()
            + " of "
            + voters
            + (allVote ? " servers" : " servers with a vote")
            + (silent.size() == 1 ? " does not answer." : " do not answer."),
        effect,
        "Start Zeppelin on "
            + Words.names(silent, "or")
            + ". "
            + (silent.size() == missing ? "" : enough(missing))
            + "Work then goes on by itself.",
        "If Zeppelin runs there, check the network between these servers and "
            + cluster.answering
            + ".",
        "Do not delete zeppelin.cluster.dir on any server. The cluster needs it to go on.");
  }

  private static String enough(int missing) {
    return missing == 1 ? "One of them is enough. " : missing + " of them are enough. ";
  }

  private static Statement drain(Server server, Drain left) {
    if (left.notes == 0 && left.processes == 0 && left.runs == 0) {
      return Statement.of(
          Level.INFO,
          server.name + " is empty. You can stop it now.",
          "The other servers have its notes and processes.");
    }
    List<String> parts = new ArrayList<>();
    part(left.notes, "note").ifPresent(parts::add);
    part(left.processes, "process").ifPresent(parts::add);
    if (parts.isEmpty()) {
      part(left.runs, "running paragraph").ifPresent(parts::add);
    }
    return Statement.of(
        Level.INFO,
        server.name + " is being drained: " + String.join(" and ", parts) + " left.",
        waitsFor(left) + " You can then stop " + server.name + ".");
  }

  private static Optional<String> part(int number, String noun) {
    return number == 0 ? Optional.empty() : Optional.of(Words.count(number, noun));
  }

  private static String waitsFor(Drain left) {
    if (left.rest.isNegative() || left.rest.isZero()) {
      return "The time limit has passed, so other servers also take over what is in use.";
    }
    String latest = ", in " + Words.time(left.rest) + " at the latest.";
    if (left.runs == 0) {
      return "Other servers take over what is left" + latest;
    }
    return "Other servers take over what is left when "
        + (left.runs == 1
            ? "the running paragraph ends"
            : "the " + left.runs + " running paragraphs end")
        + latest;
  }

  /** How many more voters can fail before work stops; negative if it has stopped. */
  private static int spare(HealthInput cluster) {
    int majority = voters(cluster, any -> true) / 2 + 1;
    return voters(cluster, server -> server.answers) - majority;
  }

  private static int voters(HealthInput cluster, Predicate<Server> which) {
    return (int) cluster.servers.stream().filter(s -> s.votes).filter(which).count();
  }

  private static List<String> names(HealthInput cluster, Predicate<Server> which) {
    return cluster.servers.stream().filter(which).map(s -> s.name).collect(Collectors.toList());
  }
}
