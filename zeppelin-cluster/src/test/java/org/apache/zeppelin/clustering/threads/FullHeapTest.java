// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import static org.junit.Assert.assertEquals;

import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.Test;

/** Periodic tasks, such as heartbeats, go on after the heap was full. Uses a JVM of its own. */
public class FullHeapTest {

  private static final int SCHEDULERS = 4;

  private static Object[] leak;
  private static volatile CountDownLatch[] runs = latches();

  @Test
  public void schedulersOutliveAShortage() throws Exception {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx24m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                FullHeapTest.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertEquals(0, jvm.waitFor());
  }

  /** Exits with 0 if all tasks run after the shortage. */
  public static void main(String[] arguments) throws InterruptedException {
    for (int i = 0; i < SCHEDULERS; i++) {
      int own = i;
      DaemonThreads.repeat(
          DaemonThreads.scheduler("test"),
          () -> runs[own].countDown(),
          0,
          1,
          TimeUnit.MILLISECONDS);
    }
    awaitAll();
    int bytes = 1 << 16;
    for (int failures = 0; failures < 60; ) {
      try {
        leak = new Object[] {leak, bytes > 0 ? new byte[bytes] : null};
      } catch (OutOfMemoryError e) {
        bytes >>= 4;
        failures++;
      }
    }
    leak = null;
    runs = latches();
    awaitAll();
  }

  private static void awaitAll() throws InterruptedException {
    for (CountDownLatch run : runs) {
      if (!run.await(10, TimeUnit.SECONDS)) {
        throw new IllegalStateException("A task does not run");
      }
    }
  }

  private static CountDownLatch[] latches() {
    CountDownLatch[] all = new CountDownLatch[SCHEDULERS];
    for (int i = 0; i < SCHEDULERS; i++) {
      all[i] = new CountDownLatch(1);
    }
    return all;
  }
}
