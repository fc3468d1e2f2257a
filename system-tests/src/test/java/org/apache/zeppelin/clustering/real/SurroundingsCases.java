// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.SurroundingsIT.id;
import static org.apache.zeppelin.clustering.real.SurroundingsIT.resolve;
import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.client.Trust;
import org.apache.zeppelin.clustering.client.Caller;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Three servers among load balancers, changing host names, HTTPS and a context path. The names are
 * in a file instead of DNS. Before each test, server 3 is down and its name does not resolve.
 */
@SpoilsServers("server 3 has another address and other settings")
public class SurroundingsCases {

  @ClassRule public static final SharedServers SHARED = SurroundingsIT.SHARED;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final int SERVERS = 3;
  private static final String PASSWORD = "key-store-password";
  private static final String ELSEWHERE = "127.0.0.5";

  private static Path dir;
  private static Path hosts;
  private static String site;
  private static RealCluster cluster;

  private Caller http = new Caller();

  @BeforeClass
  public static void start() throws Exception {
    dir = SHARED.dir();
    hosts = SurroundingsIT.hosts();
    cluster = SHARED.cluster();
    site = Files.readString(conf(3).resolve("zeppelin-site.xml"));
  }

  @Before
  public void loseThird() throws Exception {
    if (!cluster.status(3).get("pid").isJsonNull()) {
      cluster.script("kill", "3");
    }
    forgetThird();
    lead(1);
  }

  @Test
  public void aFailedRequestTakesNoServerOutOfNginx() throws Exception {
    try (Balancer nginx =
        Balancer.nginx(LocalProgram.require("nginx"), cluster, SERVERS, folder())) {
      bothServersStayIn(nginx);
    }
  }

  @Test
  public void aFailedRequestTakesNoServerOutOfHaproxy() throws Exception {
    try (Balancer haproxy =
        Balancer.haproxy(LocalProgram.require("haproxy"), cluster, SERVERS, folder())) {
      bothServersStayIn(haproxy);
    }
  }

  private void bothServersStayIn(Balancer balancer) throws Exception {
    Set<String> answered = new HashSet<>();
    for (int round = 0; round < 3; round++) {
      HttpResponse<String> log = get(balancer.url() + "/api/cluster/" + logOfThird());
      for (int request = 0; request < 4; request++) {
        HttpResponse<String> other = get(balancer.url() + "/api/version");
        assertEquals(other.body(), 200, other.statusCode());
        // nginx lists each server that it has tried.
        answered.add(other.headers().firstValue(Balancer.ANSWERED_BY).get().replaceAll(".* ", ""));
      }
      assertEquals(log.body(), 500, log.statusCode());
      assertHas(log.body(), "The log cannot be read");
      assertHas(log.body(), "\"SERVICE_UNAVAILABLE\"");
    }
    assertEquals(answered.toString(), 2, answered.size());
  }

  @Test
  public void doctorFindsANameThatDoesNotResolve() {
    String output = assertThrows(IOException.class, () -> command(1, "doctor")).getMessage();
    assertHas(output, "PROBLEM  The name node3 in zeppelin.cluster.addr does not resolve");
    assertFalse(output, output.contains("firewall"));
  }

  @Test
  public void aServerStartsWithoutTheNameOfAnotherWhichReturnsElsewhereWithHttps()
      throws Exception {
    cluster.script("kill", "2");
    cluster.script("start", "2");
    assertHas(cluster.log(2), "The name node3 in zeppelin.cluster.addr does not resolve");
    cluster.awaitReadiness(1, 200, "");
    cluster.awaitReadiness(2, 200, "");
    lead(1);

    String console = Files.readString(dir.resolve("n1/logs/console.log"));
    assertFalse("a warning for each lookup", console.contains("Failed to resolve name"));

    Path keys = folder().resolve("keys.p12");
    Path certificate = certificate(keys);
    http = new Caller(HttpClient.newBuilder().sslContext(Trust.of(certificate)).build());
    int port = URI.create(cluster.url(3)).getPort();
    startThird("127.0.0.4", https(keys));
    String url = "https://localhost:" + port + "/team/zeppelin";
    cluster.await(
        "readiness", () -> get(url + "/health/readiness").statusCode(), status -> status == 200);

    for (int server : List.of(1, 2)) {
      cluster.await(
          "a call to the new address",
          () -> cluster.raw(server, "/cluster/" + logOfThird()),
          answer -> answer.startsWith("200"));
    }
    String note = cluster.note(1, "elsewhere", "%md owned by another server");
    cluster.awaitText(
        "a forwarded call",
        () -> get(url + "/api/notebook/" + note).body(),
        "owned by another server");
    assertHas(get(url + "/api/cluster/console/").body(), "main.js");
    assertHas(get(url + "/api/cluster/status").body(), "\"majority\":true");
    assertHas(get(url + "/metrics").body(), "zeppelin_cluster_");
    throughBalancers(certificate);
  }

