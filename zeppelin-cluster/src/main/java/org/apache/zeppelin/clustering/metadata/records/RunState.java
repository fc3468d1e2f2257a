// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.metadata.records;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The part of a run that changes, with the rules for its changes. It has no clock, thread or
 * socket. Not thread safe. Each read of the row returns a new object.
 */
public final class RunState {
  private static final int ERROR_CHARS = 300;
  private static final int SERVERS = 20;

  /** Has an outcome while the processes of the run are being stopped. */
  public Run run;

  /** Identifies the one {@code RunDriver} that may change the state; empty before the first. */
  public String driver = "";

  /** The roles with which the run was requested, until its first driver has it. */
  public Set<String> roles = Set.of();

  /** See {@code LocalRuns.seal}; null if there are none, or the first driver has the run. */
  public String parameters;

  /** See {@code LocalRun.isolation}. */
  public String isolation = "";

  /** The paragraph at the position if it may have been sent; otherwise empty. */
  public String sent = "";

  /** Unused. A stored value is kept until the next step. */
  public String started;

  /** See {@code RunDriver.sends}. */
  public String mark;

  /** The epoch of each process that the run has used, by interpreter group. */
  public Map<String, Long> epochs = new TreeMap<>();

  /** The session of the manager of each of these processes. */
  public Map<String, String> managers = new TreeMap<>();

  /** The host that keeps the files of each process, or empty. */
  public Map<String, String> hosts = new TreeMap<>();

  /** The log index since which the run uses each of the {@code Variables.parts}. */
  public Map<String, Long> parts = new TreeMap<>();

  /** The parts with variables of earlier steps that the sent paragraph uses, with their group. */
  public Map<String, String> needed = new TreeMap<>();

  /** True if the run has failed, and starts again from its top. */
  public boolean restarts;

  /** The run is at least this old. Only a server that has started later needs this. */
  public long ageMillis;

  /** True if a user has cancelled the run. */
  public boolean cancelled;

  public RunState(Run run) {
    this.run = run;
  }

  public String lastServer() {
    List<String> servers = run.continuedOn();
    return servers.isEmpty() ? run.server() : servers.get(servers.size() - 1);
  }

  /** Gives the run to a driver on this server. */
  public void takeOver(String token, String server) {
    List<String> servers = new ArrayList<>(run.continuedOn());
    if (!server.equals(lastServer())) {
      servers.add(server);
    }
    int from = Math.max(0, servers.size() - SERVERS);
    run = run.toBuilder().continuedOn(servers.subList(from, servers.size())).build();
    driver = token;
  }

  /** Moves to a paragraph that was not sent. */
  public void moveTo(int position) {
    run = run.toBuilder().position(position).build();
    sent = "";
    started = null;
    mark = null;
    needed.clear();
  }

  /** Keeps the first failure. */
  public void failed(String paragraphId, String error) {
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
  public void end(boolean cancelled, long nowMillis) {
    Run.Outcome outcome = hasFailed() ? Run.Outcome.FAILED : Run.Outcome.SUCCEEDED;
    run =
        run.toBuilder()
            .outcome(cancelled ? Run.Outcome.CANCELLED : outcome)
            .endMillis(nowMillis)
            .build();
  }

  public boolean hasEnded() {
    return run.outcome() != Run.Outcome.RUNNING;
  }

  /** A sentence about what the run waits for. */
  public String activity() {
    if (hasEnded()) {
      return "The interpreter processes of the run are being stopped.";
    }
    // The position moves only when the next paragraph is sent.
    return sent.isEmpty()
        ? "The run waits for an interpreter or a server."
        : "The last paragraph that was started is number " + (run.position() + 1) + ".";
  }

  /** The run as users see it while it has a record. */
  public Run shown() {
    return run.toBuilder().outcome(Run.Outcome.RUNNING).endMillis(0).build();
  }

  /** The state of the next attempt. */
  public RunState again(String id, String server) {
    return new RunState(
        Run.builder(id, run.noteId())
            .user(run.user())
            .trigger(run.trigger())
            .origin(run.origin())
            .readers(run.readers())
            .dueMillis(run.dueMillis())
            .startMillis(run.endMillis())
            .server(server)
            .attempt(run.attempt() + 1)
            .build());
  }
}
