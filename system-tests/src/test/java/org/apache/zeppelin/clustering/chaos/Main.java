// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Entry point of {@code dev/chaos.sh}: plays the faults of one seed against a new cluster. The exit
 * code is 0 if all guarantees held, 1 if one was violated, and 2 if the run failed.
 */
public final class Main {

  private static final boolean PROXIES = Boolean.getBoolean("chaos.proxies");

  private Main() {}

  public static void main(String[] arguments) {
    System.exit(end(arguments));
  }

  private static int end(String[] arguments) {
    Findings findings = new Findings();
    try {
      Options options = Options.of(arguments);
      List<Fault> schedule =
          Schedule.of(
              options.seed,
              options.servers,
              options.seconds * 1_000L,
              options.kinds,
              options.restSeconds * 1_000L);
      System.out.printf(
          "seed %d, %d servers, %d s of faults:%n", options.seed, options.servers, options.seconds);
      schedule.forEach(f -> System.out.println("  " + f));
      if (options.plan) {
        return 0;
      }
      Path dir = Path.of(System.getProperty("chaos.dir"));
      try (Network network =
          PROXIES ? proxies(options, dir) : Namespaces.make(options.servers, dir)) {
        Disks disks =
            PROXIES ? LockedFolders.in(dir) : new SmallDisks(options.notes, options.largeNotes);
        Stream.of(network.remark(), disks.remark())
            .filter(r -> !r.isEmpty())
            .forEach(findings::say);
        TestServers servers = new TestServers(dir, options, network);
        ExistingNotes notes = new ExistingNotes(options.notes, options.largeNotes);
        notes.write(servers.notebook());
        notes.writePermissions(dir.resolve("n1").resolve("conf"));
        try {
          servers.up(options.older, disks);
          new Trial(options, schedule, network, disks, servers, notes, findings).run();
        } finally {
          // An orderly shutdown of the whole cluster would only take longer.
          servers.killAll();
        }
      }
    } catch (IllegalArgumentException e) {
      System.err.println("dev/chaos.sh: " + e.getMessage());
      return 2;
    } catch (IOException e) {
      System.err.println("dev/chaos.sh: the run failed, so it has no result: " + e);
      e.printStackTrace();
      return 2;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 2;
    } catch (RuntimeException | LinkageError e) {
      // The JVM would exit with 1, which means that a guarantee was violated.
      e.printStackTrace();
      return 2;
    }
    return findings.clean() ? 0 : 1;
  }

  private static Network proxies(Options options, Path dir) throws IOException {
    return Proxies.make(options.servers, dir, TestServers.RAFT_PORT, options.seed);
  }
}
