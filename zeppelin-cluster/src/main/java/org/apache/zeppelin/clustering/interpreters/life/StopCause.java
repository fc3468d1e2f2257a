// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.life;

/** Why a process is stopped, and how its stop differs from the others. */
public enum StopCause {
  RESTART(Veto.NONE, Runs.CANCELLED, Close.YES, "it was restarted"),
  SETTING_CHANGED(Veto.NONE, Runs.CANCELLED, Close.YES, "its setting was changed"),
  ADMINISTRATOR(Veto.NONE, Runs.FAIL_WITH_REASON, Close.YES, "%s"),
  /** The only stop that goes on without a majority. */
  SHUTDOWN(Veto.NONE, Runs.CANCELLED, Close.YES, "server %s was stopped"),
  IDLE(Veto.POSSIBLE_WORK, Runs.UNTOUCHED, Close.YES, "it was stopped %s"),
  DRAIN(Veto.PROVEN_WORK, Runs.UNTOUCHED, Close.YES, "server %s was drained"),
  /** What the removed note has left in the background ends with the process. */
  NOTE_REMOVED(Veto.RUNS, Runs.UNTOUCHED, Close.YES, "its last note was removed"),
  /** At the time limit of a drain, for a process that no other server can manage. */
  DRAIN_LIMIT(Veto.NONE, Runs.CANCELLED, Close.YES, "server %s was drained"),
  /** Any server announces this stop, by the commit that also prevents a first use. */
  UNUSED(Veto.NONE, Runs.UNTOUCHED, Close.YES, "it was warm and unused"),
  /** The process was lost with its machine, or the server there kills it. */
  LOST(Veto.NONE, Runs.FAIL_WITH_REASON, Close.NO, "%s"),
  EXITED(Veto.NONE, Runs.UNTOUCHED, Close.NO, "it exited or was killed; its log file is on %s"),
  /** Only its entry has kept the next process from starting, so this one ends at once. */
  REPLACED(Veto.NONE, Runs.UNTOUCHED, Close.NO, "its entry was deleted or replaced"),
  /** A previous manager has begun the stop, or no other server can manage the process. */
  ABANDONED(Veto.NONE, Runs.UNTOUCHED, Close.NO, "it was being stopped when its server was lost");

  /** What prevents the stop. */
  public enum Veto {
    NONE,
    /** A run, also one that waits, or a server that does not answer. */
    RUNS,
    /** The same, a process that does not answer, or work in the background. */
    PROVEN_WORK,
    /** The same, and also a process that cannot report its work in the background. */
    POSSIBLE_WORK
  }

  /** What the manager does with the runs of the group. */
  public enum Runs {
    /** They fail by themselves, or wait for the next process. */
    UNTOUCHED,
    CANCELLED,
    FAIL_WITH_REASON
  }

  /** Whether the interpreters get time to release what they hold, such as a job on YARN. */
  enum Close {
    YES,
    NO
  }

  public final Veto veto;
  public final Runs runs;
  final Close close;
  private final String reason;

  StopCause(Veto veto, Runs runs, Close close, String reason) {
    this.veto = veto;
    this.runs = runs;
    this.close = close;
    this.reason = reason;
  }

  /** The clause that users read. */
  public String reason(String detail) {
    return reason.replace("%s", detail);
  }
}
