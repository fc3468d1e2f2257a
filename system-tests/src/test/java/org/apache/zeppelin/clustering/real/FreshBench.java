// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.Samples;

/**
 * Measures a first start, the restart of one server, and the edits in its first minute. The servers
 * run on machines, because only there Zeppelin's scripts start them, with the options that ship.
 */
public final class FreshBench extends Bench {

  private static final String START = "first start, until all servers are ready";
  private static final String RESTART = "restart of one server, until it is ready";
  private static final String CPU = "restart of one server, processor time";
  private static final String EDIT = "edit by REST in the first minute of that server";
  private static final long EDIT_PAUSE_MILLIS = 100;

  public FreshBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  /** Each round starts and stops a plain Zeppelin, and then three servers. */
  public void run() throws Exception {
    for (int round = 0; round < rounds; round++) {
      Map<String, Double> plain = measure("plain", 1);
      Map<String, Double> cluster = measure("cluster", SERVERS);
      for (String name : List.of(START, RESTART, CPU, EDIT)) {
        report.add(name, "ms", cluster.get(name), PLAIN, plain.get(name));
      }
    }
    report.atMostTimes(EDIT, 3);
  }

  private Map<String, Double> measure(String name, int servers) throws Exception {
    long begin = System.nanoTime();
    try (RealCluster zeppelin =
        BenchServers.up(dir.resolve(name), servers, "", List.of("--fresh", "--machines"))) {
      double start = ServedNote.millis(System.nanoTime() - begin);
      if (servers > 1) {
        // In a rolling restart, the other servers have served users before.
        editFor(10, zeppelin, servers);
      }
      zeppelin.script("stop", String.valueOf(servers));
      TimedStart restart = TimedStart.of(zeppelin, servers);
      System.err.printf(
          "%s: start %.0f ms, restart %.0f ms, processor %.0f ms%n",
          name, start, restart.millis, restart.cpuMillis);
      double edit = editFor(60, zeppelin, servers);
      System.err.printf("%s: an edit %.1f ms%n", name, edit);
      return Map.of(START, start, RESTART, restart.millis, CPU, restart.cpuMillis, EDIT, edit);
    }
  }

  /** Returns the median in milliseconds. The server owns the note. */
  private static double editFor(int seconds, RealCluster zeppelin, int server) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    RealCluster admin = BenchServers.administrator(zeppelin, server);
    String note = admin.note(server, "fresh-" + end);
    String path = "/notebook/" + note + "/paragraph/" + admin.paragraph(server, note, "");
    String text = ManyNotes.texts(0).get(0);
    LongStream.Builder nanos = LongStream.builder();
    do {
      long begin = System.nanoTime();
      admin.put(server, path, Map.of("text", text + " " + begin));
      nanos.add(System.nanoTime() - begin);
      TimeUnit.MILLISECONDS.sleep(EDIT_PAUSE_MILLIS);
    } while (end - System.nanoTime() > 0);
    return new Samples(nanos.build().toArray()).median();
  }
}
