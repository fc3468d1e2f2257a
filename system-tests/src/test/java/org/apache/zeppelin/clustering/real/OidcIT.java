// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Visitor.expect;
import static org.apache.zeppelin.clustering.real.Visitor.location;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.Test;

/**
 * conf/shiro-oidc.ini with the libraries of conf/oidc-libraries.xml, glewlwyd, and HAProxy, which
 * ends TLS. The servers behind HAProxy have a context path.
 */
public class OidcIT extends CompanyLogin {

  private static final String FIRST_PAGE = "/api/notebook?first=page";

  /** Each token of the provider begins with this text, which is its JSON header in Base64. */
  private static final String TOKEN = "eyJ0eXAiOi";

  private Glewlwyd provider;
  private String context = "";
  private String origin;
  private Visitor late;
  private String begun;

  /** What the logins have sent, and no log may contain. */
  private final List<String> secrets = new ArrayList<>(List.of(TOKEN));

  /** Zeppelin serves it outside the context path. */
  private String otherInterface = "/classic";

  @Override
  String url(int server) {
    return cluster.url(server) + context;
  }

  @Override
  void start() throws Exception {
    context = "/team/zeppelin";
    Path both = key.resolveSibling("both.pem");
    Files.writeString(both, Files.readString(certificate) + Files.readString(key));
    Balancer haproxy =
        started(
            Balancer.haproxy(
                program("haproxy"),
                cluster,
                SERVERS,
                folder.newFolder().toPath(),
                text ->
                    text.replaceFirst("bind 127.*", "$0 ssl crt " + both)
                        .replace("uri /health", "uri " + context + "/health")));
    origin = haproxy.url().replace("http:", "https:");
    front = origin + context;
    start(
        SERVERS,
        "--set",
        "zeppelin.server.context.path=" + context,
        "--set",
        "zeppelin.cluster.login.begun.writes.per.minute=80");
  }

  @Override
  HttpResponse<String> logIn(Visitor visitor, String user) throws Exception {
    HttpResponse<String> begin = visitor.get(front + FIRST_PAGE);
    String request = location(302, begin);
    assertTrue(request, request.contains("nonce=") && request.contains("code_challenge="));
    String before = visitor.cookie(COOKIE);
    HttpResponse<String> callback = visitor.get(provider.logIn(user, request));
    assertNotEquals(before, visitor.cookie(COOKIE));
    assertEquals(front + FIRST_PAGE, location(302, callback));
    assertNotEquals(server(begin), server(callback));
    secrets.add(visitor.cookie(COOKIE));
    secrets.add(request.replaceAll(".*nonce=([^&]*).*", "$1"));
    secrets.add(callback.uri().toString().replaceAll(".*[?&]code=([^&]*).*", "$1"));
    return callback;
  }

  @Override
  void logInCommand(ProcessBuilder command) throws Exception {
    giveLoginFile(command, "Cookie: " + COOKIE + "=" + ann.cookie(COOKIE));
  }

  @Override
  String wantedLogin() {
    return "logged in at the login service";
  }

  @Override
  void beforeKill(int server) throws Exception {
    for (String page : List.of(front, origin + otherInterface)) {
      expect(200, logInByPage("eve", page).get(front + FIRST_PAGE));
    }
    assertACallbackNeedsItsOwnBrowser();
    late = new Visitor();
    begun = location(302, late.get(url(server) + FIRST_PAGE));
  }

  @Override
  void afterLogout(HttpResponse<String> logout) throws Exception {
    expect(302, late.get(provider.logIn("bob", begun)));
    expect(200, late.get(front + "/api/notebook/" + note));
    // Bob has used two browsers, and eve three. The logins that were only begun have no line.
    assertAudited(
        List.of(
            "ann login ok",
            "ann logout ok",
            "bob login ok",
            "bob login ok",
            "eve login ok",
            "eve login ok",
            "eve login ok"),
        secrets.toArray(new String[0]));
  }

