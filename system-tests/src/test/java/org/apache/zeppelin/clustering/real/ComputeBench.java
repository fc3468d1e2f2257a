// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.zeppelin.clustering.figures.Report;

/**
 * Measures what more machines give users who compute at the same time. Each simulated machine has
 * the same quota of processor time, for its server and its interpreter processes together.
 */
public final class ComputeBench extends Bench {

  private static final int USERS = 6;
  private static final String PERCENT_OF_A_CORE = "50";
  private static final double GOAL = 0.4;
  private static final String START = "six users start their own Python at once";
  private static final String COMPUTE = "six users compute at once, 4 s of processor time each";

  /** Not a number of steps: the cores of one host slow each other down, those of two do not. */
  private static final String WORK =
      "%python import time\n"
          + "end = time.process_time() + 4\n"
          + "while time.process_time() < end: sum(range(100000))\n"
          + "print('done')";

  public ComputeBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  /** Starts the servers, measures, and stops the servers. */
  public void run() throws Exception {
    for (int round = 0; round < rounds; round++) {
      Map<String, Double> cluster = measure("cluster", SERVERS);
      Map<String, Double> plain = measure("plain", 1);
      cluster.forEach((row, millis) -> report.add(row, "ms", millis, PLAIN, plain.get(row)));
    }
    report.atMostTimes(COMPUTE, GOAL);
  }

  private Map<String, Double> measure(String name, int servers) throws Exception {
    List<String> options =
        new ArrayList<>(List.of("--fresh", "--machines", "--cpu", PERCENT_OF_A_CORE));
    if (servers > 1) {
      options.addAll(List.of("--set", "zeppelin.cluster.placement.policy=least-loaded"));
    }
    try (RealCluster site = BenchServers.up(dir.resolve(name), servers, "", options)) {
      RealCluster admin = BenchServers.prepare(site, servers);
      admin.changeOption(servers, "python", option -> option.addProperty("perUser", "isolated"));
      List<Callable<String>> starts = new ArrayList<>();
      List<Callable<String>> work = new ArrayList<>();
      for (int i = 0; i < USERS; i++) {
        // All at one server, so that only the placement spreads them.
        RealCluster user = BenchServers.user(site, 1, i);
        String note = user.note(1, "compute-" + i, "%python print('done')", WORK);
        List<String> paragraphs = user.paragraphIds(1, note);
        starts.add(() -> user.run(1, note, paragraphs.get(0)).success());
        work.add(() -> user.run(1, note, paragraphs.get(1)).success());
      }
      Map<String, Double> millis = new LinkedHashMap<>();
      millis.put(START, atOnce(starts));
      millis.put(COMPUTE, atOnce(work));
      System.err.println(name + ", milliseconds: " + millis);
      if (servers > 1) {
        report.add("processes on the machine with the most", "", mostOnOneServer(admin));
      }
      return millis;
    }
  }

  /** Returns the milliseconds until the last user has the result. */
  private static double atOnce(List<Callable<String>> runs) throws Exception {
    ExecutorService users = Executors.newFixedThreadPool(USERS);
    try {
      long begin = System.nanoTime();
      for (Future<String> result : users.invokeAll(runs)) {
        if (!result.get().equals("done")) {
          throw new IOException("Expected the result 'done', but got: " + result.get());
        }
      }
      return ServedNote.millis(System.nanoTime() - begin);
    } finally {
      users.shutdownNow();
    }
  }

  private static int mostOnOneServer(RealCluster admin) throws Exception {
    Map<String, Integer> counts = new HashMap<>();
    for (JsonObject process : admin.processes(1)) {
      counts.merge(process.get("server").getAsString(), 1, Integer::sum);
    }
    return Collections.max(counts.values());
  }
}
