// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

/**
 * Measures for how long one process has been idle, and decides the next step. All times are of the
 * monotonic clock of its manager. A new manager starts at zero, so no process ends too early. Pure;
 * not thread-safe.
 */
final class IdleClock {

  /** How often the process is asked for work in the background until its first limit. */
  private static final int QUESTIONS = 10;

  enum Step {
    NOTHING,
    /** Ask the process for work in the background. */
    ASK,
    /** Tell the users, if the process is still idle. */
    WARN,
    /** Stop the process, if it is still idle. */
    STOP
  }

  private final long reportMillis;
  private long uses;
  private long sinceMillis;
  private long askedMillis;
  private long warnedMillis;
  private boolean idle;
  private boolean warned;

  /**
   * @param reportMillis time after which the heartbeats have a run that has begun
   */
  IdleClock(long reportMillis, long nowMillis) {
    this.reportMillis = reportMillis;
    this.sinceMillis = nowMillis;
  }

  /**
   * The idle time begins at the first call that proves the end of all runs.
   *
   * @param usesNow changes when a run begins
   * @param running true unless it is certain that no server reports a run; read after the uses
   */
  void observe(long usesNow, boolean running, long nowMillis) {
    if (usesNow != uses || running) {
      uses = usesNow;
      used(nowMillis);
    } else if (!idle && nowMillis - sinceMillis >= reportMillis) {
      idle = true;
      sinceMillis = nowMillis;
      askedMillis = nowMillis;
    }
  }

  void used(long nowMillis) {
    sinceMillis = nowMillis;
    idle = false;
    warned = false;
  }

  void asked(long nowMillis) {
    askedMillis = nowMillis;
  }

  void warned(long nowMillis) {
    warned = true;
    warnedMillis = nowMillis;
  }

  long uses() {
    return uses;
  }

  boolean isIdle() {
    return idle;
  }

  boolean isWarned() {
    return warned;
  }

  /** 0 while the process is in use. */
  long idleMillis(long nowMillis) {
    return idle ? nowMillis - sinceMillis : 0;
  }

  Step next(IdleLimit limit, long nowMillis) {
    if (!idle || limit.firstMillis == 0) {
      return Step.NOTHING;
    }
    if (isOver(limit.stopMillis, limit, nowMillis)) {
      return Step.STOP;
    }
    if (!limit.variables) {
      return Step.NOTHING;
    }
    if (!warned && idleMillis(nowMillis) >= limit.firstMillis - limit.noticeMillis) {
      return Step.WARN;
    }
    return nowMillis - askedMillis >= limit.firstMillis / QUESTIONS ? Step.ASK : Step.NOTHING;
  }

  boolean isEvictable(IdleLimit limit, long nowMillis) {
    return isOver(limit.evictMillis, limit, nowMillis);
  }

  /** A notice that was late postpones the stop. */
  private boolean isOver(long millis, IdleLimit limit, long nowMillis) {
    boolean told = !limit.variables || (warned && nowMillis - warnedMillis >= limit.noticeMillis);
    return millis > 0 && idleMillis(nowMillis) >= millis && told;
  }
}
