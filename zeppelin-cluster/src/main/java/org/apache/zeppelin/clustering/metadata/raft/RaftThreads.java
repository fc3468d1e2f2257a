// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.lang.reflect.Field;
import java.util.Collections;
import java.util.List;
import org.apache.ratis.util.TimeoutTimer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the threads that all Ratis servers and clients of a JVM share. Ratis has no options for
 * them.
 */
final class RaftThreads {

  private static final Logger LOG = LoggerFactory.getLogger(RaftThreads.class);

  /** Only the Netty in Ratis reads this. Its default is two threads for each core. */
  private static final String EVENT_LOOPS = "org.apache.ratis.thirdparty.io.netty.eventLoopThreads";

  private RaftThreads() {}

  /** Call this before the first connection. */
  static void limit() {
    System.getProperties().putIfAbsent(EVENT_LOOPS, "2");
    // Ratis spreads the timeouts of requests over eight timers, and starts each at its first use.
    try {
      Field field = TimeoutTimer.class.getDeclaredField("timers");
      field.setAccessible(true);
      List<?> timers = (List<?>) field.get(TimeoutTimer.getInstance());
      field.set(TimeoutTimer.getInstance(), Collections.nCopies(timers.size(), timers.get(0)));
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.debug("Timer threads of Ratis not limited", e);
    }
  }
}
