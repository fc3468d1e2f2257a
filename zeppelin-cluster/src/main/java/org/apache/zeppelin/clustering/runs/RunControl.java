// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;

/** Calls from the execution of a paragraph to its run. Thread safe. */
public interface RunControl {
  /**
   * Commits the position of the run. Call this immediately before the paragraph is sent. Blocks.
   *
   * @param process null if the paragraph goes to no process
   * @param mark names the job for {@link LocalRun#recover}; null if the process takes no ids
   * @throws IOException if the paragraph must not be sent, with a message for the user
   */
  void sends(RunningProcess process, String mark) throws IOException;

  /**
   * The date at which the sent paragraph has started, as its note stores it. Only an owner of
   * release 0.2.0 has one, and saves no outcome.
   */
  Optional<String> formerStart();

  /** Adds the text to {@link Run#warning}, once. The next commit includes it. */
  void warn(String text);

  /** The log index of the last change of the run by this server. */
  long version();

  /** True if a user has cancelled the run, or it has exceeded its time limit. */
  boolean cancelled();

  /** True if the run must not wait any longer for a paragraph that its time limit has cancelled. */
  boolean givesUp();

  /** True if this server does not have the run any more. */
  boolean left();
}
