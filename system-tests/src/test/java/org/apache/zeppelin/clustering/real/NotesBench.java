// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.Samples;

/**
 * Measures what it costs to use a note through a server that is not its owner: opening, runs,
 * edits, CPU time, and many users. Each figure is compared with one plain Zeppelin in the same
 * round.
 *
 * <p>The users have logged in, so that the servers check their rights.
 *
 * <p>If the servers keep the notes on their own disks, edits of a note of 30 MB are measured, too.
 */
public final class NotesBench extends Bench {

  private static final int RUNS = 100;
  private static final int EDITS = 500;
  private static final String RUN = "warm %md paragraph through another server";
  private static final String OWN_RUN = "warm %md paragraph through the owner";
  private static final String OPEN = "opening a note through another server";
  private static final String OWN_OPEN = "opening a note through the owner";
  private static final String EDIT = "edit on the owner, seen on another server";
  private static final String FAR_EDIT = "edit on a second server, seen on a third";
  private static final String CPU = "CPU of all servers for an edit, seen elsewhere";
  private static final int LARGE_EDITS = 1_000;
  private static final int LARGE_EDITS_TOGETHER = 100;
  private static final int PLAIN_LARGE_EDITS = 20;
  private static final String LARGE_EDIT = "edit of a note of 30 MB on the owner";
  private static final int KEYS = 200;
  private static final String TYPING = "keystroke in a note of 30 MB, seen in another page";
  private static final String SENT = "data to each other server for this edit";
  private static final double BYTES_PER_MEGABYTE = 1 << 20;

  public NotesBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  /** Starts the servers, measures, and stops the servers. */
  public void run() throws Exception {
    Files.createDirectories(dir);
    Path logins = dir.resolve("plain.ini");
    Path shared = dir.resolve("cluster.ini");
    Logins.write(logins);
    Logins.writeShared(shared);
    try (RealCluster plainServer = up("plain", 1, "--plain", "--shiro", logins.toString());
        RealCluster servers = up("cluster", SERVERS, "--shiro", shared.toString())) {
      RealCluster plain = plainServer.as(1, "ann", "spring");
      RealCluster cluster = servers.as(SERVERS, "ann", "spring");
      largeNote(plain, cluster);
      oneNote(plain, cluster);
      for (int round = 0; round < rounds; round++) {
        crowd(plain, 1, "200 browsers of one plain server");
        crowd(cluster, SERVERS, "200 browsers of each of three servers");
      }
    }
    report.atMostTimes(RUN, 1.25);
    report.atMostMore(RUN, 2);
    report.atMost(EDIT + ", 99th", 50);
    report.atMost(FAR_EDIT + ", 99th", 50);
    report.atMost("200 browsers of each of three servers: edit, 99th", 200);
  }

