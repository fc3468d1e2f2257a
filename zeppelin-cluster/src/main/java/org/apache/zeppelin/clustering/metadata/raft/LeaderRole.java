// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.LeaderDuties;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the leader's duties on this server. Ratis reports a change of the leader through
 * several callbacks, and some changes not at all. Each callback therefore only triggers a check,
 * and a timer triggers checks as well.
 */
final class LeaderRole {

  /** For changes that Ratis does not report. Reported changes are checked at once. */
  private static final int LOOK_EVERY_MILLIS = 250;

  static final long NOT_LEADING = -1;

  private static final Logger LOG = LoggerFactory.getLogger(LeaderRole.class);

  private final LeaderDuties duties;
  private final LongSupplier leadingTerm;
  private final ScheduledExecutorService thread = DaemonThreads.scheduler("metadata-leader");
  private volatile long startedTerm = NOT_LEADING;

  /**
   * @param leadingTerm the term in which this server leads and is ready, or {@link #NOT_LEADING}
   */
  LeaderRole(LeaderDuties duties, LongSupplier leadingTerm) {
    this.duties = duties;
    this.leadingTerm = leadingTerm;
  }

  void start() {
    DaemonThreads.repeat(
        thread, this::look, LOOK_EVERY_MILLIS, LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Triggers a check. Does not block. */
  void notice() {
    DaemonThreads.offer(thread, this::look);
  }

  boolean started() {
    return startedTerm != NOT_LEADING;
  }

  /** True if the duties are started and their term continues according to Ratis. */
  boolean leads() {
    long term = startedTerm;
    return term != NOT_LEADING && term == leadingTerm.getAsLong();
  }

  LeaderDuties duties() {
    return duties;
  }

  /** Stops the duties if they are started. They cannot be started again. */
  void close() {
    thread.shutdown();
    try {
      if (!thread.awaitTermination(10, TimeUnit.SECONDS)) {
        LOG.warn("Leader duties did not end within 10 s, closing without them");
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    become(NOT_LEADING);
  }

  private void look() {
    become(leadingTerm.getAsLong());
  }

  private void become(long term) {
    if (term == startedTerm) {
      return;
    }
    if (started()) {
      startedTerm = NOT_LEADING;
      LOG.info("Leadership of this server ended");
      guarded(duties::stopped);
    }
    if (term != NOT_LEADING) {
      LOG.info("Leadership of this server started term={}", term);
      guarded(() -> duties.started(term));
      startedTerm = term;
    }
  }

  private static void guarded(Runnable duty) {
    try {
      duty.run();
    } catch (RuntimeException e) {
      LOG.error("Leader duty failed", e);
    }
  }
}
