// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runners.MethodSorters;

/**
 * Tests how runs are reported: in REST, metrics, the webhook, the page and the command line. Bob
 * and Eve are no administrators. The last test kills a server.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class RunReportsIT {

  private static final int SERVERS = 2;
  private static final String RUNS = "/cluster/runs";
  private static final String MARKUP = "<img src=x> & \"so\"";
  private static final String NEVER = "0 0 0 1 1 ? 2099";
  private static final String ENDLESS = "%sample sleep 600000";
  private static final String ROWS =
      "return [...document.querySelectorAll('.runs > tbody > tr')]"
          + ".map(row => row.textContent).join('\\n')";

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final List<JsonObject> POSTED = new CopyOnWriteArrayList<>();
  private static HttpServer receiver;
  private static RealCluster cluster;
  private static RealCluster bob;
  private static RealCluster eve;

  @BeforeClass
  public static void up() throws Exception {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/s3cret",
        exchange -> {
          POSTED.add(
              json(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    receiver.start();
    Path url = file("url", "http://127.0.0.1:" + receiver.getAddress().getPort() + "/s3cret\n");
    Path shiro = file("shiro.ini", "");
    Logins.writeShared(shiro);
    cluster =
        RealCluster.up(
            FOLDER.newFolder("cluster").toPath(),
            SERVERS,
            "--shiro",
            shiro.toString(),
            "--set",
            "zeppelin.notebook.cron.enable=true",
            "--set",
            "zeppelin.notebook.public=false",
            "--set",
            "zeppelin.metric.enable.prometheus=true",
            "--set",
            "zeppelin.cluster.runs.webhook.url.file=" + url);
    cluster.asSoonAsPossible(SERVERS, "ann", "spring").awaitOnline(SERVERS);
    bob = cluster.as(SERVERS, "bob", "autumn");
    eve = cluster.as(SERVERS, "eve", "winter");
  }

  @AfterClass
  public static void down() throws Exception {
    receiver.stop(0);
    if (cluster != null) {
      cluster.close();
    }
  }

  private static Path file(String name, String text) throws IOException {
    Path file = Files.writeString(FOLDER.newFile(name).toPath(), text);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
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
    bob.put(
        1,
        "/notebook/" + note + "/permissions",
        Map.of("owners", owner, "writers", owner, "runners", owner, "readers", List.of("eve")));
  }

  /** Returns the sum of all servers. */
  private static double metric(String name) throws IOException, InterruptedException {
    double sum = 0;
    for (int server = 1; server <= SERVERS; server++) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(cluster.url(server) + "/metrics")).build();
      String all =
          HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
      String line =
          all.lines()
              .filter(each -> each.startsWith("zeppelin_cluster_" + name))
              .findFirst()
              .orElseThrow(() -> new AssertionError(name + " is not in " + all));
      sum += Double.parseDouble(line.substring(line.lastIndexOf(' ')));
    }
    return sum;
  }

  private static List<String> posted(String note) {
    return POSTED.stream()
        .filter(run -> text(run, "noteId").equals(note))
        .map(run -> text(run, "id"))
        .sorted()
        .collect(Collectors.toList());
  }

  @Test
  public void aFailedScheduledRunIsListedCountedAndPostedOnce() throws Exception {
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
          double counted = metric("runs_total{outcome=\"failed\",trigger=\"schedule\"");
          return List.of(failed, posted(note), (double) failed.size(), counted);
        },
        all -> all.get(0).equals(all.get(1)) && all.get(2).equals(all.get(3)));
    assertEquals("/night", text(POSTED.get(0), "path"));
    assertEquals(failure.get("error"), POSTED.get(0).get("error"));
    cluster.await("the schedule", () -> runsOf(note), runs -> runs.toString().contains(NEVER));
    assertEquals(SERVERS, metric("failing_schedules{outcome=\"failed\""), 0);
    assertFalse(cluster.log(1).contains("s3cret") || cluster.log(2).contains("s3cret"));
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
    assumeTrue("not found: chromedriver. Install it, as for ConsoleIT", driver.isPresent());
    String slow = bob.note(1, "page/a slow one", "%sample echo first", ENDLESS);
    schedule(slow, NEVER);
    runToItsEnd(bob.note(1, "page/broken <i>", "%sample throw " + MARKUP));
    try (Chromium browser = Chromium.start(driver.orElseThrow(), cluster)) {
      browser.logIn(cluster.url(2), "bob", "autumn");
      browser.open(cluster.url(2) + "/api/cluster/console/");
      press(browser, "Runs");
      filter(browser, "page/");
      awaitRows(
          browser, "broken <i>.*Failed at .*\\Q" + MARKUP + "\\E.*\na slow one.*No run yet.*");
      assertEquals("0", browser.run("return document.querySelectorAll('img, #list i').length"));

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
    cluster.await("button " + button, () -> browser.run(ConsoleIT.PRESS, button), "true"::equals);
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

  /** Without server 2, server 1 has no majority. */
  @Test
  public void waitOutlastsTheLossOfAServerAndExitsWithTheOutcome() throws Exception {
    String note = bob.note(1, "pipeline", ENDLESS);
    Path out = file("out", "");
    Path err = file("err", "");
    List<String> command = CommandLine.command("runs", "/pipeline", "--start", "--wait", "--json");
    command.addAll(List.of("--url", cluster.url(2) + "," + cluster.url(1)));
    command.addAll(List.of("--login", file("login", "bob:autumn").toString()));
    Process waiting =
        new ProcessBuilder(command)
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      cluster.await("progress", () -> Files.readString(err), said -> said.contains("running"));
      String run = text(runsOf(note).getAsJsonArray("running").get(0).getAsJsonObject(), "id");
      List<String> paragraphs = bob.paragraphIds(1, note);
      cluster.await(
          "the start of the paragraph",
          () -> text(bob.paragraphOf(1, note, paragraphs.get(paragraphs.size() - 1)), "status"),
          "RUNNING"::equals);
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
  }
}
