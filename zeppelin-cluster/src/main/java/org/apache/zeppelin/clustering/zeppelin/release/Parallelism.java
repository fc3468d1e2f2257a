// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.scheduler.RemoteScheduler;

/** How many jobs of one session this release of Zeppelin sends to a process at a time. */
@TouchesZeppelin("execute the code that was started")
public final class Parallelism {
  private Parallelism() {}

  /**
   * True if the next job is sent as soon as the last one runs. Zeppelin 0.10 gives its scheduler a
   * pool, and from 0.13 the scheduler creates one. In between, it has a single thread.
   */
  public static boolean overlapsJobs() {
    return Stream.of(RemoteScheduler.class.getConstructors())
            .anyMatch(each -> List.of(each.getParameterTypes()).contains(ExecutorService.class))
        || Stream.of(RemoteScheduler.class.getDeclaredMethods())
            .anyMatch(each -> ExecutorService.class.isAssignableFrom(each.getReturnType()));
  }
}
