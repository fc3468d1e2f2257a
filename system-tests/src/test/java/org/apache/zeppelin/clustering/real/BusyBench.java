// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.zeppelin.clustering.figures.Report;

/**
 * Counts the notes that twelve users complete without pauses, on freshly started servers: on one
 * plain Zeppelin, and on three servers with a random one for each page.
 */
public final class BusyBench {

  private static final int SERVERS = 3;
  private static final int PEOPLE = 12;

  /** As in {@link CostBench}. */
  private static final int SHARED_CHARS = 10;

  private static final String PLAIN = "a plain Zeppelin";

  private final Path dir;
  private final int seconds;
  private final Report report;

  /**
   * @param seconds how long the users begin notes
   */
  public BusyBench(Path dir, int seconds, Report report) {
    this.dir = dir;
    this.seconds = seconds;
    this.report = report;
  }

  /** Starts the servers, measures, and stops the servers. */
  public void run() throws IOException, InterruptedException {
    Tally plain = work(1);
    Tally cluster = work(SERVERS);
    String notes = "completed notes in " + seconds + " s";
    report.add(notes, "", cluster.of("completed notes"), PLAIN, plain.of("completed notes"));
    report.atLeastTimes(notes, 0.7);
    report.add("failures", "", cluster.of("failures"), PLAIN, plain.of("failures"));
  }

  private Tally work(int servers) throws IOException, InterruptedException {
    try (RealCluster cluster = Team.up(dir, servers, "")) {
      return new Team(cluster, servers, false, SHARED_CHARS).work(PEOPLE, seconds, 0);
    }
  }
}
