// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Visitor.body;
import static org.apache.zeppelin.clustering.real.Visitor.expect;
import static org.hamcrest.CoreMatchers.containsString;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.apache.zeppelin.clustering.cli.client.Trust;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.ErrorCollector;
import org.junit.rules.TemporaryFolder;

/**
 * The suite for logins: what must work with each example of docs/logins.md, on three servers behind
 * a rotating load balancer. Each subclass is one realm, with its real counterpart. The user ann has
 * the roles admin and analysts, bob has analysts, and eve has none.
 */
public abstract class CompanyLogin {

  static final int SERVERS = 3;
  static final String SECRET = "secret-of-the-test";
  static final String COOKIE = "JSESSIONID";

  private static final String TEXT = "%md figures of the quarter";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  /** The other folder has keys of the servers, so it is closed. */
  @Rule public final TemporaryFolder ofParagraphs = new TemporaryFolder();

  @Rule public final ErrorCollector errors = new ErrorCollector();

  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  final List<Integer> running = new ArrayList<>(List.of(1, 2, 3));
  private SSLContext usualTrust;

  RealCluster cluster;
  Path dir;
  Path key;
  Path certificate;

  /** Zeppelin's address at the load balancer. */
  String front;

  Visitor ann;
  Visitor bob;
  Visitor eve;

  /** A note that only ann may change, and that analysts may read. */
  String note;

  /** A part of the suite. */
  interface Step {
    void run() throws Exception;
  }

  /** Starts the counterpart, the load balancer and the servers, and sets {@link #front}. */
  abstract void start() throws Exception;

  /** Zeppelin's address at one server. */
  String url(int server) {
    return cluster.url(server);
  }

  /** Variables of the script that starts the servers. */
  Map<String, String> variables() {
    return Map.of();
  }

  /** Logs in as Zeppelin's pages do, and returns the answer that has made or refused the login. */
  HttpResponse<String> logIn(Visitor visitor, String user) throws Exception {
    return logIn(visitor, user, front);
  }

  HttpResponse<String> logIn(Visitor visitor, String user, String url) throws Exception {
    return visitor.form(url + "/api/login", "userName=" + user + "&password=of-" + user);
  }

  /** Gives the command line the login of ann. */
  void logInCommand(ProcessBuilder command) throws Exception {
    giveLoginFile(command, "ann:of-ann");
  }

  /** What the command line must ask for if it has no login. */
  String wantedLogin() {
    return "user:password";
  }

  /** True if the realm takes a signed cookie for a login. */
  boolean trustsCookies() {
    return false;
  }

  /** The checks of one realm. This one comes before the server of ann's login is killed. */
  void beforeKill(int server) throws Exception {}

  void afterLogout(HttpResponse<String> logout) throws Exception {}

  void atTheEnd() throws Exception {}

  @Test
  public void usersWorkOnAllServers() throws Exception {
    start();
    awaitRoundRobin();
    int first = server(logIn(ann, "ann"));
    logIn(bob, "bob");
    logIn(eve, "eve");
    note = noteForAnalysts(first);
    assertRolesDecide();
    assertTokensWork();
    check(this::assertTheCommandLineWorks);

    beforeKill(first);
    kill(first);
    assertRolesDecide();
    assertAScheduleRunsByRole();

    afterLogout(assertLogoutCountsEverywhere());
    logIn(ann, "ann");
    check(this::assertALockOutHolds);
    atTheEnd();
  }

  /** The suite goes on after a failure of this step. */
  void check(Step step) {
    errors.checkSucceeds(
        () -> {
          step.run();
          return null;
        });
  }

  /** Waits for an effect that takes a few seconds at most. */
  <T> T soon(String what, ZeppelinClient.Question<T> question, Predicate<T> fits) throws Exception {
    return cluster.await(what, 25, 200, question, fits);
  }

  @Before
  public void plan() throws Exception {
    usualTrust = SSLContext.getDefault();
    dir = folder.newFolder("cluster").toPath();
    Map<String, String> variables = new HashMap<>(AuditCases.withAuditLog(dir));
    variables.putAll(variables());
    cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .plan(dir, SERVERS, variables);
    key = dir.resolveSibling("key.pem");
    certificate = dir.resolveSibling("certificate.pem");
    openssl(
        "req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost"
            + (" -keyout " + key + " -out " + certificate));
    // Also for the websockets of Browser.
    SSLContext.setDefault(Trust.of(certificate));
    ann = new Visitor();
    bob = new Visitor();
    eve = new Visitor();
  }

