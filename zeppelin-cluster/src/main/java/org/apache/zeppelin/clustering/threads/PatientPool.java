// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The JDK's pool, except that a task waits while the JVM cannot create a thread. The JDK would drop
 * it and throw an error, which can end a thread of Ratis. Thread-safe.
 */
final class PatientPool extends ThreadPoolExecutor {

  private static final int KEEP_SECONDS = 60;
  private static final int RETRY_MILLIS = 250;
  private static final ScheduledExecutorService RETRIES = DaemonThreads.scheduler("cluster-pools");

  PatientPool(int core, int max, BlockingQueue<Runnable> queue, ThreadFactory factory) {
    super(core, max, KEEP_SECONDS, TimeUnit.SECONDS, queue, factory);
    allowCoreThreadTimeOut(true);
  }

  @Override
  public void execute(Runnable task) {
    // The queue comes first, so that a task for a new thread overtakes none that waits.
    if (isShutdown() || !getQueue().offer(task) || (isShutdown() && remove(task))) {
      retrying(() -> super.execute(task));
    } else {
      retrying(this::provideThread);
    }
  }

  private void provideThread() {
    if (!getQueue().isEmpty()) {
      prestartCoreThread();
    }
  }

  private static void retrying(Runnable start) {
    try {
      start.run();
    } catch (OutOfMemoryError noThread) {
      DaemonThreads.offer(RETRIES, () -> retrying(start), RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }
}
