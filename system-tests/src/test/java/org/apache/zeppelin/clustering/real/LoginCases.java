// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.client.Caller;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests that a login on one server is valid on all servers. */
public class LoginCases {

  private static final int SERVERS = 3;
  private static final String STATUS = "/cluster/status";

  @ClassRule public static final LoginServers SHARED = LoginServers.THREE;

  private static RealCluster cluster;

  @BeforeClass
  public static void up() {
    cluster = SHARED.cluster();
  }

  @Test
  public void loginsAndLogoutsApplyToAllServers() throws Exception {
    Person ann = SHARED.login(1, "ann", "spring");
    Person bob = SHARED.login(2, "bob", "autumn");
    for (int server = 1; server <= SERVERS; server++) {
      String url = cluster.url(server);
      // Without waiting: every server must accept a new login immediately.
      assertEquals(200, ann.status(url));
      assertEquals(200, bob.status(url));
      assertEquals(ann.ticket(), ann.ticketAt(url));
      assertEquals(bob.ticket(), bob.ticketAt(url));
      try (Browser browser = ann.browser(url)) {
        SHARED.hears(browser, "LIST_NOTES", "NOTES_INFO");
      }
    }

    ann.logout(cluster.url(3));
    assertEquals(LoginServers.REDIRECTED_TO_LOGIN, ann.status(cluster.url(3)));
    for (int server = 1; server <= SERVERS; server++) {
      SHARED.awaitStatus(ann, server, LoginServers.REDIRECTED_TO_LOGIN);
      assertEquals(200, bob.status(cluster.url(server)));
    }
    Person again = SHARED.login(2, "ann", "spring");
    assertNotEquals(ann.ticket(), again.ticket());
    for (int server = 1; server <= SERVERS; server++) {
      try (Browser old = ann.browser(cluster.url(server))) {
        SHARED.hears(old, "LIST_NOTES", "SESSION_LOGOUT");
        assertTrue(old.heard("NOTES_INFO").isEmpty());
      }
      assertEquals(LoginServers.REDIRECTED_TO_LOGIN, ann.status(cluster.url(server)));
    }
  }

  @Test
  public void theCookieIsSecureBehindHttps() throws Exception {
    for (String scheme : List.of("http", "https")) {
      List<String> cookies =
          new Caller()
              .withHeader("X-Forwarded-Proto", scheme)
              .requestLogin(cluster.url(1), "fay", "snow", 60)
              .headers()
              .allValues("Set-Cookie");
      String cookie =
          cookies.stream()
              .filter(text -> text.startsWith("JSESSIONID=") && !text.contains("deleteMe"))
              .reduce("", (first, second) -> second);
      assertTrue(cookie, cookie.contains("; HttpOnly"));
      assertEquals(cookie, scheme.equals("https"), cookie.contains("; Secure"));
    }
  }

  @Test
  public void aRedirectHasNoSessionId() throws Exception {
    HttpResponse<String> answer = new Caller().get(cluster.url(1) + "/api/notebook", 60);
    assertEquals("/api/login", URI.create(answer.headers().firstValue("Location").get()).getPath());
  }

  /**
   * Each login has its own ticket. No file of the metadata contains a ticket or a session id, even
   * without an encryption key.
   */
  @Test
  public void eachLoginOfAUserHasItsOwnTicketThatAllServersAccept() throws Exception {
    RealCluster cats = cluster.as(2, "cat", "winter");
    String note = cats.note(2, "two-browsers-" + System.nanoTime());
    String paragraph = cats.paragraph(2, note, "%sample echo meow");
    List<String> secrets = new ArrayList<>();
    for (int of = 1; of <= SERVERS; of++) {
      Person cat = SHARED.login(of, "cat", "winter");
      secrets.add(cat.ticket());
      secrets.add(cat.sessionId());
      for (int server = 1; server <= SERVERS; server++) {
        try (Browser browser = cat.browser(cluster.url(server))) {
          SHARED.hears(browser, "LIST_NOTES", "NOTES_INFO");
          browser.open(note);
          browser.run(paragraph, "%sample echo meow");
          browser.awaitStatus(paragraph, "FINISHED");
        }
      }
    }
    assertEquals(secrets.toString(), 2 * SERVERS, new HashSet<>(secrets).size());
    int logs = 0;
    for (int server = 1; server <= SERVERS; server++) {
      Path raft = SHARED.dir().resolve("n" + server + "/raft");
      for (Path file : Secrets.filesIn(raft)) {
        byte[] bytes = Files.readAllBytes(file);
        logs += new String(bytes, StandardCharsets.ISO_8859_1).contains("login/") ? 1 : 0;
        Secrets.assertNone(file.toString(), bytes, secrets);
      }
    }
    assertTrue("metadata files with logins: " + logs, logs >= SERVERS);
  }

