// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunState;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;

/**
 * Measures the age of all running and waiting runs of the cluster, and finds the late ones.
 *
 * <p>Every server measures with its own monotonic clock, so the next owner of a note has the age of
 * its run. The owner also saves the age in the run, for servers that start later.
 *
 * <p>One thread calls {@link #check}; any thread may call the other methods. None blocks.
 *
 * <p>The time in which all servers are down does not count. A server that has started during a run
 * can apply its time limit up to a minute late.
 */
final class RunWatch {
  static final String NO_SLOT =
      "its server already executes the maximum number of scheduled runs"
          + " (zeppelin.cluster.cron.runs.max)";

  private static final long SAVE_MILLIS = 60_000;

  /** Even with a free slot, a firing needs a commit to start. */
  private static final long START_MILLIS = 2_000;

  private final Metadata metadata;
  private final RunEntries entries;
  private final RunLimits limits;
  private final LongSupplier nanoTicker;

  /** The reading of this server's clock at the age of 0, in milliseconds, by run. */
  private final Map<String, Long> origins = new ConcurrentHashMap<>();

  /** The first firings that were skipped for each run. A short history does not keep them all. */
  private final Map<String, Set<String>> skips = new ConcurrentHashMap<>();

  private volatile List<Run> waiting = List.of();
  private volatile List<Run> late = List.of();

  RunWatch(Metadata metadata, RunEntries entries, RunLimits limits, LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.entries = entries;
    this.limits = limits;
    this.nanoTicker = nanoTicker;
  }

  List<Run> waiting() {
    return waiting;
  }

  List<Run> late() {
    return late;
  }

  /** At most the true age; 0 until a check has found the run. */
  long ageMillis(String runId) {
    Long origin = origins.get(runId);
    return origin == null ? 0 : nowMillis() - origin;
  }

  private long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong());
  }

  /** The limits of the present run of a note. */
  RunLimits limitsOf(String noteId) {
    return entries.plan(noteId).map(limits::of).orElse(limits);
  }

  /**
   * Updates the ages and the lists.
   *
   * @param driven selects the notes whose run has a driver on this server
   */
  void check(Predicate<String> driven) {
    List<Run> nowWaiting = new ArrayList<>();
    List<Run> nowLate = new ArrayList<>();
    Set<String> ids = new HashSet<>();
    for (Row<RunState> entry : metadata.local().rows(Schema.RUNS)) {
      RunState state = entry.value();
      Run run =
          state.shown().toBuilder().outcome(Run.Outcome.OVERDUE).error(state.activity()).build();
      ids.add(run.id());
      origins.merge(run.id(), nowMillis() - state.ageMillis, Long::min);
      ifLate(run, limitsOf(run.noteId()), entry.epoch()).ifPresent(nowLate::add);
      // A save during a takeover would make its compare-and-set fail.
      if (driven.test(run.noteId()) && state.lastServer().equals(metadata.serverId())) {
        saveAge(entry, state);
      }
    }
    for (String noteId : metadata.local().versions(Schema.FIRINGS).keySet()) {
      Optional<Run> run = waitingFiring(noteId);
      if (run.isPresent()) {
        ids.add(run.get().id());
        origins.putIfAbsent(run.get().id(), nowMillis());
        if (lacksSlot(run.get())) {
          nowWaiting.add(run.get());
          ifLate(run.get(), limits, 0).ifPresent(nowLate::add);
        }
      }
    }
    waiting = List.copyOf(nowWaiting);
    late = List.copyOf(nowLate);
    origins.keySet().retainAll(ids);
    skips.keySet().retainAll(ids);
  }

  boolean lacksSlot(Run firing) {
    return ageMillis(firing.id()) >= START_MILLIS;
  }

  /** The firing that a live server has taken, and not ended. */
  Optional<FiringEntry> takenFiring(String noteId) {
    return metadata
        .local()
        .value(Schema.FIRINGS, noteId)
        .filter(FiringEntry::isSetRunMillis)
        .filter(firing -> metadata.local().session(firing.getRunnerSession()).isPresent());
  }

  /** The firing that a live server has taken, but not started. */
  Optional<Run> waitingFiring(String noteId) {
    return takenFiring(noteId)
        .filter(firing -> !firing.isBegun())
        .filter(firing -> !entries.hasStarted(noteId, firing.getRunMillis()))
        .map(firing -> asRun(noteId, firing));
  }

  private static Run asRun(String noteId, FiringEntry firing) {
    return Run.builder(RunEntries.firingId(noteId, firing.getRunMillis()), noteId)
        .trigger(Run.Trigger.SCHEDULE)
        .dueMillis(firing.getRunMillis())
        .server(firing.getRunner())
        .outcome(Run.Outcome.WAITING)
        .error("The run has not started: " + NO_SLOT + ".")
        .build();
  }

  private boolean holdsUpSchedule(Run run, long startIndex) {
    Set<String> seen = skips.computeIfAbsent(run.id(), any -> ConcurrentHashMap.newKeySet());
    if (seen.size() < RunLimits.LATE_SKIPS) {
      entries.skippedFor(run, startIndex).forEach(seen::add);
    }
    return seen.size() >= RunLimits.LATE_SKIPS;
  }

  /** Returns the run with its whole reason if it is late. */
  private Optional<Run> ifLate(Run run, RunLimits own, long startIndex) {
    return own.lateness(run, ageMillis(run.id()), () -> holdsUpSchedule(run, startIndex))
        .map(reason -> run.toBuilder().error(run.error() + " " + reason).build());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The next check repeats a commit that has failed.
  private void saveAge(Row<RunState> entry, RunState state) {
    long age = ageMillis(state.run.id());
    if (age - state.ageMillis >= SAVE_MILLIS) {
      state.ageMillis = age;
      metadata.commit(List.of(RunEntries.set(entry.version(), state)));
    }
  }
}