  private RealCluster up(String name, int servers, String... options)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of(options));
    all.add("--fresh");
    Map<String, String> environment = new HashMap<>(RealCluster.USUAL_JVMS);

    environment.put("ZEPPELIN_MEM", "-Xmx1g");
    all.addAll(List.of("--set", "zeppelin.websocket.max.text.message.size=100000000"));

    return Launcher.with(Unusual.FIXED_OWNERS)
        .up(dir.resolve(name), servers, environment, all.toArray(new String[0]));
  }

  private void oneNote(RealCluster plain, RealCluster cluster)
      throws IOException, InterruptedException {
    ServedNote plainNote = new ServedNote(plain, 1, "notes");
    ServedNote note = new ServedNote(cluster, 1, "notes");
    try (Watcher plainUser = plainNote.watcher(1);
        Watcher plainOther = plainNote.watcher(1);
        Watcher atOwner = note.watcher(1);
        Watcher second = note.watcher(2);
        Watcher third = note.watcher(3)) {
      for (int i = 0; i < 3; i++) {
        runs(plainNote, plainUser);
        runs(note, atOwner);
        runs(note, second);
        opens(plainNote, plainUser);
        opens(note, atOwner);
        opens(note, second);
        edits(plainNote, plainUser, plainOther);
        edits(note, atOwner, second);
        edits(note, second, third);
      }
      System.err.println("warm-up done: 300 runs and 1500 edits of each kind");
      for (int round = 0; round < rounds; round++) {
        double plainRun = runs(plainNote, plainUser);
        report.add(OWN_RUN, "ms", runs(note, atOwner), PLAIN, plainRun);
        report.add(RUN, "ms", runs(note, second), PLAIN, plainRun);
        double plainOpen = opens(plainNote, plainUser);
        report.add(OWN_OPEN, "ms", opens(note, atOwner), PLAIN, plainOpen);
        report.add(OPEN, "ms", opens(note, second), PLAIN, plainOpen);
        long begin = ServedNote.cpuNanos(plain, 1);
        Samples plainEdits = edits(plainNote, plainUser, plainOther);
        double plainCpu = ServedNote.millis(ServedNote.cpuNanos(plain, 1) - begin) / EDITS;
        edits(EDIT, edits(note, atOwner, second), plainEdits);
        begin = cpuNanos(cluster, SERVERS);
        edits(FAR_EDIT, edits(note, second, third), plainEdits);
        double cpu = ServedNote.millis(cpuNanos(cluster, SERVERS) - begin) / EDITS;
        report.add(CPU, "ms", cpu, PLAIN, plainCpu);
      }
    }
  }

  private void largeNote(RealCluster plain, RealCluster cluster)
      throws IOException, InterruptedException {
    Jvm owner = new Jvm(cluster.pid(1));
    List<Double> megabytes = new ArrayList<>();
    try (LargeNote plainNote = new LargeNote(plain);
        LargeNote note = new LargeNote(cluster)) {
      for (int edits = 0; edits < LARGE_EDITS; edits += LARGE_EDITS_TOGETHER) {
        double plainEdit = plainNote.edit(PLAIN_LARGE_EDITS).median();
        List<TcpTraffic> others =
            List.of(new TcpTraffic(cluster.pid(2)), new TcpTraffic(cluster.pid(3)));
        double edit = note.edit(LARGE_EDITS_TOGETHER).median();
        for (TcpTraffic other : others) {
          report.add(SENT, "kB", other.received() / 1_000.0 / LARGE_EDITS_TOGETHER);
        }
        report.add(LARGE_EDIT, "ms", edit, PLAIN, plainEdit);
        megabytes.add(owner.liveBytes() / BYTES_PER_MEGABYTE);
      }
      for (int round = 0; round < rounds; round++) {
        edits(TYPING, note.type(KEYS), plainNote.type(KEYS));
      }
    }
    report.atMost(TYPING + ", 99th", 50);
    report.atMost(SENT, 64);
    report.atMostMore(LARGE_EDIT, 5);
    report.add(
        "live objects of the owner after 1,000 of these edits",
        "MB",
        megabytes.get(megabytes.size() - 1),
        "after 100",
        megabytes.get(0));
  }

  private void edits(String name, Samples edits, Samples plain) {
    report.add(name + ", median", "ms", edits.median(), PLAIN, plain.median());
    report.add(name + ", 99th", "ms", edits.percentile(99), PLAIN, plain.percentile(99));
  }

  private static double runs(ServedNote note, Watcher user)
      throws IOException, InterruptedException {
    long[] nanos = new long[RUNS];
    for (int i = 0; i < nanos.length; i++) {
      nanos[i] = note.run(user);
    }
    return new Samples(nanos).median();
  }

  private static double opens(ServedNote note, Watcher user)
      throws IOException, InterruptedException {
    long[] nanos = new long[RUNS];
    for (int i = 0; i < nanos.length; i++) {
      nanos[i] = note.open(user);
    }
    return new Samples(nanos).median();
  }

  private static Samples edits(ServedNote note, Watcher by, Watcher seenBy)
      throws IOException, InterruptedException {
    long[] nanos = new long[EDITS];
    for (int i = 0; i < nanos.length; i++) {
      nanos[i] = note.edit(by, seenBy);
    }
    return new Samples(nanos);
  }

  private void crowd(RealCluster cluster, int servers, String name)
      throws IOException, InterruptedException {
    List<JsonObject> tickets = new ArrayList<>();
    for (int server = 1; server <= servers; server++) {
      tickets.add(cluster.get(server, "/security/ticket").getAsJsonObject());
    }
    try (Crowd crowd = new Crowd(cluster, HttpClient.newHttpClient(), tickets)) {
      Samples edits = crowd.edit();
      report.add(name + ": edit, median", "ms", edits.median());
      report.add(name + ": edit, 99th", "ms", edits.percentile(99));
    }
  }
}
