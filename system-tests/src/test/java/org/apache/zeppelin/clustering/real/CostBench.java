// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.zeppelin.clustering.figures.Report;

/**
 * Measures the CPU time of all servers for each note that ten users complete: on a plain Zeppelin,
 * and on three servers with and without sticky sessions. The servers run without the C2 compiler,
 * so that they hardly compile after a minute.
 */
public final class CostBench extends Bench {

  private static final long WARM_UP_SECONDS = 60;
  private static final long SECONDS = 120;
  private static final String WITHOUT_C2 = "-XX:TieredStopAtLevel=1";

  /**
   * The shared note is short. Each user edits it only after 25 notes, so a long one would distort
   * the average.
   */
  private static final int SHARED_CHARS = 10;

  private static final String COST = "processor time of the servers for a note, plain vs ";
  private static final String RANDOM = "a random server for each page";
  private static final String STICKY = "sticky sessions";

  public CostBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  /** Starts the servers, measures, and stops the servers. */
  public void run() throws IOException, InterruptedException {
    for (int round = 0; round < rounds; round++) {
      double plain = millisPerNote(1, false);
      compare(plain, RANDOM, millisPerNote(SERVERS, false));
      compare(plain, STICKY, millisPerNote(SERVERS, true));
    }
    report.atLeastTimes(COST + RANDOM, 0.7);
    report.atLeastTimes(COST + STICKY, 0.7);
  }

  private void compare(double plain, String which, double cluster) {
    report.add(COST + which, "ms", plain, "three servers, " + which, cluster);
  }

  private double millisPerNote(int servers, boolean sticky)
      throws IOException, InterruptedException {
    try (RealCluster cluster = Team.up(dir, servers, WITHOUT_C2)) {
      Team team = new Team(cluster, servers, sticky, SHARED_CHARS);
      team.work(WARM_UP_SECONDS, 0);
      long before = cpuNanos(cluster, servers);
      Tally done = team.work(SECONDS, 0);
      long nanos = cpuNanos(cluster, servers) - before;
      return ServedNote.millis(nanos) / done.of("completed notes");
    }
  }
}
