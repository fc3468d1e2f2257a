// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.EnumSet;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/** What must happen in a simulation. Otherwise, its success would mean little. */
enum Covered {
  // In StorageScenario.
  SAVED_TYPING,
  CHANGE_COVERED_BY_AN_OPENING,
  REPEATED_CHANGE,
  PATCH,
  SAVED_SEGMENT,
  SEGMENT_THAT_NEEDS_OLDER_ONES,
  FOLD_OF_A_LONG_PATCH,
  FOLD_FOR_A_REVISION,
  FOLD_BY_LEADER,
  REVISION,
  DELETED_SEGMENT,
  REPAIRED_DISK,
  DROPPED_WRITES,
  QUEUED_JOB,
  FINISHED_JOB,
  INTERRUPTED_JOB,
  CANCEL_IN_A_SILENCE,
  JOB_OF_A_FORMER_OWNER,

  // In Scenario.
  SUCCEEDED_RUN,
  STEP_OF_A_FORMER_OWNER,
  HARMLESS_NEW_PROCESS,
  RUN_THAT_HAS_LOST_VARIABLES;

  static EnumSet<Covered> byRuns() {
    return EnumSet.range(SUCCEEDED_RUN, RUN_THAT_HAS_LOST_VARIABLES);
  }

  void count() {
    Scheduler.current().count(name());
  }
}
