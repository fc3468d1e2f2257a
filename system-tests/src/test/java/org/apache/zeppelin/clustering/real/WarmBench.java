// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.Samples;

/**
 * A hundred users with a process each open their notes at once. Measures a run in a running process
 * and a real start meanwhile, and compares them with the same before.
 */
public final class WarmBench extends Bench {

  private static final int CROWD = 100;
  private static final String PASSWORD = "spring";
  private static final long KIBIBYTES_PER_MEGABYTE = 1_024;

  /** The runs between two real starts. Warm-ups pause during a real start, and go on meanwhile. */
  private static final int RUNS = 12;

  /** From one run to the next. On a machine without a free processor, nothing would be warmed. */
  private static final long PACE_MILLIS = 250;

  /** So many processes fit into the default budget of memory, on a machine of any size. */
  private static final int FITTING = 4;

  private static final double BUDGET = 0.25;
  private static final double DEFAULT_CPU_THRESHOLD = 0.9;

  private static final String AT_THE_END = "warm processes at the end";
  private static final String RUN = "short paragraph in a running process";
  private static final String START = "first result of a process that is not warm";
  private static final String BEFORE = "before the users came";

  private final AtomicLong lastNoteNanos = new AtomicLong();
  private final ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
  private long nineOClock;
  private RealCluster cluster;
  private RealCluster ann;
  private long mostStarting;

  public WarmBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  /** Starts the servers, measures, and stops the servers. */
  public void run() throws Exception {
    StringBuilder users = new StringBuilder("[users]\nann = " + PASSWORD + ", admin\n");
    for (int user = 0; user < CROWD + 2 * rounds; user++) {
      users.append("u" + user + " = " + PASSWORD + "\n");
    }
    Path shiro =
        Files.writeString(
            dir.resolve("shiro.ini"),
            users + Logins.MAIN + "[roles]\nadmin = *\n[urls]\n/api/version = anon\n/** = authc\n");
    ExecutorService threads = Executors.newFixedThreadPool(CROWD);
    try (RealCluster started =
        Launcher.USUAL.up(
            dir.resolve("cluster"),
            SERVERS,
            RealCluster.USUAL_JVMS,
            "--fresh",
            "--set",
            "zeppelin.cluster.placement.threshold.cpu=" + DEFAULT_CPU_THRESHOLD,
            "--shiro",
            shiro.toString())) {
      cluster = started;
      ann = cluster.as(SERVERS, "ann", PASSWORD);
      long capacity =
          ann.await(
              "the load", () -> ann.server(1, 1).get("memoryCapacity").getAsLong(), b -> b > 0);
      String megabytes = String.valueOf((long) (BUDGET * capacity / FITTING) >> 20);
      ann.changeSetting(
          1,
          "sample",
          it -> RealCluster.setProperty(it, "zeppelin.cluster.process.memory.mb", megabytes));
      ann.changeOption(SERVERS, "sample", option -> option.addProperty("perUser", "isolated"));
      List<Callable<Browser>> crowd = new ArrayList<>();
      for (int user = 0; user < CROWD; user++) {
        String url = cluster.url(1 + user % SERVERS);
        String noteId = ann.note(1 + user % SERVERS, "u" + user, "%sample echo a");
        Person person = Person.login(cluster, url, "u" + user, PASSWORD);
        crowd.add(
            () -> {
              // Not earlier: the server closes a connection that is silent for 30 s.
              Browser browser = person.browser(url);
              browser.open(noteId);
              lastNoteNanos.accumulateAndGet(System.nanoTime() - nineOClock, Math::max);
              return browser;
            });
      }
      String noteId = ann.note(1, "runs", "%sample echo a");
      ann.run(1, noteId, ann.paragraphIds(1, noteId).get(0)).success();
      runs(noteId);
      List<Round> before = rounds(noteId, CROWD);
      nineOClock = System.nanoTime();
      List<Future<Browser>> opened =
          crowd.stream().map(threads::submit).collect(Collectors.toList());
      List<Round> beside = rounds(noteId, CROWD + rounds);
      for (int round = 0; round < rounds; round++) {
        Round it = beside.get(round);
        Round base = before.get(round);
        report.add(RUN, "ms", it.runs.median(), BEFORE, base.runs.median());
        report.add(
            RUN + ", 95th percentile",
            "ms",
            it.runs.percentile(95),
            BEFORE,
            base.runs.percentile(95));
        report.add(START, "ms", it.startMillis, BEFORE, base.startMillis);
      }
      for (Future<Browser> browser : opened) {
        browser.get().close();
      }
      report.add("until the last note has arrived", "ms", ServedNote.millis(lastNoteNanos.get()));
      addProcesses(noteId);
    } finally {
      threads.shutdownNow();
      pace.shutdownNow();
    }
  }

