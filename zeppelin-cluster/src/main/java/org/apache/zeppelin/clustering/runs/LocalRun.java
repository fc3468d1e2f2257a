// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

import java.io.IOException;
import java.util.Map;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;

/** One run in this server's Zeppelin. Called by one thread; calls may block. */
public interface LocalRun {

  /**
   * The plan of a run that starts on this server.
   *
   * @throws IOException if the note sets an invalid limit, with a message for the user
   */
  RunPlan plan() throws IOException;

  /** Names the processes that belong only to this run; empty if it uses the usual ones. */
  String isolation();

  /**
   * See {@link Run#parameterWarning}.
   *
   * @param succeeded true if all paragraphs have run, and have therefore created their forms
   */
  default String parameterWarning(boolean succeeded) {
    return "";
  }

  /** See {@link Run#parameters}; none if this server cannot read them. */
  default Map<String, String> parameters() {
    return Map.of();
  }

  /** The parameters as the request has given them, with passwords; none if they are unreadable. */
  default Map<String, Object> givenParameters() {
    return Map.of();
  }

  /** Shows the note as running. */
  void begin() throws IOException;

  /** True if this server has lost the note. Any thread may call. */
  boolean lost();

  /** Runs the paragraph. Returns at its end, or when the run has left or gives up. */
  Step execute(String paragraphId, RunDriver control);

  /**
   * Like {@link #execute}, for the paragraph that a previous driver may have sent.
   *
   * @param mark as given to {@link RunDriver#sends}
   */
  Step recover(String paragraphId, String mark, RunDriver control);

  /** Shows an error as the result of the paragraph. */
  void report(String paragraphId, String error);

  /** Lets the saved note show the outcome of the run, before that is committed. */
  void conclude(Run ended, RunDriver control);

  /** Stops the processes that belong only to this run. */
  void stopProcesses();

  /**
   * Shows the note as not running, if the run has ended.
   *
   * @param ended false if another server may continue the run
   */
  void end(boolean ended);
}
