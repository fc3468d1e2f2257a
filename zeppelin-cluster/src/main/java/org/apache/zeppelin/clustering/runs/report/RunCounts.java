// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs.report;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.Run.Outcome;
import org.apache.zeppelin.clustering.metadata.records.Run.Trigger;
import org.apache.zeppelin.clustering.runs.Runs;

/** The numbers for the metrics of runs. Thread safe; no method blocks. */
public final class RunCounts {

  private final Runs runs;
  private final Map<Map.Entry<Trigger, Outcome>, Long> ended = new ConcurrentHashMap<>();

  /** Counts the runs that end after this call. */
  public RunCounts(Runs runs) {
    this.runs = runs;
    runs.addListener(run -> ended.merge(Map.entry(run.trigger(), run.outcome()), 1L, Long::sum));
  }

  /** The runs whose end this server has recorded. No other server counts them. */
  public long ended(Trigger trigger, Outcome outcome) {
    return ended.getOrDefault(Map.entry(trigger, outcome), 0L);
  }

  /** The runs of the cluster that have not ended. */
  public int running() {
    return runs.running().size();
  }

  /** The runs of the cluster that are overdue, or that wait too long. */
  public long late(Outcome state) {
    return runs.late().stream().filter(run -> run.outcome() == state).count();
  }

  /**
   * The schedules of the cluster whose note has not succeeded since a scheduled run had this
   * outcome. Unlike {@link #ended}, this number survives the loss of a server.
   */
  public long failing(Outcome outcome) {
    return runs.schedules().stream()
        .flatMap(
            schedule ->
                Run.failures(runs.history(schedule.noteId()))
                    .filter(run -> run.trigger() == Trigger.SCHEDULE)
                    .limit(1))
        .filter(run -> run.outcome() == outcome)
        .count();
  }
}
