// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.servers.Servers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits what {@link FiringDecision} decides about a firing, so that it starts at most once.
 * Thread safe. Calls block.
 */
final class FiringClaims {

  private static final Logger LOGGER = LoggerFactory.getLogger(FiringClaims.class);

  private static final String SKIPPED = "Firing skipped note={} scheduled={} reason=\"{}\"";
  private static final String RUNNING = "the note is still running or waiting";

  /** Limits the records that all servers write at once when the majority returns. */
  static final int MOST_DROPPED = 5;

  private final Metadata metadata;
  private final Servers servers;
  private final LocalCron local;
  private final RetryingWriter retryingWriter;

  /** The firings that this server has dropped, until a decision passes them, by note. */
  private final Map<String, NavigableSet<Long>> dropped = new ConcurrentHashMap<>();

  FiringClaims(Metadata metadata, Servers servers, LocalCron local, RetryingWriter retryingWriter) {
    this.retryingWriter = retryingWriter;
    this.metadata = metadata;
    this.servers = servers;
    this.local = local;
  }

  /** Result of a decision about a firing. */
  static final class Outcome {
    static final Outcome DECIDED = new Outcome(null, null, false);
    static final Outcome UNDECIDED = new Outcome(null, null, true);

    private final FiringRun run;
    private final String other;
    private final boolean open;

    private Outcome(FiringRun run, String other, boolean open) {
      this.run = run;
      this.other = other;
      this.open = open;
    }

    /**
     * The run that this server must start. It can belong to an earlier firing that a lost server
     * left.
     */
    Optional<FiringRun> run() {
      return Optional.ofNullable(run);
    }

    /** True if the firing is still undecided. */
    boolean open() {
      return open;
    }

    /** The server that must decide the firing, if known. */
    Optional<String> other() {
      return Optional.ofNullable(other);
    }
  }

  /** Remembers a firing that is too late to run. Other servers may have decided it. */
  void dropped(String noteId, long time) {
    NavigableSet<Long> times = dropped.computeIfAbsent(noteId, id -> new ConcurrentSkipListSet<>());
    times.add(time);
    if (times.size() > MOST_DROPPED) {
      times.pollFirst();
    }
  }

  /** The dropped firings of a note that no decision has passed yet. */
  List<Long> droppedOf(String noteId) {
    return new ArrayList<>(dropped.getOrDefault(noteId, Collections.emptyNavigableSet()));
  }

  void forgetDropped(String noteId, Predicate<Long> times) {
    Optional.ofNullable(dropped.get(noteId)).ifPresent(all -> all.removeIf(times));
  }

  /**
   * Reports the dropped firings that an entry of the log has passed over. Every server does so,
   * because the one that decides the next firing may not have been running when they were due.
   */
  void reportMissed(String noteId, Optional<FiringEntry> before, FiringEntry after) {
    NavigableSet<Long> times = dropped.getOrDefault(noteId, Collections.emptyNavigableSet());
    for (long time : times) {
      if (FiringDecision.decided(after, time)
          && times.remove(time)
          && !after.getDecidedMillis().contains(time)
          && before.filter(entry -> FiringDecision.decided(entry, time)).isEmpty()) {
        local.missed(noteId, time);
      }
    }
  }

