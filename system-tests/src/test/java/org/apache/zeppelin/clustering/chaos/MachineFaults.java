// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Makes the faults of {@code dev/machine.sh}, which can overlap on one machine. Thread-safe. */
final class MachineFaults {

  private static final int FIRST_DELAY_MILLIS = 20;
  private static final int MORE_DELAY_MILLIS = 280;

  /** Ends long after any fault. */
  private static final long HANG_MILLIS = 3_600_000;

  private static final int BOOT_SECONDS = 120;

  private final TestServers servers;
  private final Network network;
  private final Set<Integer> off = new HashSet<>();

  /** The machine of each present fault of fsync. */
  private final Map<Fault, Integer> delayed = new HashMap<>();

  MachineFaults(TestServers servers, Network network) {
    this.servers = servers;
    this.network = network;
  }

  /** Returns why fsync cannot be delayed; empty if it can. */
  String fsyncObstacle() {
    return Files.exists(servers.machine(1).resolve("faults/fsync.so"))
        ? ""
        : "the library that delays fsync was not compiled: install gcc and libc6-dev";
  }

  /** Also closes the browsers of the server, as the script in a page does after a silence. */
  void unplug(int server) throws IOException, InterruptedException {
    servers.command("unplug", server);
    closeBrowsers(server);
  }

  void plug(int server) throws IOException, InterruptedException {
    servers.command("plug", server);
  }

  synchronized void powerOff(int server) throws IOException, InterruptedException {
    network.losesPower(server);
    off.add(server);
    servers.command("power-off", server);
    // Another process can get this pid, which would look like the end of the boot.
    Files.deleteIfExists(servers.dir().resolve("n" + server + "/pid"));
    closeBrowsers(server);
  }

  private void closeBrowsers(int server) {
    servers.browsers().stream().filter(each -> each.server() == server).forEach(Browser::close);
  }

  /** Waits until the server's JVM exists, and applies the present faults to its machine. */
  void awaitBoot(int server) throws IOException, InterruptedException {
    if (!Health.await(BOOT_SECONDS, () -> servers.pid(server) != 0)) {
      throw new IOException("machine " + server + " did not boot in " + BOOT_SECONDS + " s");
    }
    network.booted(server);
    synchronized (this) {
      off.remove(server);
      applyDelay(server);
    }
  }

  synchronized void delayFsync(Fault fault, int server) throws IOException, InterruptedException {
    delayed.put(fault, server);
    applyDelay(server);
  }

  synchronized void releaseFsync(Fault fault) throws IOException, InterruptedException {
    applyDelay(delayed.remove(fault));
  }

  private void applyDelay(int server) throws IOException, InterruptedException {
    long millis =
        delayed.entrySet().stream()
            .filter(each -> each.getValue() == server)
            .mapToLong(each -> delayMillis(each.getKey()))
            .max()
            .orElse(0);
    if (!off.contains(server)) {
      servers.command("fsync", server, String.valueOf(millis));
    }
  }

  private static long delayMillis(Fault fault) {
    return fault.kind == Fault.Kind.HANG_FSYNC
        ? HANG_MILLIS
        : FIRST_DELAY_MILLIS + fault.choice % MORE_DELAY_MILLIS;
  }
}
