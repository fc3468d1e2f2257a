// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zeppelin.clustering.hooks.Startup;
import org.junit.Test;

/** The exit for a restart, in a JVM that has no free memory or cannot finish its last work. */
public class ExitWithFullHeapTest {

  private static final AtomicReference<Object[]> LEAK = new AtomicReference<>();

  @Test
  public void aServerWithoutMemoryForItsLogStillSaysWhyItExits() throws Exception {
    String output = exitOf("full");
    assertTrue(output, output.contains("Zeppelin exits, and must be started again: its heap"));
  }

  @Test(timeout = 60_000)
  public void aServerExitsAlthoughItsLastWorkDoesNotEnd() throws Exception {
    String output = exitOf("free");
    assertTrue(output, output.contains("must be started again: its metadata has failed"));
  }

  private static String exitOf(String heap) throws Exception {
    Process server =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                ExitWithFullHeapTest.class.getName(),
                heap)
            .redirectErrorStream(true)
            .start();
    String output = new String(server.getInputStream().readAllBytes(), UTF_8);
    assertEquals(output, 75, server.waitFor());
    return output;
  }

  /** The server of the test. */
  public static void main(String[] args) throws ReflectiveOperationException {
    String why = "its metadata has failed";
    Runnable endless = new Semaphore(0)::acquireUninterruptibly;
    // A server has loaded these classes long before, and has a shutdown hook.
    Class.forName(Startup.class.getName());
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {}));
    for (int bytes = args[0].equals("full") ? 1 << 20 : 0; bytes > 0; ) {
      try {
        LEAK.set(new Object[] {LEAK.get(), new byte[bytes]});
      } catch (OutOfMemoryError e) {
        bytes /= 2;
      }
    }
    Startup.exitForRestart(why, endless, 100);
  }
}
