// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.Map;
import java.util.Optional;

/**
 * Stores why processes were lost, for the runs that failed with them. Keeps the last loss of each
 * group, for a limited number of groups. Thread-safe.
 */
final class LostProcesses {

  private final Map<String, Loss> byGroup;

  LostProcesses(int capacity) {
    this.byGroup = BoundedMap.fifo(capacity);
  }

  private static final class Loss {
    private final long epoch;
    private final String reason;

    private Loss(long epoch, String reason) {
      this.epoch = epoch;
      this.reason = reason;
    }
  }

  synchronized void add(String interpreterGroupId, long epoch, String reason) {
    byGroup.remove(interpreterGroupId);
    byGroup.put(interpreterGroupId, new Loss(epoch, reason));
  }

  /** Why the group's process of that epoch was lost; empty if it was not lost. */
  synchronized Optional<String> of(String interpreterGroupId, long epoch) {
    return Optional.ofNullable(byGroup.get(interpreterGroupId))
        .filter(loss -> loss.epoch == epoch)
        .map(loss -> loss.reason);
  }

  /** Why the group last lost a process; empty if it has lost none. */
  synchronized Optional<String> last(String interpreterGroupId) {
    return Optional.ofNullable(byGroup.get(interpreterGroupId)).map(loss -> loss.reason);
  }
}
