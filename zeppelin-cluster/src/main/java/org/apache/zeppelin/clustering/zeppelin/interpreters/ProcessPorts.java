// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.zeppelin.clustering.probe.PortRange;

/**
 * Lets the interpreter processes of this machine take the ports of their range in turn. A process
 * chooses the lowest free port, and binds it later. Two that start together would choose the same
 * one, and a new process would answer at the address of one that has just ended. Thread-safe.
 */
public final class ProcessPorts {

  private final String local;

  /** Random, so that the addresses also differ after a boot. */
  private long turn = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);

  /**
   * @param local the range for the processes on this machine
   */
  public ProcessPorts(String local) {
    this.local = local;
  }

  /** Returns the part of the range in which the process with this environment looks for a port. */
  public synchronized String next(String configured, Map<String, String> environment) {
    if (!LauncherPlace.isThisHost(environment)) {
      return configured;
    }
    Optional<PortRange> range = PortRange.of(local);
    if (range.isPresent()) {
      int size = range.get().last() - range.get().first() + 1;
      for (int tried = 0; tried < size; tried++) {
        int port = range.get().first() + Math.floorMod(turn++, size);
        if (isFree(port)) {
          return port + ":" + range.get().last();
        }
      }
    }
    return local;
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port)) {
      return socket.isBound();
    } catch (IOException used) {
      return false;
    }
  }
}
