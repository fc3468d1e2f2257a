// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.Samples;

/**
 * Measures how long a user waits for the results of paragraphs. Each round starts a plain Zeppelin,
 * measures, and stops it. It then does the same with three servers.
 */
public final class StartBench {

  /** The values of {@code --rows}, in the order of their measurement. */
  private enum Row {
    COLD,
    MD,
    CODE,
    SHORT,
    ALL,
    SHORT_MD,
    ALL_MD,
    SETTLED,
    LARGE,
    OPEN,
    READERS,
    ELSEWHERE,
    SPARK,
    YARN
  }

  /** A waiting time, and its goal as a ratio to a plain Zeppelin. */
  private enum Figure {
    SPARK("open, read for up to a minute, run Spark", 0.1),
    YARN("open, read for up to a minute, run Spark on YARN", 0.1),
    MD("open, read for 5 s, run %md", 0.3),
    CODE("open, read for 5 s, run " + ShortText.CODE, 0.3),
    SHORT("short " + ShortText.CODE + " paragraph in a running process", 0.5),
    ALL("\"Run all\" of 40 short " + ShortText.CODE + " paragraphs", 0.5),
    SHORT_MD("short %md paragraph in a running process", 0.5),
    ALL_MD("\"Run all\" of 40 short %md paragraphs", 0.5),
    SETTLED("\"Run all\" of 40 short " + ShortText.CODE + " paragraphs, after 1,500 runs", 0.25),
    EDIT_1("edit in a note of 1 MB", 1),
    RUN_1("short " + ShortText.CODE + " paragraph in a note of 1 MB", 1.3),
    OPEN_1("open a note of 1 MB", 0.7),
    EDIT_10("edit in a note of 10 MB", 0.3),
    RUN_10("short " + ShortText.CODE + " paragraph in a note of 10 MB", 0.4),
    OPEN_10("open a note of 10 MB", 0.5),
    OPEN_10_CPU("processor time of all servers for that opening", 0.5),
    READERS("180 more pages open one note of 5 MB in turn", 0.5),
    RENAME("rename that note, until all 200 pages have it", 0.3),
    COLD("open and run Spark at once, nothing prepared", 0.9),
    FIRST("first " + ShortText.CODE + " paragraph, process started", 1.10),
    WARM("warm " + ShortText.CODE + " paragraph, process on another server", 1.15);

    private final String text;
    private final double goal;

    Figure(String text, double goal) {
      this.text = text;
      this.goal = goal;
    }
  }

  private static final int SERVERS = 3;
  private static final int OWNER = 1;
  private static final int MAX_FAILURES = 5;
  private static final int SHORT_RUNS = 40;
  private static final int SHORT_RUN_SECONDS = 10;
  private static final int RUN_ALL_SECONDS = 30;
  private static final int SETTLING_RUNS = 1_500;
  private static final int TABLE_CHARS = 50_000;
  private static final int OPENINGS = 15;
  private static final int FIRST_READERS = 20;
  private static final int ALL_READERS = 200;
  private static final int READ_MEGABYTES = 5;

  /** Outlasts the sleep of a plain Zeppelin between two paragraphs. */
  private static final int PAUSE_MILLIS = 150;

  private static final int WARM_RUNS = 100;
  private static final int SHORT_READING_SECONDS = 5;
  private static final int LONG_READING_SECONDS = 60;

  /** Processes that use less processor time during a short reading have ended their warm-up. */
  private static final long QUIET_MILLIS = 400;

  private static final String LABELS = "zeppelin.cluster.placement.labels";
  private static final String PLAIN = "a plain Zeppelin";
  private static final String WORD = "first";
  private static final String COUNT = "%spark spark.range(1000).count";
  private static final String COUNTED = " = 1000\n";
  private static final String PARAGRAPH = "\"op\":\"PARAGRAPH\"";
  private static final String FINISHED = "\"status\":\"FINISHED\"";
  private static final String ERROR = "\"status\":\"ERROR\"";

  private final Path dir;
  private final int rounds;
  private final Report report;
  private final Set<Row> rows = EnumSet.allOf(Row.class);

  /**
   * @param chosen names of rows, separated by commas; empty for all
   */
  public StartBench(Path dir, int rounds, Report report, Optional<String> chosen) {
    this.dir = dir;
    this.rounds = rounds;
    this.report = report;
    chosen.ifPresent(
        names ->
            rows.retainAll(
                Arrays.stream(names.toUpperCase(Locale.ROOT).replace('-', '_').split(","))
                    .map(Row::valueOf)
                    .collect(Collectors.toSet())));
  }

