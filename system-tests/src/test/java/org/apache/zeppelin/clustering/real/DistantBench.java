// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.Samples;
import org.apache.zeppelin.clustering.fixtures.TestFiles;

/**
 * Measures short paragraphs whose interpreter process runs on another machine. Server 2 calls the
 * process over TLS, server 3 in clear.
 *
 * <p>Each server has its own IP address, so the module treats them as separate machines.
 */
public final class DistantBench extends Bench {

  private static final int OVER_TLS = 2;
  private static final int IN_CLEAR = 3;
  private static final int RUNS = 50;
  private static final int BURST = 32;
  private static final String CLEAR = "in clear";
  private static final String SETTING = "sample";

  public DistantBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  /** Starts the servers, measures, and stops the servers. */
  public void run() throws Exception {
    Path secret = TestFiles.writePrivate(dir.resolve("secret"), "AnExampleOfASecret0123456789");
    try (RealCluster cluster =
        Launcher.USUAL.up(
            dir.resolve("cluster"),
            3,
            RealCluster.USUAL_JVMS,
            "--fresh",
            "--hosts",
            "127.0.0.1,127.0.0.2,127.0.0.3",
            "--set",
            "zeppelin.server.addr=0.0.0.0",
            "--set",
            Settings.SECRET_FILE.key() + "=" + secret,
            "--set",
            "1:zeppelin.cluster.labels=there",
            "--set",
            IN_CLEAR + ":zeppelin.cluster.interpreter.tls=off")) {
      cluster.changeSetting(1, SETTING, StartBench::elsewhere);
      Notes overTls = new Notes(cluster, OVER_TLS);
      Notes inClear = new Notes(cluster, IN_CLEAR);
      // The first round is for warm-up and is not reported.
      for (int round = 0; round <= rounds; round++) {
        double clearRun = inClear.one();
        double run = overTls.one();
        double clearBurst = inClear.burst();
        double burst = overTls.burst();
        if (round > 0) {
          report.add("a short paragraph, process on another machine", "ms", run, CLEAR, clearRun);
          report.add(BURST + " short paragraphs at once", "ms", burst, CLEAR, clearBurst);
        }
      }
    }
    report.atMostTimes("a short paragraph, process on another machine", 1.15);
  }

  /** Note on one server. The methods return run times in milliseconds. */
  private static final class Notes {
    private final RealCluster cluster;
    private final int server;
    private final String note;
    private final List<String> paragraphs;

    Notes(RealCluster cluster, int server) throws IOException, InterruptedException {
      this.cluster = cluster;
      this.server = server;
      this.note =
          cluster.note(
              server,
              "distant-" + server,
              Collections.nCopies(BURST, "%sample echo hello").toArray(new String[0]));
      this.paragraphs = cluster.paragraphIds(server, note);
    }

    double one() throws IOException, InterruptedException {
      long[] nanos = new long[RUNS];
      for (int i = 0; i < RUNS; i++) {
        long begin = System.nanoTime();
        cluster.run(server, note, paragraphs.get(0)).success();
        nanos[i] = System.nanoTime() - begin;
      }
      return new Samples(nanos).median();
    }

    double burst() throws Exception {
      ExecutorService users = Executors.newFixedThreadPool(BURST);
      try {
        long begin = System.nanoTime();
        List<Future<String>> runs = new ArrayList<>();
        for (String paragraph : paragraphs) {
          runs.add(users.submit(() -> cluster.run(server, note, paragraph).success()));
        }
        for (Future<String> run : runs) {
          run.get();
        }
        return ServedNote.millis(System.nanoTime() - begin);
      } finally {
        users.shutdown();
      }
    }
  }
}
