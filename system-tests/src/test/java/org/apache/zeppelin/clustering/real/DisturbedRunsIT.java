// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.GatedNote.LINES;
import static org.apache.zeppelin.clustering.real.GatedNote.PARAGRAPHS;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.real.GatedNote.Gate;
import org.apache.zeppelin.clustering.real.ZeppelinClient.Question;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.After;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Compares runs of a note with real Spark and Python with its run on a plain server, while each
 * server in turn is drained, killed and paused.
 *
 * <p>Four copies of the note run at the same time, one for each way to start a run. Each fault
 * happens during another paragraph. Each copy is open in a page on each server. The test lists all
 * differences.
 *
 * <p>A second test lets {@link Pipelines} meet the same faults, and needs no engines.
 *
 * <p>{@code -Dtrial.calls=300} makes the trial of Zeppelin's client longer.
 */
public class DisturbedRunsIT {
  private static final int SERVERS = 3;

  /** For what needs no start and no timeout. If it does not happen, the test goes on. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final List<String> ALL =
      IntStream.rangeClosed(1, PARAGRAPHS).mapToObj(String::valueOf).collect(Collectors.toList());

  /** Named like the triggers in the history of runs. A paragraph calls {@code z.runNote}. */
  private enum Way {
    SCHEDULE,
    BROWSER,
    REST,
    PARAGRAPH
  }

  private enum Fault {
    DRAIN,
    KILL,
    PAUSE
  }

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final ScheduledExecutorService pings = DaemonThreads.scheduler("pings");
  private final List<Copy> copies = new CopyOnWriteArrayList<>();
  private final List<String> differences = new ArrayList<>();

  /** The faults by which each run has lost its owner, and each process its manager. */
  private final Map<String, Set<Fault>> hits = new TreeMap<>();

  /** The processes of the scheduled run, with their Python processes. */
  private final List<ProcessHandle> isolated = new ArrayList<>();

  /** The paragraphs after the run on the plain server. */
  private JsonArray plain;

  private RealCluster ann;

  private static void needsEngines() {
    Path interpreters = Path.of(System.getProperty("cluster.zeppelin", ""), "interpreter");
    assumeTrue(
        "needs -Dcluster.zeppelin=DIR with the interpreters spark and python, and SPARK_HOME",
        Files.isDirectory(interpreters.resolve("spark"))
            && Files.isDirectory(interpreters.resolve("python"))
            && System.getenv("SPARK_HOME") != null);
  }

  @After
  public void down() throws IOException {
    pings.shutdownNow();
    for (Copy copy : copies) {
      // Otherwise a Python process would wait at its gate for ever.
      copy.note.openAll();
      copy.closePages();
    }
    if (ann != null) {
      ann.close();
    }
  }

  @Test
  public void eachWayGivesTheResultsAndLinesOfAPlainServer() throws Exception {
    needsEngines();
    plain = runOnPlainServer();
    try {
      startRuns();
      int number = 2;
      // The drains come first, and are no reason for a warning.
      try (HealthWitness health = new HealthWitness(ann, SERVERS)) {
        for (Fault fault : Fault.values()) {
          for (int server = 1; server <= SERVERS; server++) {
            long begin = System.nanoTime();
            disturb(fault, server, number++);
            if (fault != Fault.DRAIN) {
              health.fault(begin, server);
            }
          }
        }
      }
      compareEnds();
    } catch (AssertionError e) {
      throw new AssertionError("Differences so far: " + differences + "\n" + e.getMessage(), e);
    }
    assertTrue(String.join("\n", differences), differences.isEmpty());
  }