  /** Without {@link Metadata#update}, because the note stays in use during each attempt. */
  Outcome decide(String noteId, long time) {
    try {
      if (!local.present(noteId)) {
        dropped.remove(noteId);
        return Outcome.DECIDED;
      }
      Optional<Row<FiringEntry>> seen = metadata.local().row(Schema.FIRINGS, noteId);
      boolean certain = false;
      while (true) {
        String session = servers.requireSession();
        Optional<FiringEntry> entry = seen.map(e -> healed(noteId, e.value(), session));
        boolean acts = runnerActs(entry, session);
        if (FiringDecision.of(entry, time, acts, false, false) == FiringDecision.DONE) {
          return Outcome.DECIDED;
        }
        Optional<String> other = local.use(noteId, certain);
        boolean owner = other.isEmpty();
        Result result;
        try {
          boolean busy = owner && local.busy(noteId);
          FiringDecision decision = FiringDecision.of(entry, time, acts, owner, busy);
          if (decision == FiringDecision.WAIT) {
            return new Outcome(null, other.orElse(null), true);
          }
          Optional<String> refusal =
              decision == FiringDecision.TAKE_OVER ? Optional.empty() : local.refusal(noteId, time);
          if (refusal.isPresent()) {
            // The other servers ask again until the decision is committed.
            decision = FiringDecision.SKIP;
          }
          // The former owner has committed a run. Its record may have left the history by the time
          // at which this server has a thread.
          boolean continued =
              decision == FiringDecision.TAKE_OVER
                  && local.hasStarted(noteId, entry.get().getRunMillis());
          FiringEntry changed =
              continued ? FiringChange.begin(entry.get()) : change(decision, entry, time, session);
          long version = Row.versionOf(seen);
          result =
              Blocking.await(
                  metadata.commit(FiringChange.commands(noteId, session, version, changed)));
          if (result.getCode() == ResultCode.OK && continued) {
            Blocking.await(metadata.applied(result.getIndex()));
            seen = metadata.local().row(Schema.FIRINGS, noteId);
            continue;
          }
          if (result.getCode() == ResultCode.OK) {
            if (decision == FiringDecision.SKIP) {
              LOGGER.info(SKIPPED, noteId, time, refusal.orElse(RUNNING));
              if (refusal.isEmpty()) {
                local.skipped(noteId, time);
              }
              return Outcome.DECIDED;
            }
            return taken(decision, new FiringRun(noteId, session, result.getIndex(), changed));
          }
        } finally {
          if (owner) {
            local.end(noteId);
          }
        }
        seen = Schema.FIRINGS.conflict(result);
        certain = true;
      }
    } catch (IOException | RuntimeException e) {
      LOGGER.info("Firing not decided yet note={} reason={}", noteId, e.toString());
      return Outcome.UNDECIDED;
    }
  }

  /** Only the leader's answer counts: a clock that is behind would open decided firings again. */
  private FiringEntry healed(String noteId, FiringEntry entry, String session) {
    if (entry.getLateMillis() <= servers.scheduleClock().estimate()) {
      return entry;
    }
    OptionalLong now = servers.confirmedTime(session);
    FiringEntry healed = now.isPresent() ? FiringChange.heal(entry, now.getAsLong()) : entry;
    if (!healed.equals(entry)) {
      LOGGER.warn(
          "Schedule resumes after its time was set back note={} decided={}",
          noteId,
          entry.getDecidedMillis());
    }
    return healed;
  }

  /**
   * True if another server with an open session has taken the firing in the entry. If this server
   * has taken it itself, the answer to the commit was lost, and nothing runs.
   */
  private boolean runnerActs(Optional<FiringEntry> entry, String session) {
    return entry
        .map(FiringEntry::getRunnerSession)
        .filter(runner -> !runner.equals(session))
        .filter(runner -> metadata.local().session(runner).isPresent())
        .isPresent();
  }

  private FiringEntry change(
      FiringDecision decision, Optional<FiringEntry> entry, long time, String session) {
    switch (decision) {
      case SKIP:
        return FiringChange.skip(entry, time);
      case TAKE_OVER:
        return FiringChange.takeOver(entry.get(), servers.id(), session);
      default:
        return FiringChange.take(entry, time, servers.id(), session);
    }
  }

  private static Outcome taken(FiringDecision decision, FiringRun run) {
    LOGGER.info(
        "Firing taken by this server note={} scheduled={}{}",
        run.noteId(),
        run.time(),
        decision == FiringDecision.TAKE_OVER ? " takenOver=true" : "");
    return new Outcome(run, null, false);
  }

