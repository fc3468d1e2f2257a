// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.interpreters.placement.Shortage;

/** Limits the memory of users, and stops other processes for a start. Methods block. */
public interface Room {

  /** Why the user may not have this process in addition; empty if the budget allows it. */
  default Optional<String> overBudget(GroupRequest request) {
    return Optional.empty();
  }

  /**
   * Begins to stop a process that is in the way of the start, if there is one that may be stopped.
   *
   * @param shortages by server
   * @return true if such a process is about to end
   */
  boolean make(GroupRequest request, Map<String, Shortage> shortages);
}
