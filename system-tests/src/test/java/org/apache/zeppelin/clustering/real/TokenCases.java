// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Visitor.expect;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** API tokens on three servers. {@link CompanyLogin} has the cases with other realms. */
public class TokenCases {

  private static final int SERVERS = 3;
  private static final String TOKENS = "/cluster/tokens";

  @ClassRule public static final LoginServers SHARED = LoginServers.THREE;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private static RealCluster cluster;
  private static RealCluster ann;
  private static RealCluster bob;
  private static RealCluster dan;

  @BeforeClass
  public static void up() throws Exception {
    cluster = SHARED.cluster();
    ann = cluster.as(1, "ann", "spring");
    bob = cluster.as(1, "bob", "autumn");
    dan = cluster.as(1, "dan", "summer");
    // Waits for the format that tokens need.
    Bearer.of(dan);
  }

  private static void awaitEnd(Bearer token) throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      String url = cluster.url(server);
      cluster.await("401 of " + url, () -> token.status(url, "/notebook"), status -> status == 401);
    }
  }

  @Test
  public void aTokenHasTheRightsOfItsUserOnAllServers() throws Exception {
    String hidden = ann.note(1, "hidden-from-token");
    String note = ann.note(1, "run-by-token");
    String paragraph = ann.paragraph(1, note, "%sample echo meow");
    List<String> own = List.of("ann");
    List<String> role = List.of("role2");
    ann.permit(1, note, own, role, role);
    Bearer token = Bearer.of(bob);
    Bearer admin = Bearer.of(dan);
    for (int server = 1; server <= SERVERS; server++) {
      String url = cluster.url(server);
      String result = token.send("POST", url, "/notebook/run/" + note + "/" + paragraph, "").body();
      assertTrue(result, result.contains("SUCCESS") && result.contains("meow"));
      expect(200, token.send("POST", url, "/notebook/job/" + note + "?blocking=true", ""));
      assertEquals("FINISHED", ann.statusOf(1, note, paragraph));
      expect(403, token.send("DELETE", url, "/notebook/" + note, ""));
      assertEquals(403, token.status(url, "/notebook/" + hidden));
      assertEquals(403, token.status(url, "/cluster/servers"));
      assertEquals(200, admin.status(url, "/cluster/servers"));
      for (Path file : Secrets.filesIn(SHARED.dir().resolve("n" + server + "/logs"))) {
        Secrets.assertNone(file.toString(), Files.readAllBytes(file), List.of(token.secret));
      }
    }
  }

  @Test
  public void aTokenYieldsNoTokenLoginOrTicket() throws Exception {
    Bearer token = Bearer.of(dan);
    String url = cluster.url(2);
    for (String path : List.of(TOKENS, "/login", "/login/logout")) {
      String refusal = expect(403, token.send("POST", url, path, "")).body();
      assertTrue(refusal, refusal.contains("An API token cannot"));
    }
    assertEquals(403, token.status(url, "/security/ticket"));
    assertEquals(403, token.status(url, "/security/ticket/"));
    assertEquals(200, token.status(url, "/notebook"));
  }

  @Test
  public void itsUserAndAdministratorsSeeAndEndAToken() throws Exception {
    RealCluster eve = cluster.as(1, "eve", "rain");
    expect(400, eve.call(1, "POST", TOKENS, Map.of("name", "ci", "days", 1.5)));
    Bearer last = Bearer.of(eve);
    assertFalse(bob.get(1, TOKENS).toString().contains(last.id));
    expect(404, bob.call(1, "DELETE", TOKENS + "/" + last.id, null));
    for (RealCluster user : List.of(eve, dan)) {
      Bearer token = Bearer.of(eve);
      String list = user.get(1, TOKENS).toString();
      assertTrue(list, list.contains(token.id) && !list.contains(token.secret));
      user.delete(1, TOKENS + "/" + token.id);
      awaitEnd(token);
    }
    eve.call(1, "POST", "/login/logout", null);
    assertEquals(200, last.status(cluster.url(1), "/notebook"));
    dan.delete(1, "/cluster/logins/eve");
    awaitEnd(last);
  }

  @Test
  public void theCommandLineCreatesUsesAndRevokesAToken() throws Exception {
    String created = tokens(0, "fay:snow", "--create=nightly", "--days=2");
    String secret = created.replaceAll("(?s).*(zct_\\w+).*", "$1");
    String id = created.replaceAll("(?s).*Token (\\w+) expires.*", "$1");
    String list = tokens(0, secret);
    assertTrue(list, list.contains(id) && list.contains("nightly"));
    tokens(0, secret, "--revoke=" + id);
    String refusal = tokens(4, secret);
    assertTrue(refusal, refusal.contains("rejects the API token"));
  }

  private String tokens(int status, String login, String... options) throws Exception {
    // Only its owner can read a temporary file.
    Path file = Files.writeString(Files.createTempFile(folder.getRoot().toPath(), "", ""), login);
    List<String> all =
        new ArrayList<>(List.of("tokens", "--url=" + cluster.url(2), "--login=" + file));
    all.addAll(List.of(options));
    return CommandLine.at(SHARED.dir(), 2, status, all.toArray(new String[0]));
  }
}