  /**
   * Starts the servers, measures, and stops the servers.
   *
   * @param compared false to leave out the plain Zeppelin
   */
  public void run(boolean compared) throws Exception {
    prepareSpark();
    Set<Row> here = EnumSet.copyOf(rows);
    boolean onYarn = here.remove(Row.YARN);
    if (!here.isEmpty()) {
      compare(compared, here, List.of("--fresh"));
    }
    Path launcher =
        Path.of(
            System.getProperty("cluster.zeppelin", ""), "plugins/Launcher/YarnInterpreterLauncher");
    if (onYarn && Files.isDirectory(launcher) && RealCluster.hasMachines()) {
      compare(compared, Set.of(Row.YARN), List.of("--fresh", "--machines", "--hadoop"));
    } else if (onYarn) {
      System.err.println("Skipping yarn: it needs root and a release with the launcher for YARN");
    }
  }

  private void compare(boolean compared, Set<Row> chosen, List<String> options) throws Exception {
    List<String> ofCluster = new ArrayList<>(options);
    ofCluster.addAll(
        List.of(
            "--set",
            Unusual.FIXED_OWNERS.settings.get(0),
            "--set",
            "2:zeppelin.cluster.labels=there"));
    Set<Figure> measured = EnumSet.noneOf(Figure.class);
    for (int round = 0; round < rounds; round++) {
      Map<Figure, Double> plain = compared ? measure("plain", 1, chosen, options).millis : Map.of();
      Side cluster = measure("cluster", SERVERS, chosen, ofCluster);
      measured.addAll(plain.keySet());
      cluster.millis.forEach(
          (figure, millis) -> {
            if (compared) {
              report.add(figure.text, "ms", millis, PLAIN, plain.get(figure));
            } else {
              report.add(figure.text, "ms", millis);
            }
          });
      cluster.details.forEach(Runnable::run);
    }
    measured.forEach(figure -> report.atMostTimes(figure.text, figure.goal));
    if (chosen.contains(Row.READERS)) {
      report.atMost(Figure.RENAME.text, 5_000);
    }
  }