  @Test
  public void zeppelinsClientGetsTheResultOfItsOwnCall() throws Exception {
    String program = CompanyLogin.program("nginx");
    assumeTrue("machines need root", RealCluster.hasMachines());
    Path shiro = folder.newFile().toPath();
    Logins.write(shiro);
    ann =
        Launcher.USUAL.onMachines(
            folder.newFolder().toPath(), SERVERS, "--shiro", shiro.toString());
    ann = ann.as(SERVERS, "ann", "spring");
    Pipelines pipelines = new Pipelines(ann);
    try (Balancer nginx = Balancer.nginx(program, ann, SERVERS, folder.newFolder().toPath())) {
      try {
        pipelines.start(nginx.url(), SERVERS);
        pipelines.awaitMore(SERVERS);
        for (int server = 1; server <= SERVERS; server++) {
          disturb(pipelines, Fault.DRAIN, server);
        }
        assertEquals("failures in drains", List.of(), pipelines.failed);
        // For each of the three methods.
        int share = Integer.getInteger("trial.calls", 30) / 3;
        for (int turn = 0;
            turn < 2 || (pipelines.fewest() < share && pipelines.wrong.isEmpty());
            turn++) {
          String note = pipelines.notes.get(Math.floorMod(-1 - turn, pipelines.notes.size()));
          String owner = ann.await("an owner", () -> ann.owner(1, note), id -> !id.isEmpty());
          disturb(pipelines, turn % 2 == 0 ? Fault.KILL : Fault.PAUSE, ann.numberOf(1, owner));
        }
      } finally {
        pipelines.stop();
        report(pipelines.toString());
      }
    }
    assertEquals(List.of(), pipelines.wrong);
  }

  /** The fault lasts until the victim has lost its notes. */
  private void disturb(Pipelines pipelines, Fault fault, int victim) throws Exception {
    String id = text(ann.server(victim, victim), "id");
    String drain = "/cluster/servers/" + id + "/drain";
    report(fault + " of " + id);
    if (fault == Fault.DRAIN) {
      ann.post(victim, drain, Map.of("processes", "stay"));
    } else {
      ann.script(fault == Fault.KILL ? "kill" : "pause", String.valueOf(victim));
    }
    ann.await(
        "no notes on " + id,
        () -> ann.get(next(victim), "/cluster/notes").toString(),
        notes -> !notes.contains(id));
    if (fault == Fault.DRAIN) {
      ann.delete(victim, drain);
    } else {
      ann.script(fault == Fault.KILL ? "start" : "resume", String.valueOf(victim));
    }
    ann.awaitOnline(SERVERS);
    pipelines.awaitMore(SERVERS);
  }

  /** One run suffices: the way changes neither the texts nor the forms of the note. */
  private JsonArray runOnPlainServer() throws Exception {
    Path shiro = folder.newFile().toPath();
    Logins.write(shiro);
    try (RealCluster user = up("plain", 1, shiro, "--plain")) {
      useEngines(user, 1);
      GatedNote note = new GatedNote(user, 1, folder.newFolder().toPath());
      note.openAll();
      user.post(1, "/notebook/job/" + note.id + "?blocking=true", null);
      JsonArray paragraphs = noteOn(user, 1, note).getAsJsonArray("paragraphs");
      for (JsonElement paragraph : paragraphs) {
        assertEquals(paragraph.toString(), "FINISHED", text(paragraph, "status"));
      }
      assertEquals(ALL, note.ran());
      return paragraphs;
    }
  }

