// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.runs.RunLimits;
import org.apache.zeppelin.clustering.servers.StopDecision;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.web.HealthInput.Drain;
import org.apache.zeppelin.clustering.web.HealthInput.Server;
import org.apache.zeppelin.clustering.web.Statement.Level;
import org.apache.zeppelin.clustering.words.Words;

/** Describes the health of the cluster in sentences. Pure functions. */
final class Health {

  private static final String STOPS = "nobody can save or run anything.";

  /** A leader on a busy machine can be silent for this time. */
  private static final Duration SLOW = Duration.ofSeconds(10);

  private static final Duration SLOW_START = Duration.ofSeconds(30);
  private static final long LITTLE_BYTES = 5L << 30;
  private static final int LITTLE_PART = 10;

  private Health() {}

  /**
   * Returns at least one statement, the most urgent first.
   *
   * @param further the other statements that {@link HealthReport} has found
   */
  static List<Statement> of(HealthInput cluster, List<Statement> further) {
    List<Statement> statements = new ArrayList<>();
    cluster.disks.forEach((server, disk) -> statements.add(waitsForDisk(cluster, server, disk)));
    if (!cluster.majority) {
      // Everything else is out of date.
      if (!cluster.disks.getOrDefault(cluster.answering, DiskState.WORKING).withdrawn()
          && !lacksOnlyDisks(cluster)) {
        statements.add(noMajority(cluster));
      }
      statements.sort(Comparator.comparing(Statement::level));
      return statements;
    }
    List<String> silent = names(cluster, server -> !server.answers && !cluster.hangs(server));
    if (isNew(cluster.servers)) {
      statements.add(firstStart(silent));
      statements.sort(Comparator.comparing(Statement::level));
      return statements;
    }
    statements.addAll(notes(cluster.servers));
    statements.addAll(disks(cluster.servers));
    statements.addAll(absent(cluster, silent));
    for (Server server : cluster.servers) {
      String title = server.name + " is being taken out of service.";
      server
          .drain
          .filter(drain -> server.answers)
          .map(left -> drain(server, left).tellingUsers(title, "Other servers take over its work."))
          .ifPresent(statements::add);
    }
    statements.addAll(further);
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

  /**
   * Only the steps name users, because only administrators see the steps.
   *
   * @param lacking the users with API tokens whose accounts a server lacks, by its id
   * @param names names of the members in sentences, by id
   */
  static List<Statement> accounts(Map<String, Set<String>> lacking, Map<String, String> names) {
    List<Statement> statements = new ArrayList<>();
    lacking.forEach(
        (id, users) -> {
          String server = names.get(id);
          if (server != null) {
            statements.add(
                Statement.of(
                    Level.WARNING,
                    server
                        + " lacks "
                        + Words.count(users.size(), "account")
                        + " that other servers have.",
                    "API tokens of these users fail on " + server + ".",
                    "Compare shiro.ini on all servers. "
                        + server
                        + " lacks: "
                        + String.join(", ", users)
                        + ".",
                    "Restart each server whose file you change. When all lack an account, its tokens are deleted.",
                    "An offline server counts as having the account. To end a token at once, use"
                        + " 'zeppelin-cluster tokens --revoke ID'."));
          }
        });
    return statements;
  }

  /** A wait is no failure, but not all is well for these users. */
  static Statement waitingStarts(int starts) {
    return Statement.of(
        Level.INFO,
        Words.count(starts, "interpreter process")
            + (starts == 1 ? " waits" : " wait")
            + " for a server.",
        "Their paragraphs start when there is room. The list of processes has the reasons.");
  }

  /** Until its timeout, a start that hangs looks like a healthy one that waits for YARN. */
  static Optional<Statement> slowStarts(List<Row<ProcessEntry>> processes, long leaderMillis) {
    long slow =
        processes.stream()
            .filter(it -> it.value().getState() == ProcessState.STARTING)
            .filter(it -> leaderMillis - it.modifiedMillis() > SLOW_START.toMillis())
            .count();
    if (slow == 0) {
      return Optional.empty();
    }
    return Optional.of(
        Statement.of(
            Level.INFO,
            Words.count(slow, "interpreter process")
                + (slow == 1 ? " has" : " have")
                + " not started after "
                + Words.time(SLOW_START)
                + ".",
            "Their paragraphs wait. The list of processes shows these starts.",
            "If this is unusual, read the log of the interpreter, and check the event port."));
  }

  /** Names no note, because all users see these statements. */
  static List<Statement> lateRuns(List<Run> late) {
    long waiting = late.stream().filter(run -> run.outcome() == Run.Outcome.WAITING).count();
    long overdue = late.size() - waiting;
    String find = "Open the tab \"Runs\". For private notes, search the logs for \"Run is late\".";
    List<Statement> statements = new ArrayList<>();
    if (overdue > 0) {
      // A warning makes 'status' fail, but a run that is only long can be healthy.
      boolean skips = late.stream().anyMatch(run -> run.error().endsWith(RunLimits.SKIPS));
      statements.add(
          Statement.of(
              skips ? Level.WARNING : Level.INFO,
              Words.count(overdue, "run") + (overdue == 1 ? " is" : " are") + " overdue.",
              "A note cannot run again until its run ends.",
              find,
              "Cancel a run that hangs, or set a time limit: "
                  + Settings.RUNS_TIMEOUT_MS.key()
                  + "."));
    }
    if (waiting > 0) {
      statements.add(
          Statement.of(
              Level.WARNING,
              Words.count(waiting, "scheduled run") + " cannot start.",
              "A server already executes the maximum number of scheduled runs.",
              find,
              "Cancel runs that hang, or raise zeppelin.cluster.cron.runs.max."));
    }
    return statements;
  }

  private static Statement waitsForDisk(HealthInput cluster, String server, DiskState disk) {
    if (disk.unwritable()) {
      return unwritable(cluster, server, disk);
    }
    String subject = "The disk with the " + disk.content() + " of " + server;
    String check =
        "Check the disk of " + disk.directory() + " on " + server + ", and the log of the kernel.";
    if (!disk.hangs()) {
      return Statement.of(
          Level.WARNING,
          subject + " is slow.",
          "Edits and runs can take several seconds, or fail.",
          check);
    }
    Level level = Level.ERROR;
    String effect;
    if (!disk.withdrawn()) {
      effect = "Edits and runs wait or fail: too few other servers have a faster disk.";
    } else if (server.equals(cluster.answering)) {
      effect = "Users of " + server + " cannot edit, run or log in. Use another server.";
    } else {
      level = Level.WARNING;
      effect = takenOver(cluster);
    }
    return Statement.of(
        level,
        subject + " hangs.",
        effect,
        check,
        "When the disk works again, " + server + " resumes by itself.");
  }

  private static Statement unwritable(HealthInput cluster, String server, DiskState disk) {
    Level level = Level.ERROR;
    String effect;
    if (writersToSpare(cluster) < 0) {
      effect = "Too few servers can write, so " + STOPS;
    } else if (server.equals(cluster.answering)) {
      effect = "Users of " + server + " cannot edit, run or log in. Use another server.";
    } else {
      level = Level.WARNING;
      effect = takenOver(cluster);
    }
    return Statement.of(
        level,
        server + " cannot write its metadata: its disk is full or fails.",
        effect,
        "Free space on the disk of "
            + disk.directory()
            + " on "
            + server
            + ", but delete nothing in zeppelin.cluster.dir.",
        "If that disk is not full, read the logs of the server and of the kernel.",
        "When the disk works again, " + server + " resumes by itself.");
  }

  private static String takenOver(HealthInput cluster) {
    return "The other servers take over its notes and interpreter processes."
        + (writersToSpare(cluster) == 0 ? " If another server with a vote fails, " + STOPS : "");
  }

  /** The silent voters, except those that run and wait for their disks. */
  private static List<String> toStart(HealthInput cluster) {
    return names(
        cluster,
        server ->
            server.votes
                && !server.answers
                && !cluster.disks.getOrDefault(server.name, DiskState.WORKING).unwritable());
  }

  private static boolean lacksOnlyDisks(HealthInput cluster) {
    return spare(cluster) < 0 && toStart(cluster).isEmpty();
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

  /** A server votes some seconds before its Zeppelin has started and opens a session. */
  private static List<Statement> absent(HealthInput cluster, List<String> absent) {
    if (!absent.isEmpty() && cluster.servers.stream().noneMatch(server -> server.answers)) {
      // Each of them answers the others, but none has joined yet.
      return List.of(
          Statement.of(
              Level.INFO,
              "The servers are starting.",
              "Users can work in some seconds.",
              "If this takes more than a minute, read the logs of the servers."));
    }
    Map<Boolean, List<String>> returned =
        absent.stream().collect(Collectors.partitioningBy(cluster::isJoining));
    List<Statement> statements = new ArrayList<>();
    if (!returned.get(false).isEmpty()) {
      statements.add(silent(cluster, returned.get(false)));
    }
    if (!returned.get(true).isEmpty()) {
      statements.add(joining(cluster, returned.get(true)));
    }
    return statements;
  }

  private static Statement joining(HealthInput cluster, List<String> joining) {
    String names = Words.names(joining, "and");
    return Statement.of(
        isPlanned(cluster, joining) ? Level.INFO : Level.WARNING,
        names + (joining.size() == 1 ? " is" : " are") + " joining the cluster.",
        "Meanwhile, work goes on with "
            + Words.names(names(cluster, server -> server.answers), "and")
            + ".",
        "If this takes more than a minute, read the log of " + names + ".");
  }

  private static boolean isPlanned(HealthInput cluster, List<String> absent) {
    return cluster.restarting.containsAll(absent) && writersToSpare(cluster) >= 0;
  }

  private static Statement silent(HealthInput cluster, List<String> silent) {
    List<String> working = names(cluster, server -> server.answers);
    boolean allVote = cluster.servers.stream().allMatch(server -> server.votes);
    String next =
        working.size() == 1
            ? "If it fails too, "
            : allVote ? "If one of them fails too, " : "If another server with a vote fails, ";
    String names = Words.names(silent, "and");
    String effect =
        writersToSpare(cluster) < 0 && !cluster.disks.isEmpty()
            ? "Too few of the other servers have a working disk."
            : "Work goes on with "
                + Words.names(working, "and")
                + ". "
                + next
                + (writersToSpare(cluster) <= 0 ? STOPS : "work still goes on.");
    if (isPlanned(cluster, silent)) {
      // A drain does not say whether the server will return.
      return Statement.of(
          Level.INFO,
          names + (silent.size() == 1 ? " was" : " were") + " drained and stopped.",
          effect,
          "To use "
              + names
              + " again, start "
              + (silent.size() == 1 ? "its" : "their")
              + " Zeppelin.",
          "If a server will not come back, remove it from the cluster.");
    }
    return Statement.of(
        Level.WARNING,
        names + (silent.size() == 1 ? " does" : " do") + " not answer.",
        effect,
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
    if (missing <= 0 && cluster.restarting.contains(cluster.answering)) {
      return Statement.of(
          Level.INFO, cluster.answering + " is starting.", "Its users can work in some seconds.");
    }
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
            + Words.names(toStart(cluster), "or")
            + ". "
            + (toStart(cluster).size() <= missing ? "" : enough(missing))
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
      return drained(server.name, left.machineProcesses, left.stop);
    }
    boolean unsafe = left.stop.verdict() == StopDecision.Verdict.UNSAFE;
    List<String> parts = new ArrayList<>();
    part(left.notes, "note").ifPresent(parts::add);
    part(left.processes, "process").ifPresent(parts::add);
    if (parts.isEmpty()) {
      part(left.runs, "running paragraph").ifPresent(parts::add);
    }
    return Statement.of(
        Level.INFO,
        server.name + " is being drained: " + String.join(" and ", parts) + " left.",
        waitsFor(left)
            + (unsafe
                ? " Do not stop it: " + left.stop.reason()
                : " You can then stop " + server.name)
            + ".",
        left.awaited.stream().map(it -> "The drain waits for " + it + ".").toArray(String[]::new));
  }

  private static Statement drained(String server, int machineProcesses, StopDecision stop) {
    String reason = stop.reason().isEmpty() ? "" : " But " + stop.reason() + ".";
    String state = " is empty. ";
    String effect = "The other servers have its notes and processes.";
    if (machineProcesses > 0) {
      state = " is drained. ";
      effect =
          "The other servers have its notes. They manage "
              + Words.count(machineProcesses, "process")
              + " on its machine, which a shutdown of the machine would end.";
    }
    return Statement.of(
        stop.verdict() == StopDecision.Verdict.UNSAFE ? Level.WARNING : Level.INFO,
        server + state + (stop.allows() ? "You can stop it now." : "Do not stop it yet."),
        effect + reason);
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

  /** Like {@link #spare}, but a voter with a hanging disk counts as failed. */
  private static int writersToSpare(HealthInput cluster) {
    return spare(cluster) - voters(cluster, server -> server.answers && cluster.hangs(server));
  }

  private static int voters(HealthInput cluster, Predicate<Server> which) {
    return (int) cluster.servers.stream().filter(s -> s.votes).filter(which).count();
  }

  private static List<String> names(HealthInput cluster, Predicate<Server> which) {
    return cluster.servers.stream().filter(which).map(s -> s.name).collect(Collectors.toList());
  }

  /** Returns nothing if the notes are complete. */
  private static List<Statement> notes(List<Server> servers) {
    List<Statement> statements = new ArrayList<>();
    int lost = 0;
    int toImport = 0;
    List<String> importing = new ArrayList<>();
    for (Server server : servers) {
      if (server.answers && server.notes.isPresent()) {
        NoteCopies notes = server.notes.get();
        lost = Math.max(lost, notes.getLostNotes());
        if (notes.getNotesToImport() > 0) {
          toImport += notes.getNotesToImport();
          importing.add(server.name);
        }
        if (!notes.isComplete()) {
          statements.add(incomplete(server.name, notes.getIncompleteNotes()));
        }
      }
    }
    if (lost > 0) {
      statements.add(lost(lost));
    }
    if (toImport > 0) {
      statements.add(importing(toImport, importing));
    }
    return statements;
  }

  /**
   * True if the servers keep the notes on their disks, and none has checked its disk or begun its
   * import.
   */
  private static boolean isNew(List<Server> servers) {
    List<NoteCopies> reports = new ArrayList<>();
    servers.stream().filter(s -> s.answers).forEach(s -> s.notes.ifPresent(reports::add));
    return !reports.isEmpty()
        && reports.stream().noneMatch(notes -> notes.isComplete() || notes.isSetNotesToImport());
  }

  private static Statement firstStart(List<String> missing) {
    if (missing.isEmpty()) {
      return Statement.of(
          Level.WARNING,
          "Notes cannot be used yet: the new cluster prepares their import.",
          "The list of notes is empty for some seconds.",
          "If this takes more than a minute, read the logs of the servers.");
    }
    String names = Words.names(missing, "and");
    return Statement.of(
        Level.ERROR,
        "Notes cannot be used yet: the new cluster waits for " + names + ".",
        "At the first start, all servers must be online. Later, a majority is enough.",
        "Start Zeppelin on " + names + ".",
        "If a server does not join, run 'zeppelin-cluster doctor' on its machine.");
  }

  private static Statement lost(int notes) {
    return Statement.of(
        Level.ERROR,
        "Parts of " + Words.count(notes, "note") + " are on no server.",
        (notes == 1 ? "This note opens at its" : "These notes open at their")
            + " newest whole state.",
        "Start all servers: one that is off can have the missing parts.",
        "Otherwise restore the notes from a backup. The logs of the servers name them"
            + " (\"Parts of notes are on no server\").");
  }

  private static Statement incomplete(String server, int notes) {
    String title =
        notes == 0
            ? server + " compares its notes with those of the other servers."
            : server + " copies missing parts of " + Words.count(notes, "note") + ".";
    String effect = "Users do not notice this.";
    String advice = " Wait until " + server + " has all notes before you stop another server.";
    return Statement.of(Level.INFO, title, effect + advice).tellingUsers(title, effect);
  }

  private static Statement importing(int notes, List<String> servers) {
    return Statement.of(
        Level.INFO,
        "Notes are being imported: " + notes + " left on " + Words.names(servers, "and") + ".",
        "Users can work with the notes that are imported. They cannot remove notes yet.",
        "If the number does not change, read the log of "
            + servers.get(0)
            + ": it has the reason.");
  }

  /** Returns a warning for each disk with less than 5 GB and less than a tenth of its space. */
  private static List<Statement> disks(List<Server> servers) {
    List<Statement> statements = new ArrayList<>();
    for (Server server : servers) {
      server
          .disk
          .filter(disk -> server.answers && isLittle(disk))
          .ifPresent(disk -> statements.add(little(server.name, disk)));
    }
    return statements;
  }

  private static boolean isLittle(ServerDetails disk) {
    return disk.getDiskFree() < LITTLE_BYTES
        && disk.getDiskFree() < disk.getDiskCapacity() / LITTLE_PART;
  }

  private static Statement little(String server, ServerDetails disk) {
    return Statement.of(
        Level.WARNING,
        server + " has little free disk space: " + Words.size(disk.getDiskFree()) + ".",
        "When the disk is full, " + server + " cannot save changes any more.",
        "Delete files on " + server + " that nobody needs, or use a larger disk.");
  }
}
