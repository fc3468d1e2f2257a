// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli.client;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.function.ThrowingRunnable;
import org.junit.rules.TemporaryFolder;

public class ClusterClientTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private FakeServer first;
  private FakeServer second;

  @Before
  public void start() throws Exception {
    first = new FakeServer();
    second = new FakeServer();
  }

  @After
  public void stop() {
    first.close();
    second.close();
  }

  private static ClusterClient client(Login login, FakeServer... servers) {
    List<URI> urls =
        Arrays.stream(servers).map(s -> URI.create(s.url())).collect(Collectors.toList());
    return new ClusterClient(urls, HttpClient.newHttpClient(), login);
  }

  private static String fails(int status, ThrowingRunnable request) {
    CommandException failure = assertThrows(CommandException.class, request);
    assertEquals(failure.getMessage(), status, failure.exitStatus());
    return failure.getMessage();
  }

  @Test
  public void usesTheServersThatItHasLearned() throws Exception {
    first.on(
        "GET servers",
        "[{\"host\":\"127.0.0.1\",\"port\":" + second.port() + "},{\"host\":\"new\",\"port\":0}]");
    second.on("GET address", "1");
    ClusterClient client = client(Login.none(), first);
    assertEquals(2, client.servers().size());
    first.close();
    assertEquals(1, client.get("address").body().number());
  }

  @Test
  public void readsFromAnotherServerIfOneIsUnavailable() throws Exception {
    first.on("GET notes", 503, "SERVICE_UNAVAILABLE", "No majority", "null");
    second.on("GET notes", "[1]");
    assertEquals("[1]", client(Login.none(), first, second).get("notes").body().toString());
    String message = fails(ExitStatus.PROBLEM, () -> client(Login.none(), first).get("notes"));
    assertEquals(
        "No majority. On a server, run 'zeppelin-cluster status --local ZEPPELIN_HOME' as Zeppelin's user",
        message);
  }

  @Test
  public void aFailureOnAServerThatIsReadyIsRepeatedAndReportedAlike() throws Exception {
    first.on("GET notes", 500, "SERVICE_UNAVAILABLE", "No answer", "null");
    second.on("GET notes", "[1]");
    assertEquals("[1]", client(Login.none(), first, second).get("notes").body().toString());
    fails(ExitStatus.PROBLEM, () -> client(Login.none(), first).get("notes"));
    first.on("GET address", 500, "INTERNAL_SERVER_ERROR", "Broken", "null");
    fails(ExitStatus.REFUSED, () -> client(Login.none(), first, second).get("address"));
  }

  @Test
  public void sendsAnActionToTheNextServerOnlyIfNoServerReceivedIt() throws Exception {
    second.on("POST leader", "null").on("POST leader", "null");
    first.raw("POST leader", 0, "");
    Json body = Json.object("server", "host1:6000");
    String message =
        fails(
            ExitStatus.UNREACHABLE, () -> client(Login.none(), first, second).post("leader", body));
    assertTrue(message, message.contains("may have been executed"));
    assertEquals(List.of(), second.requests());
    first.close();
    client(Login.none(), first, second).post("leader", body);
    assertEquals(List.of("POST leader {\"server\":\"host1:6000\"}"), second.requests());
  }

  @Test
  public void namesAllServersIfNoneAnswers() {
    first.close();
    second.close();
    String message =
        fails(ExitStatus.UNREACHABLE, () -> client(Login.none(), first, second).get("status"));
    assertTrue(message, message.contains(first.url()) && message.contains(second.url()));
  }

  @Test
  public void logsInWhenAServerAsksForIt() throws Exception {
    first.requireLogin("userName=ann&password=a%26b").on("GET status", "7");
    ClusterClient client = client(login("ann:a&b"), first);
    assertEquals(7, client.get("status").body().number());
    assertEquals(7, client.get("status").body().number());
    assertEquals("one login is enough", 3, first.requests().size());
  }

  @Test
  public void reportsAMissingAndAWrongLogin() throws Exception {
    first.requireLogin("userName=ann&password=spring");
    String missing =
        fails(ExitStatus.NOT_PERMITTED, () -> client(Login.none(), first).get("status"));
    assertTrue(missing, missing.contains("--login"));
    Login login = login("ann:secret");
    String wrong = fails(ExitStatus.NOT_PERMITTED, () -> client(login, first).get("status"));
    assertTrue(wrong, wrong.contains("ann") && !wrong.contains("secret"));
  }

  @Test
  public void aPageWithStatus401IsNoForeignServer() {
    first.raw("GET status", 401, "<html>Unauthorized</html>");
    String message =
        fails(ExitStatus.NOT_PERMITTED, () -> client(Login.none(), first).get("status"));
    assertTrue(message, message.contains("requires a login: use --login FILE"));
  }

  private Login login(String line) throws Exception {
    return Login.read(TestFiles.writePrivate(folder.newFile().toPath(), line));
  }

  @Test
  public void repeatsTheReasonOfTheServer() {
    first.on("DELETE servers/a", 409, "CONFLICT", "host1 is in use", "null");
    first.on("GET status", 403, "FORBIDDEN", "requires the role", "null");
    ClusterClient client = client(Login.none(), first);
    assertEquals("host1 is in use", fails(ExitStatus.REFUSED, () -> client.delete("servers/a")));
    assertEquals("requires the role", fails(ExitStatus.NOT_PERMITTED, () -> client.get("status")));
  }

  @Test
  public void aLoadBalancerWithoutAReadyServerIsNoWrongUrl() {
    first.raw("GET status", 503, "<h1>Unavailable</h1>").raw("POST leader", 504, "<h1>Late</h1>");
    ClusterClient client = client(Login.none(), first);
    String read = fails(ExitStatus.UNREACHABLE, () -> client.get("status"));
    assertTrue(read, read.contains("no majority") && read.contains("--local"));
    String change = fails(ExitStatus.UNREACHABLE, () -> client.post("leader", Json.empty()));
    assertTrue(change, change.contains("may have been executed"));
  }

  @Test
  public void recognisesAServerWithoutTheModule() throws Exception {
    first.raw("GET status", 404, "<html>Not found</html>");
    String message = fails(ExitStatus.UNREACHABLE, () -> client(Login.none(), first).get("status"));
    assertTrue(message, message.contains("zeppelin.cluster.addr"));
    second.on("GET status", "1");
    assertEquals(1, client(Login.none(), first, second).get("status").body().number());
  }
}
