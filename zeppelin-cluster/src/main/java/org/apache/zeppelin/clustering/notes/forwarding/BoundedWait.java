// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;

/**
 * Limits how many calls from other servers wait for their work to complete. Each waiting call
 * occupies a connection of this server. Any thread may call.
 */
final class BoundedWait {

  private final Semaphore places;
  private final long waitMillis;

  /**
   * @param maxCalls how many calls can wait at the same time; further calls do not wait
   * @param waitMillis longest wait of one call
   */
  BoundedWait(int maxCalls, long waitMillis) {
    this.places = new Semaphore(maxCalls);
    this.waitMillis = waitMillis;
  }

  /**
   * @return false if the work is still in progress
   * @throws ExecutionException if the work failed
   */
  boolean ended(Future<?> work) throws ExecutionException, InterruptedException {
    boolean waits = places.tryAcquire();
    try {
      work.get(waits ? waitMillis : 0, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } finally {
      if (waits) {
        places.release();
      }
    }
  }

  /**
   * The limit for one kind of call: messages of browsers, or REST calls. Each may occupy an eighth
   * of the connections. One server uses at most half of them, so half of its own stay free.
   */
  static BoundedWait of(Config settings) {
    return new BoundedWait(
        Math.max(1, settings.get(Settings.RPC_THREADS_MAX) / 8), settings.get(Fixed.HANDLING_MS));
  }
}
