// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;
import org.apache.zeppelin.clustering.metadata.records.RunState;
import org.apache.zeppelin.clustering.metadata.wire.Command;

/** Reads and changes the entries of runs. Thread safe. */
final class RunEntries {

  private final Metadata metadata;
  private final int kept;
  private volatile Function<Run, List<Command>> withEnd = run -> List.of();

  /**
   * @param kept how many ended runs of each note are kept
   */
  RunEntries(Metadata metadata, int kept) {
    this.metadata = metadata;
    this.kept = kept;
  }

  /** As {@link RunCoordinator#commitWithEnd}. */
  void commitWithEnd(Function<Run, List<Command>> commands) {
    withEnd = commands;
  }

  /** The same on all servers. */
  static String firingId(String noteId, long dueMillis) {
    byte[] firing = (noteId + " " + dueMillis).getBytes(StandardCharsets.UTF_8);
    return UUID.nameUUIDFromBytes(firing).toString().replace("-", "");
  }

  Optional<Row<RunState>> present(String noteId) {
    return metadata.local().row(Schema.RUNS, noteId);
  }

  /** The present run before the history, so that a run that ends meanwhile is not missed. */
  Stream<Run> runsOf(String noteId) {
    Optional<Run> present = present(noteId).map(entry -> entry.value().shown());
    return Stream.concat(present.stream(), records(noteId).stream());
  }

  boolean hasStarted(String noteId, long dueMillis) {
    // Clocks that were ahead can have recorded a firing as missed before it was due.
    return runsOf(noteId)
        .filter(
            run ->
                run.outcome() != Run.Outcome.MISSED
                    || !run.id().equals(firingId(noteId, dueMillis)))
        .anyMatch(run -> run.trigger() == Run.Trigger.SCHEDULE && run.dueMillis() == dueMillis);
  }

  /** The ids of the firings that follow the run, and were skipped after this log index. */
  Stream<String> skippedFor(Run run, long index) {
    return ended(run.noteId()).stream()
        .filter(entry -> entry.version() > index)
        .map(Row::value)
        .filter(other -> other.outcome() == Run.Outcome.SKIPPED && !isScheduledAfter(run, other))
        .map(Run::id);
  }

  Optional<RunPlan> plan(String noteId) {
    return metadata.local().value(Schema.RUN_PLANS, noteId);
  }

  /** Newest first. */
  List<Run> history(String noteId) {
    return shown(records(noteId));
  }

  /**
   * Newest first. Until the next record, these can be more than the history: each commit keeps its
   * own record, and does not remove those that are written at the same time.
   */
  List<Run> records(String noteId) {
    List<Row<Run>> entries = ended(noteId);
    List<Run> runs = new ArrayList<>();
    for (int i = entries.size() - 1; i >= 0; i--) {
      insert(runs, entries.get(i).value());
    }
    return runs;
  }

  /**
   * Adds the newest record. A missed firing can be recorded after a later one has run, and before
   * an earlier one has succeeded. It takes the place of its scheduled time.
   */
  private static void insert(List<Run> runs, Run run) {
    int at = 0;
    for (int i = 0; i < runs.size() && !isMissedAfterSuccess(run, runs.get(i)); i++) {
      Run other = runs.get(i);
      if (isMissedAfterSuccess(other, run)
          || (run.outcome() == Run.Outcome.MISSED && isScheduledAfter(other, run))) {
        at = i + 1;
      }
    }
    runs.add(at, run);
  }

  private static boolean isMissedAfterSuccess(Run missed, Run success) {
    return missed.outcome() == Run.Outcome.MISSED
        && success.outcome() == Run.Outcome.SUCCEEDED
        && isScheduledAfter(missed, success);
  }

  private static boolean isScheduledAfter(Run later, Run earlier) {
    return later.trigger() == Run.Trigger.SCHEDULE
        && earlier.trigger() == Run.Trigger.SCHEDULE
        && later.dueMillis() > earlier.dueMillis();
  }

  /** The newest runs, and the failures that must still be reported. */
  private List<Run> shown(List<Run> runs) {
    Set<Run> staying = new HashSet<>();
    Run.failures(runs).limit(1).forEach(staying::add);
    Run.failures(runs)
        .filter(failure -> failure.trigger() == Run.Trigger.SCHEDULE)
        .limit(1)
        .forEach(staying::add);
    for (int i = 0; i < runs.size() && (i == 0 || staying.size() < kept); i++) {
      staying.add(runs.get(i));
    }
    return runs.stream().filter(staying::contains).collect(Collectors.toList());
  }

  private List<Row<Run>> ended(String noteId) {
    List<Row<Run>> entries = metadata.local().rows(Schema.ENDED_RUNS, noteId + "/");
    entries.sort(Comparator.comparingLong(Row<Run>::version).reversed());
    return entries;
  }

  /** True if the history has exactly this run. The read is linearizable. */
  boolean isInHistory(Run run) {
    return Blocking.await(metadata.row(Schema.ENDED_RUNS, id(run)))
        .map(Row::value)
        .filter(stored -> put(stored).equals(put(run)))
        .isPresent();
  }

  Set<String> notesWithHistory() {
    return metadata.local().versions(Schema.ENDED_RUNS).keySet().stream()
        .map(name -> name.substring(0, name.lastIndexOf('/')))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  static Command set(long version, RunState state) {
    return Schema.RUNS.set(state.run.noteId(), version, state);
  }

  /** Moves this version of a run into the history, and adds its next attempt if it has one. */
  List<Command> end(long version, RunState state) {
    String noteId = state.run.noteId();
    List<Command> commands = new ArrayList<>();
    commands.add(
        state.restarts
            ? set(version, state.again(Run.newId(), metadata.serverId()))
            : Schema.RUNS.remove(noteId, version));
    commands.add(Schema.RUN_PLANS.remove(noteId));
    commands.addAll(addToHistory(state.run));
    return commands;
  }

  /** Also removes the other records that the history no longer shows. */
  List<Command> addToHistory(Run run) {
    List<Command> commands = new ArrayList<>();
    commands.add(put(run));
    commands.addAll(withEnd.apply(run));
    List<Run> runs = records(run.noteId());
    insert(runs, run);
    Set<Run> staying = new HashSet<>(shown(runs));
    for (Run old : runs) {
      if (!staying.contains(old) && !old.id().equals(run.id())) {
        commands.add(Schema.ENDED_RUNS.remove(id(old)));
      }
    }
    return commands;
  }

  private static Command put(Run run) {
    return Schema.ENDED_RUNS.set(id(run), 0, run);
  }

  private static String id(Run run) {
    return run.noteId() + "/" + run.id();
  }
}