  @After
  public void stop() throws Exception {
    SSLContext.setDefault(usualTrust);
    for (AutoCloseable each : started) {
      each.close();
    }
  }

  /** Closes the object after the test. */
  <T extends AutoCloseable> T started(T closeable) {
    started.push(closeable);
    return closeable;
  }

  String openssl(String arguments) throws IOException, InterruptedException {
    return cluster.execute(List.of((program("openssl") + " " + arguments).split(" ")));
  }

  static String program(String name) {
    Optional<String> program = LocalProgram.find(name);
    assumeTrue(name + " is not installed", program.isPresent());
    return program.get();
  }

  /** Copies an example from conf/, with its secret and these addresses replaced. */
  String shiro(String example, Map<String, String> addresses) throws IOException {
    return write(Files.readString(Balancer.conf(example)), addresses);
  }

  /** Composes shiro.ini as docs/logins.md says, with the example below this heading. */
  String shiroOfPage(String heading, Map<String, String> addresses) throws IOException {
    return write(example(heading, "ini") + example("Logins", "ini"), addresses);
  }

  /** The first block of this language below the heading, in the page about logins. */
  static String example(String heading, String language) throws IOException {
    String page = Files.readString(Balancer.conf("../docs/logins.md"));
    Matcher block =
        Pattern.compile("(?s)# " + heading + "\n.*?```" + language + "\n(.*?)```").matcher(page);
    assertTrue("The manual has no example for " + heading, block.find());
    return block.group(1);
  }

  private String write(String example, Map<String, String> addresses) throws IOException {
    String text = example;
    for (Map.Entry<String, String> address : addresses.entrySet()) {
      assertTrue("The example lacks " + address.getKey(), text.contains(address.getKey()));
      text = text.replace(address.getKey(), address.getValue());
    }
    return Files.writeString(dir.resolveSibling("shiro.ini"), text.replace("CHANGE-ME", SECRET))
        .toString();
  }

  /** Starts nginx without TLS. */
  void startBalancer() throws Exception {
    Path home = folder.newFolder().toPath();
    front = started(Balancer.nginx(program("nginx"), cluster, SERVERS, home)).url();
  }

  void launch(int servers, String shiro, String... more) throws Exception {
    List<String> options = new ArrayList<>(List.of(more));
    options.addAll(List.of("--shiro", shiro, "--set", "zeppelin.notebook.cron.enable=true"));
    started(cluster.launch(servers, options.toArray(new String[0])));
  }

  /**
   * Links to the files of Zeppelin, so that a test can add jars to lib.
   *
   * @param omitted a pattern for the names of jars that are left out
   */
  Path linkedZeppelin(String omitted) throws IOException {
    Path original = Path.of(CommandLine.zeppelinHome()).toRealPath();
    Path home = folder.newFolder("zeppelin").toPath();
    link(original, "lib|interpreter", home);
    link(original.resolve("lib"), omitted, home.resolve("lib"));
    // Zeppelin's script searches this folder, and follows no link to it.
    link(original.resolve("interpreter"), "", home.resolve("interpreter"));
    return home;
  }

