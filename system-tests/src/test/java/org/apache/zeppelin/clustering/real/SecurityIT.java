// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes about certificates, reports, the audit log and event ports. */
@RunWith(SuiteOfCases.class)
@SuiteClasses({
  CertificateCases.class,
  RunReportsCases.class,
  RunRecordsCases.class,
  ConfirmedCodeCases.class,
  AuditCases.class,
  EventServerCases.class,
})
public class SecurityIT {

  static final int RAFT = 1_000;
  static final int SERVICE = 2_000;
  static final int PATIENCE_MILLIS = 20_000;

  @ClassRule
  public static final UserServers SHARED =
      new UserServers(
          // The cases choose the owners of their notes.
          Launcher.with(Unusual.FIXED_OWNERS),
          "zeppelin.notebook.public=false",
          "zeppelin.metric.enable.prometheus=true",
          // A case waits for renewed certificates.
          "zeppelin.cluster.tls.reload.ms=1000",
          // A second scheduled run must wait.
          "zeppelin.cluster.cron.runs.max=1",
          // For calls and variables between the processes of different servers.
          "zeppelin.cluster.placement.policy=spread",
          "zeppelin.cluster.values.timeout.ms=60000") {
        @Override
        int servers() {
          return 2;
        }

        /** The key is not in a configuration file, which an interpreter process could read. */
        @Override
        Map<String, String> environment(TemporaryFolder files) throws IOException {
          Map<String, String> variables = new HashMap<>(AuditCases.withAuditLog(dir()));
          variables.put(
              "ZEPPELIN_JAVA_OPTS",
              RealCluster.FAST_START + " -Dzeppelin.credentials.encryptKey=sixteen-letters!");
          return variables;
        }

        @Override
        List<String> prepare(TemporaryFolder files, Path shiro) throws IOException {
          assumeTrue("openssl is not installed", LocalProgram.find("openssl").isPresent());
          Path ours = dir().resolveSibling("ours");
          certify(ours, "localhost", "elsewhere.example.com");
          Files.writeString(shiro, AuditCases.shiro());
          Path url = files.newFolder("webhook").toPath().resolve("url");
          Secrets.write(url, "http://127.0.0.1:" + FreePorts.one() + "/s3cret\n");
          return List.of(
              "--set", "zeppelin.cluster.runs.webhook.url.file=" + url,
              "--set", Settings.TLS_CERTIFICATE.key() + "=" + ours.resolve("localhost.pem"),
              "--set", Settings.TLS_KEY.key() + "=" + ours.resolve("localhost-key.pem"),
              "--set", Settings.TLS_AUTHORITY.key() + "=" + ours.resolve("authority.pem"));
        }
      };

  /** Creates an authority and certificates with {@code distribution/bin/make-certs.sh}. */
  static void certify(Path dir, String... hosts) throws IOException {
    Path script = InstallScripts.BIN.resolve("make-certs.sh");
    List<String> command = new ArrayList<>(List.of(script.toString(), dir.toString()));
    command.addAll(Arrays.asList(hosts));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(said, 0, process.onExit().join().exitValue());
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

  /** A port that accepts the certificate and then stays silent does not reject it. */
  static void assertRejected(ClusterTls caller, int port) {
    IOException e = assertThrows(IOException.class, () -> answer(caller, port));
    assertFalse(e.toString(), e instanceof SocketTimeoutException);
  }
}