  private RealCluster up(String name, int servers, Path shiro, String... more) throws Exception {
    List<String> options = new ArrayList<>(List.of(more));
    options.addAll(List.of("--shiro", shiro.toString()));
    Path dir = folder.newFolder(name).toPath();
    // The Spark of conda and pip lacks the sources in python/pyspark, where Zeppelin looks.
    String pyspark = System.getenv("SPARK_HOME") + "/python/lib/pyspark.zip";
    Map<String, String> variables = Map.of("SPARK_LOCAL_IP", "127.0.0.1", "PYTHONPATH", pyspark);
    // Until the login, so that the servers also end if it fails.
    ann =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS)
            .up(dir, servers, variables, options.toArray(new String[0]));
    return ann.as(servers, "ann", "spring");
  }

  /** Gives each note its own variables, and lets the notes run at the same time. */
  private static void useEngines(RealCluster user, int servers) throws Exception {
    for (String name : List.of("spark", "python")) {
      user.changeSetting(
          1,
          name,
          setting -> {
            RealCluster.setProperty(setting, "zeppelin.python.gatewayserver_address", "127.0.0.1");
            RealCluster.setProperty(setting, "zeppelin.python.useIPython", "false");
            RealCluster.setProperty(setting, "zeppelin.pyspark.useIPython", "false");
          });
      user.changeBinding(servers, name, "shared", "scoped");
    }
  }

  /** Returns when all runs wait in their second paragraph. */
  private void startRuns() throws Exception {
    Path shiro = folder.newFile().toPath();
    Logins.write(shiro);
    ann = up("cluster", SERVERS, shiro, "--set", "zeppelin.notebook.cron.enable=true");
    useEngines(ann, SERVERS);
    DaemonThreads.repeat(pings, this::ping, 10, 10, TimeUnit.SECONDS);
    for (Way way : Way.values()) {
      copies.add(new Copy(way, next(way.ordinal())));
    }
    for (Copy copy : copies) {
      copy.start();
      // The scheduled run has its own driver, which can start meanwhile.
      if (copy.way != Way.SCHEDULE) {
        copy.awaitFirstParagraphs();
      }
    }
    copies.get(Way.SCHEDULE.ordinal()).awaitFirstParagraphs();
  }

  private void ping() {
    copies.forEach(copy -> copy.open.forEach(Page::ping));
  }

  private static int next(int server) {
    return server % SERVERS + 1;
  }

  /** Makes the fault while all runs are in the paragraph, and lets them go to the next one. */
  private void disturb(Fault fault, int victim, int number) throws Exception {
    String step = fault + " of server " + victim + " in paragraph " + number;
    int other = next(victim);
    String victimId = text(ann.server(other, victim), "id");
    ProcessHandle process = ProcessHandle.of(ann.pid(victim)).orElseThrow();
    Set<String> lost = workOf(victimId, other);
    lost.forEach(work -> hits.computeIfAbsent(work, any -> EnumSet.noneOf(Fault.class)).add(fault));
    report(step + " hits " + lost);
    if (number == PARAGRAPHS) {
      rememberIsolated(other);
    }

    List<Copy> watched = new ArrayList<>(copies);
    List<Copy> unattended = new ArrayList<>();
    for (Copy copy : copies) {
      if (fault == Fault.KILL && lost.contains(copy.toString()) && copy.leavesAlone(number)) {
        watched.remove(copy);
        unattended.add(copy);
      }
    }
    for (Copy copy : watched) {
      copy.note.open(Gate.PRINT, number);
    }
    List<Page> staying = new ArrayList<>();
    for (Copy copy : watched) {
      copy.awaitLines(number, 5);
      copy.open.stream()
          .filter(page -> fault == Fault.DRAIN || page.server != victim)
          .forEach(staying::add);
    }

    String drain = "/cluster/servers/" + victimId + "/drain";
    if (fault == Fault.DRAIN) {
      ann.post(victim, drain, Map.of("processes", "stay"));
      ann.await(step, () -> text(ann.server(victim, victim), "state"), s -> !s.equals("ONLINE"));
    } else if (fault == Fault.KILL) {
      process.destroyForcibly();
      for (Copy copy : unattended) {
        copy.note.open(Gate.END, number);
      }
      for (Copy copy : watched) {
        copy.reconnect(victim, other);
      }
    } else {
      ann.script("pause", String.valueOf(victim));
    }
    if (fault != Fault.DRAIN) {
      awaitTakeover(step, victimId, other);
    }
    if (!linesGoOn(step, staying, number) && fault == Fault.PAUSE) {
      ann.script("resume", String.valueOf(victim));
    }
    pass(number, other);

    if (fault == Fault.DRAIN) {
      awaitTakeover(step, victimId, other);
      ann.delete(victim, drain);
    } else {
      ann.script(fault == Fault.KILL ? "start" : "resume", String.valueOf(victim));
    }
    ann.awaitOnline(SERVERS);
    for (Copy copy : unattended) {
      copy.openPages();
    }
    awaitShownResults(step, number);
    if (fault == Fault.KILL) {
      for (Copy copy : watched) {
        copy.reconnect(other, victim);
      }
    }
  }

  private static void report(String line) {
    System.out.println(line);
  }

  /** The owner of each run and the manager of each process, as far as they have one. */
  private Map<String, String> serversOfWork(int asked) throws IOException, InterruptedException {
    Map<String, String> servers = new TreeMap<>();
    for (JsonElement note : ann.get(asked, "/cluster/notes").getAsJsonArray()) {
      copies.stream()
          .filter(copy -> copy.note.id.equals(text(note, "id")))
          .forEach(copy -> servers.put(copy.toString(), text(note, "owner")));
    }
    for (JsonObject process : ann.processes(asked)) {
      String kind = isIsolated(process) ? "isolated " : "shared ";
      servers.put(kind + text(process, "setting"), text(process, "server"));
    }
    return servers;
  }

  private Set<String> workOf(String serverId, int asked) throws Exception {
    Map<String, String> servers = ann.await("the owners", () -> serversOfWork(asked), this::isAll);
    servers.values().retainAll(Set.of(serverId));
    return servers.keySet();
  }

  /** Spark and Python each have a shared process, and one for the scheduled run. */
  private boolean isAll(Map<String, ?> work) {
    return work.size() == copies.size() + 4;
  }

  private void awaitTakeover(String step, String victimId, int asked) throws Exception {
    ann.await(
        "the takeover after " + step,
        () -> serversOfWork(asked),
        servers -> isAll(servers) && !servers.containsValue(victimId));
  }

  private static boolean isIsolated(JsonObject process) {
    return text(process, "interpreterGroupId").contains("-isolated-");
  }

  private void rememberIsolated(int asked) throws Exception {
    for (JsonObject process : ann.processes(asked)) {
      if (isIsolated(process)) {
        ProcessHandle handle = ProcessHandle.of(process.get("pid").getAsLong()).orElseThrow();
        isolated.add(handle);
        handle.descendants().forEach(isolated::add);
      }
    }
  }

  /** Returns true if all pages show further lines while the fault lasts. */
  private boolean linesGoOn(String step, List<Page> pages, int number) throws Exception {
    int shown = pages.stream().mapToInt(page -> page.lines(number)).max().orElseThrow();
    int wanted = Math.min(LINES, shown + 10);
    return expectNone(
        step + ": no further lines in", () -> filter(pages, page -> page.lines(number) < wanted));
  }

  /**
   * Ends the paragraph in one note after the other. The Scala sessions of a driver compile into one
   * directory, and can overwrite each other's classes.
   */
  private void pass(int number, int asked) throws Exception {
    for (Copy copy : copies) {
      copy.note.open(Gate.HURRY, number);
    }
    for (Copy copy : copies) {
      copy.note.open(Gate.END, number);
      copy.awaitParagraph(number + 1, asked);
    }
  }

  private void awaitShownResults(String step, int number) throws Exception {
    List<Page> pages = new ArrayList<>();
    copies.forEach(copy -> pages.addAll(copy.open));
    expectNone(
        step + ": not the plain result in", () -> filter(pages, page -> !page.hasResult(number)));
  }

  private void compareEnds() throws Exception {
    for (Copy copy : copies) {
      expect(copy + ", begun paragraphs", ALL, copy.note.ran());
      List<String> runs = new ArrayList<>();
      copy.history(1).forEach(run -> runs.add(text(run, "trigger") + " " + text(run, "outcome")));
      expect(copy + ", history", List.of(copy + " succeeded"), runs);
      for (int server = 1; server <= SERVERS; server++) {
        compareNote(copy, server);
      }
      for (Page page : copy.pages) {
        for (int number = 1; number <= PARAGRAPHS; number++) {
          page.compareLines(number);
        }
      }
    }
    expectNone(
        "processes of the ended schedule are listed:",
        () -> filter(ann.processes(1), DisturbedRunsIT::isIsolated));
    // A zombie has no command line.
    expectNone(
        "processes of the ended schedule live:",
        () -> filter(isolated, each -> each.isAlive() && each.info().commandLine().isPresent()));
    expect("each run and process was hit: " + hits, true, isAll(hits));
    hits.forEach((work, faults) -> expect("faults of " + work, EnumSet.allOf(Fault.class), faults));
  }

  private void compareNote(Copy copy, int server) throws Exception {
    String where = copy + " on server " + server;
    JsonObject note = noteOn(ann, server, copy.note);
    expect(where + ", running", false, note.get("info").toString().contains("true"));
    for (int i = 0; i < PARAGRAPHS; i++) {
      JsonObject paragraph = note.getAsJsonArray("paragraphs").get(i).getAsJsonObject();
      for (String field : List.of("status", "results")) {
        expect(
            where + ", " + field + " of paragraph " + (i + 1),
            plain.get(i).getAsJsonObject().get(field),
            ResultMessages.withOutputOnly(paragraph).get(field));
      }
    }
  }

  private void expect(String what, Object expected, Object actual) {
    if (!expected.equals(actual)) {
      differences.add(what + ": expected " + expected + " but was " + actual);
    }
  }

  /** Waits for an empty list. Otherwise records a difference, and returns false. */
  private boolean expectNone(String what, Question<List<?>> question) throws Exception {
    long end = System.nanoTime() + PATIENCE_NANOS;
    List<?> left = ann.await(what, question, list -> list.isEmpty() || System.nanoTime() - end > 0);
    if (!left.isEmpty()) {
      differences.add(what + " " + left);
    }
    return left.isEmpty();
  }

  private static <T> List<T> filter(List<T> all, Predicate<T> kept) {
    return all.stream().filter(kept).collect(Collectors.toList());
  }

  private static JsonObject noteOn(RealCluster user, int server, GatedNote note) throws Exception {
    return user.get(server, "/notebook/" + note.id).getAsJsonObject();
  }

  private static String text(JsonElement object, String field) {
    return object.getAsJsonObject().get(field).getAsString();
  }

  /** The output as one text. Zeppelin leaves blank messages out of a result. */
  private static String joined(List<String> output) {
    return String.join("", filter(output, message -> !message.matches("[A-Z]+\\s*")));
  }

  private static int numberedLines(List<String> output) {
    return (int) joined(output).lines().filter(line -> line.contains(" of paragraph ")).count();
  }

  /** The note that is started in one way, with its pages. */
  private final class Copy {
    private final Way way;
    private final int firstOwner;
    private final GatedNote note;

    /** Includes the closed ones. */
    private final List<Page> pages = new ArrayList<>();

    private final List<Page> open = new CopyOnWriteArrayList<>();
    private boolean wasUnattended;

    Copy(Way way, int owner) throws Exception {
      this.way = way;
      firstOwner = owner;
      note = new GatedNote(ann, owner, folder.newFolder().toPath());
      openPages();
    }

    void start() throws Exception {
      int other = next(firstOwner);
      if (way == Way.SCHEDULE) {
        RunStarts.schedule(
            ann, other, note.id, () -> runs(other).getAsJsonArray("running").size() > 0);
      } else if (way == Way.REST) {
        ann.post(other, "/notebook/job/" + note.id, null);
      } else if (way == Way.PARAGRAPH) {
        ann.run(other, "%python z.runNote('" + note.id + "')").success();
      } else {
        List<Map<String, String>> sent = new ArrayList<>();
        for (JsonElement each : noteOn(ann, other, note).getAsJsonArray("paragraphs")) {
          sent.add(Map.of("id", text(each, "id"), "paragraph", text(each, "text")));
        }
        RunStarts.runAll(open.get(other - 1).browser, note.id, sent);
      }
    }

    void awaitFirstParagraphs() throws Exception {
      open.get(0).browser.awaitStatus(note.paragraphId(1), "RUNNING");
      awaitParagraph(1, 1);
      awaitParagraph(2, 1);
    }

    /** Waits until the paragraph has begun; after the last one, until the run has ended. */
    void awaitParagraph(int number, int asked) throws Exception {
      ann.await(
          "paragraph " + number + " of " + this,
          () -> note.ran().size() >= number || history(asked).size() > 0,
          reached -> reached);
      if (note.ran().size() < Math.min(number, PARAGRAPHS)) {
        throw new AssertionError(this + " has ended early: " + history(asked));
      }
    }

    private JsonObject runs(int asked) throws IOException, InterruptedException {
      return ann.get(asked, "/cluster/runs/" + note.id).getAsJsonObject();
    }

    JsonArray history(int asked) throws IOException, InterruptedException {
      return runs(asked).getAsJsonArray("history");
    }

    /**
     * Runs that need no person are unattended once: the paragraph prints all its lines, and the
     * pages are closed. Returns true if that has happened now.
     */
    boolean leavesAlone(int number) throws Exception {
      if (wasUnattended || !EnumSet.of(Way.SCHEDULE, Way.REST).contains(way)) {
        return false;
      }
      wasUnattended = true;
      note.open(Gate.HURRY, number);
      note.open(Gate.PRINT, number);
      awaitLines(number, LINES);
      closePages();
      return true;
    }

    void awaitLines(int number, int lines) throws Exception {
      Predicate<Page> lags =
          page -> page.lines(number) < lines || !page.shown(number).status().equals("RUNNING");
      expectNone(
          "paragraph " + number + " is not shown as running and printing in",
          () -> filter(open, lags));
    }

    void openPages() throws Exception {
      for (int server = 1; server <= SERVERS; server++) {
        openPage(server);
      }
    }

    /** Tries again, as Zeppelin's page does. */
    private void openPage(int server) throws Exception {
      Browser browser = ann.await("a page", () -> Browser.open(ann, server, note.id), any -> true);
      Page page = new Page(this, server, browser);
      pages.add(page);
      open.add(page);
    }

    /** Replaces the newest page of one server by a page on another. */
    void reconnect(int from, int to) throws Exception {
      List<Page> there = filter(open, page -> page.server == from);
      close(there.get(there.size() - 1));
      openPage(to);
    }

    void closePages() {
      open.forEach(this::close);
    }

    private void close(Page page) {
      open.remove(page);
      page.browser.close();
    }

    @Override
    public String toString() {
      return way.name().toLowerCase(Locale.ROOT);
    }
  }

  /** One connection of a browser that shows a note. */
  private final class Page {
    private final Copy copy;
    private final int server;
    private final Browser browser;

    Page(Copy copy, int server, Browser browser) {
      this.copy = copy;
      this.server = server;
      this.browser = browser;
    }

    /** Zeppelin closes a connection that is silent for 30 s. */
    void ping() {
      try {
        browser.say("PING", new JsonObject());
      } catch (CompletionException e) {
        report("Ping not sent, the server may just have been killed: " + this);
      }
    }

    ShownParagraph shown(int number) {
      return new ShownParagraph(browser, copy.note.paragraphId(number));
    }

    int lines(int number) {
      return numberedLines(shown(number).output());
    }

    private String plainOutput(int number) {
      return joined(ShownParagraph.outputOf(plain.get(number - 1).getAsJsonObject()));
    }

    boolean hasResult(int number) {
      ShownParagraph shown = shown(number);
      return shown.status().equals("FINISHED")
          && joined(shown.output()).equals(plainOutput(number));
    }

    /** At any time, the page must have shown a beginning of the plain output, and no failure. */
    void compareLines(int number) {
      String where = this + ", paragraph " + number;
      String whole = plainOutput(number);
      shown(number).history().stream()
          .map(DisturbedRunsIT::joined)
          .filter(output -> !whole.startsWith(output))
          .findFirst()
          .ifPresent(output -> differences.add(where + ": showed " + output));
      List<String> statuses = browser.statuses(copy.note.paragraphId(number));
      if (!Collections.disjoint(statuses, List.of("ERROR", "ABORT"))) {
        differences.add(where + ": showed " + statuses);
      }
    }

    @Override
    public String toString() {
      return "page " + copy.pages.indexOf(this) + " of " + copy + " on server " + server;
    }
  }
}
