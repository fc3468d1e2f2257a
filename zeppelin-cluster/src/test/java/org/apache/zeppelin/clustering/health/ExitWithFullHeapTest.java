// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zeppelin.clustering.hooks.Startup;
import org.junit.Test;

/** The exit for a restart, in a JVM that has no free memory. */
public class ExitWithFullHeapTest {

  private static final AtomicReference<Object[]> LEAK = new AtomicReference<>();

  @Test
  public void aServerWithoutMemoryForItsLogStillSaysWhyItExits() throws Exception {
    Process server =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                ExitWithFullHeapTest.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(server.getInputStream().readAllBytes(), UTF_8);
    assertEquals(output, 75, server.waitFor());
    assertTrue(output, output.contains("Zeppelin exits, and must be started again: its heap"));
  }

  /** The server of the test. */
  public static void main(String[] args) throws ReflectiveOperationException {
    String why = "its metadata has failed";
    Runnable needsMemory = () -> LEAK.set(new Object[] {LEAK.get(), new byte[1 << 20]});
    // A server has loaded these classes long before, and has a shutdown hook.
    Class.forName(Startup.class.getName());
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {}));
    for (int bytes = 1 << 20; bytes > 0; ) {
      try {
        LEAK.set(new Object[] {LEAK.get(), new byte[bytes]});
      } catch (OutOfMemoryError e) {
        bytes /= 2;
      }
    }
    Startup.exitForRestart(why, needsMemory);
  }
}
