// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.Samples;

/**
 * Counts the round trips between machines for which a REST call waits: the time that a slow network
 * adds, divided by its round-trip time. Each pair of called server and owner gives one value.
 */
public final class RoundTripBench extends Bench {
  private static final int ROUND_TRIP_MILLIS = 40;
  private static final String RUN = "a blocking REST run";
  private static final String EDIT = "an edit";

  private final List<String> notes = new ArrayList<>();

  public RoundTripBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  /** Starts the servers, measures, and stops the servers. */
  public void run() throws Exception {
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS)
            .onMachines(dir.resolve("cluster"), SERVERS, "--fresh")) {
      boolean python = EffectCluster.releaseHas("python");
      cluster.run(1, python ? "%python x = 1" : "%sample set x 1").success();
      for (int owner = 1; owner <= SERVERS; owner++) {
        notes.add(
            cluster.note(
                owner, "owner" + owner, python ? "%python print(x)" : "%sample get x", "text"));
      }
      // The first pass is for warm-up.
      measure(cluster);
      Map<String, List<Double>> near = measure(cluster);
      Process relay = startRelay();
      try {
        measure(cluster).forEach((call, far) -> add(call, near.get(call), far));
      } finally {
        relay.destroy();
      }
    }
    report.atMost(RUN, 8);
  }

  private void add(String call, List<Double> near, List<Double> far) {
    for (int i = 0; i < far.size(); i++) {
      report.add(call, "round trips", (far.get(i) - near.get(i)) / ROUND_TRIP_MILLIS);
      report.add(
          call + ", with " + ROUND_TRIP_MILLIS + " ms",
          "ms",
          far.get(i),
          "without a delay",
          near.get(i));
    }
  }

  /** The milliseconds of each call, in the order of owners, then of servers. */
  private Map<String, List<Double>> measure(RealCluster cluster) throws Exception {
    List<Double> runs = new ArrayList<>();
    List<Double> edits = new ArrayList<>();
    for (String note : notes) {
      for (int n = 1; n <= SERVERS; n++) {
        int server = n;
        List<String> ids = cluster.paragraphIds(server, note);
        String edited = "/notebook/" + note + "/paragraph/" + ids.get(1);
        runs.add(median(() -> cluster.run(server, note, ids.get(0)).success()));
        edits.add(
            median(() -> cluster.put(server, edited, Map.of("text", "text " + System.nanoTime()))));
      }
    }
    return new TreeMap<>(Map.of(RUN, runs, EDIT, edits));
  }

  private double median(Office.Event call) throws Exception {
    long[] nanos = new long[rounds];
    for (int i = 0; i < rounds; i++) {
      long begin = System.nanoTime();
      call.happen();
      nanos[i] = System.nanoTime() - begin;
    }
    return new Samples(nanos).median();
  }

  /** Isolated ports still reach the host, so the client has no delay. */
  private Process startRelay() throws IOException, InterruptedException {
    String program = dir.resolve("relay").toString();
    Shell.run(
        "gcc",
        "-o",
        program,
        Path.of(RealCluster.machineScript()).resolveSibling("machine/relay.c").toString());
    List<String> command = new ArrayList<>(List.of(program, String.valueOf(ROUND_TRIP_MILLIS / 2)));
    for (int n = 1; n <= SERVERS; n++) {
      command.add(Files.readString(dir.resolve("cluster/machines/" + n + "/cable")).strip());
    }
    Process relay =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    if (relay.getInputStream().read() < 0) {
      throw new IOException("The relay did not start: see its error above");
    }
    for (String cable : command.subList(2, command.size())) {
      Shell.run("ip", "link", "set", cable, "type", "bridge_slave", "isolated", "on");
    }
    return relay;
  }
}
