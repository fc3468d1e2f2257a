// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Decides the steps of a rolling restart: one server after the other, the leader last. Each call of
 * {@link #next} gets the present list of servers. Has no clock and sends no requests. Not thread
 * safe.
 */
final class RollingRestart {

  /** What the caller does next. */
  enum Kind {
    /** Drain the server. */
    DRAIN,
    /** Run the administrator's command for the server. */
    RESTART,
    /** Call {@link #next} again after a moment. */
    WAIT,
    /** All servers are restarted. */
    END,
    /** Stop here. The text says why, and what to do. */
    FAIL
  }

  /** A step. Immutable. */
  static final class Step {
    final Kind kind;
    final String server;
    final String text;

    Step(Kind kind, String server, String text) {
      this.kind = kind;
      this.server = server;
      this.text = text;
    }
  }

  /** What the administrator's command does to the interpreter processes of the machine. */
  enum Effect {
    KEEPS,
    ENDS,
    /** They are expected to keep running. If they do not, the restart stops. */
    UNKNOWN
  }

  private enum Phase {
    CHOOSE,
    EMPTY,
    RETURN
  }

  private final TreeSet<String> left;
  private final Effect effect;
  private Phase phase = Phase.CHOOSE;
  private String current = "";
  private String formerStart = "";
  private Set<String> formerProcesses = Set.of();

  /**
   * @param servers ids of the servers to restart
   */
  RollingRestart(Collection<String> servers, Effect effect) {
    this.left = new TreeSet<>(servers);
    this.effect = effect;
  }

  /** The servers that are not restarted yet, with the one that is being restarted. */
  List<String> left() {
    return List.copyOf(left);
  }

  /**
   * @param servers answer to {@code GET servers}
   * @param processes those in the answer to {@code GET status}
   */
  Step next(List<Json> servers, List<Json> processes) {
    if (phase == Phase.CHOOSE) {
      return choose(servers);
    }
    Optional<Json> server = servers.stream().filter(each -> id(each).equals(current)).findFirst();
    if (server.isEmpty()) {
      return fail("is no longer a member of the cluster");
    }
    return phase == Phase.EMPTY
        ? emptied(
            server.get(),
            names(processes.stream().filter(each -> each.get("machine").text().equals(current))))
        : returned(server.get(), servers, names(processes.stream()));
  }

  private static Set<String> names(Stream<Json> processes) {
    return processes
        .map(each -> each.get("interpreterGroupId").text() + " " + each.get("pid").text())
        .collect(Collectors.toSet());
  }

  private Step choose(List<Json> servers) {
    if (left.isEmpty()) {
      return new Step(Kind.END, "", "");
    }
    for (Json server : servers) {
      current = id(server);
      if (!isOnline(server)) {
        return fail(
            server.get("state").text().equals("DRAINING")
                ? "is drained: cancel this with 'zeppelin-cluster undrain " + current + "'"
                : "does not answer: start it, or remove it from the cluster");
      }
      if (!hasAllNotes(server)) {
        return waiting("reads notes from the other servers");
      }
    }
    current =
        servers.stream()
            .filter(server -> !server.get("leader").isTrue())
            .map(RollingRestart::id)
            .filter(left::contains)
            .findFirst()
            .orElseGet(left::first);
    phase = Phase.EMPTY;
    return new Step(Kind.DRAIN, current, "");
  }

  private Step emptied(Json server, Set<String> onMachine) {
    if (!server.get("state").text().equals("DRAINING")) {
      return fail("is not drained any more: it was stopped or restarted, or the drain cancelled");
    }
    Remaining remaining = new Remaining(server);
    if (remaining.mustStay()) {
      return fail("is drained, but must not be stopped: " + remaining.reason());
    }
    if (!remaining.canStop()) {
      return waiting(remaining.text());
    }
    if (effect == Effect.ENDS && !onMachine.isEmpty()) {
      // At its time limit, the drain hands busy processes to other servers.
      return waiting(
          "still has "
              + Words.count(onMachine.size(), "process")
              + " on its machine: see 'zeppelin-cluster processes' and 'zeppelin-cluster stop'");
    }
    phase = Phase.RETURN;
    // The process of a single run, such as a scheduled one, ends by itself.
    formerProcesses =
        onMachine.stream().filter(name -> !name.contains("-isolated-")).collect(Collectors.toSet());
    formerStart = server.get("startTime").text();
    return new Step(Kind.RESTART, current, "");
  }

  private Step returned(Json server, List<Json> servers, Set<String> running) {
    boolean same = server.get("startTime").text().equals(formerStart);
    if (!isOnline(server)) {
      return waiting(
          server.get("state").text().equals("DRAINING") && same
              ? "has not stopped yet"
              : "is starting");
    }
    if (same) {
      return fail("was not restarted, but its drain was cancelled");
    }
    if (!hasAllNotes(server)) {
      return waiting("reads notes from the other servers");
    }
    left.remove(current);
    if (effect == Effect.UNKNOWN
        && !formerProcesses.isEmpty()
        && Collections.disjoint(formerProcesses, running)) {
      return fail(
          "is restarted, but has lost all interpreter processes of its machine, with their"
              + " variables and running paragraphs. If the command ends them, as a reboot does, add"
              + " --processes restart");
    }
    phase = Phase.CHOOSE;
    return choose(servers);
  }

  private Step waiting(String state) {
    return new Step(Kind.WAIT, current, current + " " + state);
  }

  private Step fail(String reason) {
    return new Step(Kind.FAIL, current, current + " " + reason);
  }

  private static String id(Json server) {
    return server.get("id").text();
  }

  private static boolean isOnline(Json server) {
    return server.get("state").text().equals("ONLINE") && server.get("drain").isAbsent();
  }

  private static boolean hasAllNotes(Json server) {
    Json notes = server.get("notes");
    return notes.isAbsent() || notes.get("complete").isTrue();
  }
}
