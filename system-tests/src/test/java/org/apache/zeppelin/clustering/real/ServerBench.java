// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.figures.Report;

/**
 * Measures the start time, CPU time, live objects and threads of idle Zeppelin servers: one of a
 * cluster of three, and one that has the module without its setting. Compares each with a plain
 * Zeppelin.
 */
public final class ServerBench extends Bench {

  private static final double BYTES_PER_MEGABYTE = 1 << 20;
  private static final long POLL_MILLIS = 10;
  private static final long SETTLING_SECONDS = 10;
  private static final String ONE_OF_THREE = "one of three servers: ";
  private static final String NOT_SET = "the module without its setting: ";
  private static final String START = "start, until /api/version answers";
  private static final String CPU = "start, processor time";
  private static final String HEAP = "live objects of an idle server";
  private static final String THREADS = "Java threads";

  public ServerBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  /** Starts the servers, measures, and stops the servers. */
  public void run() throws Exception {
    Map<String, String> agent =
        Map.of("ZEPPELIN_JAVA_OPTS", "-javaagent:" + System.getProperty("cluster.jar"));
    try (RealCluster plain =
            Launcher.USUAL.up(
                dir.resolve("plain"), 1, RealCluster.USUAL_JVMS, "--fresh", "--plain");
        RealCluster notSet = Launcher.USUAL.up(dir.resolve("few"), 1, agent, "--fresh", "--plain");
        RealCluster cluster =
            Launcher.USUAL.up(dir.resolve("cluster"), SERVERS, RealCluster.USUAL_JVMS, "--fresh")) {
      startAnew(plain, 1);
      startAnew(notSet, 1);
      startAnew(cluster, SERVERS);
      cluster.awaitOnline(SERVERS);
      System.err.println("Warm-up finished: one restart of each kind of server");
      for (int round = 0; round < rounds; round++) {
        Idle alone = new Idle(plain, 1);
        add(NOT_SET, new Idle(notSet, 1), alone);
        add(ONE_OF_THREE, new Idle(cluster, SERVERS), alone);
      }
    }
    report.atMostMore(ONE_OF_THREE + START, TimeUnit.SECONDS.toMillis(2));
    report.atMostMore(ONE_OF_THREE + HEAP, 100);
    report.atMostMore(NOT_SET + THREADS, 0);
  }

  private void add(String which, Idle it, Idle alone) {
    report.add(which + START, "ms", it.startMillis, PLAIN, alone.startMillis);
    report.add(which + CPU, "ms", it.startCpuMillis, PLAIN, alone.startCpuMillis);
    report.add(which + HEAP, "MB", it.liveMegabytes, PLAIN, alone.liveMegabytes);
    report.add(which + THREADS, "", it.threads, PLAIN, alone.threads);
  }

  /** The figures of a server that was restarted and is not used. */
  private static final class Idle {
    final double startMillis;
    final double startCpuMillis;
    final double liveMegabytes;
    final double threads;

    Idle(RealCluster cluster, int server) throws Exception {
      Start start = startAnew(cluster, server);
      startMillis = start.millis;
      startCpuMillis = start.cpuMillis;
      TimeUnit.SECONDS.sleep(SETTLING_SECONDS);
      Jvm jvm = new Jvm(cluster.pid(server));
      liveMegabytes = jvm.liveBytes() / BYTES_PER_MEGABYTE;
      threads = jvm.threads().size();
    }
  }

  /** The CPU time that the process has used since its start. */
  private static double cpuMillis(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElseThrow(() -> new IllegalStateException("Process " + pid + " has ended"))
        .toMillis();
  }

  /** The time from the start command to the first answer, and the CPU time used until then. */
  private static final class Start {
    final double millis;
    final double cpuMillis;

    Start(double millis, double cpuMillis) {
      this.millis = millis;
      this.cpuMillis = cpuMillis;
    }
  }

  private static Start startAnew(RealCluster cluster, int server) throws Exception {
    String number = String.valueOf(server);
    cluster.script("stop", number);
    ExecutorService script = Executors.newSingleThreadExecutor();
    try {
      long begin = System.nanoTime();
      // The script checks only once a second whether the server answers. This thread checks more
      // often.
      Future<String> starting = script.submit(() -> cluster.script("start", number));
      while (!answers(cluster, server)) {
        if (starting.isDone()) {
          starting.get();
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
      double millis = ServedNote.millis(System.nanoTime() - begin);
      double cpuMillis = cpuMillis(cluster.pid(server));
      starting.get();
      return new Start(millis, cpuMillis);
    } finally {
      script.shutdown();
    }
  }

  private static boolean answers(RealCluster cluster, int server) throws InterruptedException {
    try {
      return cluster.raw(server, "/version").startsWith("200 ");
    } catch (IOException e) {
      // The server does not accept connections yet.
      return false;
    }
  }
}
