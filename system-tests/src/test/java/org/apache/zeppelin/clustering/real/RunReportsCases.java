// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runners.MethodSorters;

/**
 * Tests how runs are reported: in REST, metrics, the webhook, the page and the command line. Bob
 * and Eve are no administrators.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class RunReportsCases {

  private static final int SERVERS = 2;
  private static final String RUNS = "/cluster/runs";
  private static final String MARKUP = "<img src=x> & \"so\"";
  private static final String NEVER = "0 0 0 1 1 ? 2099";
  private static final String ENDLESS = "%sample sleep 600000";
  private static final String ROWS =
      "return [...document.querySelectorAll('.runs > tbody > tr')]"
          + ".map(row => row.textContent).join('\\n')";

  @ClassRule public static final UserServers SHARED = SecurityIT.SHARED;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final List<JsonObject> POSTED = new CopyOnWriteArrayList<>();
  private static volatile boolean unavailable;
  private static HttpServer receiver;
  private static RealCluster cluster;
  private static RealCluster bob;
  private static RealCluster eve;

  @BeforeClass
  public static void up() throws Exception {
    URI url = URI.create(Files.readString(SHARED.dir().resolveSibling("webhook/url")).strip());
    receiver = HttpServer.create(new InetSocketAddress(url.getHost(), url.getPort()), 0);
    receiver.createContext(
        "/s3cret",
        exchange -> {
          boolean accepts = !unavailable;
          byte[] body = exchange.getRequestBody().readAllBytes();
          if (accepts) {
            POSTED.add(json(new String(body, StandardCharsets.UTF_8)));
          }
          exchange.sendResponseHeaders(accepts ? 204 : 503, -1);
          exchange.close();
        });
    receiver.start();
    cluster = SHARED.cluster();
    bob = SHARED.as("bob", "s3cret-b");
    eve = SHARED.as("eve", "s3cret-e");
  }

  @AfterClass
  public static void down() {
    receiver.stop(0);
  }

  private static Path file(String name, String text) throws IOException {
    return Secrets.write(FOLDER.newFile(name).toPath(), text);
  }

  private static JsonObject json(String text) {
    return new Gson().fromJson(text, JsonObject.class);
  }

  private static String text(JsonObject object, String field) {
    return object.get(field).getAsString();
  }

  private static void schedule(String note, String cron) throws Exception {
    bob.post(1, "/notebook/cron/" + note, Map.of("cron", cron, "releaseResource", false));
  }

  private static JsonObject runsOf(String note) throws IOException, InterruptedException {
    return bob.get(2, RUNS + "/" + note).getAsJsonObject();
  }

  private static JsonObject runToItsEnd(String note) throws Exception {
    String run = text(bob.post(2, RUNS + "/" + note, null).getAsJsonObject(), "id");
    return cluster.await(
        "the end of the run",
        () -> bob.get(1, RUNS + "/" + note + "/" + run).getAsJsonObject(),
        found -> found.has("end"));
  }

  private static void letEveRead(String note) throws Exception {
    List<String> owner = List.of("bob");
    bob.permit(1, note, owner, owner, List.of("eve"));
  }

  /** Returns the sum of all servers. */
  private static double metric(String name) throws IOException, InterruptedException {
    double sum = 0;
    for (int server = 1; server <= SERVERS; server++) {
      String all = cluster.metrics(server);
      String line =
          all.lines()
              .filter(each -> each.startsWith("zeppelin_cluster_" + name))
              .findFirst()
              .orElseThrow(() -> new AssertionError(name + " is not in " + all));
      sum += Double.parseDouble(line.substring(line.lastIndexOf(' ')));
    }
    return sum;
  }

  private static Stream<JsonObject> posts(String note, String outcome) {
    return POSTED.stream()
        .filter(run -> text(run, "noteId").equals(note) && text(run, "outcome").equals(outcome));
  }

  private static JsonObject awaitPost(String note, String outcome) throws Exception {
    return cluster
        .await("the post " + outcome, () -> posts(note, outcome).findFirst(), Optional::isPresent)
        .orElseThrow();
  }

  private static List<String> posted(String note) {
    return posts(note, "failed").map(run -> text(run, "id")).sorted().collect(Collectors.toList());
  }

  @Test
  public void aFailedScheduledRunIsListedCountedAndPostedOnce() throws Exception {
    String failedRuns = "runs_total{outcome=\"failed\",trigger=\"schedule\"";
    String failing = "failing_schedules{outcome=\"failed\"";
    double failedBefore = metric(failedRuns);
    double failingBefore = metric(failing);
    String note = bob.note(1, "night", "%sample echo first", "%sample throw " + MARKUP);
    schedule(note, "0/2 * * * * ?");
    JsonObject failure =
        cluster
            .await("a failure", () -> runsOf(note), runs -> runs.has("failure"))
            .getAsJsonObject("failure");
    schedule(note, NEVER);
    List<String> paragraphs = bob.paragraphIds(1, note);
    assertEquals(paragraphs.get(paragraphs.size() - 1), text(failure, "failedParagraph"));
    assertEquals(paragraphs.size() - 1, failure.get("done").getAsInt());
    assertTrue(failure.toString(), text(failure, "error").contains(MARKUP));

    cluster.await(
        "one count and one post for each failed run",
        () -> {
          List<String> failed =
              List.of(new Gson().fromJson(runsOf(note).get("history"), JsonObject[].class)).stream()
                  .filter(run -> text(run, "outcome").equals("failed"))
                  .map(run -> text(run, "id"))
                  .sorted()
                  .collect(Collectors.toList());
          double counted = metric(failedRuns) - failedBefore;
          return List.of(failed, posted(note), (double) failed.size(), counted);
        },
        all -> all.get(0).equals(all.get(1)) && all.get(2).equals(all.get(3)));
    assertEquals("/night", text(awaitPost(note, "failed"), "path"));
    assertFalse("the note is private", awaitPost(note, "failed").has("error"));
    assertHas(text(awaitPost(note, "failed"), "link"), "/#/notebook/" + note);
    cluster.awaitText("the schedule", () -> runsOf(note), NEVER);
    assertEquals(SERVERS, metric(failing) - failingBefore, 0);
    assertFalse(cluster.log(1).contains("s3cret") || cluster.log(2).contains("s3cret"));
  }

  /** The open pages keep both notes on server 1, which has one slot. */
  @Test
  public void hangingAndWaitingSchedulesAreReportedWithTheirReasons() throws Exception {
    Path gate = FOLDER.getRoot().toPath().resolve("gate");
    String hanging = bob.note(1, "hanging", "%sample wait " + gate);
    String queued = bob.note(1, "queued", "%sample echo hi");
    try (Browser first = Browser.connect(bob, 1);
        Browser second = Browser.connect(bob, 1)) {
      first.open(hanging);
      second.open(queued);
      schedule(hanging, "0/2 * * * * ?");
      cluster.await(
          "the run", () -> runsOf(hanging).getAsJsonArray("running").size(), size -> size > 0);
      schedule(queued, "0/2 * * * * ?");

      assertHas(text(awaitPost(hanging, "overdue"), "text"), "Scheduled runs are skipped");
      assertHas(text(awaitPost(queued, "waiting"), "text"), "cron.runs.max");
      for (String state : List.of("overdue", "waiting")) {
        cluster.await(state, () -> metric("late_runs{state=\"" + state), sum -> sum == SERVERS);
      }
      assertTrue(runsOf(hanging).has("overdue"));
      assertTrue(runsOf(queued).has("waiting"));
      assertHas(text(runsOf(queued).getAsJsonObject("last"), "error"), "had not started");
      assertHas(health(), "1 run is overdue");
      assertHas(health(), "1 scheduled run cannot start");
      assertEquals(1, posts(hanging, "overdue").count());
    } finally {
      bob.delete(1, "/notebook/cron/" + hanging);
      bob.delete(1, "/notebook/cron/" + queued);
      Files.createFile(gate);
    }
    cluster.await(
        "the end of the warnings",
        RunReportsCases::health,
        all -> !all.contains("overdue") && !all.contains("cannot start"));
  }

  private static String health() throws IOException, InterruptedException {
    return eve.findings(2);
  }

  /** No cancel ends the write to a pipe. */
  @Test
  public void limitsEndRunsButNoSharedProcess() throws Exception {
    String pid = bob.run(1, "%sample pid").success();
    String slow = bob.note(1, "limited", "%sample(runTimeoutSeconds=2) sleep 600000");
    assertHas(text(runToItsEnd(slow), "error"), "time limit of 2 s");
    String invalid = bob.note(1, "invalid", "%sample(runTimeoutSeconds=1h) echo hi");
    assertHas(text(runToItsEnd(invalid), "error"), "must be a whole number");

    Path pipe = FOLDER.getRoot().toPath().resolve("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    String deaf = bob.note(1, "deaf");
    String paragraph =
        bob.paragraph(1, deaf, "%sample(runTimeoutSeconds=10) append " + pipe + " x");
    assertHas(text(runToItsEnd(deaf), "error"), "restart its interpreter");
    assertEquals("x\n", Files.readString(pipe));
    cluster.await(
        "the end of the paragraph",
        () -> text(bob.paragraphOf(1, deaf, paragraph), "status"),
        status -> !status.equals("RUNNING"));
    Files.delete(pipe);
    bob.run(1, deaf, paragraph).success();
    assertEquals(pid, bob.run(1, "%sample pid").success());
  }

  @Test
  public void parametersOfTheCommandApplyToOneRun() throws Exception {
    String note = bob.note(1, "parameters");
    String paragraph = bob.paragraph(1, note, "%sample echo word ${word=own}");
    String login = "--login=" + file("parameters-login", "bob:s3cret-b");
    CommandLine.run(
        cluster,
        2,
        "runs",
        note,
        "--start",
        "--wait",
        "--param",
        "word=given",
        "--timeout=60",
        login);
    assertHas(bob.paragraphOf(1, note, paragraph).get("results").toString(), "word given");

    String given = text(runsOf(note).getAsJsonObject("last"), "id");
    runToItsEnd(note);
    assertHas(bob.paragraphOf(1, note, paragraph).get("results").toString(), "word own");
    CommandLine.run(cluster, 2, "runs", note, given, "--repeat", "--wait", "--timeout=60", login);
    assertHas(bob.paragraphOf(1, note, paragraph).get("results").toString(), "word given");
    Map<String, Object> large = Map.of("params", Map.of("word", "x".repeat(65_536)));
    HttpResponse<String> refused = bob.call(2, "POST", RUNS + "/" + note, large);
    assertEquals(refused.body(), 400, refused.statusCode());
  }

  @Test
  public void aMisspelledParameterIsNamedWithTheForms() throws Exception {
    String note = bob.note(1, "misspelled", "%sample echo word ${word=own}");
    String login = "--login=" + file("misspelled-login", "bob:s3cret-b");
    String warning = "No paragraph has a form for the parameter \"wrod\". The forms are \"word\"";
    assertHas(
        CommandLine.run(cluster, 2, "runs", note, "--start", "--wait", "--param=wrod=x", login),
        "Warning: " + warning);
    assertEquals(warning, text(runsOf(note).getAsJsonObject("last"), "parameterWarning"));

    String job = "/notebook/job/" + note + "?blocking=true";
    bob.post(1, job, Map.of("params", Map.of("wrod", "x")));
    JsonObject ofZeppelin = runsOf(note).getAsJsonObject("last");
    assertEquals("rest", text(ofZeppelin, "trigger"));
    assertEquals(warning, text(ofZeppelin, "parameterWarning"));

    bob.post(1, job, Map.of("params", Map.of("word", "x")));
    assertFalse(runsOf(note).getAsJsonObject("last").has("parameterWarning"));
  }

  @Test
  public void errorAndChatLineHaveTheExceptionAsText() throws Exception {
    String note = bob.note(1, "chat", "%sample echo loading\nthrow <!channel> & co");
    List<String> all = List.of();
    bob.put(
        1,
        "/notebook/" + note + "/permissions",
        Map.of("owners", List.of("bob"), "writers", all, "runners", all, "readers", all));
    assertHas(text(runToItsEnd(note), "error"), "Exception: <!channel> & co");
    String line = text(awaitPost(note, "failed"), "text");
    assertTrue(line, line.matches("Run failed: note `/chat` [^<]*&lt;!channel&gt; &amp; co`"));
  }

  @Test
  public void errorOfPythonIsTheLineOfItsException() throws Exception {
    RealCluster ann = cluster.as(SERVERS, "ann", "s3cret-a");
    assumeTrue(
        "this Zeppelin has no Python", ann.get(1, "/interpreter").getAsJsonObject().has("python"));
    String note = bob.note(1, "python", "%python\nprint('loading')\ndict()[1]");
    assertEquals("KeyError: 1", text(runToItsEnd(note), "error"));
  }

  @Test
  public void personalErrorsReachNeitherReadersNorTheWebhook() throws Exception {
    String note = bob.note(1, "personal");
    String paragraph = bob.paragraph(1, note, "%sample echo shared");
    letEveRead(note);
    try (Browser browser = Browser.open(bob, 1, note)) {
      browser.say("UPDATE_PERSONALIZED_MODE", json("{id:'" + note + "',personalized:'true'}"));
      cluster.await("personalized mode", () -> browser.heard("NOTE").size(), count -> count > 1);
      RunStarts.runAll(
          browser, note, List.of(Map.of("id", paragraph, "paragraph", "%sample throw salary")));
      cluster.await("the failure", () -> runsOf(note), runs -> runs.has("failure"));
    }
    bob.paragraph(1, note, "%sample throw salary");
    runToItsEnd(note);

    String seen = eve.raw(2, RUNS + "/" + note) + awaitPost(note, "failed");
    assertHas(seen, "not recorded in personalised mode");
    assertFalse(seen, seen.contains("salary"));
  }

  @Test
  public void permissionsOfTheNoteDecideOnEveryServer() throws Exception {
    String note = bob.note(1, "private", "%sample echo hi");
    JsonObject run = runToItsEnd(note);
    assertEquals("succeeded as bob", text(run, "outcome") + " as " + text(run, "user"));
    String path = RUNS + "/" + note;
    for (int server = 1; server <= SERVERS; server++) {
      assertTrue(bob.raw(server, RUNS).contains(note));
      assertFalse(eve.get(server, RUNS).toString().contains(note));
      assertEquals(404, eve.call(server, "GET", path, null).statusCode());
    }
    letEveRead(note);
    for (int server = 1; server <= SERVERS; server++) {
      assertTrue(eve.raw(server, RUNS).contains(note));
      assertEquals(403, eve.call(server, "POST", path, null).statusCode());
      assertEquals(
          403, eve.call(server, "DELETE", path + "/" + text(run, "id"), null).statusCode());
    }
  }

  @Test
  public void theTabShowsFailuresFirstAndStartsAndCancelsRuns() throws Exception {
    Optional<String> driver = LocalProgram.find("chromedriver");
    assumeTrue("not found: chromedriver. Install it, as for ConsoleCases", driver.isPresent());
    String slow = bob.note(1, "page/a slow one", "%sample echo first", ENDLESS);
    schedule(slow, NEVER);
    String broken = bob.note(1, "page/broken <i>", "%sample echo ${day}\nthrow " + MARKUP);
    bob.post(
        1, "/notebook/job/" + broken + "?blocking=true", Map.of("params", Map.of("day", "<i>")));
    try (Chromium browser = Chromium.start(driver.orElseThrow(), cluster)) {
      browser.logIn(cluster.url(2), "bob", "s3cret-b");
      browser.open(cluster.url(2) + "/api/cluster/console/");
      press(browser, "Runs");
      filter(browser, "page/");
      awaitRows(
          browser,
          "broken <i>.*Failed at .*day=<i>.*\\Q" + MARKUP + "\\E.*\na slow one.*No run yet.*");
      assertEquals("0", browser.run("return document.querySelectorAll('img, #list i').length"));

      filter(browser, "page/broken");
      awaitRows(browser, "broken <i>.*");
      press(browser, "Run now");
      assertHas(browser.run("return document.querySelector('dialog').textContent"), "day=<i>");
      press(browser, "Run the note");
      JsonObject repeated =
          cluster.await(
              "the repetition",
              () -> runsOf(broken),
              runs -> runs.getAsJsonArray("history").size() == 2);
      assertEquals("<i>", text(repeated.getAsJsonObject("last").getAsJsonObject("params"), "day"));

      filter(browser, "slow");
      awaitRows(browser, "a slow one.*");
      press(browser, "Run now");
      press(browser, "Run the note");
      awaitRows(browser, "a slow one.*Running paragraph . of .*Cancel");
      press(browser, "Cancel");
      press(browser, "Cancel the run");
      cluster.await("the end of the run", () -> runsOf(slow), runs -> runs.has("last"));
      browser.run("document.querySelector('.which button').click(); return ''");
      awaitRows(browser, "a slow one.*Cancelled.*Run now\n.*Run now as bob.*Cancelled.*");
    }
  }

  private static void press(Chromium browser, String button) throws Exception {
    cluster.await(
        "button " + button, () -> browser.run(ConsoleCases.PRESS, button), "true"::equals);
  }

  private static void filter(Chromium browser, String text) throws Exception {
    browser.run(
        "const field = document.querySelector('[type=search]'); field.value = arguments[0];"
            + " field.dispatchEvent(new Event('input')); return ''",
        text);
  }

  private static void awaitRows(Chromium browser, String pattern) throws Exception {
    cluster.await(pattern, () -> browser.run(ROWS), rows -> rows.matches(pattern));
  }

  @Test
  public void unsentMessagesAndTheFiringsOfAnOutageArriveAfterACrashOfAllServers()
      throws Exception {
    String regular = bob.note(1, "outage/regular");
    String last = bob.note(1, "outage/last");
    String broken = bob.note(1, "outage/broken", "%sample throw before the crash");
    Instant due;
    JsonObject failed;
    unavailable = true;
    try {
      failed = runToItsEnd(broken);
      due = Instant.now().plusSeconds(20).truncatedTo(ChronoUnit.SECONDS);
      ZonedDateTime local = due.atZone(ZoneId.systemDefault());
      schedule(regular, local.format(DateTimeFormatter.ofPattern("s m H * * ?")));
      schedule(last, local.format(DateTimeFormatter.ofPattern("s m H d M ? u")));
      for (String note : List.of(regular, last)) {
        cluster.awaitText(
            "the leader's record",
            () -> cluster.log(1) + cluster.log(2),
            "Schedule is active note=" + note);
      }
      cluster.script("kill", "1");
      cluster.script("kill", "2");
      cluster.await("the scheduled time", Instant::now, now -> now.isAfter(due.plusSeconds(1)));
    } finally {
      unavailable = false;
    }
    cluster.script("start", "1");
    cluster.script("start", "2");
    bob = SHARED.as("bob", "s3cret-b");
    eve = SHARED.as("eve", "s3cret-e");

    assertEquals(failed.get("id"), awaitPost(broken, "failed").get("id"));
    for (String note : List.of(regular, last)) {
      cluster.await("the missed run", 180, 500, () -> posts(note, "missed").count(), n -> n > 0);
      assertEquals(due.toString(), text(awaitPost(note, "missed"), "due"));
      JsonObject runs = cluster.await("the record", () -> runsOf(note), all -> all.has("last"));
      assertEquals(runs.toString(), 1, runs.getAsJsonArray("history").size());
      assertEquals("missed", text(runs.getAsJsonObject("last"), "outcome"));
      bob.delete(1, "/notebook/" + note);
    }
    assertEquals(1, posts(regular, "missed").count());
    assertEquals(List.of(text(failed, "id")), posted(broken));
  }

  /** Without server 2, server 1 has no majority. */
  @Test
  public void waitOutlastsTheLossOfAServerAndExitsWithTheOutcome() throws Exception {
    String note = bob.note(1, "pipeline", ENDLESS);
    Path out = file("out", "");
    Path err = file("err", "");
    List<String> command = CommandLine.command("runs", "/pipeline", "--start", "--wait", "--json");
    command.addAll(List.of("--url", cluster.url(2) + "," + cluster.url(1)));
    command.addAll(List.of("--login", file("login", "bob:s3cret-b").toString()));
    Process waiting =
        new ProcessBuilder(command)
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      cluster.awaitText("progress", () -> Files.readString(err), "running");
      String run = text(runsOf(note).getAsJsonArray("running").get(0).getAsJsonObject(), "id");
      List<String> paragraphs = bob.paragraphIds(1, note);
      bob.awaitStatus(1, note, paragraphs.get(paragraphs.size() - 1), "RUNNING");
      cluster.script("kill", "2");
      cluster.script("start", "2");
      cluster.await(
          "the cancel",
          () -> bob.call(1, "DELETE", RUNS + "/" + note + "/" + run, null),
          answer -> answer.statusCode() < 500);
      cluster.await("the exit", waiting::isAlive, alive -> !alive);
      assertEquals(Files.readString(err), 6, waiting.exitValue());
      assertEquals(bob.get(1, RUNS + "/" + note + "/" + run), json(Files.readString(out)));
      assertEquals("cancelled", text(json(Files.readString(out)), "outcome"));
    } finally {
      waiting.destroyForcibly();
    }
    // Server 2 has lost its logins.
    bob = SHARED.as("bob", "s3cret-b");
    eve = SHARED.as("eve", "s3cret-e");
  }
}
