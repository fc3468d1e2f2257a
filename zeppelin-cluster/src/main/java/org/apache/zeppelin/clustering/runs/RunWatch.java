// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;

/**
 * Measures the age of all running and waiting runs of the cluster, and finds the late ones.
 *
 * <p>Every server measures with its own monotonic clock, so the next owner of a note has the age of
 * its run. An entry has the age for servers that start later. The server that marks this entry as
 * reported calls the listener.
 *
 * <p>One thread calls {@link #check}; any thread may call the other methods. None blocks.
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
  private final Consumer<Run> listener;

  /** The reading of this server's clock at the age of 0, in milliseconds, by run. */
  private final Map<String, Long> origins = new ConcurrentHashMap<>();

  /** The runs for which a commit is on its way. */
  private final Set<String> committing = ConcurrentHashMap.newKeySet();

  private volatile List<Run> waiting = List.of();
  private volatile List<Run> late = List.of();

  RunWatch(
      Metadata metadata,
      RunEntries entries,
      RunLimits limits,
      LongSupplier nanoTicker,
      Consumer<Run> listener) {
    this.metadata = metadata;
    this.entries = entries;
    this.limits = limits;
    this.nanoTicker = nanoTicker;
    this.listener = listener;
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
   * @param writes false while this server's copy of the metadata may be out of date
   */
  void check(boolean writes) {
    // Before the runs, so that the entry of a new run is not taken for that of an ended one.
    Map<String, Long> obsolete = new HashMap<>(metadata.local().versions(RunEntries.AGE));
    List<Run> nowWaiting = new ArrayList<>();
    List<Run> nowLate = new ArrayList<>();
    Set<String> ids = new HashSet<>();
    for (Entry entry : metadata.local().list(RunEntries.STATE)) {
      RunState state = RunEntries.state(entry);
      Run run =
          state.shown().toBuilder().outcome(Run.Outcome.OVERDUE).error(state.activity()).build();
      ids.add(run.id());
      measure(run, limitsOf(run.noteId()), entry.getEpoch(), writes).ifPresent(nowLate::add);
    }
    for (String noteId : metadata.local().versions(Keys.FIRING_PREFIX).keySet()) {
      Optional<Run> run = waitingFiring(noteId);
      if (run.isPresent()) {
        ids.add(run.get().id());
        if (ageMillis(run.get().id()) >= START_MILLIS) {
          nowWaiting.add(run.get());
        }
        measure(run.get(), limits, 0, writes).ifPresent(nowLate::add);
      }
    }
    waiting = List.copyOf(nowWaiting);
    late = List.copyOf(nowLate);
    origins.keySet().retainAll(ids);
    obsolete.keySet().removeAll(ids);
    if (writes) {
      obsolete.forEach(
          (id, version) ->
              commit(id, EntryCommands.remove(RunEntries.AGE + id, version), Optional.empty()));
    }
  }

  /** The firing that a live server has taken, but not started. */
  Optional<Run> waitingFiring(String noteId) {
    return metadata
        .local()
        .get(Keys.firing(noteId))
        .map(entry -> entry.getValue().getFiring())
        .filter(firing -> firing.isSetRunMillis() && !firing.isBegun())
        .filter(firing -> metadata.local().session(firing.getRunnerSession()).isPresent())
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

  /** Returns the run with its whole reason if it is late. */
  private Optional<Run> measure(Run run, RunLimits own, long startIndex, boolean writes) {
    Optional<Entry> entry = metadata.local().get(RunEntries.AGE + run.id());
    long saved = entry.map(RunEntries::ageMillis).orElse(0L);
    boolean reported = entry.filter(RunEntries::reported).isPresent();
    origins.merge(run.id(), nowMillis() - saved, Long::min);
    long age = ageMillis(run.id());
    Optional<Run> found =
        own.lateness(run, age, () -> entries.hasSkippedFor(run, startIndex))
            .map(reason -> run.toBuilder().error(run.error() + " " + reason).build());
    Optional<Run> report = reported ? Optional.empty() : found;
    if (writes && (report.isPresent() || age - saved >= SAVE_MILLIS)) {
      long version = EntryCommands.version(entry);
      Command save = RunEntries.setAge(run.id(), version, age, reported || report.isPresent());
      commit(run.id(), save, report);
    }
    return found;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The next check repeats a commit that has failed.
  private void commit(String runId, Command command, Optional<Run> report) {
    if (committing.add(runId)) {
      metadata
          .commit(List.of(command))
          .whenComplete(
              (result, failure) -> {
                committing.remove(runId);
                if (failure == null && result.getCode() == ResultCode.OK) {
                  report.ifPresent(listener);
                }
              });
    }
  }
}
