// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import com.google.common.collect.MapMaker;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** An executor with one thread that records since when its present task runs. */
final class Scheduler extends ScheduledThreadPoolExecutor {

  private static final Set<Scheduler> ALL =
      Collections.newSetFromMap(new MapMaker().weakKeys().makeMap());

  private final String name;
  private volatile long beginNanos;
  private volatile boolean busy;

  Scheduler(String name) {
    super(1);
    this.name = name;
    ALL.add(this);
  }

  /** See {@link DaemonThreads#busyNanos}. */
  static Map<String, Long> busyNanos() {
    Map<String, Long> nanos = new TreeMap<>();
    for (Scheduler each : ALL) {
      // In this order, the end of a task cannot add the idle time after it.
      long now = System.nanoTime();
      if (each.busy) {
        nanos.merge(each.name, now - each.beginNanos, Math::max);
      }
    }
    return nanos;
  }

  @Override
  protected void beforeExecute(Thread thread, Runnable task) {
    beginNanos = System.nanoTime();
    busy = true;
  }

  @Override
  protected void afterExecute(Runnable task, Throwable failure) {
    busy = false;
  }
}
