// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.ManyNotes.IN_FOLDER;
import static org.apache.zeppelin.clustering.real.ManyNotes.file;
import static org.apache.zeppelin.clustering.real.ManyNotes.folder;
import static org.apache.zeppelin.clustering.real.ManyNotes.id;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.Samples;

/**
 * Measures changes of the tree, lists, reads and starts with many notes and open pages: first on
 * one plain Zeppelin, then on three servers. Prints each figure at once. A row that fails is
 * reported, and the others are still measured.
 */
public final class TreeBench extends Bench {

  private static final int PAGES = 20;
  private static final int WARM_UPS = 2;
  private static final Pattern LISTED = Pattern.compile("\"2T[0-9]{7}\"");

  /** The pages show notes of the first folder, and the second one is renamed. */
  private static final int FIRST_UNUSED = 2 * IN_FOLDER;

  /** Each round reads, renames and removes one note that was not used before. */
  private static final int USED_PER_ROUND = 3;

  /** Servers are calm if they use less than this share of one processor. */
  private static final double CALM = 0.3;

  private static final long LIMIT_SECONDS = 120;

  /** The goal for the time that the first import adds to a start. */
  private static final int IMPORT_SECONDS = 10;

  private enum Row {
    START("first start, until all notes are listed", "s", 5),
    LIST("list over REST", "ms", 1),
    READ("read a note that nobody has open", "ms", 2),
    CREATE("create a note", "ms", 0.5),
    RENAME("rename a note", "ms", 0.25),
    REMOVE("remove a note", "ms", 0.25),
    FOLDER("rename a folder of 50, until another server lists it", "ms", 1),
    RESTART("restart of one server, until it is ready", "s", 1.5);

    final String text;
    final String unit;
    final double goal;

    Row(String text, String unit, double goal) {
      this.text = text;
      this.unit = unit;
      this.goal = goal;
    }
  }

  private interface Step {
    void run() throws Exception;
  }

  private interface Action {
    void run(int round, int server) throws Exception;
  }

  private final ManyNotes many = new ManyNotes(dir);
  private int failures;

  /**
   * @param rounds samples of each row, apart from the starts
   */
  public TreeBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  /**
   * @param sizes numbers of notes, separated by commas
   */
  public void run(String sizes) throws Exception {
    int[] all =
        Arrays.stream(sizes.split(",")).mapToInt(Integer::parseInt).distinct().sorted().toArray();
    int least = FIRST_UNUSED + USED_PER_ROUND * (WARM_UPS + rounds) + 1;
    if (all[0] < least) {
      throw new IllegalArgumentException(rounds + " rounds need at least " + least + " notes");
    }
    for (int notes : all) {
      Side plain = new Side(notes, 1, Map.of());
      attempt(plain.name, plain::run);
      Side cluster = new Side(notes, SERVERS, plain.values);
      attempt(cluster.name, cluster::run);
      attempt("empty cluster", cluster::compareWithAnEmptyCluster);
    }
    report.add("steps that failed", "", failures);
    report.atMost("steps that failed", 0);
  }

  private void attempt(String what, Step step) throws InterruptedException {
    try {
      step.run();
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception | AssertionError e) {
      failures++;
      say("%s: FAILED: %s", what, e);
    }
  }

