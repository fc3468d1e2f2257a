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

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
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

  @ClassRule public static final UserServers SHARED = SecurityIT.SHARED;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static Path ours;
  private static Path theirs;
  private static RealCluster cluster;

  @BeforeClass
  public static void up() throws Exception {
    cluster = SHARED.as("ann", "s3cret-a");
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
    cluster.awaitOnEach(
        SERVERS, "new certificate", cluster::log, log -> log.contains("Certificates reloaded"));
    assertEquals(cluster.run(1, "%sample pid").success(), cluster.run(2, "%sample pid").success());
  }
}
