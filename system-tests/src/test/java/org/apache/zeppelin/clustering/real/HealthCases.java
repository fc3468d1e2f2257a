// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runners.MethodSorters;

/**
 * Things that a site meets in its first year, on one cluster with logins and certificates. Health
 * must name each fault, and no mistake of a user.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class HealthCases {

  private static final String WELL = "All is well";
  private static final Map<String, String> NO_JVM =
      Map.of("ZEPPELIN_INTP_JAVA_OPTS", "-XX:Nonsense");

  @ClassRule @Rule public static final UserServers SHARED = HealthIT.SHARED;
  @ClassRule public static final TemporaryFolder FILES = new TemporaryFolder();

  private static Path dir;
  private static Path certificates;
  private static RealCluster cluster;
  private static RealCluster ann;
  private static RealCluster bob;

  @BeforeClass
  public static void up() throws Exception {
    dir = SHARED.dir();
    certificates = dir.resolveSibling("tls");
    cluster = SHARED.cluster();
    ann = cluster.as(3, "ann", "spring");
    bob = cluster.as(3, "bob", "autumn");
    UserServers.endSampleProcesses(ann);
  }

  /** Waits until the health on all servers has these texts, and returns the last one. */
  private static String awaitHealth(String... texts) throws Exception {
    String last = "";
    for (int server = 1; server <= 3; server++) {
      int asked = server;
      last = ann.awaitText(Arrays.toString(texts), () -> ann.findings(asked), texts);
    }
    return last;
  }

  private static double metric(int server, String name) throws IOException, InterruptedException {
    return cluster
        .metrics(server)
        .lines()
        .filter(line -> line.matches("zeppelin_cluster_" + name + ".*"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no metric " + name));
  }

  /** Runs the command line against server 1, with a password or a token. */
  private static String command(String login, int status, String... arguments)
      throws IOException, InterruptedException {
    Path file =
        Files.writeString(Files.createTempFile(FILES.getRoot().toPath(), "login", ""), login);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--url", cluster.url(1), "--login", file.toString()));
    return CommandLine.at(dir, 1, status, all.toArray(new String[0]));
  }

  @Test
  public void aUserWithALimitGetsThatManyProcessesAndSchedulesWait() throws Exception {
    // The starts use all processors. Neither that nor the limit is a reason for a warning.
    HealthWitness health = new HealthWitness(ann, 3);
    try (health) {
      startMoreThanTheLimit();
    }
  }

  private static void startMoreThanTheLimit() throws Exception {
    ann.changeOption(3, "sample", option -> option.addProperty("perNote", "isolated"));
    List<String> notes = new ArrayList<>();
    List<FutureTask<RealCluster.Outcome>> runs = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      // The claims of one server can share a log entry.
      int server = Math.max(1, i - 2);
      String note = bob.note(server, "limit-" + i);
      String paragraph = bob.paragraph(server, note, "%sample pid");
      notes.add(note);
      runs.add(new FutureTask<>(() -> bob.run(server, note, paragraph)));
    }
    runs.forEach(run -> new Thread(run).start());
    List<String> outcomes = new ArrayList<>();
    for (FutureTask<RealCluster.Outcome> run : runs) {
      outcomes.add(run.get().toString());
    }
    assertEquals(
        outcomes.toString(), 2, outcomes.stream().filter(it -> it.startsWith("SUCCESS")).count());
    assertEquals(
        outcomes.toString(),
        4,
        outcomes.stream().filter(it -> it.contains("reached the limit")).count());
    ann.put(1, "/interpreter/setting/restart/sample", null);
    ann.await("no process", () -> ann.processes(1), List::isEmpty);

    // Every 10 s, so that no schedule can miss its time. All four soon have the same firing.
    List<String> scheduled = notes.subList(0, 4);
    for (String note : scheduled) {
      bob.post(1, "/notebook/cron/" + note, Map.of("cron", "0/10 * * * * ?"));
    }
    for (String note : scheduled) {
      String seen =
          bob.await(
              "a run",
              () ->
                  bob.get(1, "/cluster/runs/" + note).getAsJsonObject().get("outcomes").toString(),
              it -> it.matches(".*(succeeded|failed).*"));
      assertFalse(seen, seen.contains("failed"));
    }
    for (String note : scheduled) {
      bob.delete(1, "/notebook/cron/" + note);
    }
    ann.await("no process", () -> ann.processes(1), List::isEmpty);
    awaitHealth(WELL);
  }

  /**
   * No rule knows these causes: a file in place of a folder and the reverse, a link to nowhere, a
   * wrong option of a JVM, and an interpreter that does not open.
   */
  @Test
  public void causesWithoutARuleAreNamedButNoMistakeOfAUser() throws Exception {
    ann.sampleSetting("broken", NO_JVM);
    ann.sampleSetting("misused", Map.of());
    ann.sampleSetting("closed", Map.of("sample.fail.open", "no licence"));
    JsonObject md = ann.setting(3, "md");
    String note = ann.note(2, "sales/plan");
    String edit = "/notebook/" + note + "/paragraph/" + ann.paragraph(2, note, "first");
    blockSaves(note);
    String paste = paste();
    bob.await("the setting", () -> bob.setting(1, "misused"), Objects::nonNull);
    String own = bob.note(1, "own");
    bob.runIn(1, own, "%misused.conf\nZEPPELIN_INTP_JAVA_OPTS -XX:Nonsense").success();
    String misuse = bob.paragraph(1, own, "%misused pid");
    String closed = bob.paragraph(1, own, "%closed pid");
    String prints = ann.note(2, "prints");
    String trace =
        ann.paragraph(
            2,
            prints,
            "%sample throw private at org.apache.zeppelin.interpreter.LazyOpenInterpreter.open(");
    ann.await("the settings", () -> ann.setting(3, "closed"), Objects::nonNull);
    Path settings = dir.resolve("n3/conf/interpreter.json");
    Files.delete(settings);
    Files.createDirectory(settings);
    Path check = dir.resolve("n3/raft/notes/.disk-check");
    ann.await("the first check", () -> Files.exists(check), there -> there);
    Path link = Files.createSymbolicLink(dir.resolve("link"), dir.resolve("unmounted/file"));
    Files.move(link, check, StandardCopyOption.ATOMIC_MOVE);
    List<String> titles =
        List.of(
            "Saving notes fails on " + cluster.id(2) + ".",
            "Starting interpreters fails on " + cluster.id(1) + ".",
            "Running paragraphs fails on " + cluster.id(1) + ".",
            "Changing interpreter settings fails on " + cluster.id(3) + ".",
            "Checking the storage fails on " + cluster.id(3) + ".");
    String health =
        ann.await(
            titles.toString(),
            () -> {
              assertTrue(ann.run(2, prints, trace).text.contains("private"));
              assertEquals("ERROR", bob.run(1, own, misuse).code);
              assertEquals(403, cluster.curl(1, "/login", "userName=bob&password=no").statusCode());
              assertNotEquals(200, bob.callText(1, "POST", "/notebook", "{no JSON").statusCode());
              ann.call(2, "PUT", edit, Map.of("text", paste));
              assertEquals("ERROR", ann.run(1, "%broken pid").code);
              assertEquals("ERROR", bob.run(1, own, closed).code);
              assertEquals(500, ann.call(3, "PUT", "/interpreter/setting/md", md).statusCode());
              return ann.findings(3);
            },
            it -> titles.stream().allMatch(it::contains));
    assertTrue(health, health.contains("no licence") && health.contains("interpreter.json"));
    assertTrue(health, health.contains("note " + note) && health.contains("sales"));
    assertTrue(health, health.contains("interpreter broken") && health.contains("Nonsense"));
    assertFalse(health, health.contains(WELL) || health.contains("misused"));
    assertFalse(health, health.contains("private"));
    assertEquals(health, titles.size(), health.split("\"level\":\"error\"", -1).length - 1);
    assertEquals(1, metric(2, "operation_failing.*\"save\""), 0);
    String ofUser = bob.findings(3);
    assertTrue(
        ofUser, ofUser.contains("Saving notes fails on Server 2.") && !ofUser.contains(note));

    Files.delete(check);
    Files.delete(settings);
    ann.put(3, "/interpreter/setting/md", md);
    allowSaves(note);
    ann.changeSetting(
        1, "broken", it -> it.getAsJsonObject("properties").remove("ZEPPELIN_INTP_JAVA_OPTS"));
    ann.changeSetting(
        1, "closed", it -> it.getAsJsonObject("properties").remove("sample.fail.open"));
    ann.run(1, "%broken pid").success();
    bob.run(1, own, closed).success();
    awaitHealth(WELL);
    assertEquals(0, metric(2, "operation_failing.*\"save\""), 0);
  }

  /** A text that does not fit into the log, so that its save needs the disks. */
  private static String paste() {
    return new BigInteger(1 << 19, new Random(1)).toString(16);
  }

  /** Puts a file in place of the folder of the note, on each server. */
  private static void blockSaves(String note) throws Exception {
    for (int server = 1; server <= 3; server++) {
      Path folder = dir.resolve("n" + server + "/raft/notes/" + note);
      ann.await("the folder of the note", () -> Files.exists(folder), there -> there);
      Files.move(folder, dir.resolve(note + server));
      Files.createFile(folder);
    }
  }

  private static void allowSaves(String note) throws IOException {
    for (int server = 1; server <= 3; server++) {
      Path folder = dir.resolve("n" + server + "/raft/notes/" + note);
      Files.delete(folder);
      Files.move(dir.resolve(note + server), folder);
    }
  }

  @Test
  public void drainFailsAndNamesANoteUntilItsChangesAreSaved() throws Exception {
    String note = ann.note(2, "drained/plan");
    String edit = "/notebook/" + note + "/paragraph/" + ann.paragraph(2, note, "first");
    blockSaves(note);
    String paste = paste();
    String server = cluster.id(2);
    try {
      try {
        assertNotEquals(200, ann.call(2, "PUT", edit, Map.of("text", paste)).statusCode());
        ann.awaitText(
            "the name of the note",
            () -> command("ann:spring", 1, "drain", server, "--wait", "--timeout", "2"),
            "Time limit of 2 s reached",
            "note " + note + " (it cannot be saved");
      } finally {
        allowSaves(note);
      }
      command("ann:spring", 0, "drain", server, "--wait", "--timeout", "60");
    } finally {
      command("ann:spring", 0, "undrain", server);
    }

    assertEquals(paste, ann.get(1, edit).getAsJsonObject().get("text").getAsString());
    ann.awaitOnline(3);
    awaitHealth(WELL);
  }

  /** No rule knows this cause either, and nobody works. */
  @Test
  public void causesWithoutARuleAreNamedWhileNobodyWorks() throws Exception {
    Path other = FILES.newFolder("other").toPath();
    HealthIT.certify(other);
    Path trusted = certificates.resolve("third.pem");
    Files.copy(other.resolve("authority.pem"), trusted, StandardCopyOption.REPLACE_EXISTING);
    awaitHealth("Calling other servers fails", cluster.id(3), "PKIX");
    Files.copy(certificates.resolve("authority.pem"), trusted, StandardCopyOption.REPLACE_EXISTING);
    awaitHealth(WELL);
  }

  @Test
  public void certificatesWarnBeforeTheyExpireAndAreTheCauseAfterwards() throws Exception {
    try {
      endCertificateIn(Duration.ofDays(14));
      ann.await(
          "the metric",
          () -> metric(1, "certificate_remaining_seconds"),
          seconds -> seconds < 14 * 86_400);
      awaitHealth("warning", " in 13 days");
      endCertificateIn(Duration.ofSeconds(8));
      awaitHealth("error", " expired.", "No restart is needed");
    } finally {
      endCertificateIn(Duration.ofDays(365));
    }
    awaitHealth(WELL);
  }

  /** Signs the key of the servers again. {@code make-certs.sh} counts only whole days. */
  private static void endCertificateIn(Duration time) throws Exception {
    String end =
        DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'")
            .withZone(ZoneOffset.UTC)
            .format(Instant.now().plus(time));
    Files.writeString(certificates.resolve("index"), "");
    Files.writeString(
        certificates.resolve("ca.conf"),
        "[ca]\ndefault_ca=own\n[own]\ndatabase=index\nnew_certs_dir=.\nrand_serial=yes\n"
            + "default_md=sha256\npolicy=any\ncopy_extensions=copy\n[any]\ncommonName=supplied\n");
    String script =
        "cd \"$1\" && openssl req -new -key localhost-key.pem -subj /CN=localhost -out request"
            + " -addext subjectAltName=DNS:localhost && openssl ca -batch -notext -config ca.conf"
            + " -cert authority.pem -keyfile authority-key.pem -in request -enddate \"$2\" -out new"
            + " && mv new localhost.pem";
    cluster.execute(List.of("sh", "-c", script, "sh", certificates.toString(), end));
  }

  @Test
  public void lockOutListsSchedulesAndAnAdministratorEndsThem() throws Exception {
    // Ends the logins of earlier cases.
    ann.delete(1, "/cluster/logins/eve");
    RealCluster eve = cluster.as(3, "eve", "winter");
    String note = eve.note(2, "private", "%sample pid");
    List<String> only = List.of("eve");
    eve.permit(2, note, only);
    eve.post(2, "/notebook/cron/" + note, Map.of("cron", "0 0 0 29 2 ?"));
    eve.await(
        "the schedule",
        () -> eve.get(1, "/cluster/runs/" + note).getAsJsonObject(),
        it -> it.has("cron"));
    for (int logins : List.of(3, 0)) {
      assertEquals(
          new Gson().toJsonTree(Map.of("logins", logins, "schedules", List.of(note))),
          ann.delete(1, "/cluster/logins/eve"));
    }
    awaitHealth("1 scheduled note still runs as a user who is locked out", note);
    assertEquals(403, bob.call(3, "DELETE", "/cluster/schedules/" + note, null).statusCode());
    ann.delete(3, "/cluster/schedules/" + note);
    awaitHealth(WELL);
    assertEquals(403, ann.call(1, "GET", "/notebook/" + note, null).statusCode());
    JsonObject kept = cluster.as(1, "eve", "winter").get(1, "/notebook/" + note).getAsJsonObject();
    assertFalse(kept.toString(), kept.getAsJsonObject("config").has("cron"));
    assertTrue(kept.toString(), kept.toString().contains("%sample pid"));
  }

  /** With {@code -Dhealth.silent.seconds=240}, the printed growth is that of a long outage. */
  @Test
  public void logsRepeatNoProblemWhileAServerIsSilent() throws Exception {
    int seconds = Integer.getInteger("health.silent.seconds", 10);
    int[] before = {cluster.log(1).length(), cluster.log(2).length()};
    cluster.script("pause", "3");
    try {
      ann.awaitHealth(1, cluster.id(3) + " does not answer");
      // The first half has the lines of the event itself.
      beRefusedFor(seconds / 2);
      int[] half = {cluster.log(1).length(), cluster.log(2).length()};
      beRefusedFor(seconds / 2);
      for (int server = 1; server <= 2; server++) {
        String log = cluster.log(server);
        long daily = (log.length() - half[server - 1]) * 86_400L / (seconds / 2);
        System.out.println(
            "The log of server " + server + " grows by " + daily / 1_000 + " KB a day");
        Map<String, Long> problems =
            log.substring(before[server - 1])
                .lines()
                .filter(line -> line.matches(".{0,30}\\b(WARN|ERROR) .* - .*"))
                .map(line -> line.split(" - ", 2)[1].replaceAll("\\d", ""))
                .collect(Collectors.groupingBy(line -> line, Collectors.counting()));
        assertTrue(
            log, problems.keySet().stream().anyMatch(it -> it.startsWith("Request refused")));
        problems.values().removeIf(count -> count <= 6 + seconds / 60);
        assertEquals(Map.of(), problems);
      }
    } finally {
      cluster.script("resume", "3");
    }
    ann.awaitOnline(3);
    awaitHealth(WELL);
  }

  private static void beRefusedFor(int seconds) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    bob.await(
        "the end of the measurement",
        2L * seconds + 60,
        ZeppelinClient.LAST_POLL_MILLIS,
        () -> {
          for (int server = 1; server <= 2; server++) {
            assertEquals(403, bob.call(server, "GET", "/cluster/servers", null).statusCode());
          }
          return System.nanoTime() - end > 0;
        },
        over -> over);
  }

  @Test
  public void replacedKeyLetsUsersStoreTheirCredentialsAgain() throws Exception {
    Map<String, String> first = Map.of("entity", "db", "username", "b", "password", "first");
    Map<String, String> second = Map.of("entity", "db", "username", "b", "password", "second");
    bob.put(1, "/credential", first);
    ann.put(1, "/credential", first);
    restartWithNewKey(1);
    assertEquals("would destroy them", 500, bob.call(1, "PUT", "/credential", second).statusCode());
    assertTrue(bob.get(2, "/credential").toString().contains("first"));
    awaitHealth(
        cluster.id(1) + " differs from the other servers in zeppelin.credentials.encryptKey");
    restartWithNewKey(2);
    restartWithNewKey(3);
    assertFalse(
        awaitHealth("cannot decrypt the stored credentials of 2 users", "ann, bob")
            .contains("-letters!"));
    assertFalse(
        bob.await("no credentials", () -> bob.get(1, "/credential").toString(), any -> true)
            .contains("db"));
    bob.put(2, "/credential", second);
    ann.delete(1, "/cluster/credentials/unreadable");
    assertTrue(bob.get(3, "/credential").toString().contains("second"));
    awaitHealth(WELL);
  }

  /** A step of a rolling restart, which is no reason for a warning. */
  private static void restartWithNewKey(int server) throws Exception {
    Path site = dir.resolve("n" + server + "/conf/zeppelin-site.xml");
    Files.writeString(site, Files.readString(site).replace(HealthIT.KEY, "another-letters!"));
    command("ann:spring", 0, "drain", cluster.id(server), "--wait");
    Path file = site.resolveSibling("credentials.json");
    ann.await("Zeppelin's copy", () -> Files.exists(file), exists -> exists);
    Files.move(file, site.resolveSibling("credentials.former"));
    FutureTask<String> restart =
        new FutureTask<>(
            () -> cluster.script("stop", "" + server) + cluster.script("start", "" + server));
    new Thread(restart).start();
    Set<String> warnings = new TreeSet<>();
    ann.await(
        "the restart",
        () -> {
          ZeppelinClient.objects(
                  ann.get(server % 3 + 1, "/cluster/status").getAsJsonObject().get("health"))
              .stream()
              .filter(it -> it.get("level").getAsString().matches("warning|error"))
              .forEach(it -> warnings.add(it.get("title").getAsString()));
          return restart.isDone();
        },
        done -> done);
    restart.get();
    ann.awaitOnline(3);
    warnings.removeIf(title -> title.contains("cannot decrypt"));
    assertEquals(Set.of(), warnings);
  }

  @Test
  public void silentServerIsShownOnThePage() throws Exception {
    try (Chromium browser = ConsoleCases.page(1, "ann", "spring")) {
      ConsoleCases.awaitText(browser, WELL);
      cluster.script("pause", "3");
      try {
        ConsoleCases.awaitText(browser, "does not answer.");
        ConsoleCases.awaitText(browser, "Stopped answering");
      } finally {
        cluster.script("resume", "3");
      }
      ConsoleCases.awaitText(browser, WELL);
    }
    cluster.awaitOnline(3);
  }

  @Test
  @SpoilsServers("two servers are down")
  public void stopThatEndsTheMajorityIsRefusedAndStatusThenSaysWhy() throws Exception {
    String token =
        ann.post(1, "/cluster/tokens", Map.of("name", "status"))
            .getAsJsonObject()
            .get("token")
            .getAsString();
    cluster.script("kill", "3");
    ann.awaitHealth(1, cluster.id(3) + " does not answer");
    String drain = command(token, 1, "drain", cluster.id(2), "--wait");
    assertTrue(drain, drain.contains("Do not stop it") && drain.contains(cluster.id(3)));
    String status = command(token, 1, "status");
    assertTrue(status, status.matches("(?s).* is (empty|drained)\\. Do not stop it yet\\..*"));
    assertFalse(status, status.contains("You can stop") || status.contains("can be stopped"));
    assertEquals(
        409, ann.call(1, "DELETE", "/cluster/servers/" + cluster.id(2), null).statusCode());

    cluster.script("kill", "2");
    cluster.awaitReadiness(1, 500, "majority");
    String withToken = command(token, 1, "status");
    assertTrue(withToken, withToken.contains("does not reach a majority"));
    assertEquals(withToken, command("ann:spring", 1, "status"));
  }
}
