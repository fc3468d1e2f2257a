// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.Optional;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;

/**
 * Next step of a server that needs the process of an interpreter group, derived from the metadata.
 * The decision is a pure function, which tests use to simulate several servers.
 */
public enum ClaimDecision {
  /** There is no entry: claim the right to start the process. */
  CLAIM,
  /** The process runs and its manager is a member: verify the process and use it. */
  ATTACH,
  /** The process is being started or stopped: wait for the result. */
  WAIT,
  /** The session of the manager has ended, but the process may still run: become its manager. */
  ADOPT,
  /**
   * The manager is lost, and the process was being stopped or was started by an administrator.
   * Delete its entry and start again. A process that Zeppelin started is ended first.
   */
  RETIRE;

  /**
   * @param entry the group's entry from a linearizable read
   * @param sessionOpen true for the id of an open session
   */
  public static ClaimDecision of(Optional<Row<ProcessEntry>> entry, Predicate<String> sessionOpen) {
    if (entry.isEmpty()) {
      return CLAIM;
    }
    ProcessEntry process = entry.get().value();
    boolean managed = sessionOpen.test(process.getManagerSession());
    switch (process.getState()) {
      case RUNNING:
        if (managed) {
          return ATTACH;
        }
        return process.isExisting() ? RETIRE : ADOPT;
      case STOPPING:
        return managed ? WAIT : RETIRE;
      case STARTING:
      default:
        // The entry is tied to the claimant's session and is deleted when that session ends.
        return WAIT;
    }
  }
}
