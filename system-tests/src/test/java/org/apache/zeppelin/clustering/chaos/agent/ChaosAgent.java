// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos.agent;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.ForJava11;

/**
 * A second {@code -javaagent} for servers under test, which is never shipped. It gives access to
 * the metadata of the server, writes its changes to a file, and can stop the clock like that of a
 * suspended machine.
 *
 * <p>The argument is {@code port,changes,suspended}: a port and two files. The agent listens on the
 * address in ZEPPELIN_LOCAL_IP.
 */
@ForJava11
public final class ChaosAgent {

  /** Begins the keys that the clients of the agent write. No table declares them. */
  public static final String KEY_PREFIX = "lock/chaos-";

  private static final String MODULE = "org.apache.zeppelin.clustering.metadata.Metadata";
  private static final long POLL_MILLIS = 20;

  private ChaosAgent() {}

  public static void premain(String argument, Instrumentation instrumentation)
      throws IOException, UnmodifiableClassException {
    String[] parts = argument.split(",");
    NanoTimeCalls.redirect(instrumentation, Path.of(parts[2]));
    background("chaos-agent", () -> begin(parts));
  }

  /**
   * Waits for the module, because its own agent may add it to the class path after this agent has
   * started.
   */
  private static void begin(String[] parts) {
    try {
      while (!there()) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
      // Not used earlier, because the JVM never retries a class that it could not link.
      Opening.open(parts);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean there() {
    try {
      return Class.forName(MODULE, false, ClassLoader.getSystemClassLoader()) != null;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  static void background(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    thread.start();
  }
}
