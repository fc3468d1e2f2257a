// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.io.IOException;

/** For servers that {@code dev/cluster.sh} does not start: takes turns with its starts. */
final class Turns {
  interface Step {
    void run() throws IOException, InterruptedException;
  }

  private Turns() {}

  /** The step must not start a server with the script, which would wait for this turn. */
  static void inTurn(Step step) throws IOException, InterruptedException {
    String turns = System.getProperty("cluster.turns", "");
    if (turns.isEmpty()) {
      step.run();
      return;
    }
    Process lock = new ProcessBuilder("flock", turns, "sh", "-c", "echo && cat").start();
    try {
      assertEquals('\n', lock.getInputStream().read());
      step.run();
    } finally {
      lock.getOutputStream().close();
      lock.waitFor();
    }
  }
}