  @Override
  void atTheEnd() throws Exception {
    assertVisitorsAreLimited(url(running.get(0)), ann);
    assertNotOnDisk();
  }

  @Test
  public void aLoginSurvivesRenewalsAndOtherTabs() throws Exception {
    Chromium browser = started(Chromium.start(program("chromedriver"), cluster));
    RenewingProvider renewing = started(new RenewingProvider());
    front = url(1);
    start(
        2,
        Map.of(
            "https://login.example.com",
            renewing.issuer(),
            "https://zeppelin.example.com",
            front,
            "cookie.secure = true",
            ""));
    awaitReady(2);
    int discoveries = renewing.discoveries.get();
    Visitor early = new Visitor();
    String request = location(302, early.get(front + FIRST_PAGE));
    assertTrue(request, request.contains("code_challenge_method=S256"));
    Visitor formerCookie = early.copy();
    expect(302, early.get(RenewingProvider.callback(request)));
    expect(302, formerCookie.get(front + FIRST_PAGE));

    browser.open(front + FIRST_PAGE);
    completeLogin(browser);
    cluster.await(
        "a renewal", () -> status(browser, "GET", FIRST_PAGE), any -> renewing.renewals.get() > 0);
    assertEquals("200", status(browser, "GET", FIRST_PAGE));

    // The earlier token has expired too, and server 2 has not yet served a user.
    int renewals = renewing.renewals.get();
    assertConcurrentRequestsPass(early, url(2) + "/api/interpreter/setting");
    assertTrue(renewing.renewals.get() > renewals);
    assertEquals("initialized by a request", discoveries, renewing.discoveries.get());
    assertFalse(cluster.log(2), cluster.log(2).contains("OpenID Connect is not prepared"));

    assertTheClusterTabBreaksNoLogin(browser);
  }