  /** The times of the runs, and of the real start after them. */
  private static final class Round {
    final Samples runs;
    final double startMillis;

    Round(Samples runs, double startMillis) {
      this.runs = runs;
      this.startMillis = startMillis;
    }
  }

  private List<Round> rounds(String noteId, int firstUser) throws Exception {
    List<Round> all = new ArrayList<>();
    String paragraphId = ann.paragraphIds(1, noteId).get(0);
    for (int user = firstUser; user < firstUser + rounds; user++) {
      RealCluster newcomer = cluster.as(1, "u" + user, PASSWORD);
      Samples runs = runs(noteId);
      mostStarting = Math.max(mostStarting, ofCrowd("STARTING").size());
      long begin = System.nanoTime();
      newcomer.run(1, noteId, paragraphId).success();
      all.add(new Round(runs, ServedNote.millis(System.nanoTime() - begin)));
    }
    return all;
  }

  /** Returns the times of a user's runs, which come at a steady pace. */
  private Samples runs(String noteId) throws Exception {
    String paragraphId = ann.paragraphIds(1, noteId).get(0);
    Callable<Long> run =
        () -> {
          long begin = System.nanoTime();
          ann.run(1, noteId, paragraphId).success();
          return System.nanoTime() - begin;
        };
    List<Future<Long>> planned = new ArrayList<>();
    for (int number = 0; number < RUNS; number++) {
      planned.add(pace.schedule(run, number * PACE_MILLIS, TimeUnit.MILLISECONDS));
    }
    long[] nanos = new long[RUNS];
    for (int number = 0; number < RUNS; number++) {
      nanos[number] = planned.get(number).get();
    }
    return new Samples(nanos);
  }

  private List<JsonObject> ofCrowd(String state) throws IOException, InterruptedException {
    return ann.processes(1).stream()
        .filter(
            process -> process.get("interpreterGroupId").getAsString().matches("sample-u\\d{1,2}"))
        .filter(process -> process.get("state").getAsString().equals(state))
        .collect(Collectors.toList());
  }

  private void addProcesses(String noteId) throws Exception {
    report.add("warm processes at the end of the runs", "", ofCrowd("RUNNING").size());
    ann.await("the end of the budget", () -> ofCrowd("RUNNING"), all -> all.size() >= FITTING);
    // A start beyond the budget would happen during these runs.
    report.add(RUN + ", with a full budget", "ms", runs(noteId).median());
    List<JsonObject> warm = ofCrowd("RUNNING");
    long kibibytes = 0;
    for (JsonObject process : warm) {
      for (String line :
          Files.readAllLines(Path.of("/proc", process.get("pid").getAsString(), "status"))) {
        kibibytes += line.startsWith("VmRSS") ? Long.parseLong(line.replaceAll("\\D", "")) : 0;
      }
    }
    report.add("warm processes that start at the same time", "", mostStarting);
    report.add(AT_THE_END, "", warm.size() + ofCrowd("STARTING").size());
    report.atMost(AT_THE_END, FITTING);
    report.add("their memory", "MB", (double) kibibytes / KIBIBYTES_PER_MEGABYTE);
  }
}
