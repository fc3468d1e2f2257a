// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.health;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * Ends a server whose heap is full or whose web port is dead for a minute. It counts checks instead
 * of reading a clock, so a pause of the JVM fails one check at most. Start and close it once.
 *
 * <p>It has a plain thread, because a full heap ends the thread of an executor.
 *
 * <p>A web port whose threads are all busy ends no server, because long runs or a hanging directory
 * server cause that on all servers at once.
 */
public final class Watchdog implements AutoCloseable {

  static final int FAILED_CHECKS = 6;

  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int ROOM_BYTES = 1 << 20;

  private static final String HEAP_FULL =
      "its heap has been full for a minute. Raise -Xmx in ZEPPELIN_MEM";
  private static final String PORT_DEAD =
      "its web port has not answered for a minute. Search the log for an earlier error, such as"
          + " OutOfMemoryError";

  private final Check webPort;
  private final Consumer<String> exit;

  /** Tests the heap, and leaves room for the last line of the log. */
  @SuppressWarnings("UnusedVariable") // It only occupies memory.
  private volatile byte[] room;

  private int failed;
  private volatile Thread thread;

  /** Returns true if it has found the failure. */
  public interface Check {
    boolean fails() throws InterruptedException;
  }

  /**
   * @param exit ends the JVM; gets the reason
   */
  public Watchdog(Check webPort, Consumer<String> exit) {
    this.webPort = webPort;
    this.exit = exit;
  }

  public void start() {
    thread = DaemonThreads.start("cluster-watchdog", this::watch);
  }

  private void watch() {
    try {
      while (true) {
        long begin = System.nanoTime();
        check();
        Thread.sleep(Math.max(0, PERIOD_NANOS - (System.nanoTime() - begin)) / 1_000_000);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  void check() throws InterruptedException {
    String reason;
    try {
      room = new byte[ROOM_BYTES];
      reason = webPort.fails() ? PORT_DEAD : null;
    } catch (OutOfMemoryError e) {
      reason = HEAP_FULL;
    }
    failed = reason == null ? 0 : failed + 1;
    if (failed >= FAILED_CHECKS) {
      room = null;
      exit.accept(reason);
    }
  }

  @Override
  public void close() {
    if (thread != null) {
      thread.interrupt();
    }
  }
}
