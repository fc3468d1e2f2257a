// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.rpc.Relay;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.security.SecuritySettings;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which clients can use the ports of servers with certificates. */
public class SecurityIT {

  private static final int SERVERS = 2;
  static final int RAFT = 1_000;
  static final int SERVICE = 2_000;
  private static final int PATIENCE_MILLIS = 20_000;

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static Path ours;
  private static Path theirs;
  private static RealCluster cluster;

  @BeforeClass
  public static void up() throws Exception {
    assumeTrue("openssl is not installed", LocalProgram.find("openssl").isPresent());
    ours = FOLDER.getRoot().toPath().resolve("ours");
    theirs = FOLDER.getRoot().toPath().resolve("theirs");
    certify(ours, "localhost", "elsewhere.example.com");
    certify(theirs, "localhost");
    cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(
                FOLDER.newFolder("cluster").toPath(),
                SERVERS,
                "--set",
                Settings.TLS_CERTIFICATE.key() + "=" + ours.resolve("localhost.pem"),
                "--set",
                Settings.TLS_KEY.key() + "=" + ours.resolve("localhost-key.pem"),
                "--set",
                Settings.TLS_AUTHORITY.key() + "=" + ours.resolve("authority.pem"),
                "--set",
                "zeppelin.cluster.tls.reload.ms=200",
                "--set",
                "zeppelin.cluster.placement.policy=spread");
  }

  @AfterClass
  public static void down() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
  }

  /** Creates an authority and certificates with {@code dev/make-certs.sh}. */
  private static void certify(Path dir, String... hosts) throws Exception {
    Path script = Path.of(System.getProperty("cluster.script")).resolveSibling("make-certs.sh");
    List<String> command = new ArrayList<>(List.of(script.toString(), dir.toString()));
    command.addAll(Arrays.asList(hosts));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(said, 0, process.waitFor());
  }

  private static int port(int server, int offset) {
    return URI.create(cluster.url(server)).getPort() + offset;
  }

  private static ClusterTls as(Path dir, String host) {
    return ClusterTls.open(
            SecuritySettings.pem(
                dir.resolve(host + ".pem"),
                dir.resolve(host + "-key.pem"),
                ours.resolve("authority.pem"),
                Optional.empty(),
                60_000))
        .get();
  }

  /** The first byte that the port sends after the handshake, or -1 if it closes the connection. */
  static int answer(ClusterTls tls, int port) throws IOException {
    try (SSLSocket socket =
        (SSLSocket) tls.newContext().getSocketFactory().createSocket("localhost", port)) {
      socket.setSoTimeout(PATIENCE_MILLIS);
      // The gRPC server accepts only connections that negotiate HTTP/2.
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return socket.getInputStream().read();
    }
  }

  @Test
  public void aProcessOfAnyServerIsUsedThroughAllOthers() throws Exception {
    Set<String> pids = new TreeSet<>();
    for (int server = 1; server <= SERVERS; server++) {
      pids.add(cluster.run(server, "%sample pid").success());
    }
    assertEquals("different processes: " + pids, 1, pids.size());
    List<JsonObject> processes = cluster.processes(1);
    assertEquals(1, processes.size());
  }

  @Test
  public void noSecurityWarningIsShown() throws Exception {
    assertTrue(cluster.raw(1, "/cluster/servers").contains("\"message\":\"\""));
    assertFalse(cluster.log(1).contains("need no authentication"));
  }

  /** A port that accepts the certificate and then stays silent does not reject it. */
  static void assertRejected(ClusterTls caller, int port) {
    IOException e = assertThrows(IOException.class, () -> answer(caller, port));
    assertFalse(e.toString(), e instanceof SocketTimeoutException);
  }

  @Test
  public void certificateOfAMemberIsAccepted() throws Exception {
    try (ClusterTls member = as(ours, "localhost")) {
      assertEquals('Z', answer(member, port(1, SERVICE)));
      assertTrue(answer(member, port(1, RAFT)) >= 0);
    }
  }

  @Test
  public void certificateOfAnotherAuthorityIsRejected() throws Exception {
    try (ClusterTls stranger = as(theirs, "localhost")) {
      assertRejected(stranger, port(1, SERVICE));
      assertRejected(stranger, port(1, RAFT));
    }
  }

  @Test
  public void certificateOfAHostThatIsNoMemberIsRejected() throws Exception {
    try (ClusterTls elsewhere = as(ours, "elsewhere.example.com")) {
      assertEquals(-1, answer(elsewhere, port(1, SERVICE)));
    }
  }

  @Test
  public void expiredCertificateIsRejected() throws Exception {
    Path late = FOLDER.newFolder("late").toPath();
    for (String file : List.of("authority.pem", "authority-key.pem")) {
      Files.copy(ours.resolve(file), late.resolve(file));
    }
    certify(late, "--days", "0", "localhost");
    try (ClusterTls expired = as(late, "localhost")) {
      assertRejected(expired, port(1, SERVICE));
      assertRejected(expired, port(1, RAFT));
    }
  }

  @Test
  public void connectionWithoutTlsIsClosed() throws Exception {
    for (int offset : new int[] {RAFT, SERVICE}) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(1, offset))) {
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes("US-ASCII"));
        try {
          byte[] said = socket.getInputStream().readAllBytes();
          // The server may send a TLS alert before it closes the connection.
          assertTrue("received " + said.length + " bytes", said.length <= 16);
        } catch (SocketTimeoutException e) {
          throw new AssertionError("the connection was not closed", e);
        } catch (IOException reset) {
          // A reset closes the connection, too.
        }
      }
    }
  }

  @Test
  public void replayedHandshakeIsRejected() throws Exception {
    for (int offset : new int[] {RAFT, SERVICE}) {
      byte[] heard;
      try (ClusterTls member = as(ours, "localhost");
          Relay relay = new Relay(port(1, offset))) {
        assertTrue("the member gets an answer", answer(member, relay.port()) >= 0);
        heard = relay.heard();
      }
      assertTrue("the recorded handshake is too short", heard.length > 500);
      Relay.replay(heard, port(1, offset), PATIENCE_MILLIS);
    }
  }

  @Test
  public void renewedCertificatesAreLoadedWithoutARestart() throws Exception {
    Path next = FOLDER.newFolder("next").toPath();
    for (String file : List.of("authority.pem", "authority-key.pem")) {
      Files.copy(ours.resolve(file), next.resolve(file));
    }
    certify(next, "localhost");
    for (String file : List.of("localhost-key.pem", "localhost.pem")) {
      Files.move(next.resolve(file), ours.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      cluster.await(
          "new certificate on server " + server,
          () -> cluster.log(asked),
          log -> log.contains("Certificates reloaded"));
    }
    aProcessOfAnyServerIsUsedThroughAllOthers();
  }
}