  static void link(Path from, String omitted, Path to) throws IOException {
    Files.createDirectories(to);
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(from, file -> !file.getFileName().toString().matches(omitted))) {
      for (Path file : files) {
        Files.createSymbolicLink(to.resolve(file.getFileName()), file);
      }
    }
  }

  /** Puts a file on the class path of each server. */
  void addToConf(String name, byte[] content) throws IOException {
    for (int server = 1; server <= SERVERS; server++) {
      Path file = dir.resolve("n" + server + "/conf/" + name);
      Files.createDirectories(file.getParent());
      Files.write(file, content);
    }
  }

  /** For servers with HTTPS or a context path, which {@link RealCluster#url} lacks. */
  void awaitReady(int servers) throws Exception {
    Visitor nobody = new Visitor();
    for (int server = 1; server <= servers; server++) {
      String url = url(server) + "/health/readiness";
      cluster.await(url, () -> nobody.get(url).statusCode(), status -> status == 200);
    }
  }

  void awaitRoundRobin() throws Exception {
    awaitReady(SERVERS);
    Visitor nobody = new Visitor();
    // HAProxy passes on a GET of the version also before it has found a ready server.
    cluster.await(
        "a ready server behind the balancer",
        () -> nobody.form(front + "/api/version", ""),
        answer -> answer.statusCode() != 503);
    Set<Integer> seen = new HashSet<>();
    cluster.await(
        "an answer of each server",
        () -> nobody.get(front + "/api/version"),
        answer -> answer.statusCode() == 200 && seen.add(server(answer)) && seen.size() == SERVERS);
  }

  /** The server to which the load balancer has sent the request. */
  int server(HttpResponse<String> answer) {
    String name = answer.headers().firstValue(Balancer.ANSWERED_BY).orElseThrow();
    int number = Integer.parseInt(name.replaceAll(".*\\D", ""));
    // HAProxy gives the number of the server, and nginx its port.
    return number <= SERVERS ? number : number - port(1) + 1;
  }

  int port(int server) {
    return URI.create(cluster.url(server)).getPort();
  }

  List<String> urls() {
    List<String> urls = new ArrayList<>(List.of(front));
    running.forEach(server -> urls.add(url(server)));
    return urls;
  }

  /** Creates a note that only ann may change, and that analysts may read. */
  String noteForAnalysts(int server) throws Exception {
    String name = "/figures-" + System.nanoTime();
    Map<String, Object> content =
        Map.of("name", name, "notePath", name, "paragraphs", List.of(text()));
    String notes = url(server) + "/api/notebook";
    String id = body(ann.json("POST", notes, content)).getAsString();
    List<String> owner = List.of("ann");
    Map<String, List<String>> permissions =
        Map.of("owners", owner, "writers", owner, "runners", owner, "readers", List.of("analysts"));
    expect(200, ann.json("PUT", notes + "/" + id + "/permissions", permissions));
    return id;
  }

  private static Map<String, String> text() {
    return Map.of("title", "", "text", TEXT);
  }

  private void assertRolesDecide() throws Exception {
    // A script needs no ticket, so these calls come first.
    for (String url : urls()) {
      for (String rule : List.of("/api/interpreter/setting", "/api/configurations/all")) {
        expect(200, ann.get(url + rule));
        expect(401, bob.get(url + rule));
      }
      assertTrue(body(ann.get(url + "/api/cluster/status")).toString().contains("\"admin\":true"));
      assertTrue(body(bob.get(url + "/api/cluster/status")).toString().contains("\"admin\":false"));
      String path = url + "/api/notebook/" + note;
      assertTrue(body(bob.get(path)).toString().contains(TEXT));
      expect(403, bob.json("POST", path + "/paragraph", text()));
      expect(403, eve.get(path));
    }
    for (String url : urls()) {
      assertNamed("ann", Set.of("admin", "analysts"), ticket(ann, url));
      assertNamed("bob", Set.of("analysts"), ticket(bob, url));
      assertNamed("eve", Set.of(), ticket(eve, url));
      assertOpening("NOTE", url, ticket(bob, front), note);
      assertOpening("AUTH_INFO", url, ticket(eve, front), note);
    }
  }

  /** The rules of shiro.ini and the permissions of notes apply to the user of an API token. */
  private void assertTokensWork() throws Exception {
    String tokens = front + "/api/cluster/tokens";
    Bearer admin = new Bearer(body(ann.json("POST", tokens, Map.of("name", "ci"))));
    Bearer analyst = new Bearer(body(bob.json("POST", tokens, Map.of("name", "ci"))));
    for (String url : urls()) {
      assertEquals(200, admin.status(url, "/interpreter/setting"));
      assertEquals(401, analyst.status(url, "/interpreter/setting"));
      assertEquals(200, analyst.status(url, "/notebook/" + note));
      expect(403, analyst.send("DELETE", url, "/notebook/" + note, ""));
      assertEquals(403, admin.status(url, "/security/ticket"));
    }
    expect(404, admin.send("DELETE", front, "/cluster/tokens/" + admin.secret, ""));
    List<String> lines = auditLines();
    for (String action : List.of("token.create", "token.use")) {
      assertTrue(
          action,
          lines.stream().anyMatch(line -> line.contains(action) && line.contains(admin.id)));
    }
    assertFalse(lines.toString().contains(admin.secret));
  }

  private void assertTheCommandLineWorks() throws Exception {
    String refusal = status(command -> {});
    errors.checkThat(refusal, containsString(wantedLogin()));
    String status = status(this::logInCommand);
    assertTrue(status, status.contains("All is well"));
  }

  /** Changes the command before its start. */
  private interface Preparation {
    void of(ProcessBuilder command) throws Exception;
  }

  private String status(Preparation preparation) throws Exception {
    ProcessBuilder command =
        new ProcessBuilder(
            CommandLine.command("status", "--url", front, "--ca", certificate.toString()));
    command.environment().remove("ZEPPELIN_CLUSTER_LOGIN");
    command.environment().putAll(variables());
    preparation.of(command);
    Process process = command.redirectErrorStream(true).start();
    process.getOutputStream().close();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  void giveLoginFile(ProcessBuilder command, String line) throws IOException {
    // Only its owner can read such a file.
    Path file = Files.createTempFile(dir.getParent(), "login", "");
    command.environment().put("ZEPPELIN_CLUSTER_LOGIN", Files.writeString(file, line).toString());
  }

  private void assertAScheduleRunsByRole() throws Exception {
    Path ran = ofParagraphs.getRoot().toPath().resolve("ran");
    Map<String, String> code = Map.of("title", "", "text", "%sample append " + ran + " ran");
    Map<String, Object> content =
        Map.of("name", "nightly", "notePath", "/nightly", "paragraphs", List.of(code));
    String notes = front + "/api/notebook";
    String id = body(ann.json("POST", notes, content)).getAsString();
    List<String> role = List.of("analysts");
    Map<String, List<String>> permissions =
        Map.of("owners", role, "writers", role, "runners", role, "readers", role);
    expect(200, ann.json("PUT", notes + "/" + id + "/permissions", permissions));
    Map<String, Object> schedule = Map.of("cron", "* * * * * ?", "releaseResource", false);
    expect(403, eve.json("POST", notes + "/cron/" + id, schedule));
    expect(200, bob.json("POST", notes + "/cron/" + id, schedule));
    cluster.await("a scheduled run", () -> Files.exists(ran), there -> there);
    expect(200, bob.json("DELETE", notes + "/cron/" + id, Map.of()));
  }

  private void assertALockOutHolds() throws Exception {
    String api = front + "/api/cluster/";
    Bearer token = new Bearer(body(bob.json("POST", api + "tokens", Map.of("name", "later"))));
    JsonObject ticket = ticket(bob, front);
    expect(200, ann.json("DELETE", api + "logins/bob", Map.of()));
    for (String url : urls()) {
      // A server accepts an ended login for a second at most.
      soon("the end of the token", () -> token.status(url, "/notebook"), status -> status == 401);
      Visitor returning = bob.copy();
      returning.get(url + "/api/login");
      HttpResponse<String> answer = returning.get(url + "/api/notebook/" + note);
      assertTrue(answer + answer.body(), List.of(302, 403).contains(answer.statusCode()));
      assertOpening("SESSION_LOGOUT", url, ticket, note);
    }
    Visitor back = new Visitor();
    if (trustsCookies()) {
      // Nothing tells an unused cookie from a new one.
      String refusal = expect(403, logIn(new Visitor(), "bob")).body();
      assertTrue(refusal, refusal.startsWith("{") && refusal.contains("User bob is locked out"));
      expect(409, ann.json("DELETE", api + "logins/ann", Map.of()));
      assertEquals("[\"bob\"]", body(ann.get(api + "lockouts")).toString());
      expect(200, ann.json("DELETE", api + "lockouts/bob", Map.of()));
      expect(404, ann.json("DELETE", api + "lockouts/bob", Map.of()));
    }
    logIn(back, "bob");
    for (String url : urls()) {
      expect(200, back.get(url + "/api/notebook/" + note));
    }
    if (trustsCookies()) {
      expect(200, ann.json("POST", api + "lockouts", Map.of("user", "Bob")));
      expect(409, ann.json("DELETE", api + "lockouts/bob", Map.of()));
      for (String url : urls()) {
        soon(
            "the refusal", () -> back.copy().get(url + "/api/login").statusCode(), it -> it == 403);
      }
      expect(200, ann.json("DELETE", api + "lockouts/bob?cookiesExpired=true", Map.of()));
      expect(200, logIn(new Visitor(), "bob"));
    }
  }

  private static void assertNamed(String user, Set<String> roles, JsonObject ticket) {
    assertEquals(user, ticket.get("principal").getAsString());
    String[] shown = new Gson().fromJson(ticket.get("roles").getAsString(), String[].class);
    assertEquals(roles, Set.of(shown));
  }

  static JsonObject ticket(Visitor user, String url) throws IOException, InterruptedException {
    return body(user.get(url + "/api/security/ticket")).getAsJsonObject();
  }

  /** Asks for the note over a websocket. Only the answer NOTE may contain its text. */
  void assertOpening(String answer, String url, JsonObject ticket, String note) throws Exception {
    String user = ticket.get("principal").getAsString();
    try (Browser browser = Browser.of(cluster, url, user, ticket.get("ticket").getAsString())) {
      browser.say("GET_NOTE", Map.of("id", note));
      List<JsonObject> heard =
          cluster.await(
              answer + " for " + user + " at " + url,
              browser::messages,
              all -> all.stream().anyMatch(one -> one.get("op").getAsString().equals(answer)));
      assertEquals(heard.toString(), answer.equals("NOTE"), heard.toString().contains(TEXT));
    }
  }

  /** Kills a server, and waits until the others serve the note. */
  private void kill(int server) throws Exception {
    cluster.script("kill", String.valueOf(server));
    running.remove(Integer.valueOf(server));
    for (String url : urls()) {
      cluster.await(
          "the note at " + url,
          () -> ann.get(url + "/api/notebook/" + note),
          answer -> answer.statusCode() == 200);
    }
  }

  /** Logs out as Zeppelin's pages do, and returns the answer. */
  private HttpResponse<String> assertLogoutCountsEverywhere() throws Exception {
    JsonObject ticket = ticket(ann, front);
    String secret = ticket.get("ticket").getAsString();
    Visitor before = ann.copy();
    HttpResponse<String> logout = ann.form(front + "/api/login/logout", "");
    assertTrue(logout.body(), logout.body().contains("clearAuthorizationHeader"));
    for (String url : urls()) {
      cluster.await(
          "a redirect to the login, or a new login by the cookie, at " + url,
          () -> before.copy().get(url + "/api/security/ticket"),
          answer ->
              answer.statusCode() == 302
                  || (trustsCookies()
                      && answer.statusCode() == 200
                      && !answer.body().contains(secret)));
      assertOpening("SESSION_LOGOUT", url, ticket, note);
      expect(200, bob.get(url + "/api/notebook/" + note));
    }
    return logout;
  }

  /**
   * Compares all logins and logouts in the audit logs, including that of a killed server.
   *
   * @param wanted the user, action and outcome of each, sorted
   */
  void assertAudited(List<String> wanted, String... secrets) throws Exception {
    // Some lines are written just after the answer.
    assertEquals(
        wanted,
        cluster.await("the audit log", this::auditedLogins, all -> all.size() >= wanted.size()));
    for (String line : auditLines()) {
      assertFalse(line, line.contains(SECRET));
      for (String secret : secrets) {
        assertFalse(line, line.contains(secret));
      }
    }
  }

  private List<String> auditedLogins() throws IOException {
    List<String> logins = new ArrayList<>();
    for (String line : auditLines()) {
      JsonObject fields = new Gson().fromJson(line, JsonObject.class);
      String action = fields.get("action").getAsString();
      if (action.equals("login") || action.equals("logout")) {
        String user = fields.has("user") ? fields.get("user").getAsString() : "?";
        logins.add(user + " " + action + " " + fields.get("outcome").getAsString());
      }
    }
    Collections.sort(logins);
    return logins;
  }

  private List<String> auditLines() throws IOException {
    List<String> lines = new ArrayList<>();
    for (int server = 1; server <= SERVERS; server++) {
      lines.addAll(AuditCases.file(dir, server));
    }
    return lines;
  }
}
