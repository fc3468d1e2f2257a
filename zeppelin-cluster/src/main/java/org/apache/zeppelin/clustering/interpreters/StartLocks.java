// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;

/**
 * Allows one start of a group's process at a time on this server. Processes register only under the
 * name of their group, so two that start at once could be confused. Thread-safe.
 */
final class StartLocks {

  /** Makes the other start end. Called repeatedly. */
  interface EndOther {
    void run() throws IOException, StaleException;
  }

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Set<String> underWay = ConcurrentHashMap.newKeySet();

  /**
   * Waits until no other start of the group is in progress, and marks this one as in progress.
   *
   * @param endOther called repeatedly during the wait; an exception ends the wait
   * @throws IOException when the calling thread is interrupted
   */
  void begin(String interpreterGroupId, EndOther endOther) throws IOException, StaleException {
    while (!underWay.add(interpreterGroupId)) {
      endOther.run();
      LockSupport.parkNanos(PAUSE_NANOS);
      if (Thread.interrupted()) {
        Thread.currentThread().interrupt();
        throw new IOException(
            "The start of interpreter group "
                + interpreterGroupId
                + " was cancelled: this server is stopping");
      }
    }
  }

  void end(String interpreterGroupId) {
    underWay.remove(interpreterGroupId);
  }

  boolean isUnderWay(String interpreterGroupId) {
    return underWay.contains(interpreterGroupId);
  }
}
