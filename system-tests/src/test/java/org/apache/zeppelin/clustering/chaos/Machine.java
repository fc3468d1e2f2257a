// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Suspends the machine of one server: stops the server, the interpreter processes that it launched,
 * and the server's {@code System.nanoTime}. The wall clock continues, as on a machine that reads
 * its hardware clock when it wakes up.
 */
final class Machine {

  private static final long POLL_MILLIS = 1;

  private final TestServers servers;
  private final int server;
  private final List<Long> stopped = new ArrayList<>();
  private long since;

  Machine(TestServers servers, int server) {
    this.servers = servers;
    this.server = server;
  }

  /** Blocks until all these processes are stopped. */
  void suspend() throws IOException, InterruptedException {
    // Stop the server first, because it could launch more processes.
    stop(servers.pid(server));
    since = System.nanoTime();
    for (long pid : servers.processes().launchedBy(servers.id(server)).keySet()) {
      stop(pid);
    }
  }

  private void stop(long pid) throws InterruptedException {
    if (pid == 0) {
      // The server does not run. For kill(1), 0 is the process group of this tool.
      return;
    }
    stopped.add(pid);
    do {
      // Repeat the signal, because the end of another fault may have resumed the process.
      Shell.works("kill", "-STOP", String.valueOf(pid));
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    } while (Processes.runs(pid));
  }

  void resume() throws IOException, InterruptedException {
    sleep(servers.suspended(server), System.nanoTime() - since);
    for (long pid : stopped) {
      Shell.works("kill", "-CONT", String.valueOf(pid));
    }
  }

  /** Adds to the suspended time in the file, which the clock of the server subtracts. */
  static void sleep(Path file, long nanos) throws IOException {
    try (RandomAccessFile suspended = new RandomAccessFile(file.toFile(), "rw")) {
      long before = suspended.length() == 0 ? 0 : suspended.readLong();
      suspended.seek(0);
      suspended.writeLong(before + nanos);
    }
  }
}
