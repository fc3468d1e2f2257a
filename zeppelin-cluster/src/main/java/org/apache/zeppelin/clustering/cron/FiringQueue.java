// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the firings of one note on this server, in their order and one at a time. Undecided
 * firings wait here, and so does a taken one until the server has a thread for its run.
 *
 * <p>Thread safe. Only {@link #processDue}, {@link #runTaken} and {@link #begins} block.
 */
final class FiringQueue {

  private static final Logger LOGGER = LoggerFactory.getLogger(FiringQueue.class);

  private final String noteId;
  private final FiringClaims claims;
  private final Callbacks callbacks;

  /** Scheduled times of the due firings. */
  private final TreeSet<Long> due = new TreeSet<>();

  /** The last firing of this server's scheduler that was due while the note had a run. */
  private long skipsUntil;

  /** True from the request for a thread that decides firings until its end. */
  private boolean deciding;

  /** True if something has changed since that thread began its decision. */
  private boolean again;

  /** True if that thread must ask the owner about an undecided firing. */
  private boolean asks;

  private boolean rechecks;
  private FiringRun run;

  /** False while the run waits for a thread. */
  private boolean started;

  FiringQueue(String noteId, FiringClaims claims, Callbacks callbacks) {
    this.noteId = noteId;
    this.claims = claims;
    this.callbacks = callbacks;
  }

  String noteId() {
    return noteId;
  }

  /** Services for the firings of a note. {@link #run} and {@link #ask} block. */
  interface Callbacks {
    /** Calls {@link FiringQueue#processDue} on another thread. */
    void processSoon(FiringQueue firings);

    /** Calls {@link FiringQueue#recheck} after the waiting time. */
    void recheckLater(FiringQueue firings);

    /** Calls {@link FiringQueue#runTaken} on another thread, after the runs that wait already. */
    void runInTurn(FiringQueue firings);

    /** Runs the note as its schedule does. Returns when the run has ended. */
    void run(String noteId, long time);

    /** Asks the server to decide the firing. */
    void ask(String server, String noteId, long time);
  }

  /** Handles a firing of this server's scheduler. */
  void onFiring(long time) {
    synchronized (this) {
      // After the time was set back, these would make all others late.
      due.tailSet(time + FiringChange.LATE_MILLIS).clear();
      due.add(time);
      if (run != null) {
        skipsUntil = Math.max(skipsUntil, time);
      }
    }
    changed();
  }

  /** Adds a firing that another server has reported, or that a lost server has left. */
  void add(long time) {
    synchronized (this) {
      if (run != null && run.time() == time) {
        return;
      }
      due.add(time);
    }
    changed();
  }

  /** Forgets these firings, whether they are due or were dropped. */
  synchronized void forget(Predicate<Long> times) {
    due.removeIf(times);
    claims.forgetDropped(noteId, times);
  }

  synchronized boolean isDeciding() {
    return deciding;
  }

  /** True from the decision to run a firing until the end of its run. */
  synchronized boolean hasRun() {
    return run != null;
  }

  /** True while no firing is due, is being decided, or has a run. */
  synchronized boolean idle() {
    return due.isEmpty() && !isDeciding() && !hasRun();
  }

  /** Checks due firings again after a change in the metadata. */
  void changed() {
    synchronized (this) {
      again = deciding;
      if (deciding || due.isEmpty()) {
        return;
      }
      deciding = true;
    }
    callbacks.processSoon(this);
  }

  /** Checks due firings again, and asks the owner to decide them. */
  void recheck() {
    synchronized (this) {
      rechecks = false;
      asks = !due.isEmpty();
    }
    changed();
  }

  /** Decides the due firings in their order. */
  void processDue() {
    boolean goesOn = false;
    try {
      advance();
      goesOn = true;
    } finally {
      if (!goesOn) {
        pause();
      }
    }
  }

  private void advance() {
    while (true) {
      long time;
      FiringRun present;
      synchronized (this) {
        present = run;
        if (present == null) {
          forgetLate();
        }
        if (due.isEmpty() || (present != null && due.first() > skipsUntil)) {
          deciding = false;
          asks = false;
          return;
        }
        time = due.first();
        again = false;
      }
      FiringClaims.Outcome outcome =
          present == null ? claims.decide(noteId, time) : claims.skip(present, time);
      boolean ask;
      synchronized (this) {
        Optional<FiringRun> taken = outcome.run();
        if (taken.isPresent()) {
          run = taken.get();
          due.remove(run.time());
          callbacks.runInTurn(this);
          continue;
        }
        if (!outcome.open()) {
          due.remove(time);
          continue;
        }
        if (again) {
          continue;
        }
        ask = asks;
        pause();
      }
      if (ask) {
        outcome.other().ifPresent(other -> callbacks.ask(other, noteId, time));
      }
      return;
    }
  }

  /** Ends the decisions for now. Due firings are checked again later. */
  private synchronized void pause() {
    deciding = false;
    asks = false;
    if (!due.isEmpty() && !rechecks) {
      rechecks = true;
      callbacks.recheckLater(this);
    }
  }

  /** Runs the firing that this server has taken, or leaves it to the present owner of the note. */
  void runTaken() {
    FiringRun taken;
    synchronized (this) {
      taken = run;
    }
    try {
      if (claims.start(taken)) {
        synchronized (this) {
          started = true;
        }
        try {
          callbacks.run(noteId, taken.time());
        } finally {
          claims.end(taken);
        }
      }
    } finally {
      synchronized (this) {
        if (!started) {
          // This server may be the next owner itself.
          due.add(taken.time());
        }
        run = null;
        started = false;
      }
      changed();
    }
  }

  /** Must be called before a paragraph of the note goes to an interpreter. */
  void begins() throws IOException {
    FiringRun present;
    synchronized (this) {
      // While the run waits, the paragraph is a user's. No other server would run a begun firing.
      present = started ? run : null;
    }
    if (present != null) {
      claims.begin(present);
    }
  }

  private void forgetLate() {
    int before = due.size();
    if (before > 1) {
      Set<Long> late = due.headSet(due.last() - FiringChange.LATE_MILLIS, true);
      late.forEach(time -> claims.dropped(noteId, time));
      late.clear();
    }
    if (due.size() < before) {
      LOGGER.warn(
          "Late firings dropped count={} note={} limit={}ms",
          before - due.size(),
          noteId,
          FiringChange.LATE_MILLIS);
    }
  }
}
