// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import kong.unirest.Unirest;
import org.apache.zeppelin.client.ClientConfig;
import org.apache.zeppelin.client.ExecuteResult;
import org.apache.zeppelin.client.Status;
import org.apache.zeppelin.client.ZSession;
import org.apache.zeppelin.client.ZeppelinClient;
import org.apache.zeppelin.clustering.client.Caller;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.common.SessionInfo;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests sessions of Zeppelin's Java client, through nginx and directly on each server. */
public class ClientSessionCases {

  private static final int SERVERS = 3;

  @ClassRule public static final LoginServers SHARED = LoginServers.THREE;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static RealCluster cluster;
  private static Balancer balancer;
  private static RealCluster ann;
  private static RealCluster bob;

  @BeforeClass
  public static void up() throws Exception {
    Optional<String> nginx = LocalProgram.find("nginx");
    assumeTrue("nginx not found: install it, or set -Dcluster.nginx=PROGRAM", nginx.isPresent());
    cluster = SHARED.cluster();
    balancer = Balancer.nginx(nginx.get(), cluster, SERVERS, FOLDER.newFolder("nginx").toPath());
    ann = cluster.as(SERVERS, "ann", "spring");
    bob = cluster.as(SERVERS, "bob", "autumn");
  }

  @AfterClass
  public static void down() throws Exception {
    if (balancer != null) {
      balancer.close();
    }
  }

  private static ClientConfig config() {
    return new ClientConfig(balancer.url(), 100);
  }

  private static ZSession started() throws Exception {
    ZSession session =
        ZSession.builder().setClientConfig(config()).setInterpreter("sample").build();
    Unirest.config().clearDefaultHeaders();
    session.login("ann", "spring");
    // Without this header, Zeppelin 0.12.1 rejects requests of this client version.
    Unirest.config().setDefaultHeader("Content-Type", "application/json");
    session.start();
    return session;
  }

  private static String said(ExecuteResult result) {
    assertEquals(result.toString(), Status.FINISHED, result.getStatus());
    return result.getResults().stream()
        .map(r -> r.getData().trim())
        .collect(Collectors.joining("\n"));
  }

  private static List<String> ids(List<SessionInfo> sessions) {
    return sessions.stream().map(SessionInfo::getSessionId).collect(Collectors.toList());
  }

  private static HttpResponse<String> ask(RealCluster user, int server, String method, String id)
      throws IOException, InterruptedException {
    return user.call(server, method, "/session" + (id.isEmpty() ? "" : "/" + id), null);
  }

  @Test
  public void aSessionCanBeUsedListedAndStoppedThroughEveryServer() throws Exception {
    ZSession session = started();
    ZeppelinClient client = session.getZeppelinClient();
    String id = session.getSessionId();
    String pid = said(session.execute("pid"));
    for (int turn = 0; turn < 2 * SERVERS; turn++) {
      assertEquals(pid, said(session.execute("pid")));
      assertEquals("Running", capital(client.getSession(id).getState()));
      assertEquals(List.of(id), ids(client.listSessions()));
      assertEquals(List.of(id), ids(client.listSessions("sample")));
      assertEquals(List.of(), ids(client.listSessions("python")));
    }
    ZSession again = ZSession.createFromExistingSession(config(), "sample", id);
    assertEquals(pid, said(again.execute("pid")));
    assertEquals(session.getNoteId(), again.getNoteId());

    session.stop();
    for (int turn = 0; turn < SERVERS; turn++) {
      assertNull(client.getSession(id));
      assertEquals(List.of(), ids(client.listSessions()));
    }
    assertEquals(404, ann.call(1, "GET", "/notebook/" + session.getNoteId(), null).statusCode());
    assertTrue(cluster.raw(1, "/version").startsWith("200"));
  }

  private static String capital(String state) {
    return state.charAt(0) + state.substring(1).toLowerCase(java.util.Locale.ROOT);
  }

  @Test
  public void aSessionAndRequestsThroughBothBalancersSurviveACrash() throws Exception {
    String program = CompanyLogin.program("haproxy");
    try (Balancer haproxy =
        Balancer.haproxy(program, cluster, SERVERS, FOLDER.newFolder().toPath())) {
      crashTheOwnerOfASession(List.of(balancer, haproxy));
    }
  }

  private static void crashTheOwnerOfASession(List<Balancer> balancers) throws Exception {
    Person eve = SHARED.login(1, "eve", "rain");
    RealCluster admin = cluster.as(1, "dan", "summer");
    ZSession session = started();
    said(session.execute("set kept here"));
    String pid = said(session.execute("pid"));
    String statement = session.submit("sleep 15000\necho slept").getStatementId();
    session.waitUntilRunning(statement);
    int owner = admin.numberOf(1, admin.owner(1, session.getNoteId()));
    try {
      for (CompletableFuture<HttpResponse<String>> answer : killDuringRequests(owner, balancers)) {
        assertEquals(200, answer.get().statusCode());
      }
      for (int request = 0; request < 3 * SERVERS; request++) {
        for (Balancer each : balancers) {
          assertEquals(200, eve.status(each.url()));
        }
      }
      assertEquals("slept", said(session.waitUntilFinished(statement)));
      assertEquals(pid, said(session.execute("pid")));
      assertEquals("here", said(session.execute("get kept")));
      assertEquals(
          List.of(session.getSessionId()), ids(session.getZeppelinClient().listSessions()));
      session.stop();
      assertNull(session.getZeppelinClient().getSession(session.getSessionId()));
    } finally {
      cluster.script("start", String.valueOf(owner));
      cluster.awaitOnline(SERVERS);
    }
  }

  /** A paused server accepts a request, and never answers it. */
  private static List<CompletableFuture<HttpResponse<String>>> killDuringRequests(
      int server, List<Balancer> balancers) throws Exception {
    List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
    cluster.script("pause", String.valueOf(server));
    try {
      for (Balancer each : balancers) {
        for (int request = 0; request < SERVERS; request++) {
          answers.add(Caller.http1().begin("GET", each.url() + "/api/version", 60));
        }
      }
      Await.until(
          "the other servers have answered",
          () -> answers.stream().filter(it -> !it.isDone()).count() <= balancers.size());
    } finally {
      cluster.script("kill", String.valueOf(server));
    }
    return answers;
  }

  @Test
  public void otherUsersCannotSeeOrStopASession() throws Exception {
    ZSession session = started();
    String id = session.getSessionId();
    for (int server = 1; server <= SERVERS; server++) {
      assertEquals(404, ask(bob, server, "GET", id).statusCode());
      assertTrue(ask(bob, server, "GET", "").body().contains("\"body\":[]"));
      assertNotEquals(200, ask(bob, server, "DELETE", id).statusCode());
      assertEquals(200, ask(ann, server, "GET", id).statusCode());
    }
    session.stop();
  }

  @Test
  public void aSessionIsRemovedAfterItsProcessHasEnded() throws Exception {
    ZSession session = started();
    // Waiting for the result would race with the removal of its note.
    session.submit("exit 0");
    String id = session.getSessionId();
    ann.awaitCode(404, 1, "GET", "/session/" + id, null);
  }
}
