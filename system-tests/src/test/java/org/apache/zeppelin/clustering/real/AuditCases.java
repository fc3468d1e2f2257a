// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.Caller;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Rule;
import org.junit.Test;
import org.junit.runners.MethodSorters;

/**
 * The audit log of two servers, with conf/log4j-audit.properties added to Zeppelin's configuration.
 * Server 1 owns the notes, and users call server 2. Each test compares all new lines of both.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class AuditCases {

  @ClassRule @Rule public static final UserServers SHARED = SecurityIT.SHARED;

  private static final Gson GSON = new Gson();
  private static final Caller HTTP = new Caller();

  /** Part of all passwords, values of settings and paragraphs. */
  private static final String SECRET = "s3cret";

  private static final String ACCOUNTS =
      "[users]\nann = s3cret-a, admin\nbob = s3cret-b\ncat = s3cret-c\neve = s3cret-e\n";

  /** Like the callback of OpenID Connect, the filter logs the user in and answers by itself. */
  private static final String RULES =
      "callback = org.apache.shiro.web.filter.authc.FormAuthenticationFilter\n"
          + "callback.loginUrl = /api/callback\n"
          + "[roles]\nadmin = *\n"
          + "[urls]\n/api/version = anon\n/api/callback = callback\n"
          + "/api/configurations/** = authcBasic, roles[admin]\n"
          + "/api/interpreter/** = authc, roles[admin]\n/** = authc\n";

  /** These fields differ between runs or releases. */
  private static final Set<String> VARYING = Set.of("time", "client", "status", "reason");

  /** The number of these lines varies, and the last one can come during the next test. */
  private static final String NIGHTLY = "1 ann note.run accepted schedule C /nightly";

  /** Short names for ids. */
  private static final Map<String, String> NAMES = new LinkedHashMap<>();

  private static Path dir;

  private static RealCluster cluster;
  private static RealCluster ann;
  private static RealCluster bob;

  private final int[] skipped = new int[2];

  @BeforeClass
  public static void up() throws Exception {
    dir = SHARED.dir();
    cluster = SHARED.cluster();
    ann = SHARED.as("ann", "s3cret-a");
    bob = SHARED.as("bob", "s3cret-b");
    UserServers.endSampleProcesses(ann);
    cluster.awaitText(
        "the last line of this preparation", () -> file(dir, 1), "interpreter.restart");
  }

  static String shiro() throws IOException {
    return ACCOUNTS + Logins.MAIN + RULES;
  }

  /** The environment for servers in this folder that write an audit log. */
  static Map<String, String> withAuditLog(Path servers) throws IOException {
    Path log4j =
        Files.writeString(
            servers.resolveSibling("log4j.properties"),
            zeppelinsLog4j() + Files.readString(Balancer.conf("log4j-audit.properties")));
    // Overrides the command lines of servers and interpreter processes.
    return Map.of("_JAVA_OPTIONS", "-Dlog4j.configuration=file:" + log4j);
  }

  private static String zeppelinsLog4j() throws IOException {
    Path home = Path.of(CommandLine.zeppelinHome());
    return Files.readString(home.resolve("conf/log4j.properties"));
  }

  @Before
  public void skipEarlierLines() throws IOException {
    for (int server = 1; server <= 2; server++) {
      skipped[server - 1] = file(dir, server).size();
      NAMES.put("localhost:" + cluster.raftPort(server), String.valueOf(server));
    }
  }

  @Test
  public void loginsLogoutsAndRefusalsOfShiro() throws Exception {
    assertEquals(302, status("/api/notebook?code=s3cret"));
    assertEquals(400, status("/api/helium;JSESSIONID=s3cret"));
    Person cat = Person.login(cluster, cluster.url(1), "cat", "s3cret-c");
    cat.logout(cluster.url(2));
    try (Browser late = cat.browser(cluster.url(2))) {
      late.say("PING", Map.of());
      late.say("EMPTY_TRASH", Map.of());
      late.awaitFirst("SESSION_LOGOUT");
    }
    String odd = "x\"}\n{\"user\":\"${env:HOME}\u001b";
    String name = URLEncoder.encode(odd, StandardCharsets.UTF_8);
    assertEquals(403, statusOfForm("/api/login", "userName=" + name + "&password=s3cret"));
    assertEquals(302, statusOfForm("/api/callback", "username=cat&password=s3cret-c"));
    // Zeppelin's second web interface has a Shiro of its own.
    String second = status("/next/api/version") == 200 ? "/next" : "/classic";
    assertEquals(403, statusOfForm(second + "/api/login", "userName=bob&password=s3cret"));
    assertEquals(200, statusWithBasic("ann:s3cret-a"));
    assertEquals(401, statusWithBasic("ann:s3cret"));
    assertEquals(401, statusWithBasic("cat:s3cret-c"));
    assertEquals(401, bob.call(2, "DELETE", "/interpreter/setting/md", null).statusCode());
    assertLines(
        "2 anonymous request refused GET notebook",
        "2 anonymous request refused GET helium",
        "1 cat login ok POST login",
        "2 cat logout ok POST login/logout",
        "2 trash.empty refused EMPTY_TRASH cat",
        "2 " + odd + " login refused POST login",
        "2 cat login ok POST callback",
        "2 bob login refused POST login",
        "2 ann login ok GET configurations/all",
        "2 ann login refused GET configurations/all",
        "2 cat login ok GET configurations/all",
        "2 cat request refused GET configurations/all",
        "2 bob interpreter.remove refused DELETE interpreter/setting/md md");
  }

  @Test
  public void permissionsRemovalsAndTheirRefusals() throws Exception {
    String note = note("team/a", "N");
    String paragraph = paragraph(note, "%sample echo s3cret", "P");
    String other = note("team/b", "M");
    String third = note("c", "O");
    List<String> own = List.of("ann");
    ann.permit(2, note, own, own, List.of("ann", "bob"));
    assertEquals(403, bob.call(2, "DELETE", "/notebook/" + note, null).statusCode());
    assertEquals(403, bob.call(2, "GET", "/notebook/" + other, null).statusCode());
    try (Browser reader = Browser.open(bob, 2, note)) {
      reader.run(paragraph, "%sample echo s3cret");
      reader.say("GET_NOTE", Map.of("id", other));
      reader.say("REMOVE_FOLDER", Map.of("id", "team"));
      awaitHandled(reader);
    }
    try (Browser owner = Browser.open(ann, 2, note)) {
      owner.say("PATCH_PARAGRAPH", Map.of("id", paragraph, "noteId", note, "patch", ""));
      owner.say("PARAGRAPH_REMOVE", Map.of("id", "missing"));
      owner.say("PARAGRAPH_REMOVE", Map.of("id", paragraph));
      owner.say("MOVE_NOTE_TO_TRASH", Map.of("id", note));
      awaitHandled(owner);
      owner.say("EMPTY_TRASH", Map.of());
      owner.say("REMOVE_FOLDER", Map.of("id", "team"));
      awaitHandled(owner);
    }
    assertEquals(200, ann.call(2, "GET", "/notebook/export/" + third, null).statusCode());
    ann.delete(2, "/notebook/" + third);
    ann.delete(2, "/cluster/removed/" + note);
    ann.post(2, "/cluster/removed/restore", Map.of("folder", "/team"));
    ann.delete(2, "/notebook/" + other);
    assertLines(
        "2 ann note.permissions ok PUT notebook/N/permissions N [ann] [ann] [ann] [ann,bob] /team/a",
        "2 bob note.remove refused DELETE notebook/N N /team/a",
        "2 bob request refused GET notebook/M M /team/b",
        "1 bob paragraph.run refused RUN_PARAGRAPH N /team/a P",
        "1 bob request refused GET_NOTE M /team/b",
        "2 bob folder.remove refused REMOVE_FOLDER team",
        "1 ann paragraph.remove failed PARAGRAPH_REMOVE N /team/a missing",
        "1 ann paragraph.remove ok PARAGRAPH_REMOVE N /team/a P",
        "1 ann note.trash ok MOVE_NOTE_TO_TRASH N /team/a",
        "2 ann trash.empty ok EMPTY_TRASH [N]",
        "2 ann folder.remove ok REMOVE_FOLDER [M] team",
        "2 ann note.export ok GET notebook/export/O O /c",
        "2 ann note.remove ok DELETE notebook/O O /c",
        "2 ann note.purge ok DELETE cluster/removed/N N",
        "2 ann note.restore ok POST cluster/removed/restore M /team/b",
        "2 ann folder.restore ok POST cluster/removed/restore /team",
        "2 ann note.remove ok DELETE notebook/M M /team/b");
  }

  @Test
  public void runs() throws Exception {
    String note = note("runs", "N");
    String empty = note("empty", "E");
    String echo = paragraph(note, "%sample echo s3cret", "P");
    String caller = paragraph(note, "%sample run " + empty, "Q");
    ann.run(2, note, echo).success();
    ann.run(2, note, caller).success();
    assertEquals(404, ann.call(2, "POST", "/notebook/run/" + note + "/none", null).statusCode());
    assertEquals(403, bob.call(2, "POST", "/notebook/job/" + note, null).statusCode());
    ann.post(2, "/notebook/job/" + note("whole", "W") + "?blocking=true", null);
    try (Browser browser = Browser.open(ann, 2, note)) {
      browser.run(echo, "%sample echo s3cret");
      browser.awaitStatus(echo, "FINISHED");
      browser.say("RUN_ALL_PARAGRAPHS", Map.of("noteId", note("all", "A"), "paragraphs", "[]"));
      awaitHandled(browser);
    }
    JsonObject session = ann.post(2, "/session?interpreter=sample", null).getAsJsonObject();
    String id = session.get("sessionId").getAsString();
    String statements = session.get("noteId").getAsString();
    NAMES.put(id, "S");
    NAMES.put(statements, "T");
    String statement = paragraph(statements, "", "R");
    ann.post(1, "/notebook/job/" + statements + "/" + statement + "?sessionId=" + id, null);
    ann.delete(2, "/session/" + id);
    assertLines(
        "1 ann paragraph.run accepted POST notebook/run/N/P P N /runs",
        "1 ann paragraph.run accepted POST notebook/run/N/Q Q N /runs",
        ann.numberOf(1, ann.process(1, "sample").get("server").getAsString())
            + " ann note.run accepted z.run E Q sample-shared_process /empty",
        "1 ann paragraph.run failed POST notebook/run/N/none none N /runs",
        "2 bob note.run refused POST notebook/job/N N /runs",
        "1 ann note.run accepted POST notebook/job/W W /whole",
        "1 ann paragraph.run accepted RUN_PARAGRAPH N /runs P",
        "1 ann note.run accepted RUN_ALL_PARAGRAPHS A /all",
        "2 ann session.create ok POST session sample",
        "1 ann paragraph.run accepted POST notebook/job/T/R R T S /_ZSession/sample/S",
        "2 ann session.stop ok DELETE session/S S");
  }

  @Test
  public void timedRunsAndTheirSchedule() throws Exception {
    String note = note("nightly", "C");
    String cron = "* * * * * ?";
    try (Browser browser = Browser.open(ann, 2, note)) {
      Map<String, Object> config =
          Map.of(
              "cron",
              cron,
              "cronExecutingUser",
              "ann",
              "cronExecutingRoles",
              "[]",
              "isZeppelinNotebookCronEnable",
              true);
      browser.say("NOTE_UPDATE", Map.of("id", note, "name", "nightly", "config", config));
      awaitHandled(browser);
    }
    cluster.await("two runs", this::allLines, lines -> Collections.frequency(lines, NIGHTLY) >= 2);
    ann.delete(2, "/notebook/cron/" + note);
    // Both servers have the schedule, but only the owner runs the note.
    assertLines(
        "1 ann note.settings ok NOTE_UPDATE C /nightly " + cron + " ann",
        "2 ann schedule.remove ok DELETE notebook/cron/C C /nightly");
  }

  /** Server 1 starts again with Zeppelin's own configuration. */
  @Test
  @SpoilsServers("server 1 has no audit log")
  public void whenTheOwnerCrashesItsRunIsLoggedAndByDefaultNothingIs() throws Exception {
    String note = note("long", "N");
    String path = "/api/notebook/run/" + note + "/" + paragraph(note, "%sample sleep 600000", "P");
    CompletableFuture<HttpResponse<String>> answer =
        ann.caller(2).begin("POST", cluster.url(2) + path, 600);
    String begun = "1 ann paragraph.run accepted POST notebook/run/N/P P N /long";
    assertLines(begun);
    cluster.script("kill", "1");
    // With a majority, the call would wait for the next owner.
    assertTrue(answer.get(1, TimeUnit.MINUTES).statusCode() >= 500);
    Files.writeString(dir.resolveSibling("log4j.properties"), zeppelinsLog4j());
    cluster.script("start", "1");
    cluster.awaitOnline(2);
    assertLines(begun, "2 ann paragraph.run unknown POST notebook/run/N/P P N /long");
  }

  @Test
  public void settingsAndActionsOfAdministrators() throws Exception {
    String first = "/cluster/servers/localhost:" + cluster.raftPort(1);
    Path backup = ClosedFolder.at(dir.resolve("backup"));
    NAMES.put(backup.toString(), "BACKUP");
    ann.changeProperty(2, "md", "key", SECRET);
    ann.put(2, "/interpreter/setting/restart/md", null);
    ann.post(
        2,
        "/interpreter/repository",
        Map.of("id", "own", "url", "http://ann:s3cret@localhost:1/", "snapshot", false));
    ann.delete(2, "/interpreter/repository/own");
    bob.put(2, "/credential", Map.of("entity", "db", "username", SECRET, "password", SECRET));
    bob.delete(2, "/credential/db");
    ann.post(2, "/helium/config/chart/artifact", Map.of("key", SECRET));
    assertEquals(409, ann.call(2, "PUT", "/notebook-repositories", Map.of()).statusCode());
    assertEquals(403, bob.call(2, "POST", first + "/drain", null).statusCode());
    assertEquals(400, ann.call(2, "POST", "/cluster/leader", Map.of("server", "x")).statusCode());
    ann.post(2, "/cluster/notice", Map.of("text", SECRET));
    ann.delete(2, "/cluster/notice");
    ann.get(2, first + "/log");
    int status =
        ann.call(2, "POST", "/cluster/backup", Map.of("directory", backup.toString())).statusCode();
    assertEquals(200, status);
    assertLines(
        "2 ann interpreter.change ok PUT interpreter/setting/md md",
        "2 ann interpreter.restart ok PUT interpreter/setting/restart/md md",
        "2 ann repository.add ok POST interpreter/repository own",
        "2 ann repository.remove ok DELETE interpreter/repository/own own",
        "2 bob credential.set ok PUT credential db",
        "2 bob credential.remove ok DELETE credential/db db",
        "2 ann helium.change ok POST helium/config/chart/artifact",
        "2 ann storage.change refused PUT notebook-repositories",
        "2 bob cluster.change refused POST cluster/servers/1/drain",
        "2 ann cluster.change failed POST cluster/leader x",
        "2 ann cluster.change ok POST cluster/notice",
        "2 ann cluster.change ok DELETE cluster/notice",
        "2 ann log.read ok GET cluster/servers/1/log",
        "2 ann cluster.change ok POST cluster/backup BACKUP");
  }

  /** Creates a note on server 1, and opens it through server 2. */
  private String note(String path, String name) throws IOException, InterruptedException {
    String id = ann.note(1, path);
    NAMES.put(id, name);
    ann.get(2, "/notebook/" + id);
    return id;
  }

  private String paragraph(String note, String text, String name)
      throws IOException, InterruptedException {
    String id = ann.paragraph(2, note, text);
    NAMES.put(id, name);
    return id;
  }

  /** A server handles the messages of a browser one after the other. */
  private static void awaitHandled(Browser browser) throws IOException, InterruptedException {
    browser.ask("LIST_CONFIGURATIONS", Map.of(), "CONFIGURATIONS_INFO");
  }

  private static int status(String path) throws Exception {
    return HTTP.get(cluster.url(2) + path, 60).statusCode();
  }

  private static int statusOfForm(String path, String fields) throws Exception {
    return HTTP.send("POST", cluster.url(2) + path, Caller.FORM, fields, 60).statusCode();
  }

  private static int statusWithBasic(String login) throws Exception {
    byte[] bytes = login.getBytes(StandardCharsets.UTF_8);
    return HTTP.withHeader("Authorization", "Basic " + Base64.getEncoder().encodeToString(bytes))
        .get(cluster.url(2) + "/api/configurations/all", 60)
        .statusCode();
  }

  /** The complete lines of a server. */
  static List<String> file(Path dir, int server) throws IOException {
    String text = Files.readString(dir.resolve("n" + server + "/logs/zeppelin.log.audit"));
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().collect(Collectors.toList());
  }

  /** The values of the lines of this test, with short names for ids, sorted. */
  private List<String> allLines() throws IOException {
    List<String> lines = new ArrayList<>();
    for (int server = 1; server <= 2; server++) {
      List<String> file = file(dir, server);
      for (String line : file.subList(skipped[server - 1], file.size())) {
        assertFalse(line, line.contains(SECRET));
        assertTrue(line, line.matches("\\{[ -#%-~]+}"));
        JsonObject fields = GSON.fromJson(line, JsonObject.class);
        assertTrue(line, Instant.parse(fields.get("time").getAsString()).isAfter(Instant.EPOCH));
        assertEquals(String.valueOf(server), text(fields.get("server")));
        lines.add(
            fields.entrySet().stream()
                .filter(field -> !VARYING.contains(field.getKey()))
                .map(field -> text(field.getValue()))
                .collect(Collectors.joining(" ")));
      }
    }
    Collections.sort(lines);
    return lines;
  }

  private List<String> lines() throws IOException {
    List<String> lines = allLines();
    lines.removeIf(NIGHTLY::equals);
    return lines;
  }

  private String text(JsonElement value) {
    String text = value.isJsonArray() ? value.toString().replace("\"", "") : value.getAsString();
    for (Map.Entry<String, String> name : NAMES.entrySet()) {
      text = text.replace(name.getKey(), name.getValue());
    }
    return text;
  }

  private void assertLines(String... wanted) throws IOException, InterruptedException {
    // Some lines are written just after the answer.
    cluster.await("all lines", this::lines, lines -> lines.size() >= wanted.length);
    List<String> sorted = new ArrayList<>(List.of(wanted));
    Collections.sort(sorted);
    assertEquals(String.join("\n", sorted), String.join("\n", lines()));
    for (int server = 1; server <= 2; server++) {
      assertFalse(cluster.log(server).contains("\"outcome\":"));
    }
  }
}