  @Test
  public void aServerWithAPublicAddressButNoSecretDoesNotStart() {
    Map<String, String> open = Map.of("zeppelin.cluster.bind", "0.0.0.0");
    String said = assertThrows(IOException.class, () -> startThird("127.0.0.1", open)).getMessage();
    assertHas(said, "ended during its start");
    assertHas(said, "zeppelin.cluster.secret.file");
    assertHas(said, "zeppelin.cluster.insecure");
  }

  @Test
  public void aServerWhoseZeppelinDoesNotFitAHookDoesNotStart() throws Exception {
    String other = UnfitZeppelin.create(folder());
    String said =
        assertThrows(
                IOException.class, () -> startThird("127.0.0.1", Map.of(), "--zeppelin", other))
            .getMessage();
    assertHas(said, "cannot hook into " + UnfitZeppelin.CHANGED);
    assertHas(said, "remove zeppelin.cluster.addr");
  }

  /** The settings of server 3 for HTTPS and a context path. */
  private static Map<String, String> https(Path keys) {
    return Map.of(
        "zeppelin.server.context.path",
        "/team/zeppelin",
        "zeppelin.ssl",
        "true",
        "zeppelin.server.ssl.port",
        String.valueOf(URI.create(cluster.url(3)).getPort()),
        "zeppelin.ssl.keystore.path",
        keys.toString(),
        "zeppelin.ssl.keystore.type",
        "PKCS12",
        "zeppelin.ssl.keystore.password",
        PASSWORD);
  }

  /** Changes the configurations as their comments say. Only server 3 fits them. */
  private void throughBalancers(Path certificate) throws Exception {
    String authority = "/etc/ssl/zeppelin-ca.pem";
    try (Balancer nginx =
            Balancer.nginx(
                LocalProgram.require("nginx"),
                cluster,
                SERVERS,
                folder(),
                text ->
                    text.replace("proxy_pass http:", "proxy_pass https:")
                        .replace("#proxy_ssl_", "proxy_ssl_")
                        .replace("zeppelin.example.com", "localhost")
                        .replace(authority, certificate.toString()));
        Balancer haproxy =
            Balancer.haproxy(
                LocalProgram.require("haproxy"),
                cluster,
                SERVERS,
                folder(),
                text ->
                    text.replace("#default-server ssl", "default-server ssl")
                        .replaceAll(" http-check send .*", "")
                        .replace("#http-check send", "http-check send")
                        .replace("zeppelin.example.com", "localhost")
                        .replace("uri /health", "uri /team/zeppelin/health")
                        .replace(authority, certificate.toString()))) {
      for (Balancer balancer : List.of(nginx, haproxy)) {
        cluster.awaitText(
            "an answer through " + balancer.url(),
            () -> get(balancer.url() + "/team/zeppelin/api/cluster/status").body(),
            "\"server\":\"" + id(3) + "\"");
      }
    }
  }

