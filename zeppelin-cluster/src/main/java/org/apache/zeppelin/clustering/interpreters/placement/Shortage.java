// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

/** What a server lacks for a start, and what the end of another process there would give it. */
public enum Shortage {
  /** The server has reached its limit of processes. */
  PROCESSES,
  /** The server is over its threshold of memory. */
  MEMORY,
  /** The user has reached a limit of processes. */
  USER_PROCESSES,
  /** The user has reached the budget of memory. */
  USER_MEMORY;

  /** True if only the end of a process of the same user helps. */
  public boolean isOfUser() {
    return this == USER_PROCESSES || this == USER_MEMORY;
  }

  public boolean isOfMemory() {
    return this == MEMORY || this == USER_MEMORY;
  }
}
