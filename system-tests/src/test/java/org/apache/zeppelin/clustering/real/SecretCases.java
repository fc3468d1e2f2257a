// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.security.SecuritySettings;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which clients can use the ports of servers with a shared secret. */
public class SecretCases {

  private static final String OTHER = "AnotherExampleOfASecret0123456789";

  @ClassRule @Rule public static final GuardedServers SHARED = GuardedServers.THREE;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private RealCluster ann;

  @Before
  public void up() {
    ann = SHARED.ann();
  }

  @Test
  public void sharedSecretReplacesCertificates() throws Exception {
    int first = URI.create(ann.url(1)).getPort();
    try (ClusterTls member = knowing(GuardedServers.SECRET)) {
      assertEquals('Z', SecurityIT.answer(member, first + SecurityIT.SERVICE));
    }
    try (ClusterTls stranger = knowing(OTHER)) {
      SecurityIT.assertRejected(stranger, first + SecurityIT.SERVICE);
      SecurityIT.assertRejected(stranger, first + SecurityIT.RAFT);
    }
  }

  @Test
  @SpoilsServers("server 3 has another secret")
  public void serverWithAnotherSecretIsRejectedAndLogsTheReason() throws Exception {
    Bearer token = Bearer.of(ann);
    ann.script("kill", "3");
    Path site = SHARED.dir().resolve("n3/conf/zeppelin-site.xml");
    String usual = "(?<=secret.file</name>)\\s*<value>[^<]*";
    Files.writeString(site, Files.readString(site).replaceFirst(usual, "<value>" + secret(OTHER)));
    ann.script("start", "3");

    ann.awaitText(
        "the rejected server logs the reason",
        () -> ann.log(3),
        "do not accept each other's certificates");
    ann.awaitState(3, "OFFLINE");
    ann.awaitOnline(2);
    for (int server = 1; server <= 2; server++) {
      ann.run(server, "%md text").success();
    }
    String refusal = assertThrows(IOException.class, () -> ann.as(3, "ann", "spring")).getMessage();
    assertTrue(refusal, refusal.contains("does not reach a majority"));
    assertEquals(200, token.status(ann.url(1), "/cluster/servers"));
    assertEquals(503, token.status(ann.url(3), "/cluster/servers"));
  }

  private static ClusterTls knowing(String secret) throws IOException {
    return ClusterTls.open(SecuritySettings.secret(secret(secret), "zeppelin", "localhost", 60_000))
        .get();
  }

  /** Creates a file with the secret that only its owner can read. */
  private static Path secret(String secret) throws IOException {
    return Secrets.write(FOLDER.newFile().toPath(), secret);
  }
}
