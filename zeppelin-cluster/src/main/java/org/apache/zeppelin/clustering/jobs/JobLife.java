// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import java.util.Optional;

/**
 * The state machine of one job on one owner of its note. Each event is a method; those that return
 * an {@link Effect} tell {@link JobRunner} what must follow. Has no clock. Thread-safe.
 *
 * <p>Two rules let a job execute at most once, whichever owners send it. The saved record names one
 * process before any owner sends the job there, and that process accepts its id once.
 */
public final class JobLife {
  /** How often a job can begin, if each time its process ends before it receives the job. */
  private static final int MOST_BEGINS = 3;

  /** Where the job is. It only moves forward. */
  public enum Phase {
    /** Was read with the note. */
    INHERITED,
    /** Has its place in the note, but may not be saved yet. */
    NEW,
    /** Waits for earlier jobs of its note. */
    WAITING,
    /** A thread is putting it into the queue of its session. */
    ENTERING,
    QUEUED,
    /** Has its turn, and looks for its process. */
    PREPARING,
    /** This owner has sent the code, or has asked for the result. */
    SENT,
    /** The process has reported that it executes the job. */
    RUNNING,
    /** Has an outcome, which its paragraph does not have yet. */
    ENDING,
    /** Keeps its paragraph until its result has been read. */
    ENDED
  }

  /** What has become of a cancel. */
  public enum Cancel {
    NONE,
    /** No process has confirmed it. */
    WANTED,
    /** The process has dropped the job, or has told its interpreter. */
    DELIVERED,
    /** The code had ended before. */
    MISSED
  }

  /** Who has asked for a cancel. */
  public enum Cause {
    USER,
    /** The session or the process is being stopped. */
    INTERPRETER
  }

  /** How one attempt to execute the job has ended. */
  public enum Answer {
    SUCCESS,
    ERROR,
    /** The process has ended with the job, or the result is unknown. */
    LOST,
    /** The process confirms that the code has not begun, and never will. */
    NOT_RUN,
    /** The process has ended before this owner sent the job. */
    NO_PROCESS
  }

  /** What the shell must do after an event. */
  enum Effect {
    NONE,
    /** Make another attempt. */
    EXECUTE,
    /** Call the process until {@link #cancelAnswered} ends {@link #needsCancel}. */
    DELIVER_CANCEL,
    /** Show the {@link #outcome}. Each job has this effect once. */
    END
  }

  private final JobRecord record;
  private Phase phase;

  /** True if a previous owner may have sent the job. */
  private boolean continued;

  private boolean sent;
  private boolean begun;
  private boolean skipsQueue;
  private boolean aside;
  private int begins;
  private Cancel cancel = Cancel.NONE;

  // Null until there is one.
  private Cause cause;
  private String obstacle;
  private Outcome outcome;

  /** A job that starts on this owner, or that a previous owner has sent without a record. */
  public JobLife(JobRecord record) {
    this.record = record;
    this.phase = Phase.NEW;
    this.continued = !record.isSafeToSend();
  }

  /** A job in the stored note. */
  static JobLife inherited(JobRecord record) {
    JobLife job = new JobLife(record);
    job.phase = Phase.INHERITED;
    if (record.isCancelled()) {
      job.cancel(Cause.USER);
    }
    return job;
  }

  /** Lets the job begin beside the queue of its session. Call this before {@link #accept}. */
  public synchronized void skipQueue() {
    skipsQueue = true;
  }

  /** Keeps this owner from sending the code. It can still get the result of a continued job. */
  public synchronized void forbid(String sentence) {
    obstacle = sentence;
  }

  /** Like {@link #forbid}, for a job about which its process cannot be asked either. */
  public synchronized void giveUp(String sentence) {
    obstacle = sentence;
    continued = false;
  }

  /** Returns true for an inherited job, once. */
  synchronized boolean adopt() {
    return moves(Phase.INHERITED, Phase.NEW);
  }

  /** The job is saved, or needs no save. */
  synchronized Effect accept() {
    return moves(Phase.NEW, Phase.WAITING) ? afterCancel() : Effect.NONE;
  }

  /** No earlier job of the note is in the way. */
  synchronized boolean admit() {
    return moves(Phase.WAITING, Phase.ENTERING);
  }

  synchronized Effect queued() {
    return moves(Phase.ENTERING, Phase.QUEUED) && !continued ? afterCancel() : Effect.NONE;
  }

  /** The job has its turn. Returns false if it has ended, or has begun before. */
  synchronized boolean begin() {
    return moves(Phase.QUEUED, Phase.PREPARING);
  }

  /** Names the only process that may get the job. Returns true if the record has changed. */
  synchronized boolean bind(long epoch, boolean takesIds) {
    return !sent && !continued && cause == null && obstacle == null && record.bind(epoch, takesIds);
  }

  /** Returns false if the job must not call its process. */
  synchronized boolean send() {
    sent |= (cause == null || continued) && moves(Phase.PREPARING, Phase.SENT);
    return sent && outcome == null;
  }

  /** Returns true if that is news. */
  synchronized boolean running() {
    begun |= phase == Phase.SENT;
    return moves(Phase.SENT, Phase.RUNNING);
  }