  /** Reads Spark's files, so that the side that is first does not have to get them from disk. */
  private void prepareSpark() throws IOException {
    Set<Row> ofSpark = Set.of(Row.COLD, Row.SPARK, Row.YARN);
    if (Collections.disjoint(rows, ofSpark)) {
      return;
    }
    String zeppelin = System.getProperty("cluster.zeppelin", "");
    String spark = System.getenv().getOrDefault("SPARK_HOME", "");
    Path interpreter = Path.of(zeppelin, "interpreter", "spark");
    if (zeppelin.isEmpty() || spark.isEmpty() || !Files.isDirectory(interpreter)) {
      System.err.println(
          "Skipping cold, spark and yarn: they need SPARK_HOME and --zeppelin with %spark");
      rows.removeAll(ofSpark);
      return;
    }
    for (Path folder : List.of(interpreter, Path.of(spark, "jars"))) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.filter(Files::isRegularFile).collect(Collectors.toList())) {
          try (InputStream content = Files.newInputStream(file)) {
            content.transferTo(OutputStream.nullOutputStream());
          }
        }
      }
    }
  }

  private Side measure(String name, int servers, Set<Row> chosen, List<String> options)
      throws Exception {
    try (RealCluster zeppelin = BenchServers.up(dir.resolve(name), servers, "", options)) {
      Side side = new Side(BenchServers.prepare(zeppelin, servers), servers);
      System.err.println(name + ": the user begins, pids " + side.servers);
      for (Row row : chosen) {
        side.measureWhole(row);
        System.err.println(name + ", milliseconds: " + side.millis);
      }
      report.add(name + ": rows that failed and were repeated", "", side.failures);
      BenchServers.endCode(zeppelin);
      return side;
    }
  }

  static void elsewhere(JsonObject setting) {
    ZeppelinClient.setProperty(setting, LABELS, "there");
  }

  private static long cpuMillis(List<ProcessHandle> processes) {
    return processes.stream()
        .mapToLong(process -> process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis())
        .sum();
  }

  /** One start of a plain Zeppelin or of the cluster, and what its user does. */
  private final class Side {
    private final RealCluster zeppelin;
    private final boolean plain;
    private final List<ProcessHandle> servers = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final int browser;
    private final List<JsonObject> tickets = new ArrayList<>();
    private final Map<Figure, Double> millis = new LinkedHashMap<>();

    /** Adds figures without a baseline to the report. */
    private final List<Runnable> details = new ArrayList<>();

    private int marks;
    private int failures;

    Side(RealCluster zeppelin, int count) throws IOException, InterruptedException {
      this.zeppelin = zeppelin;
      this.plain = count == 1;
      for (int server = 1; server <= count; server++) {
        servers.add(ProcessHandle.of(zeppelin.pid(server)).orElseThrow());
        // Before the first run, because a later login would warm what the user has used.
        tickets.add(zeppelin.get(server, "/security/ticket").getAsJsonObject());
      }
      this.browser = count;
    }

    /** A plain Zeppelin can set a paragraph that has finished back to RUNNING, for good. */
    void measureWhole(Row row) throws IOException, InterruptedException {
      try {
        measure(row);
      } catch (IOException e) {
        if (!plain || failures == MAX_FAILURES) {
          throw e;
        }
        failures++;
        System.err.println("Repeating the row " + row + ": " + e + "; cause: " + e.getCause());
        measureWhole(row);
      }
    }

    private void measure(Row row) throws IOException, InterruptedException {
      switch (row) {
        case COLD:
          cold();
          break;
        case MD:
          afterReading(Figure.MD, ShortText.MD);
          break;
        case CODE:
          afterReading(Figure.CODE, ShortText.CODE);
          break;
        case SHORT:
          millis.put(Figure.SHORT, repeated(ShortText.CODE, browser, SHORT_RUNS));
          break;
        case ALL:
          runAll(Figure.ALL, ShortText.CODE);
          break;
        case SHORT_MD:
          millis.put(Figure.SHORT_MD, repeated(ShortText.MD, browser, SHORT_RUNS));
          break;
        case ALL_MD:
          runAll(Figure.ALL_MD, ShortText.MD);
          break;
        case SETTLED:
          while (marks < SETTLING_RUNS + SHORT_RUNS) {
            runAll(Figure.SETTLED, ShortText.CODE);
          }
          break;
        case LARGE:
          large(1, Figure.EDIT_1, Figure.RUN_1);
          large(10, Figure.EDIT_10, Figure.RUN_10);
          break;
        case OPEN:
          openings(1, Figure.OPEN_1);
          millis.put(Figure.OPEN_10_CPU, openings(10, Figure.OPEN_10));
          break;
        case READERS:
          readers();
          break;
        case ELSEWHERE:
          processElsewhere();
          break;
        case YARN:
          sparkOnYarn();
          break;
        default:
          sparkAfterReading();
      }
    }

    private void cold() throws IOException, InterruptedException {
      Page page = pageWithoutProcesses(COUNT);
      long cpu = cpuMillis(servers);
      long begin = System.nanoTime();
      try (Watcher user = page.open(browser)) {
        millis.put(Figure.COLD, ServedNote.millis(page.runFirst(user, COUNT) - begin));
        detail("processor time of the servers, Spark at once", "ms", cpuMillis(servers) - cpu);
        page.check(user, browser, List.of(COUNTED));
      }
    }

    private void afterReading(Figure figure, ShortText kind)
        throws IOException, InterruptedException {
      Page page = pageWithoutProcesses(kind.text(WORD));
      try (Watcher user = page.open(browser)) {
        TimeUnit.SECONDS.sleep(SHORT_READING_SECONDS);
        detail("resident memory of the warm " + kind + " process", "MB", residentMegabytes());
        long begin = System.nanoTime();
        millis.put(figure, ServedNote.millis(page.runFirst(user, kind.text(WORD)) - begin));
        page.check(user, browser, List.of(kind.result(WORD)));
      }
    }

    private void sparkAfterReading() throws IOException, InterruptedException {
      Page page = pageWithoutProcesses(COUNT);
      try (Watcher user = page.open(browser)) {
        detail("reading before the Spark run", "s", read());
        detail("resident memory of the warm Spark process", "MB", residentMegabytes());
        long begin = System.nanoTime();
        millis.put(Figure.SPARK, ServedNote.millis(page.runFirst(user, COUNT) - begin));
        page.check(user, browser, List.of(COUNTED));
      }
    }

    private void sparkOnYarn() throws IOException, InterruptedException {
      Map<String, String> warm =
          Map.of("spark.executor.instances", "1", "zeppelin.cluster.warm", "true");
      zeppelin.post(OWNER, "/interpreter/setting", OnYarn.SPARK.setting(zeppelin, "yarn", warm));
      String count = COUNT.replace("%spark", "%yarn");
      Page page = new Page(List.of(count));
      try (Watcher user = page.open(browser)) {
        detail("reading before the Spark run on YARN", "s", read());
        long begin = System.nanoTime();
        millis.put(Figure.YARN, ServedNote.millis(page.runFirst(user, count) - begin));
        page.check(user, browser, List.of(COUNTED));
      }
    }

    /** Waits until more reading would prepare nothing more, and returns the seconds. */
    private int read() throws InterruptedException {
      int seconds = 0;
      boolean prepared = false;
      while (!prepared && seconds < LONG_READING_SECONDS) {
        List<ProcessHandle> before = processes();
        long cpu = cpuMillis(before);
        TimeUnit.SECONDS.sleep(SHORT_READING_SECONDS);
        seconds += SHORT_READING_SECONDS;
        prepared =
            before.equals(processes())
                && (before.isEmpty() ? plain : cpuMillis(before) - cpu < QUIET_MILLIS);
      }
      return seconds;
    }

    /** Returns the median of the runs, which follow one that may have to start the process. */
    private double repeated(ShortText kind, int server, int runs)
        throws IOException, InterruptedException {
      return repeated(new Page(List.of(kind.text(WORD))), kind, server, runs, 0);
    }

    private double repeated(Page page, ShortText kind, int server, int runs, int pause)
        throws IOException, InterruptedException {
      try (Watcher user = page.open(server)) {
        page.runFirst(user, kind.text(WORD));
        long[] nanos = new long[runs];
        for (int i = 0; i < runs; i++) {
          String mark = "mark-" + ++marks;
          CompletableFuture<Long> shown = user.next(PARAGRAPH, FINISHED, kind.shown(mark));
          TimeUnit.MILLISECONDS.sleep(pause);
          long begin = System.nanoTime();
          Watcher.at(user.done());
          user.run(page.id, page.paragraphs.get(0), kind.text(mark));
          nanos[i] = Watcher.at(shown.orTimeout(SHORT_RUN_SECONDS, TimeUnit.SECONDS)) - begin;
        }
        page.check(user, server, List.of(kind.result("mark-" + marks)));
        return new Samples(nanos).median();
      }
    }

    private void large(int megabytes, Figure edit, Figure run)
        throws IOException, InterruptedException {
      Page page = new Page(noteWithTables(megabytes), List.of(ShortText.CODE.text(WORD)));
      millis.put(run, repeated(page, ShortText.CODE, browser, SHORT_RUNS, PAUSE_MILLIS));
      try (Watcher user = page.open(browser)) {
        long[] edits = new long[SHORT_RUNS];
        for (int i = 0; i < edits.length; i++) {
          String mark = "mark-" + ++marks;
          CompletableFuture<Long> shown = user.next(PARAGRAPH, mark);
          long begin = System.nanoTime();
          user.edit(page.id, page.paragraphs.get(0), mark);
          edits[i] = Watcher.at(shown) - begin;
          Watcher.at(user.saved());
        }
        millis.put(edit, new Samples(edits).median());
      }
    }

    /** Returns the median processor time of all servers for an opening, in milliseconds. */
    private double openings(int megabytes, Figure open) throws IOException, InterruptedException {
      String id = noteWithTables(megabytes);
      long[] waits = new long[OPENINGS];
      long[] cpu = new long[OPENINGS];
      try (NoteReader page = new NoteReader(zeppelin, browser, !plain)) {
        for (int i = 0; i < OPENINGS; i++) {
          CompletableFuture<Long> shown = page.next(megabytes, id);
          long before = cpuMillis(servers);
          long begin = System.nanoTime();
          page.say("GET_NOTE", Map.of("id", id));
          waits[i] = Watcher.at(shown) - begin;
          cpu[i] = TimeUnit.MILLISECONDS.toNanos(cpuMillis(servers) - before);
        }
      }
      millis.put(open, new Samples(waits).median());
      return new Samples(cpu).median();
    }

    /** Each of the first users has ten pages. The author of the rename is not on the owner. */
    private void readers() throws IOException, InterruptedException {
      String id = noteWithTables(READ_MEGABYTES);
      List<RealCluster> users = new ArrayList<>(List.of(zeppelin));
      while (users.size() < FIRST_READERS) {
        users.add(BenchServers.user(zeppelin, servers.size(), users.size()));
      }
      List<NoteReader> pages = new ArrayList<>();
      try {
        long openings = 0;
        for (int i = 0; i < ALL_READERS; i++) {
          int server = browser - i % servers.size();
          pages.add(new NoteReader(users.get(i % users.size()), server, !plain));
          CompletableFuture<Long> shown = pages.get(i).next(READ_MEGABYTES, id);
          long begin = System.nanoTime();
          pages.get(i).say("GET_NOTE", Map.of("id", id));
          long nanos = Watcher.at(shown) - begin;
          openings += i < FIRST_READERS ? 0 : nanos;
        }
        millis.put(Figure.READERS, ServedNote.millis(openings));
        try (NoteReader author = new NoteReader(zeppelin, browser, !plain)) {
          millis.put(Figure.RENAME, ServedNote.millis(rename(id, author, pages)));
        }
      } finally {
        pages.forEach(NoteReader::close);
      }
    }

    private long rename(String id, NoteReader author, List<NoteReader> pages)
        throws IOException, InterruptedException {
      String name = "mark-" + ++marks;
      List<CompletableFuture<Long>> shown = new ArrayList<>();
      // The script has the results, so the cluster leaves them out.
      pages.forEach(page -> shown.add(page.next(plain ? READ_MEGABYTES : 0, name)));
      long begin = System.nanoTime();
      author.say("NOTE_RENAME", Map.of("id", id, "name", name));
      // A plain Zeppelin can exceed the usual time limit.
      CompletableFuture.allOf(shown.toArray(CompletableFuture<?>[]::new))
          .orTimeout(10, TimeUnit.MINUTES)
          .join();
      long longest = 0;
      for (CompletableFuture<Long> each : shown) {
        longest = Math.max(longest, Watcher.at(each) - begin);
      }
      return longest;
    }

    private String noteWithTables(int megabytes) throws IOException, InterruptedException {
      Random random = new Random(megabytes);
      List<Object> paragraphs = new ArrayList<>();
      while (paragraphs.size() * TABLE_CHARS < megabytes * 1_000_000) {
        StringBuilder table = new StringBuilder("name\tamount\n");
        while (table.length() < TABLE_CHARS) {
          table.append(LargeNote.text(random, 12) + "\t" + random.nextInt() + "\n");
        }
        Object message = Map.of("type", "TABLE", "data", table.toString());
        Object results = Map.of("code", "SUCCESS", "msg", List.of(message));
        paragraphs.add(Map.of("id", "p" + paragraphs.size(), "text", "query", "results", results));
      }
      Object note = Map.of("name", "large-" + System.nanoTime(), "paragraphs", paragraphs);
      String id = zeppelin.post(OWNER, "/notebook/import", note).getAsString();
      if (zeppelin.raw(OWNER, "/notebook/" + id).length() < megabytes * 1_000_000) {
        throw new IOException("The import has left out the tables of note " + id);
      }
      return id;
    }

    private void runAll(Figure figure, ShortText kind) throws IOException, InterruptedException {
      List<String> texts = new ArrayList<>();
      List<String> results = new ArrayList<>();
      for (int i = 0; i < SHORT_RUNS; i++) {
        texts.add(kind.text("mark-" + ++marks));
        results.add(kind.result("mark-" + marks));
      }
      zeppelin.run(OWNER, kind.text(WORD)).success();
      Page page = new Page(texts);
      try (Watcher user = page.open(browser)) {
        CompletableFuture<Long> shown = user.next(FINISHED, kind.shown("mark-" + marks));
        long begin = System.nanoTime();
        user.runAll(page.id, page.paragraphs, texts);
        shown.orTimeout(RUN_ALL_SECONDS, TimeUnit.SECONDS);
        millis.put(figure, ServedNote.millis(Watcher.at(shown) - begin));
        page.check(user, browser, results);
      }
    }

    /** The user is on the owner of the note, and the process on server 2. */
    private void processElsewhere() throws IOException, InterruptedException {
      ShortText kind = ShortText.CODE;
      zeppelin.changeSetting(OWNER, kind.setting, StartBench::elsewhere);
      millis.put(Figure.WARM, repeated(kind, OWNER, WARM_RUNS));
      Page page = new Page(List.of(kind.text(WORD)));
      try (Watcher user = page.open(OWNER)) {
        zeppelin.put(OWNER, "/interpreter/setting/restart/" + kind.setting, null);
        long begin = System.nanoTime();
        millis.put(Figure.FIRST, ServedNote.millis(page.runFirst(user, kind.text(WORD)) - begin));
        page.check(user, OWNER, List.of(kind.result(WORD)));
      }
    }

    /** Creates a note that nobody has opened, and ends all interpreter processes. */
    private Page pageWithoutProcesses(String text) throws IOException, InterruptedException {
      Page page = new Page(List.of(text));
      if (!processes().isEmpty()) {
        zeppelin.put(OWNER, "/interpreter/setting/restart/md", null);
        zeppelin.put(OWNER, "/interpreter/setting/restart/" + ShortText.CODE.setting, null);
        if (rows.contains(Row.COLD) || rows.contains(Row.SPARK)) {
          zeppelin.put(OWNER, "/interpreter/setting/restart/spark", null);
        }
      }
      zeppelin.await("the end of all interpreter processes", this::processes, List::isEmpty);
      return page;
    }

    private List<ProcessHandle> processes() {
      // Only the machine of dev/cluster.sh --hadoop has this folder.
      Stream<ProcessHandle> containers =
          ProcessHandle.allProcesses()
              .filter(it -> it.info().commandLine().orElse("").contains("/var/lib/hadoop/local/"));
      return Stream.concat(servers.stream().flatMap(ProcessHandle::descendants), containers)
          .collect(Collectors.toList());
    }

    private double residentMegabytes() {
      return processes().stream().mapToLong(this::residentKibibytes).sum() * 1024 / 1e6;
    }

    private long residentKibibytes(ProcessHandle process) {
      try {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
            .filter(line -> line.startsWith("VmRSS:"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
            .sum();
      } catch (IOException ended) {
        return 0;
      }
    }

    private void detail(String name, String unit, double value) {
      details.add(() -> report.add(name, unit, value));
    }

    /** A new note, which {@link #OWNER} owns. */
    private final class Page {
      private final String id;
      private final List<String> paragraphs = new ArrayList<>();

      Page(List<String> texts) throws IOException, InterruptedException {
        this(zeppelin.note(OWNER, "start-" + System.nanoTime()), texts);
      }

      Page(String id, List<String> texts) throws IOException, InterruptedException {
        this.id = id;
        for (String text : texts) {
          paragraphs.add(zeppelin.paragraph(OWNER, id, text));
        }
      }

      Watcher open(int server) throws IOException, InterruptedException {
        Watcher user = new Watcher(http, zeppelin, server, tickets.get(server - 1));
        user.failOnErrors();
        if (!plain) {
          user.useScript();
        }
        user.open(id);
        return user;
      }

      /** Runs the first paragraph for the first time, and returns when its result arrived. */
      long runFirst(Watcher user, String text) throws IOException, InterruptedException {
        CompletableFuture<Long> ended =
            user.next(PARAGRAPH, FINISHED).applyToEither(user.next(PARAGRAPH, ERROR), at -> at);
        user.run(id, paragraphs.get(0), text);
        return Watcher.at(ended);
      }

      /**
       * Fails unless all is saved, each paragraph has its result, and the note has its first owner.
       */
      void check(Watcher user, int server, List<String> results)
          throws IOException, InterruptedException {
        Watcher.at(user.saved());
        for (int i = 0; i < results.size(); i++) {
          JsonObject paragraph = zeppelin.paragraphOf(server, id, paragraphs.get(i));
          if (!paragraph.get("status").getAsString().equals("FINISHED")
              || !output(paragraph).contains(results.get(i))) {
            throw new IOException("Expected the result " + results.get(i) + " in " + paragraph);
          }
        }
        if (!plain && owner() != OWNER) {
          throw new IOException("Server " + OWNER + " is no longer the owner of note " + id);
        }
      }

      private String output(JsonObject paragraph) {
        StringBuilder output = new StringBuilder();
        for (JsonElement message : paragraph.getAsJsonObject("results").getAsJsonArray("msg")) {
          output.append(message.getAsJsonObject().get("data").getAsString());
        }
        return output.toString();
      }

      /** The number of the server; 0 if the note has no owner. */
      private int owner() throws IOException, InterruptedException {
        for (JsonElement each : zeppelin.get(OWNER, "/cluster/notes").getAsJsonArray()) {
          JsonObject note = each.getAsJsonObject();
          if (note.get("id").getAsString().equals(id)) {
            return zeppelin.numberOf(OWNER, note.get("owner").getAsString());
          }
        }
        return 0;
      }
    }
  }
}
