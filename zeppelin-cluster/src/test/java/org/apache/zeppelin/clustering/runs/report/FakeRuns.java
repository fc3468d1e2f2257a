// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs.report;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.runs.AlreadyRunningException;
import org.apache.zeppelin.clustering.runs.Runs;
import org.apache.zeppelin.clustering.runs.Schedule;

/** Runs in memory, which end when a test says so. For one thread. */
public final class FakeRuns implements Runs {

  private final List<Run> running = new ArrayList<>();
  private final Map<String, List<Run>> histories = new HashMap<>();
  private final List<Schedule> schedules = new ArrayList<>();
  private final List<Consumer<Run>> listeners = new ArrayList<>();
  private final List<Run> late = new ArrayList<>();
  private int count;
  private Map<String, Object> lastParameters;

  public Map<String, Object> lastParameters() {
    return lastParameters;
  }

  /** Returns a run of a schedule with three paragraphs and a new id. */
  public Run.Builder next(String noteId) {
    count++;
    return Run.builder("r" + count, noteId)
        .trigger(Run.Trigger.SCHEDULE)
        .user("ann")
        .server("host1:6000")
        .dueMillis(count * 1_000L)
        .startMillis(count * 1_000L)
        .count(3);
  }

  /** Ends a scheduled run for each outcome, the oldest first. */
  public void end(String noteId, Run.Outcome... outcomes) {
    Stream.of(outcomes).forEach(outcome -> end(next(noteId).outcome(outcome)));
  }

  public void end(Run.Builder builder) {
    Run run = builder.endMillis(count * 1_000L + 500).build();
    histories.computeIfAbsent(run.noteId(), id -> new ArrayList<>()).add(0, run);
    listeners.forEach(listener -> listener.accept(run));
  }

  public void delay(Run.Builder run, Run.Outcome state, String reason) {
    late.add(run.outcome(state).error(reason).build());
  }

  public void schedule(String noteId) {
    schedules.add(new Schedule(noteId, "0 0 2 * * ?", 7_200_000));
  }

  @Override
  public List<Run> running() {
    return List.copyOf(running);
  }

  @Override
  public List<Run> waiting() {
    List<Run> waiting = new ArrayList<>(late);
    waiting.removeIf(run -> run.outcome() != Run.Outcome.WAITING);
    return waiting;
  }

  @Override
  public List<Run> late() {
    return List.copyOf(late);
  }

  @Override
  public Set<String> notesWithHistory() {
    return Set.copyOf(histories.keySet());
  }

  @Override
  public List<Run> history(String noteId) {
    return List.copyOf(histories.getOrDefault(noteId, List.of()));
  }

  @Override
  public Optional<Run> find(String noteId, String runId) {
    return Stream.concat(running.stream(), history(noteId).stream())
        .filter(run -> run.noteId().equals(noteId) && run.id().equals(runId))
        .findFirst();
  }

  @Override
  public List<Schedule> schedules() {
    return List.copyOf(schedules);
  }

  @Override
  public String start(String noteId, String user, Set<String> roles, Map<String, Object> parameters)
      throws IOException {
    if (running.stream().anyMatch(run -> run.noteId().equals(noteId))) {
      throw new AlreadyRunningException(noteId);
    }
    Run run = next(noteId).trigger(Run.Trigger.CLUSTER).user(user).build();
    running.add(run);
    lastParameters = parameters;
    return run.id();
  }

  @Override
  public boolean cancel(String noteId, String runId) {
    Optional<Run> run = find(noteId, runId).filter(running::remove);
    run.ifPresent(found -> end(found.toBuilder().outcome(Run.Outcome.CANCELLED)));
    return run.isPresent();
  }

  @Override
  public void addListener(Consumer<Run> ended) {
    listeners.add(ended);
  }

  @Override
  public void awaitTaken(String noteId, String runId) {}
}
