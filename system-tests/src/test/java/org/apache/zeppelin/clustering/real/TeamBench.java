// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.TeamFigures;
import org.apache.zeppelin.clustering.figures.TeamWindow;
import org.apache.zeppelin.clustering.figures.ThreadTimes;
import org.apache.zeppelin.clustering.figures.WarmUp;

/**
 * Measures what the actions of {@link Authors} cost each server, and how long they take. The plain
 * Zeppelin and each cluster have the machine to themselves.
 *
 * <p>The window {@code third} begins two minutes after the users, and {@code settled} when the JIT
 * compilers use at most 10 % of each server's processor time. Processor time, fsyncs and messages
 * are divided by the completed actions. They include background work such as heartbeats, but
 * neither interpreter processes nor the calls to them. A message is a TCP segment with data on the
 * Raft or service port.
 */
public final class TeamBench {

  private static final int TWO_MINUTES = 120;
  private static final int STEP_SECONDS = 5;

  /** A plain Zeppelin starts ten runs a second, so it has a queue after the warm-up. */
  private static final int SLOWING_SECONDS = 15;

  /** The time of a compiler thread that has ended would count as other work. */
  private static final String KEEP_COMPILERS = "-XX:-UseDynamicNumberOfCompilerThreads";

  private final Path dir;
  private final int seconds;
  private final Report report;
  private final TeamFigures figures;
  private final int[] sites;
  private final List<String> windows;
  private final int[] delays;
  private final int warmUpSeconds;

  /**
   * @param seconds the length of each window
   * @param options the values of --servers, --windows, --fsync and --warm-up
   */
  public TeamBench(Path dir, int seconds, Report report, String... options) {
    this.dir = dir;
    this.seconds = seconds;
    this.report = report;
    this.figures = new TeamFigures(report);
    this.sites = ascending(options[0]);
    this.windows = List.of(options[1].split(","));
    this.delays = ascending(options[2]);
    this.warmUpSeconds = Integer.parseInt(options[3]);
  }

  private static int[] ascending(String numbers) {
    return Arrays.stream(numbers.split(","))
        .mapToInt(Integer::parseInt)
        .distinct()
        .sorted()
        .toArray();
  }

  /** Starts the servers, measures, and stops the servers. */
  public void run() throws IOException, InterruptedException {
    Fsyncs fsyncs = new Fsyncs(dir);
    for (int servers : sites) {
      System.err.println(TeamFigures.site(servers) + ": starting, with " + ShortText.CODE);
      try (RealCluster cluster = up(servers, fsyncs)) {
        new Site(cluster, servers, fsyncs).measure();
        BenchServers.endCode(cluster);
      }
    }
  }

  private RealCluster up(int servers, Fsyncs fsyncs) throws IOException, InterruptedException {
    List<String> options = new ArrayList<>(fsyncs.options());
    options.add("--fresh");
    Path files = dir.resolve(servers == 1 ? "plain" : "cluster/" + servers);
    return BenchServers.up(files, servers, "-Xmx1g " + KEEP_COMPILERS, options);
  }

  /** One plain server, or one cluster. */
  private final class Site {
    private final RealCluster cluster;
    private final int servers;
    private final Fsyncs fsyncs;
    private final Authors authors = new Authors();
    private final List<Long> pids = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();

    Site(RealCluster cluster, int servers, Fsyncs fsyncs) throws IOException, InterruptedException {
      this.cluster = cluster;
      this.servers = servers;
      this.fsyncs = fsyncs;
      for (int server = 1; server <= servers; server++) {
        long pid = cluster.pid(server);
        fsyncs.requireIn(pid);
        pids.add(pid);
        int servicePort = cluster.raftPort(server) + 1_000;
        ports.addAll(List.of(cluster.raftPort(server), servicePort));
      }
    }

    void measure() throws IOException, InterruptedException {
      BenchServers.prepare(cluster, servers).run(1, ShortText.CODE.text("first")).success();
      try (authors) {
        authors.start(cluster, servers);
        System.err.println(TeamFigures.site(servers) + ": the users begin, pids " + pids);
        if (windows.contains("third")) {
          TimeUnit.SECONDS.sleep(TWO_MINUTES);
          for (int delay : delays) {
            window(delay == delays[0] ? "third minute" : "after the third minute", delay);
          }
        }
        if (windows.contains("settled")) {
          warmUp();
          for (int delay : delays) {
            window(TeamFigures.SETTLED, delay);
          }
        }
      }
      if (windows.contains("idle")) {
        TimeUnit.SECONDS.sleep(seconds);
        window(TeamFigures.IDLE, 0);
      }
    }

    private void warmUp() throws IOException, InterruptedException {
      WarmUp warmUp = new WarmUp();
      int passed = 0;
      while (passed < warmUpSeconds && !warmUp.isSettled()) {
        authors.speed(warmUp.speed());
        TimeUnit.SECONDS.sleep(STEP_SECONDS);
        passed += STEP_SECONDS;
        warmUp.step(times(), Files.readAllLines(Path.of("/proc/stat")).get(0));
        if (passed % 30 == 0) {
          System.err.printf(
              "  warm-up %d s: pauses divided by %.1f, JIT %.0f %%%n",
              passed, warmUp.speed(), warmUp.jitPercent());
        }
      }
      String until = warmUp.isSettled() ? "until JIT had settled" : "ended BEFORE JIT had settled";
      report.add(TeamFigures.site(servers) + ": warm-up, " + until, "s", passed);
      authors.speed(1);
      TimeUnit.SECONDS.sleep(SLOWING_SECONDS);
    }

    private void window(String period, int delay) throws IOException, InterruptedException {
      fsyncs.delay(delay);
      TcpTraffic traffic = TcpTraffic.atPorts(ports);
      List<ThreadTimes> before = times();
      long fsyncsBefore = fsyncs.count();
      authors.take();
      long begin = System.nanoTime();
      for (int left = seconds; left > 0; left -= STEP_SECONDS) {
        traffic.sample();
        TimeUnit.SECONDS.sleep(Math.min(left, STEP_SECONDS));
      }
      long bytes = traffic.received();
      long messages = traffic.segments();
      List<ThreadTimes> used = ThreadTimes.between(before, times());
      long synced = fsyncs.count() - fsyncsBefore;
      Authors.Actions actions = authors.take();
      double passed = (System.nanoTime() - begin) / 1e9;
      fsyncs.delay(0);

      TeamWindow window = new TeamWindow(used, passed);
      // After the window, because jcmd takes processor time and pauses the server.
      Map<Long, String> names = new Jvm(pids.get(window.busiest())).threadsById();
      boolean idle = period.equals(TeamFigures.IDLE);
      if (idle) {
        window.idle(names);
      } else {
        window.failures(actions.failed, actions.timedOut);
        window.work(actions.edits, actions.runs, names);
      }
      String unit = idle ? "a second" : "an action";
      double divisor = idle ? passed : actions.edits.size() + actions.runs.size();
      window.add("fsyncs of all servers", unit, synced / divisor);
      if (servers > 1) {
        window.add("messages between servers", unit, messages / divisor);
        window.add("bytes between servers", unit, bytes / divisor);
      }
      System.err.println(TeamFigures.title(servers, period, delay) + "\n" + window);
      figures.add(servers, period, delay, window);
    }

    private List<ThreadTimes> times() throws IOException {
      List<ThreadTimes> times = new ArrayList<>();
      for (long pid : pids) {
        times.add(ThreadTimes.of(pid));
      }
      return times;
    }
  }
}
