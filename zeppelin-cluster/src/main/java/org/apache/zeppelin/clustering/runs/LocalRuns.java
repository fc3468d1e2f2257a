// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;

/** Access to the notes of this server's Zeppelin for their runs. Thread safe. */
public interface LocalRuns {
  /** True if this server's list of notes has the note. */
  boolean listed(String noteId);

  /** True while this server, and no other, may change the note. */
  boolean owns(String noteId);

  /** Lets a note of this server show a run that has ended without a driver here. Blocks. */
  void show(String noteId) throws IOException;

  /** Returns the parameters of {@link Runs#start} as a text that may be written to the log. */
  String seal(Map<String, Object> parameters) throws IOException;

  /**
   * Prepares a run that was requested by {@link Runs#start}, or that starts again from its top.
   *
   * @param sealed a result of {@link #seal}; null if the run has no parameters
   */
  LocalRun open(Run run, Set<String> roles, String sealed) throws IOException;

  /** Prepares the continuation of a run that has begun. */
  LocalRun reopen(Run run, RunPlan plan, String isolation) throws IOException;

  /**
   * Stops the processes that belong only to one run. Blocks.
   *
   * @param isolation see {@link LocalRun#isolation}
   */
  void stopProcesses(String noteId, String isolation);
}
