// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Visitor.body;
import static org.apache.zeppelin.clustering.real.Visitor.expect;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.apache.zeppelin.clustering.cli.client.Trust;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.rules.TemporaryFolder;

/**
 * What must work with each example in conf/ for logins, on three servers behind a load balancer
 * with HTTPS. The user ann has the roles admin and analysts, bob has analysts, and eve has none.
 */
public abstract class CompanyLogin {

  static final int SERVERS = 3;
  static final String SECRET = "secret-of-the-test";
  static final String COOKIE = "JSESSIONID";

  private static final String TEXT = "%md figures of the quarter";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private final List<Integer> running = new ArrayList<>(List.of(1, 2, 3));
  private SSLContext usualTrust;

  RealCluster cluster;
  Path dir;
  Path key;
  Path certificate;

  /** Zeppelin's address at the load balancer. */
  String front;

  /** Zeppelin's address at one server. */
  abstract String url(int server);

  @Before
  public void plan() throws Exception {
    usualTrust = SSLContext.getDefault();
    dir = folder.newFolder("cluster").toPath();

    cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .plan(dir, SERVERS, AuditCases.withAuditLog(dir));
    key = dir.resolveSibling("key.pem");
    certificate = dir.resolveSibling("certificate.pem");
    openssl(
        "req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost"
            + (" -keyout " + key + " -out " + certificate));
    // Also for the websockets of Browser.
    SSLContext.setDefault(Trust.of(certificate));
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
    String text = Files.readString(Balancer.conf(example)).replace("CHANGE-ME", SECRET);
    for (Map.Entry<String, String> address : addresses.entrySet()) {
      assertTrue(example + " lacks " + address.getKey(), text.contains(address.getKey()));
      text = text.replace(address.getKey(), address.getValue());
    }
    return Files.writeString(dir.resolveSibling("shiro.ini"), text).toString();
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

  private List<String> urls() {
    List<String> urls = new ArrayList<>(List.of(front));
    running.forEach(server -> urls.add(url(server)));
    return urls;
  }

  /** Creates a note that only ann may change, and that analysts may read. */
  String noteForAnalysts(Visitor ann, int server) throws Exception {
    Map<String, Object> note =
        Map.of("name", "figures", "notePath", "/figures", "paragraphs", List.of(text()));
    String notes = url(server) + "/api/notebook";
    String id = body(ann.json("POST", notes, note)).getAsString();
    List<String> owner = List.of("ann");
    Map<String, List<String>> permissions =
        Map.of("owners", owner, "writers", owner, "runners", owner, "readers", List.of("analysts"));
    expect(200, ann.json("PUT", notes + "/" + id + "/permissions", permissions));
    return id;
  }

  private static Map<String, String> text() {
    return Map.of("title", "", "text", TEXT);
  }

  void assertRolesDecide(String note, Visitor ann, Visitor bob, Visitor eve) throws Exception {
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
  void assertTokensWork(String note, Visitor ann, Visitor bob) throws Exception {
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
  void kill(int server, Visitor reader, String note) throws Exception {
    cluster.script("kill", String.valueOf(server));
    running.remove(Integer.valueOf(server));
    for (String url : urls()) {
      cluster.await(
          "the note at " + url,
          () -> reader.get(url + "/api/notebook/" + note),
          answer -> answer.statusCode() == 200);
    }
  }

  /** Logs out as Zeppelin's pages do, and returns the answer. */
  HttpResponse<String> assertLogoutCountsEverywhere(Visitor user, Visitor other, String note)
      throws Exception {
    JsonObject ticket = ticket(user, front);
    Visitor before = user.copy();
    HttpResponse<String> logout = user.form(front + "/api/login/logout", "");
    assertTrue(logout.body(), logout.body().contains("clearAuthorizationHeader"));
    for (String url : urls()) {
      cluster.await(
          "a redirect to the login at " + url,
          () -> before.copy().get(url + "/api/notebook/" + note).statusCode(),
          status -> status == 302);
      assertOpening("SESSION_LOGOUT", url, ticket, note);
      expect(200, other.get(url + "/api/notebook/" + note));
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
