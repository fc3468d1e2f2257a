// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.SecurityIT.PATIENCE_MILLIS;
import static org.apache.zeppelin.clustering.real.SecurityIT.RAFT;
import static org.apache.zeppelin.clustering.real.SecurityIT.SERVICE;
import static org.apache.zeppelin.clustering.real.SecurityIT.answer;
import static org.apache.zeppelin.clustering.real.SecurityIT.assertRejected;
import static org.apache.zeppelin.clustering.real.SecurityIT.certify;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.rpc.Relay;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.security.SecuritySettings;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which clients can use the ports of servers with certificates. */
public class CertificateCases {

  private static final int SERVERS = 2;

  @ClassRule public static final SharedServers SHARED = SecurityIT.SHARED;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static Path ours;
  private static Path theirs;
  private static RealCluster cluster;

  @BeforeClass
  public static void up() throws IOException {
    cluster = SHARED.cluster();
    ours = SHARED.dir().resolveSibling("ours");
    theirs = FOLDER.getRoot().toPath().resolve("theirs");
    certify(theirs, "localhost");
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
