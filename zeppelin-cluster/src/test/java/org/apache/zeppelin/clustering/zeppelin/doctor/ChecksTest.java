// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.probe.Probe.Outcome;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.security.TestAuthority;
import org.apache.zeppelin.clustering.zeppelin.config.ComparedSettings;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Tests the checks of one server and of its connections. */
public class ChecksTest {

  private static final String HOST = "127.0.0.1";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Findings findings = new Findings();
  private final OwnChecks own = new OwnChecks(findings);

  private void expect(String... parts) {
    expect(findings, parts);
  }

  static void expect(Findings findings, String... parts) {
    List<String> problems = findings.problems();
    assertEquals(problems.toString(), parts.length, problems.size());
    for (int i = 0; i < parts.length; i++) {
      assertTrue(problems.get(i), problems.get(i).contains(parts[i]));
    }
  }

  private PeerChecks peers(Probe probe, long now) {
    return new PeerChecks(probe, Optional.empty(), () -> now, findings);
  }

  @Test
  public void loopbackAddressIsAProblemOnlyWithSeveralMachines() throws Exception {
    own.addresses(Map.of("a", "127.0.0.1", "b", "127.0.0.1"));
    expect();
    own.addresses(Map.of("a", "127.0.1.1", "b", "10.0.0.2"));
    expect("a has the loopback address 127.0.1.1");
  }

  @Test
  public void findsAFullDisk() throws Exception {
    Path missing = folder.getRoot().toPath().resolve("a/b");
    own.directory("notes", missing, 1);
    expect();
    own.directory("notes", missing, Long.MAX_VALUE);
    expect("MiB of free space");
    assertTrue(Files.notExists(missing));
  }

  @Test
  public void findsAFileInPlaceOfADirectory() throws Exception {
    own.directory("metadata", folder.newFile().toPath(), 1);
    expect("cannot write to the directory of the metadata");
  }

  @Test
  public void findsAPortThatCannotBeUsed() throws Exception {
    try (ServerSocket used = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
      own.port((host, port) -> Outcome.ANSWERS, HOST, used.getLocalPort());
      expect();
      own.port((host, port) -> Outcome.SILENT, HOST, used.getLocalPort());
      expect("cannot listen on 127.0.0.1:" + used.getLocalPort());
    }
  }

  @Test
  public void closedServicePortIsAProblemOnlyIfTheServerRuns() {
    peers((host, port) -> Outcome.REFUSED, 0).ports("b", 6000, 7000);
    expect();
    assertTrue(findings.notes().get(0).contains("is not running"));
    peers((host, port) -> port == 6000 ? Outcome.ANSWERS : Outcome.REFUSED, 0)
        .ports("b", 6000, 7000);
    expect("b:7000 refuses connections");
  }

  @Test
  public void silentPortIsAProblem() {
    peers((host, port) -> Outcome.SILENT, 0).ports("b", 6000, 7000);
    expect("b:6000 does not answer", "b:7000 does not answer");
  }

  @Test
  public void comparesClocks() throws Exception {
    HttpServer other = HttpServer.create(new InetSocketAddress(HOST, 0), 0);
    other.createContext(
        "/api/version",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    other.start();
    String web = "http://" + HOST + ":" + other.getAddress().getPort();
    try {
      peers(null, System.currentTimeMillis()).clock(web);
      expect();
      peers(null, System.currentTimeMillis() - 3_600_000).clock(web);
      expect("s ahead of the clock of this server");
    } finally {
      other.stop(0);
    }
    peers(null, 0).clock(web);
    assertTrue(findings.notes().get(0).contains("does not answer"));
  }

  @Category(Slow.class)
  @Test
  public void findsADifferentSecret() throws Exception {
    ClusterTls first = tls("a".repeat(40));
    ClusterTls marked = tls("\ufeff" + "a".repeat(40));
    ClusterTls second = tls("b".repeat(40));
    try (ServerSocket server =
        marked.newContext().getServerSocketFactory().createServerSocket(0, 2, null)) {
      Thread answers =
          new Thread(
              () -> {
                for (int i = 0; i < 2; i++) {
                  try (var socket = server.accept()) {
                    socket.getInputStream().read();
                  } catch (java.io.IOException e) {
                    // The second client rejects the certificate.
                    continue;
                  }
                }
              });
      answers.start();
      int port = server.getLocalPort();
      Probe probe = (host, any) -> Outcome.ANSWERS;
      new PeerChecks(probe, Optional.of(first), () -> 0, findings).ports(HOST, port, port);
      expect();
      new PeerChecks(probe, Optional.of(second), () -> 0, findings).ports(HOST, port, port);
      expect("has no certificate that this server trusts");
      answers.join();
    }
  }

  private ClusterTls tls(String secret) throws Exception {
    return TestAuthority.bySecret(folder.newFile().toPath(), secret, "zeppelin", HOST);
  }

  @Test
  public void sharedDirectoryHasOneId() throws Exception {
    Path shared = folder.newFolder().toPath();
    String id = FactReader.storageId(shared);
    assertEquals(id, FactReader.storageId(shared));
    assertNotEquals(id, FactReader.storageId(folder.newFolder().toPath()));
    assertEquals("", FactReader.storageId(shared.resolve("missing")));
  }

  @Test
  public void onlyDirectoriesAreInterpreters() throws Exception {
    folder.newFolder("md");
    folder.newFile("README");
    assertEquals(Set.of("md"), ComparedSettings.foldersIn(folder.getRoot().toPath()));
  }

  private void takeover(Set<Integer> listening, Outcome others, String events, String processes)
      throws Exception {
    peers((host, port) -> listening.contains(port) ? Outcome.ANSWERS : others, 0)
        .takeover("b", 6000, 8080, events, Optional.of(processes));
  }

  @Test
  public void aFirewallIsFoundWithoutRangesOfPorts() throws Exception {
    takeover(Set.of(6000, 8080), Outcome.REFUSED, ":", ":");
    expect();
    takeover(Set.of(6000, 8080), Outcome.SILENT, ":", ":");
    expect("server.rpc.portRange has no bounds", "interpreter.rpc.portRange has no bounds");
  }

  @Test
  public void bothRangesOfPortsMustBeOpen() throws Exception {
    takeover(Set.of(), Outcome.REFUSED, "7001:7001", "7002:7199");
    takeover(Set.of(6000, 7001, 8080), Outcome.REFUSED, "7001:7001", "7002:7199");
    expect();
    takeover(Set.of(6000, 8080), Outcome.REFUSED, "7001:7001", "7002:7199");
    takeover(Set.of(6000, 7001, 7002, 8080), Outcome.SILENT, "7001:7001", "7002:7199");
    expect("b:7199 does not answer");
    assertEquals(1, findings.notes().size());
    assertTrue(findings.notes().get(0).startsWith("b refuses all ports"));
  }
}