  /** It asks for the address at each load, and hides a link if the answer is empty. */
  @Test
  public void theClassicInterfaceLoadsWithoutARefusal() throws Exception {
    RealCluster bob = cluster.as(1, "bob", "autumn");
    RealCluster dan = cluster.as(1, "dan", "summer");

    assertEquals("{\"clusterAddr\":\"\"}", bob.get(1, "/cluster/address").toString());

    Texts.assertHas(dan.get(1, "/cluster/address").toString(), cluster.id(1), cluster.id(SERVERS));
    assertFalse(cluster.log(1).contains("path=/cluster/address"));
  }

  @Test
  public void onlyAdministratorsCanViewAndChangeTheServers() throws Exception {
    RealCluster bob = cluster.as(SERVERS, "bob", "autumn");
    RealCluster dan = cluster.as(1, "dan", "summer");
    String last = dan.servers(1).get(SERVERS - 1).get("id").getAsString();
    String drain = "/cluster/servers/" + last + "/drain";
    Map<String, String> stay = Map.of("processes", "stay");
    for (int server = 1; server <= SERVERS; server++) {
      for (String path : List.of("servers", "nodes", "node/" + last + "/all")) {
        assertEquals(path, 403, bob.call(server, "GET", "/cluster/" + path, null).statusCode());
      }
      HttpResponse<String> refused = bob.call(server, "POST", drain, stay);
      assertEquals(403, refused.statusCode());
      assertTrue(refused.body(), refused.body().contains("requires the role admin"));
      assertEquals(403, bob.call(server, "DELETE", "/cluster/servers/" + last, null).statusCode());
      assertEquals(
          LoginServers.REDIRECTED_TO_LOGIN,
          cluster.call(server, "GET", "/cluster/servers", null).statusCode());
    }
    assertEquals("ONLINE", dan.servers(1).get(SERVERS - 1).get("state").getAsString());
    assertEquals(200, dan.call(1, "DELETE", drain, null).statusCode());
  }

  @Test
  public void withoutAMajorityLoginsReadOnlyTheStatusAndDoNotEnd() throws Exception {
    String url = cluster.url(1);
    Person dan = SHARED.login(1, "dan", "summer");
    Person elsewhere = SHARED.login(2, "ann", "spring");
    assertEquals(200, dan.ask(url, STATUS).statusCode());
    Person bob = SHARED.login(1, "bob", "autumn");
    Browser browser = bob.browser(cluster.url(1));
    SHARED.hears(browser, "LIST_NOTES", "NOTES_INFO");
    cluster.script("pause", "2");
    cluster.script("pause", "3");
    try {
      cluster.await(
          "the last known state",
          () -> dan.ask(url, STATUS),
          answer -> answer.statusCode() == 200 && answer.body().contains("\"majority\":false"));
      assertEquals(503, dan.status(url));
      assertEquals("never used here", 503, elsewhere.ask(url, STATUS).statusCode());
      SHARED.awaitStatus(bob, 1, 503);
      // Each page sends PING every ten seconds without an action of the user. It must not cause an
      // error message.
      browser.say("PING", new JsonObject());
      // This operation needs the login, but no majority. The list of notes needs both.
      SHARED.hears(browser, "LIST_CONFIGURATIONS", "ERROR_INFO");
      // Answers are in order, so an error for PING arrives before the one for invalid JSON.
      JsonObject invalid = new JsonObject();
      invalid.addProperty("id", Double.NaN);
      browser.say("LIST_NOTES", invalid);
      browser.awaitHeard("ERROR_INFO", "not valid JSON");
      assertEquals(2, browser.heard("ERROR_INFO").size());
    } finally {
      browser.close();
      cluster.script("resume", "2");
      cluster.script("resume", "3");
    }
    for (int server = 1; server <= SERVERS; server++) {
      SHARED.awaitStatus(bob, server, 200);
    }
    SHARED.awaitStatus(elsewhere, 1, 200);
    cluster.awaitOnline(SERVERS);
  }
}