  @Test
  public void theDropInDrainsAtAnotherAddressWithTlsAndAFailureEndsNoProcess() throws Exception {
    Path keys = folder().resolve("keys.p12");
    certificate(keys);
    Map<String, String> settings = new HashMap<>(https(keys));
    settings.put("zeppelin.server.addr", ELSEWHERE);
    String pid = cluster.run(1, "%sample pid").success();
    String layout = Files.readString(dir.resolve("cluster"));
    try {
      // The script waits for the server at this address.
      Files.writeString(dir.resolve("cluster"), layout.replace("127.0.0.1\n", ELSEWHERE + "\n"));
      startThird(ELSEWHERE, settings, "--env", dropIn("Environment"));
    } finally {
      Files.writeString(dir.resolve("cluster"), layout);
    }
    cluster.awaitState(3, "ONLINE");
    String url = "https://" + ELSEWHERE + ":" + settings.get("zeppelin.server.ssl.port");
    Path trusted = keys.resolveSibling("certificate.pem");
    http = new Caller(HttpClient.newBuilder().sslContext(Trust.of(trusted)).build());
    cluster.await(
        "readiness",
        () -> get(url + "/team/zeppelin/health/readiness").statusCode(),
        status -> status == 200);
    assertHas(execStop(3), id(3) + " is drained");
    cluster.awaitState(3, "DRAINING");
    cluster.delete(1, "/cluster/servers/" + id(3) + "/drain");

    String move = "/cluster/processes/sample-shared_process/move";
    cluster.awaitCode(200, 1, "POST", move, Map.of("server", id(3)));
    Files.delete(keys);
    assertHas(assertThrows(IOException.class, () -> execStop(3)).getMessage(), url);
    cluster.script("stop", "3");
    forgetThird();
    assertEquals(pid, cluster.run(2, "%sample pid").success());
    assertHas(cluster.log(3), "Server stopped without a drain");
    UserServers.endSampleProcesses(cluster);
  }

  @Test
  public void systemdKeepsTheServerWhenTheKernelEndsAnInterpreter() throws Exception {
    assertEquals("continue", dropIn("OOMPolicy"));
  }

  @Test
  public void aDrainThatFailsDoesNotLeaveTheUnitFailed() throws Exception {
    assertTrue(dropIn("ExecStop"), dropIn("ExecStop").startsWith("-"));
  }

  /** The only value that the systemd drop-in gives to this directive, without helpers of root. */
  private static String dropIn(String directive) throws IOException {
    List<String> values =
        Files.readAllLines(Balancer.conf("zeppelin.service.d/zeppelin-cluster.conf")).stream()
            .filter(line -> line.matches(directive + "=-?[^-+].*"))
            .map(line -> line.substring(directive.length() + 1))
            .collect(Collectors.toList());
    assertEquals(values.toString(), 1, values.size());
    return values.get(0);
  }

  /** Runs the command of the drop-in. Only its two directories are replaced. */
  private static String execStop(int server) throws Exception {
    String bin = InstallScripts.BIN.toString();
    List<String> command = new ArrayList<>(List.of("env", "ZEPPELIN_CONF_DIR=" + conf(server)));
    command.add("JAVA_HOME=" + Launcher.JAVA);
    command.add("JAVA_TOOL_OPTIONS=" + RealCluster.FAST_START + " -Djdk.net.hosts.file=" + hosts);
    for (String word : dropIn("ExecStop").replaceAll("^-| \\$AT_SHUTDOWN", "").split(" ", -1)) {
      command.add(
          word.equals("/opt/zeppelin")
              ? CommandLine.zeppelinHome()
              : word.replace("/opt/zeppelin-cluster/bin", bin));
    }
    return cluster.execute(command);
  }

  @Test
  public void runsOfAnotherServerAreCancelledBeforeClose() throws Exception {
    endDuringARun(manager -> cluster.put(manager, "/interpreter/setting/restart/slow", null));
    endDuringARun(manager -> cluster.changeProperty(manager, "slow", "colour", "red"));
    String stop = "/cluster/processes/slow-shared_process/stop";
    assertHas(
        endDuringARun(manager -> cluster.post(manager, stop, null)),
        "an administrator has stopped");
  }

  private interface End {
    void at(int manager) throws IOException, InterruptedException;
  }

  /** Ends a process whose close waits for a run of another server, and returns the paragraph. */
  private static String endDuringARun(End end) throws Exception {
    Path files = folder();
    cluster.run(1, "%slow close 0 " + files.resolve("closed")).success();
    int manager = cluster.numberOf(1, cluster.process(1, "slow").get("server").getAsString());
    int other = 3 - manager;
    String note = cluster.note(other, files.getFileName().toString());
    String text = "%slow pid " + files.resolve("pid") + "\nhold " + files.resolve("never");
    String paragraph = cluster.paragraph(other, note, text);
    cluster.start(other, note, paragraph);
    cluster.await("the run", () -> Files.exists(files.resolve("pid")), begun -> begun);

    end.at(manager);
    assertFalse("close has timed out", cluster.log(manager).contains("Interpreters not closed"));
    assertTrue(Files.exists(files.resolve("closed")));
    return cluster.awaitStatus(other, note, paragraph, "ERROR|ABORT").toString();
  }