  private static void assertConcurrentRequestsPass(Visitor user, String url) throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      Callable<HttpResponse<String>> request = () -> user.copy().get(url);
      for (Future<HttpResponse<String>> answer :
          threads.invokeAll(Collections.nCopies(4, request))) {
        expect(200, answer.get());
      }
    } finally {
      threads.shutdownNow();
    }
    expect(200, user.get(url));
  }

  private void assertTheClusterTabBreaksNoLogin(Chromium browser) throws Exception {
    String console = browser.newTab();
    String login = browser.newTab();
    browser.switchTo(console);
    browser.open(front + "/api/cluster/console/");
    awaitText(browser, "API tokens");
    status(browser, "POST", "/api/login/logout");
    awaitText(browser, "You are not logged in.");
    browser.switchTo(login);
    browser.open(front + FIRST_PAGE);

    // The tab polls while the user is on the provider's page.
    browser.switchTo(console);
    browser.run(
        "const plain = fetch; return new Promise(polled => window.fetch ="
            + " (...request) => plain(...request).finally(() => polled(true)))");
    browser.switchTo(login);
    completeLogin(browser);
    browser.switchTo(console);
    awaitText(browser, "API tokens");
  }

  private void completeLogin(Chromium browser) throws Exception {
    browser.run("document.querySelector('a').click(); return true");
    cluster.await(
        "the first page", () -> browser.run("return location.href"), (front + FIRST_PAGE)::equals);
  }

  private void awaitText(Chromium browser, String text) throws Exception {
    cluster.await(text, browser::text, all -> all.contains(text));
  }

  private static String status(Chromium browser, String method, String path)
      throws IOException, InterruptedException {
    return browser.run(
        "return fetch(arguments[1], {method: arguments[0], redirect: 'manual'})"
            + ".then(answer => answer.status)",
        method,
        path);
  }

  /** Logs in as Zeppelin's pages do, which ask for the ticket first. */
  private Visitor logInByPage(String user, String begin) throws Exception {
    Visitor visitor = new Visitor();
    HttpResponse<String> refusal =
        visitor.get(begin + "/api/security/ticket", "X-Requested-With", "XMLHttpRequest");
    String callback = provider.logIn(user, location(401, refusal));
    String cookie = refusal.headers().firstValue("Set-Cookie").orElseThrow();
    assertTrue(
        cookie,
        List.of(cookie.split("; ")).containsAll(List.of("Path=/", "Secure", "SameSite=lax")));
    assertEquals(front + "/", location(302, visitor.get(callback)));
    return visitor;
  }

  private void assertACallbackNeedsItsOwnBrowser() throws Exception {
    String callback = provider.logIn("eve", location(302, new Visitor().get(front + FIRST_PAGE)));
    Visitor other = new Visitor();
    expect(302, other.get(front + FIRST_PAGE));
    expect(500, other.get(callback));
    expect(302, other.get(front + FIRST_PAGE));
  }

  private void assertVisitorsAreLimited(String url, Visitor user) throws Exception {
    Visitor nobody = new Visitor();
    HttpResponse<String> refusal =
        cluster.await(
            "a refusal",
            () -> nobody.copy().get(url + FIRST_PAGE),
            answer -> answer.statusCode() != 302);
    assertTrue(refusal.body(), expect(429, refusal).body().contains("Too many logins"));
    expect(200, user.get(url + FIRST_PAGE));
  }

  private void assertNotOnDisk() throws IOException {
    for (int server = 1; server <= SERVERS; server++) {
      StringBuilder text = new StringBuilder();
      for (Path file : files(Files.walk(dir.resolve("n" + server + "/raft")))) {
        if (Files.isRegularFile(file)) {
          text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
      }
      assertTrue("the log has the logins", text.indexOf("zeppelin-cluster.sealed") >= 0);
      String log = cluster.log(server);
      assertFalse(log, log.contains("stays on this server"));
      text.append(log);
      for (String secret : secrets) {
        assertFalse(secret, text.indexOf(secret) >= 0);
      }
    }
  }

  private void start(int servers, String... more) throws Exception {
    provider = started(new Glewlwyd(folder.newFolder().toPath(), cluster));
    provider.serve(
        Files.readString(key),
        openssl("pkey -pubout -in " + key),
        SECRET,
        front + "/api/callback?client_name=OidcClient");
    provider.addUser("ann", "admin", "analysts");
    provider.addUser("bob", "analysts", "not-in-shiro.ini");
    provider.addUser("eve");
    // Covers the setting for providers without PKCE. RenewingProvider covers that of the example.
    start(
        servers,
        Map.of(
            "https://login.example.com",
            provider.issuer(),
            "https://zeppelin.example.com",
            front,
            "useNonce = false",
            "useNonce = true"),
        more);
  }

  private void start(int servers, Map<String, String> changes, String... more) throws Exception {
    List<String> options = new ArrayList<>(List.of(more));
    options.addAll(List.of("--zeppelin", withLibraries().toString()));
    launch(servers, shiro("shiro-oidc.ini", changes), options.toArray(new String[0]));
  }

  /** Links to the files of Zeppelin, and adds the libraries as oidc-libraries.xml says. */
  private Path withLibraries() throws Exception {
    Path home = linkedZeppelin("(nimbus-jose-jwt|json-smart|accessors-smart)-.*");
    Path lib = home.resolve("lib");
    List<String> maven = new ArrayList<>(List.of("mvn", "-B", "-q", "-Dlib=" + lib, "-f"));
    maven.add(Balancer.conf("oidc-libraries.xml").toString());
    for (Path file : files(Files.list(lib))) {
      if (file.getFileName().toString().startsWith("jetty-server-9.")) {
        maven.add("-Pjavax");
        otherInterface = "/next";
      }
    }
    cluster.execute(maven);
    return home;
  }

  private static List<Path> files(Stream<Path> listing) {
    try (listing) {
      return listing.collect(Collectors.toList());
    }
  }
}