  /**
   * Keeps the note on this server until {@link #end}. Until now, the note was free to move, because
   * a run can wait for hours.
   *
   * @return false if this server has left the firing to the owner of the note instead
   */
  boolean start(FiringRun run) {
    try {
      if (local.use(run.noteId(), false).isEmpty()) {
        if (servers.session().filter(run.session()::equals).isPresent()) {
          return true;
        }
        local.end(run.noteId());
      }
      LOGGER.info("Firing left to the owner of the note {}", run);
    } catch (IOException | RuntimeException e) {
      LOGGER.info("Firing left to the owner of the note {} reason={}", run, e.toString());
    }
    synchronized (run) {
      commitEnd(run, FiringChange.leave(run.entry()));
    }
    return false;
  }

  /**
   * Marks the run as begun, before its first paragraph goes to an interpreter.
   *
   * @throws IOException if the run must not begin, because another server may run the note
   */
  void begin(FiringRun run) throws IOException {
    synchronized (run) {
      if (run.entry().isBegun()) {
        return;
      }
      try {
        if (change(run, FiringChange::begin)) {
          return;
        }
      } catch (MetadataException e) {
        throw new IOException("The note was not run: " + e.getMessage(), e);
      }
    }
    throw new IOException(
        "The note was not run: this server lost its session, and another server may run the note");
  }

  /** Skips a firing because the run of an earlier one has not ended. */
  Outcome skip(FiringRun run, long time) {
    synchronized (run) {
      if (FiringDecision.decided(run.entry(), time)) {
        return Outcome.DECIDED;
      }
      try {
        if (!run.hasEnded() && change(run, entry -> FiringChange.skip(Optional.of(entry), time))) {
          LOGGER.info(SKIPPED, run.noteId(), time, RUNNING);
          local.skipped(run.noteId(), time);
          return Outcome.DECIDED;
        }
      } catch (MetadataException e) {
        LOGGER.info("Skipped firing not committed note={}", run.noteId(), e);
      }
      return Outcome.UNDECIDED;
    }
  }

  /**
   * Ends a run. If this server lost the note or stopped before the run began, the next owner runs
   * the firing.
   */
  void end(FiringRun run) {
    boolean owned = !Thread.currentThread().isInterrupted() && local.owns(run.noteId());
    local.end(run.noteId());
    synchronized (run) {
      FiringEntry taken = run.entry();
      FiringEntry ended =
          owned || taken.isBegun() ? FiringChange.end(taken) : FiringChange.leave(taken);
      if (owned) {
        // A run that this server continues may be about to send a paragraph. It needs no commit.
        run.changed(run.version(), FiringChange.begin(taken));
      }
      commitEnd(run, ended);
    }
  }

  /**
   * Does not wait for the commit, but retries it: until then, the entry says that a run is about to
   * begin, and other servers do not run the note.
   */
  private void commitEnd(FiringRun run, FiringEntry ended) {
    run.end();
    retryingWriter
        .commit(
            "run/" + run.noteId() + "/" + run.version(),
            FiringChange.commands(run.noteId(), run.session(), run.version(), ended))
        .whenComplete(
            (result, failure) -> LOGGER.debug("Run ended {} result={}", run, result, failure));
  }

  private boolean change(FiringRun run, UnaryOperator<FiringEntry> change) {
    FiringEntry changed = change.apply(run.entry());
    Result result =
        Blocking.await(
            metadata.commit(
                FiringChange.commands(run.noteId(), run.session(), run.version(), changed)));
    if (result.getCode() == ResultCode.OK) {
      run.changed(result.getIndex(), changed);
      return true;
    }
    Optional<Row<FiringEntry>> conflict = Schema.FIRINGS.conflict(result);
    if (conflict.isPresent()) {
      FiringEntry current = conflict.get().value();
      if (run.session().equals(current.getRunnerSession())
          && run.time() == current.getRunMillis()) {
        // An earlier change of this run was applied, but its answer was lost.
        run.changed(conflict.get().version(), current);
        return change(run, change);
      }
    }
    LOGGER.warn("Run does not belong to this server any more {} result={}", run, result);
    return false;
  }
}
