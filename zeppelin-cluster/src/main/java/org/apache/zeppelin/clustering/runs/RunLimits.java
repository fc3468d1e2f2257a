// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;

/** Decides when a run is reported as late, and when it must end. Immutable. */
public final class RunLimits {

  /** The local property of a paragraph that replaces both settings for its note. */
  public static final String NOTE_TIMEOUT = "runTimeoutSeconds";

  /** Ends the reason of a late run that holds up its schedule. */
  public static final String SKIPS = "Scheduled runs are skipped until this run ends.";

  /** A healthy run can take somewhat longer than the interval of its schedule. */
  static final int LATE_SKIPS = 3;

  /** The start of a process alone makes a frequent schedule skip firings. */
  private static final long OVERLAP_MILLIS = 30_000;

  private final long timeoutMillis;
  private final long overdueMillis;
  private final String source;

  /** For both times, 0 means never. */
  public RunLimits(long timeoutMillis, long overdueMillis) {
    this(timeoutMillis, overdueMillis, Settings.RUNS_TIMEOUT_MS.key());
  }

  private RunLimits(long timeoutMillis, long overdueMillis, String source) {
    this.timeoutMillis = timeoutMillis;
    this.overdueMillis = overdueMillis;
    this.source = source;
  }

  /** The limits of the run with this plan. */
  RunLimits of(RunPlan plan) {
    // With its own limit, a note is late only for skipped firings.
    long overdue = overdueMillis == 0 ? 0 : Long.MAX_VALUE;
    return plan.timeoutMillis().map(own -> new RunLimits(own, overdue, NOTE_TIMEOUT)).orElse(this);
  }

  boolean exceeded(long ageMillis) {
    return timeoutMillis > 0 && ageMillis >= timeoutMillis;
  }

  /** The error of a run that has exceeded its limit. */
  String error() {
    return "The run has exceeded its time limit of " + time(timeoutMillis) + " (" + source + ").";
  }

  /**
   * Returns why a running or waiting run is late, as a sentence; empty if it is not.
   *
   * @param skips whether the schedule has skipped {@link #LATE_SKIPS} firings because of the run
   */
  Optional<String> lateness(Run run, long ageMillis, BooleanSupplier skips) {
    if (overdueMillis > 0 && ageMillis >= OVERLAP_MILLIS && skips.getAsBoolean()) {
      return Optional.of(SKIPS);
    }
    return run.isUnattended() && overdueMillis > 0 && ageMillis >= overdueMillis
        ? Optional.of(
            "The run has not ended after "
                + time(overdueMillis)
                + " ("
                + Settings.RUNS_OVERDUE_MS
                + ").")
        : Optional.empty();
  }

  /** Not rounded, so that users recognise their limit. */
  private static String time(long millis) {
    if (millis % 60_000 == 0) {
      return Duration.ofMillis(millis).toMinutes() + " min";
    }
    return millis % 1_000 == 0 ? (millis / 1_000) + " s" : millis + " ms";
  }
}
