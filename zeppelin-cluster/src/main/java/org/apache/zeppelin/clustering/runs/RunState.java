// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.Variables;

/**
 * The part of a run that changes, with the rules for its changes. It has no clock, thread or
 * socket. Not thread safe. The names of the fields, and of those of {@link Run}, are stored as
 * JSON.
 */
final class RunState {
  private static final int ERROR_CHARS = 300;
  private static final int SERVERS = 20;

  /** Has an outcome while the processes of the run are being stopped. */
  Run run;

  /** Identifies the one {@link RunDriver} that may change the state; empty before the first. */
  String driver = "";

  /** The roles with which the run was requested, until its first driver has it. */
  Set<String> roles = Set.of();

  /** See {@link LocalRuns#seal}; null if there are none, or the first driver has the run. */
  String parameters;

  /** See {@link LocalRun#isolation}. */
  String isolation = "";

  /** The paragraph at the position if it may have been sent; otherwise empty. */
  String sent = "";

  /** See {@link RunDriver#formerStart}. Only release 0.2.0 writes it. */
  String started;

  /** See {@link RunDriver#sends}. */
  String mark;

  /** The epoch of each process that the run has used, by interpreter group. */
  Map<String, Long> epochs = new TreeMap<>();

  /** The session of the manager of each of these processes. */
  Map<String, String> managers = new TreeMap<>();

  /** The host that keeps the files of each process, or empty. Release 0.3.0 drops it. */
  private final Map<String, String> hosts = new TreeMap<>();

  /**
   * The log index since which the run uses each of the {@link Variables#parts}. Release 0.3.0 drops
   * it.
   */
  private final Map<String, Long> parts = new TreeMap<>();

  /** The parts with variables of earlier steps that the sent paragraph uses, with their group. */
  private final Map<String, String> needed = new TreeMap<>();

  /**
   * False once release 0.3.0 has had the run. It drops this field, and saves the parameters of the
   * run in the paragraph that runs.
   */
  boolean savesOwnValues;

  /** The groups and parts that the present step has added. It has nothing to lose there. */
  private final transient Set<String> added = new HashSet<>();

  /** True if the run has failed, and starts again from its top. */
  boolean restarts;

  /** The run is at least this old. Only a server that has started later needs this. */
  long ageMillis;

  /** For Gson, so that a field that an entry lacks has its initial value. */
  RunState() {}

  RunState(Run run) {
    this.run = run;
  }

  String lastServer() {
    List<String> servers = run.continuedOn();
    return servers.isEmpty() ? run.server() : servers.get(servers.size() - 1);
  }

  /** Gives the run to a driver on this server. */
  void takeOver(String token, String server) {
    List<String> servers = new ArrayList<>(run.continuedOn());
    if (!server.equals(lastServer())) {
      servers.add(server);
    }
    int from = Math.max(0, servers.size() - SERVERS);
    run = run.toBuilder().continuedOn(servers.subList(from, servers.size())).build();
    driver = token;
  }

  /** Moves to a paragraph that was not sent. */
  void moveTo(int position) {
    run = run.toBuilder().position(position).build();
    sent = "";
    started = null;
    mark = null;
    needed.clear();
  }

  /** Call this once for each step, whose job can make several attempts. */
  void stepEnded() {
    added.clear();
    needed.clear();
  }

  /**
   * Notes where the step leaves its variables.
   *
   * @param index of the log; what has ended up to there had no variables of this step
   */
  void uses(Variables variables, long index) {
    RunningProcess process = variables.process();
    String group = process.interpreterGroupId();
    if (epochs.put(group, process.epoch()) == null) {
      added.add(group);
    }
    managers.put(group, process.managerSession());
    hosts.put(group, process.hostOfFiles().orElse(""));
    for (String part : variables.parts()) {
      if (!parts.containsKey(part) || added.contains(part)) {
        parts.put(part, index);
        added.add(part);
      } else {
        needed.put(part, group);
      }
    }
  }

