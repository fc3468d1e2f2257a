// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.hooks.Startup;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** The exit for a restart, in a JVM that lacks memory or threads, or has a locked console. */
public class ExitWithFullHeapTest {

  private static final AtomicReference<Object[]> LEAK = new AtomicReference<>();

  @Test
  public void aServerWithoutMemoryForItsLogStillSaysWhyItExits() throws Exception {
    String output = exitOf("full");
    assertTrue(output, output.contains("Zeppelin exits, and must be started again: its heap"));
  }

  @Category(Slow.class)
  @Test(timeout = 60_000)
  public void aServerExitsAlthoughItsConsoleIsLocked() throws Exception {
    String output = exitOf("locked");
    assertTrue(output, output.contains("Zeppelin exits, and must be started again: it hangs"));
  }

  @Category(Slow.class)
  @Test
  public void aServerWithoutThreadsSaysWhyItExitsAndSaves() throws Exception {
    String output = exitOf("no threads");
    assertTrue(output, output.contains("its metadata has failed") && output.contains("saved"));
  }

  @Test
  public void aSecondExitLetsTheFirstOneSave() throws Exception {
    String output = exitOf("twice");
    assertTrue(output, output.contains("saved"));
  }

  private static String exitOf(String trouble) throws Exception {
    Process server =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-Xss512m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                ExitWithFullHeapTest.class.getName(),
                trouble)
            .redirectErrorStream(true)
            .start();
    String output = new String(server.getInputStream().readAllBytes(), UTF_8);
    assertEquals(output, 75, server.waitFor());
    return output;
  }

  /** The server of the test. */
  public static void main(String[] args) throws Exception {
    String why = "its metadata has failed";
    Runnable needsMemory = () -> LEAK.set(new Object[] {LEAK.get(), new byte[1 << 20]});
    // A server has loaded these classes long before, and has a shutdown hook.
    Class.forName(Startup.class.getName());
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {}));
    if (args[0].equals("no threads")) {
      leaveNoRoomForAStack();
      Startup.exitForRestart(why, () -> System.out.println("saved"));
    }
    if (args[0].equals("twice")) {
      Thread second = new Thread(() -> Startup.exitForRestart(why, () -> {}));
      Startup.exitForRestart(
          why,
          () -> {
            second.start();
            while (second.getState() == Thread.State.RUNNABLE) {
              Thread.onSpinWait();
            }
            System.out.println("saved");
          });
    }
    if (args[0].equals("locked")) {
      System.setErr(
          new PrintStream(OutputStream.nullOutputStream(), false, UTF_8) {
            @Override
            public void println(String line) {
              new Semaphore(0).acquireUninterruptibly();
            }
          });
      Startup.exitForRestart(why, needsMemory);
    }
    for (int bytes = 1 << 20; bytes > 0; ) {
      try {
        LEAK.set(new Object[] {LEAK.get(), new byte[bytes]});
      } catch (OutOfMemoryError e) {
        bytes /= 2;
      }
    }
    Startup.exitForRestart(why, needsMemory);
  }

  /** A limit of processes would not apply to root. */
  private static void leaveNoRoomForAStack() throws Exception {
    String used = "$(grep VmSize /proc/$PPID/status | tr -cd 0-9)";
    String limit = "prlimit --pid $PPID --as=$(((" + used + " + 400000) * 1024))";
    assertEquals(0, new ProcessBuilder("sh", "-c", limit).inheritIO().start().waitFor());
    assertThrows(OutOfMemoryError.class, () -> new Thread(() -> {}).start());
  }
}
