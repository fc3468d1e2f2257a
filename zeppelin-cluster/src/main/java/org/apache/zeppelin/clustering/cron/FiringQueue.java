// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the firings of one note on this server, in their order and one at a time. Undecided
 * firings wait here.
 */
final class FiringQueue {

  private static final Logger LOGGER = LoggerFactory.getLogger(FiringQueue.class);

  private final String noteId;
  private final FiringClaims claims;
  private final Callbacks callbacks;

  /** Scheduled times of the due firings. */
  private final TreeSet<Long> due = new TreeSet<>();

  /** True while a thread decides firings or runs the note. */
  private boolean working;

  /** True if something has changed since that thread began its decision. */
  private boolean again;

  private boolean rechecks;
  private FiringRun run;

  FiringQueue(String noteId, FiringClaims claims, Callbacks callbacks) {
    this.noteId = noteId;
    this.claims = claims;
    this.callbacks = callbacks;
  }

  /** Services for the firings of a note. {@link #run} and {@link #ask} block. */
  interface Callbacks {
    /** Calls {@link FiringQueue#processDue} on another thread. */
    void processSoon(FiringQueue firings);

    /** Calls {@link FiringQueue#recheck} after the waiting time. */
    void recheckLater(FiringQueue firings);

    /** Runs the note as its schedule does. Returns when the run has ended. */
    void run(String noteId);

    /** Asks the server to decide the firing. */
    void ask(String server, String noteId, long time);
  }

  /**
   * Handles a firing of this server's scheduler.
   *
   * @return true if the calling thread must run the note, and call {@link #ended} after it
   */
  boolean onFiring(long time) {
    FiringRun running;
    synchronized (this) {
      running = run;
      if (running == null) {
        due.add(time);
        if (working) {
          again = true;
          return false;
        }
        working = true;
      }
    }
    if (running != null) {
      if (!claims.skip(running, time)) {
        add(time);
      }
      return false;
    }
    boolean goesOn = false;
    try {
      boolean runs = advance(false);
      goesOn = true;
      return runs;
    } finally {
      if (!goesOn) {
        stopped();
      }
    }
  }

  /** Adds a firing that another server has reported, or that a lost server has left. */
  void add(long time) {
    synchronized (this) {
      if (run != null && run.time() == time) {
        return;
      }
      due.add(time);
    }
    callbacks.processSoon(this);
  }

  /** True while no firing is due, and no thread decides firings or runs the note. */
  synchronized boolean idle() {
    return due.isEmpty() && !working;
  }

  /** Checks due firings again after a change in the metadata. */
  void changed() {
    synchronized (this) {
      if (due.isEmpty()) {
        return;
      }
      again = working;
      if (working) {
        return;
      }
    }
    callbacks.processSoon(this);
  }

  /** Checks due firings again, and asks the owner to decide them. */
  void recheck() {
    synchronized (this) {
      rechecks = false;
    }
    processDue(true);
  }

  void processDue() {
    processDue(false);
  }

  private void processDue(boolean ask) {
    synchronized (this) {
      if (working) {
        again = true;
        return;
      }
      working = true;
    }
    boolean goesOn = false;
    try {
      while (advance(ask)) {
        try {
          callbacks.run(noteId);
        } finally {
          endRun();
        }
      }
      goesOn = true;
    } finally {
      if (!goesOn) {
        stopped();
      }
    }
  }

  /** Called when the working thread has failed. Due firings are checked again later. */
  private synchronized void stopped() {
    working = false;
    if (!due.isEmpty() && !rechecks) {
      rechecks = true;
      callbacks.recheckLater(this);
    }
  }

  /** The scheduled time of the present run. */
  synchronized long running() {
    return run.time();
  }

  /** Must be called before the run gives a paragraph to an interpreter. */
  void begins() throws IOException {
    FiringRun present;
    synchronized (this) {
      present = run;
    }
    if (present != null) {
      claims.begin(present);
    }
  }

  /** Ends the run that {@link #onFiring} requested. */
  void ended() {
    boolean more;
    try {
      endRun();
    } finally {
      synchronized (this) {
        working = false;
        more = !due.isEmpty();
      }
    }
    if (more) {
      callbacks.processSoon(this);
    }
  }

  private void endRun() {
    FiringRun over;
    synchronized (this) {
      over = run;
      run = null;
    }
    if (over != null) {
      claims.end(over);
    }
  }

  /**
   * Decides the due firings in their order. Called by the working thread only.
   *
   * @return true if the caller must run the note; false if there is nothing more to do now
   */
  private boolean advance(boolean ask) {
    while (true) {
      long time;
      synchronized (this) {
        forgetLate();
        if (due.isEmpty()) {
          working = false;
          return false;
        }
        time = due.first();
        again = false;
      }
      FiringClaims.Outcome outcome = claims.decide(noteId, time);
      synchronized (this) {
        Optional<FiringRun> taken = outcome.run();
        if (taken.isPresent()) {
          run = taken.get();
          due.remove(run.time());
          return true;
        }
        if (!outcome.open()) {
          due.remove(time);
          continue;
        }
        if (again) {
          continue;
        }
        working = false;
        if (!rechecks) {
          rechecks = true;
          callbacks.recheckLater(this);
        }
      }
      if (ask) {
        outcome.other().ifPresent(other -> callbacks.ask(other, noteId, time));
      }
      return false;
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