  @Test
  public void theCommandForSystemdFindsAServerWithoutTls() throws Exception {
    try {
      // Server 3 is down, so a stop would end the majority.
      String said = assertThrows(IOException.class, () -> execStop(2)).getMessage();
      assertHas(said, id(2) + " is drained. Do not stop it");
    } finally {
      cluster.delete(1, "/cluster/servers/" + id(2) + "/drain");
      cluster.awaitReadiness(2, 200, "");
    }
  }

  @Test
  public void zeppelinShowsTheNameOfTheStorage() throws Exception {
    JsonObject storage =
        cluster.get(1, "/notebook-repositories").getAsJsonArray().get(0).getAsJsonObject();
    assertEquals("ClusterNotebookRepo", storage.get("name").getAsString());
  }

  private static void lead(int server) throws Exception {
    cluster.awaitCode(200, 1, "POST", "/cluster/leader", Map.of("server", id(server)));
  }

  private static void forgetThird() throws Exception {
    cluster.awaitState(3, "OFFLINE");
    resolve("");
    cluster.awaitReadiness(1, 200, "");
    cluster.awaitReadiness(2, 200, "");
  }

  /** Starts server 3 with the module's ports at this address, and options of dev/cluster.sh. */
  private static void startThird(String address, Map<String, String> settings, String... options)
      throws Exception {
    Map<String, String> all = new HashMap<>(settings);
    all.putIfAbsent("zeppelin.cluster.bind", address);
    String text = site;
    for (Map.Entry<String, String> each : all.entrySet()) {
      String name = "<name>" + each.getKey() + "</name>";
      String property = "<property>" + name + "<value>" + each.getValue() + "</value></property>";
      text =
          text.replaceFirst("(?s)<property>\\s*" + name + ".*?</property>", "")
              .replace("</configuration>", property + "\n</configuration>");
    }
    Files.writeString(conf(3).resolve("zeppelin-site.xml"), text);
    resolve(address + " node3");
    List<String> command = new ArrayList<>(List.of("start", "3"));
    command.addAll(List.of(options));
    cluster.script(command.toArray(new String[0]));
  }

  /** Creates a key store for two hosts, and returns a PEM file with its certificate. */
  private static Path certificate(Path keys)
      throws IOException, InterruptedException, GeneralSecurityException {
    List<String> command = new ArrayList<>(List.of(tool("keytool"), "-keystore", keys.toString()));
    String key = "-genkeypair -alias web -keyalg EC -dname CN=localhost -ext san=dns:localhost";
    command.addAll(List.of((key + ",ip:" + ELSEWHERE + " -storepass " + PASSWORD).split(" ")));
    cluster.execute(command);
    KeyStore store = KeyStore.getInstance(keys.toFile(), PASSWORD.toCharArray());
    return Files.write(
        keys.resolveSibling("certificate.pem"),
        List.of(
            "-----BEGIN CERTIFICATE-----",
            Base64.getMimeEncoder(64, new byte[] {'\n'})
                .encodeToString(store.getCertificate("web").getEncoded()),
            "-----END CERTIFICATE-----"));
  }

  /** Runs the command line with the settings of a server. Adds Zeppelin's directory at the end. */
  private static String command(int server, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("env", "ZEPPELIN_CONF_DIR=" + conf(server)));
    command.addAll(List.of(tool("java"), "-Djdk.net.hosts.file=" + hosts));
    command.addAll(List.of(RealCluster.FAST_START.split(" ")));
    command.addAll(List.of("-jar", System.getProperty("cluster.jar")));
    command.addAll(List.of(arguments));
    command.add(CommandLine.zeppelinHome());
    return cluster.execute(command);
  }

  private static String tool(String name) {
    return Path.of(Launcher.JAVA, "bin", name).toString();
  }

  private static Path conf(int server) {
    return dir.resolve("n" + server).resolve("conf");
  }

  private static Path folder() throws IOException {
    return FOLDER.newFolder().toPath();
  }

  private static String logOfThird() {
    return "servers/" + id(3) + "/log";
  }

  private HttpResponse<String> get(String url) throws IOException, InterruptedException {
    return http.get(url, 30);
  }
}