  /** The error for the user if a step would not find there what earlier steps have left. */
  Optional<String> loss(Variables variables, ProcessEnds ends, Predicate<String> sessionOpen) {
    return lossOfProcess(variables, ends, sessionOpen)
        .or(() -> lossOfPart(variables, ends))
        .map(cause -> lost(variables.process().interpreterGroupId(), cause));
  }

  /** The same for the sent paragraph. Python can be replaced while its job waits in the process. */
  Optional<String> lossOfSent(ProcessEnds ends) {
    return needed.keySet().stream()
        .flatMap(
            part ->
                ends
                    .endOfPart(part, parts.get(part))
                    .map(cause -> lost(needed.get(part), cause))
                    .stream())
        .findFirst();
  }

  private static String lost(String group, String cause) {
    return "The run was lost: "
        + group
        + " no longer has the variables of earlier paragraphs. "
        + cause
        + " Run the note again.";
  }

  private Optional<String> lossOfProcess(
      Variables variables, ProcessEnds ends, Predicate<String> sessionOpen) {
    String group = variables.process().interpreterGroupId();
    long former = epochs.getOrDefault(group, variables.process().epoch());
    if (former == variables.process().epoch()
        || added.contains(group)
        || variables.isDisplayOnly()) {
      return Optional.empty();
    }
    boolean withServer = !sessionOpen.test(managers.get(group));
    // A shell leaves only files. Its process can end by Zeppelin's own timeout during a long step.
    if (variables.areNone()
        && !withServer
        && variables
            .process()
            .hostOfFiles()
            .filter(host -> host.equals(hosts.get(group)))
            .isPresent()) {
      return Optional.empty();
    }
    String guess = withServer ? "ended with its server." : "exited, or was killed or restarted.";
    return Optional.of(ends.endOfFormer(variables, former).orElse("Its process has " + guess));
  }

  private Optional<String> lossOfPart(Variables variables, ProcessEnds ends) {
    return variables.parts().stream()
        .filter(part -> parts.containsKey(part) && !added.contains(part))
        .flatMap(part -> ends.endOfPart(part, parts.get(part)).stream())
        .findFirst();
  }

  /** Keeps the first failure. */
  void failed(String paragraphId, String error) {
    if (!hasFailed()) {
      String line = error.lines().filter(text -> !text.isBlank()).findFirst().orElse("Error");
      int[] start = line.strip().codePoints().limit(ERROR_CHARS).toArray();
      run =
          run.toBuilder()
              .failedParagraph(paragraphId)
              .error(new String(start, 0, start.length))
              .build();
    }
  }

  private boolean hasFailed() {
    return !run.error().isEmpty();
  }

  /** Decides the outcome. */
  void end(boolean cancelled, long nowMillis) {
    Run.Outcome outcome = hasFailed() ? Run.Outcome.FAILED : Run.Outcome.SUCCEEDED;
    run =
        run.toBuilder()
            .outcome(cancelled ? Run.Outcome.CANCELLED : outcome)
            .endMillis(nowMillis)
            .build();
  }

  boolean hasEnded() {
    return run.outcome() != Run.Outcome.RUNNING;
  }

  /** A sentence about what the run waits for. */
  String activity() {
    if (hasEnded()) {
      return "The interpreter processes of the run are being stopped.";
    }
    // The position moves only when the next paragraph is sent.
    return sent.isEmpty()
        ? "The run waits for an interpreter or a server."
        : "The last paragraph that was started is number " + (run.position() + 1) + ".";
  }

  /** The run as users see it while it has a record. */
  Run shown() {
    return run.toBuilder().outcome(Run.Outcome.RUNNING).endMillis(0).build();
  }

  /** The state of the next attempt. */
  RunState again(String id, String server) {
    return new RunState(
        Run.builder(id, run.noteId())
            .user(run.user())
            .trigger(run.trigger())
            .dueMillis(run.dueMillis())
            .startMillis(run.endMillis())
            .server(server)
            .attempt(run.attempt() + 1)
            .build());
  }
}