  private static void say(String format, Object... values) {
    System.err.println(String.format(Locale.ROOT, format, values));
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  /** The plain server or the cluster, with one number of notes. */
  private final class Side {
    private final int notes;
    private final int servers;
    private final boolean plain;
    private final String name;
    private final Path home;
    private final Map<Row, Double> baseline;
    private final Map<Row, Double> values = new EnumMap<>(Row.class);
    private final List<ProcessHandle> processes = new ArrayList<>();
    private RealCluster cluster;
    private OpenPages pages;
    private String moved = "/" + folder(IN_FOLDER);

    Side(int notes, int servers, Map<Row, Double> baseline) {
      this.notes = notes;
      this.servers = servers;
      this.plain = servers == 1;
      this.name = notes + " notes, " + (plain ? "plain" : "cluster");
      this.home = dir.resolve(plain ? "plain" : "cluster").resolve(String.valueOf(notes));
      this.baseline = baseline;
    }

    /** Returns the seconds of a first start. */
    private double startOnly() throws Exception {
      many.lay(home, plain, notes);
      long begin = System.nanoTime();
      try (RealCluster started = BenchServers.up(home, servers, "-Xmx1g", List.of())) {
        cluster = BenchServers.administrator(started, servers);
        awaitNotes(begin);
        return secondsSince(begin);
      }
    }

    private void compareWithAnEmptyCluster() throws Exception {
      double later = values.get(Row.START) - new Side(0, servers, Map.of()).startOnly();
      String figure = notes + " notes: listed later than in an empty cluster";
      say("%s: %.1f s", figure, later);
      report.add(figure, "s", later);
      report.atMost(figure, IMPORT_SECONDS);
    }

    void run() throws Exception {
      many.lay(home, plain, notes);
      long begin = System.nanoTime();
      try (RealCluster started = BenchServers.up(home, servers, "-Xmx1g", List.of())) {
        cluster = BenchServers.administrator(started, servers);
        awaitNotes(begin);
        record(Row.START, secondsSince(begin));
        // The pages are in this process, and reading their lists is work too.
        processes.add(ProcessHandle.current());
        for (int server = 1; server <= servers; server++) {
          processes.add(ProcessHandle.of(cluster.pid(server)).orElseThrow());
        }
        try (OpenPages open = new OpenPages(cluster, servers, PAGES, ManyNotes::id)) {
          pages = open;
          settle();
          measureRows();
          attempt(name + ", heap", this::measureHeap);
        }
        restart(started);
      }
    }

    private void awaitNotes(long begin) throws IOException, InterruptedException {
      if (!plain) {
        long[] told = {begin};
        cluster.await(
            "the end of the import",
            LIMIT_SECONDS + notes / 30,
            500,
            () -> {
              List<JsonObject> all = cluster.servers(1);
              if (secondsSince(told[0]) > 30 && !all.isEmpty()) {
                told[0] = System.nanoTime();
                say("%s: after %.0f s: %s", name, secondsSince(begin), all.get(0).get("notes"));
              }
              return all;
            },
            all -> all.size() == servers && all.stream().allMatch(NoteBackups::isImported));
      }
      for (int server = 1; server <= servers; server++) {
        int asked = server;
        cluster.await(
            notes + " notes in the list of server " + server,
            LIMIT_SECONDS,
            500,
            () -> LISTED.matcher(call(asked, "GET", "", null)).results().count(),
            count -> count == notes);
      }
    }

    private void settle() throws IOException, InterruptedException {
      long begin = System.nanoTime();
      // The plain copy begins a minute after the import. With few notes it disturbs nothing.
      long limit = Math.min(notes / 20, 100 + notes / 200);
      boolean calm = awaitCalm(limit, 2_000, this::copied);
      say(
          "%s: %s after %.0f s%s",
          name,
          calm ? "calm" : "NOT CALM",
          secondsSince(begin),
          copied() ? "" : "; the plain copy is incomplete");
      report.add(name + ": " + (calm ? "calm" : "not calm") + " after", "s", secondsSince(begin));
    }

    /** Looks for some of the notes in the plain copy of each server. */
    private boolean copied() {
      for (int server = 1; !plain && server <= servers; server++) {
        for (int note = notes - 1; note >= 0; note -= notes / IN_FOLDER) {
          if (!Files.exists(home.resolve("n" + server + "/raft/notebook-copy/" + file(note)))) {
            return false;
          }
        }
      }
      return true;
    }

    /** Returns false if the processes were not calm for one period within the time limit. */
    private boolean awaitCalm(long seconds, long periodMillis, BooleanSupplier done)
        throws IOException, InterruptedException {
      long begin = System.nanoTime();
      long[] from = {begin};
      long[] before = {processorMillis()};
      return cluster.await(
          "calm servers",
          seconds + LIMIT_SECONDS,
          50,
          () -> {
            double millis = 1_000 * secondsSince(from[0]);
            if (millis < periodMillis) {
              return false;
            }
            long used = processorMillis() - before[0];
            before[0] += used;
            from[0] = System.nanoTime();
            return used < CALM * millis && done.getAsBoolean();
          },
          calm -> calm || secondsSince(begin) > seconds + periodMillis / 1_000.0);
    }

    private long processorMillis() {
      return processes.stream()
          .mapToLong(each -> each.info().totalCpuDuration().orElse(Duration.ZERO).toMillis())
          .sum();
    }

    private void measureRows() throws InterruptedException {
      measure(Row.LIST, (round, server) -> call(server, "GET", "", null));
      measure(Row.READ, (round, server) -> call(server, "GET", "/" + id(unused(round)), null));
      measure(
          Row.CREATE,
          (round, server) -> {
            String path = "/" + folder(0) + "/new-" + round;
            call(server, "POST", "", Map.of("name", path, "notePath", path));
          });
      measure(
          Row.RENAME,
          (round, server) -> {
            int note = unused(round) + 1;
            String path = "/" + folder(note) + "/renamed-" + round;
            call(server, "PUT", "/" + id(note) + "/rename", Map.of("name", path));
          });
      measure(
          Row.REMOVE, (round, server) -> call(server, "DELETE", "/" + id(unused(round) + 2), null));
      measure(Row.FOLDER, this::renameFolder);
    }

    private int unused(int round) {
      return FIRST_UNUSED + USED_PER_ROUND * round;
    }

    private void renameFolder(int round, int server) throws IOException, InterruptedException {
      String to = "/moved-" + round;
      pages.say(server, "FOLDER_RENAME", Map.of("id", moved, "name", to));
      moved = to;
      Pattern inside = Pattern.compile(Pattern.quote("\"" + to + "/"));
      long begin = System.nanoTime();
      String list;
      do {
        if (secondsSince(begin) > LIMIT_SECONDS) {
          throw new IOException("The folder " + to + " is not listed in " + LIMIT_SECONDS + " s");
        }
        // A plain server can fail to list a tree that is changing.
        list = cluster.call(server % servers + 1, "GET", "/notebook", null).body();
      } while (!list.contains(to + "/") || inside.matcher(list).results().count() < IN_FOLDER);
    }

    private void measure(Row row, Action action) throws InterruptedException {
      attempt(
          name + ", " + row.text,
          () -> {
            long[] nanos = new long[WARM_UPS + rounds];
            for (int round = 0; round < nanos.length; round++) {
              int lost = pages.reopen();
              if (lost > 0) {
                say("%s: %d pages had lost their connections", name, lost);
              }
              // What the last action has left to do, such as lists for the pages, is not measured.
              awaitCalm(Math.min(notes / 2_000, 2 + notes / 20_000), 200, () -> true);
              long begin = System.nanoTime();
              action.run(round, round % servers + 1);
              nanos[round] = System.nanoTime() - begin;
            }
            record(row, new Samples(Arrays.copyOfRange(nanos, WARM_UPS, nanos.length)).median());
          });
    }

    private void measureHeap() throws IOException, InterruptedException {
      for (int server = 1; server <= servers; server++) {
        double megabytes = new Jvm(cluster.pid(server)).liveBytes() / 1e6;
        String what = name + ": heap of server " + server + " after a full GC";
        say("%s: %.0f MB", what, megabytes);
        report.add(what, "MB", megabytes);
      }
    }

    private void restart(RealCluster started) throws Exception {
      String last = String.valueOf(servers);
      try {
        cluster.script("stop", last);
      } catch (IOException e) {
        say("%s: killing the server: %s", name, e.getMessage());
        cluster.script("kill", last);
      }
      record(Row.RESTART, TimedStart.of(started, servers).millis / 1_000);
      if (plain) {
        // Only a cluster keeps the login.
        cluster = BenchServers.administrator(started, servers);
      }
      cluster.await(
          "a note from the restarted server",
          LIMIT_SECONDS,
          100,
          () -> call(servers, "GET", "/" + id(notes - 1), null),
          note -> true);
    }

    /** Returns the answer without parsing it, which would take as long as a list does. */
    private String call(int server, String method, String path, Object body)
        throws IOException, InterruptedException {
      HttpResponse<String> answer = cluster.call(server, method, "/notebook" + path, body);
      if (answer.statusCode() != 200) {
        throw new IOException(
            String.format(
                "%s /notebook%s at server %d: %d %.500s",
                method, path, server, answer.statusCode(), answer.body()));
      }
      return answer.body();
    }

    private void record(Row row, double value) {
      values.put(row, value);
      String figure = notes + " notes: " + row.text;
      String line = String.format(Locale.ROOT, "%s: %s: %.1f %s", name, row.text, value, row.unit);
      Double twin = baseline.get(row);
      if (twin == null) {
        say("%s", line);
        if (!plain) {
          report.add(figure, row.unit, value);
        }
        return;
      }
      say("%s; plain %.1f; ratio %.2f", line, twin, value / twin);
      report.add(figure, row.unit, value, PLAIN, twin);
      report.atMostTimes(figure, row.goal);
    }
  }
}