  /** A previous owner has seen the job run, although it may wait in a queue of this one. */
  public synchronized void wasSavedAsRunning() {
    begun = true;
  }

  /** True if any owner has seen the job run. */
  public synchronized boolean hasBegun() {
    return begun;
  }

  /** A repeated cancel reaches the interpreter again, unless the last one is still on its way. */
  synchronized Effect cancel(Cause by) {
    if (outcome != null || cancel == Cancel.WANTED) {
      return Effect.NONE;
    }
    cancel = Cancel.WANTED;
    cause = cause == null ? by : cause;
    record.cancel(sent || continued);
    return phase.compareTo(Phase.WAITING) < 0 ? Effect.NONE : afterCancel();
  }

  private Effect afterCancel() {
    if (needsCancel()) {
      return Effect.DELIVER_CANCEL;
    }
    // In the other phases, the thread that has the job finds the cancel.
    boolean waits = phase == Phase.WAITING || phase == Phase.QUEUED;
    return cause != null && waits
        ? end(cause == Cause.USER ? Outcome.WITHDRAWN : Outcome.DROPPED)
        : Effect.NONE;
  }

  synchronized void cancelAnswered(Cancel reply) {
    cancel = cancel == Cancel.WANTED ? reply : cancel;
  }

  synchronized Effect answered(Answer answer) {
    if (answer == Answer.NO_PROCESS && isUnsent() && cause == null && ++begins < MOST_BEGINS) {
      return outcome == null ? Effect.EXECUTE : Effect.NONE;
    }
    if (hasTakenEffect(answer)) {
      return end(cancelled(answer != Answer.NOT_RUN && !isUnsent()));
    }
    if (answer == Answer.SUCCESS) {
      return end(Outcome.FINISHED);
    }
    boolean lost = answer == Answer.LOST || answer == Answer.NO_PROCESS || (continued && !sent);
    return end(lost ? Outcome.LOST : Outcome.FAILED);
  }

  /** Some interpreters answer a cancel with a success, so only the process can tell. */
  private boolean hasTakenEffect(Answer answer) {
    return cancel == Cancel.DELIVERED
        || (cancel == Cancel.WANTED && answer != Answer.SUCCESS)
        || (cancel == Cancel.MISSED && answer == Answer.NOT_RUN);
  }

  private Outcome cancelled(boolean mayHaveBegun) {
    if (cause == Cause.USER) {
      return mayHaveBegun ? Outcome.INTERRUPTED : Outcome.NOT_BEGUN;
    }
    return mayHaveBegun ? Outcome.STOPPED : Outcome.DROPPED;
  }

  /** The session has ended. Ends a job that waits in its queue. */
  synchronized Effect sessionEnded() {
    return phase == Phase.QUEUED ? abandon() : Effect.NONE;
  }

  /** Ends the job without an answer of its process. */
  synchronized Effect abandon() {
    return end(cancelled(!isUnsent()));
  }

  private Effect end(Outcome decided) {
    if (outcome != null) {
      return Effect.NONE;
    }
    outcome = decided;
    phase = Phase.ENDING;
    return Effect.END;
  }

  /** The paragraph has the result. */
  synchronized void ended() {
    phase = Phase.ENDED;
  }

  private boolean moves(Phase from, Phase to) {
    boolean moves = phase == from;
    phase = moves ? to : phase;
    return moves;
  }

  public JobRecord record() {
    return record;
  }

  synchronized JobRecord toSave() {
    return record.copy();
  }

  public synchronized Phase phase() {
    return phase;
  }

  /** True from the first phase up to the second one, inclusive. */
  public synchronized boolean isIn(Phase first, Phase last) {
    return phase.compareTo(first) >= 0 && phase.compareTo(last) <= 0;
  }

  /** See {@link JobRunner#stepAside}. */
  synchronized void setAside(boolean waits) {
    aside = waits;
  }

  synchronized boolean isAside() {
    return aside;
  }

  synchronized boolean skipsQueue() {
    return skipsQueue;
  }

  /** True if a previous owner may have sent the job. */
  public synchronized boolean isContinued() {
    return continued;
  }

  /** True if this owner has sent the job, or has asked for its result. */
  public synchronized boolean wasSent() {
    return sent;
  }

  /** True if no process can have the job. */
  public synchronized boolean isUnsent() {
    return !sent && !continued;
  }

  /** True while a process may have the job, and has not confirmed its cancel. */
  synchronized boolean needsCancel() {
    return cancel == Cancel.WANTED && outcome == null && !isUnsent();
  }

  public synchronized boolean isCancelled() {
    return cause != null;
  }

  public synchronized boolean isCancelledByUser() {
    return cause == Cause.USER;
  }

  /** True if the job must not wait for a process any longer. A user's cancel has to reach it. */
  public synchronized boolean hasStopped() {
    return outcome != null || cause == Cause.INTERPRETER || (cause != null && isUnsent());
  }

  /** The sentence of {@link #forbid}. */
  public synchronized Optional<String> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  public synchronized Optional<Outcome> outcome() {
    return Optional.ofNullable(outcome);
  }
}
