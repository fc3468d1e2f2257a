// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.security.TestAuthority;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Tests which callers the Raft port accepts. */
@Category(Slow.class)
public class RaftTlsTest {

  private static final String HOST = "127.0.0.1";
  private static final String SECRET = "0123456789abcdefghij";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private TestAuthority authority;

  @Before
  public void make() throws Exception {
    authority = new TestAuthority(folder.newFolder("ours").toPath());
    authority.certify("member", HOST);
  }

  private TestCluster cluster(ClusterTls tls) throws IOException {
    return new TestCluster(
        folder.newFolder().toPath(), 3, UnaryOperator.identity(), Optional.of(tls));
  }

  private ClusterTls secret(String text) throws IOException {
    return TestAuthority.bySecret(folder.newFile().toPath(), text, "zeppelin", HOST);
  }

  private static void works(TestCluster cluster) throws Exception {
    for (RaftMetadata server : cluster.all()) {
      assertEquals(
          ResultCode.OK,
          server.commit(List.of(Commands.put("note/n", "a"))).get(60, SECONDS).getCode());
    }
  }

  /** A Raft client with the given credentials, or without TLS. */
  private static final class Caller implements AutoCloseable {
    private final RaftClientRpc rpc;
    private final ClientId id = IdentityGuard.mark(ClientId.randomId(), ClusterIdentity.NEW);

    Caller(List<String> servers, Optional<ClusterTls> tls) {
      this.rpc =
          new RaftChannels(TestCluster.CALLER, tls).client(Membership.of(servers, List.of()));
    }

    /** Requests the members of the cluster. */
    GroupInfoReply info(String server) throws IOException {
      try {
        return (GroupInfoReply) rpc.sendRequest(TestCluster.infoRequest(id, server));
      } catch (StatusRuntimeException e) {
        throw new IOException(e);
      }
    }

    /** Sends an invalid write request to the leader. */
    RaftClientReply write(String leader) throws IOException {
      return rpc.sendRequest(
          TestCluster.nonsense(id, leader, RaftClientRequest.writeRequestType()));
    }

    @Override
    public void close() throws IOException {
      rpc.close();
    }
  }

  private static void refused(TestCluster cluster, Optional<ClusterTls> tls) throws Exception {
    try (Caller caller = new Caller(cluster.ids(), tls)) {
      for (String server : cluster.ids()) {
        assertThrows(IOException.class, () -> caller.info(server));
      }
      assertThrows(IOException.class, () -> caller.write(cluster.leader().serverId()));
    }
  }

  @Test
  public void aServerCanBeAddedToAClusterWithTls() throws Exception {
    try (ClusterTls tls = authority.open("member");
        TestCluster cluster = cluster(tls).startAll()) {
      works(cluster);
      String fourth = cluster.prepare();
      RaftMetadata added = cluster.start(fourth);
      RaftMetadata leader = cluster.leader();
      Await.until("the new server answers", () -> !leader.status().missing().contains(fourth));
      cluster.server(leader.serverId()).members().add(fourth);
      cluster.server(fourth).awaitMember(told -> {});
      assertTrue(added.get("note/n").get(60, SECONDS).isPresent());
      works(cluster);
    }
  }

  @Test
  public void callersWithoutAValidCertificateAreRejected() throws Exception {
    TestAuthority other = new TestAuthority(folder.newFolder("theirs").toPath());
    other.certify("member", HOST);
    authority.certifyExpired("late", HOST);
    try (ClusterTls tls = authority.open("member");
        ClusterTls stranger =
            ClusterTls.open(other.settings("member", authority.file("authority"))).get();
        ClusterTls late = authority.open("late");
        TestCluster cluster = cluster(tls).startAll()) {
      works(cluster);
      refused(cluster, Optional.empty());
      refused(cluster, Optional.of(stranger));
      refused(cluster, Optional.of(late));
      works(cluster);
    }
  }

  @Test
  public void anEarlierSessionOfTls13DoesNotReplaceATrustedCertificate() throws Exception {
    earlierSessionsNeedATrustedCertificate("TLSv1.3");
  }

  @Test
  public void anEarlierSessionOfTls12DoesNotReplaceATrustedCertificate() throws Exception {
    earlierSessionsNeedATrustedCertificate("TLSv1.2");
  }

  private void earlierSessionsNeedATrustedCertificate(String version) throws Exception {
    TestAuthority next = new TestAuthority(folder.newFolder("next").toPath());
    next.certify("member", HOST);
    try (ClusterTls tls = authority.open("member");
        ClusterTls former = authority.open("member");
        ClusterTls later = next.open("member");
        TestCluster cluster = cluster(tls).startAll()) {
      tls.start();
      works(cluster);
      refused(cluster, Optional.of(later));
      // The JDK resumes the sessions of a context.
      SSLContext reloading = tls.newContext();
      SSLContext outdated = former.newContext();
      assertTrue(isServed(cluster, reloading, version));
      assertTrue(isServed(cluster, outdated, version));
      replaceAuthority(next);
      Await.until("the new authority is used", () -> isHeard(cluster, later));
      assertTrue(isServed(cluster, reloading, version));
      assertFalse(isServed(cluster, outdated, version));
      refused(cluster, Optional.of(former));
      works(cluster);
    }
  }

  private void replaceAuthority(TestAuthority next) throws IOException {
    for (String name : List.of("authority", "member", "member-key")) {
      Files.copy(next.file(name), authority.file(name), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Whether the Raft port answers the first bytes of HTTP/2. */
  private static boolean isServed(TestCluster cluster, SSLContext context, String version)
      throws IOException {
    String[] address = cluster.ids().get(0).split(":");
    try (SSLSocket socket =
        (SSLSocket)
            context.getSocketFactory().createSocket(address[0], Integer.parseInt(address[1]))) {
      socket.setSoTimeout(60_000);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setProtocols(new String[] {version});
      parameters.setApplicationProtocols(new String[] {"h2"});
      socket.setSSLParameters(parameters);
      socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
      socket.getOutputStream().write(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0});
      return socket.getInputStream().read() >= 0;
    } catch (SSLException | SocketException e) {
      return false;
    }
  }

  @Test
  public void aServerOfAFormerAuthorityIsRefusedAlsoInAnEarlierSession() throws Exception {
    TestAuthority next = new TestAuthority(folder.newFolder("next").toPath());
    next.certify("member", HOST);
    try (ClusterTls tls = authority.open("member");
        ClusterTls former = authority.open("member");
        OutdatedServer server = new OutdatedServer(former.newContext());
        Caller caller = new Caller(List.of(server.id()), Optional.of(tls))) {
      assertTrue(server.isUsed(caller));
      tls.start();
      replaceAuthority(next);
      Await.until(
          "the new authority is used",
          () -> List.of(tls.trust().getAcceptedIssuers()).contains(next.certificate()));
      assertFalse(server.isUsed(caller));
    }
  }

  /** Resumes TLS sessions, and closes each connection when the client has sent its first byte. */
  private static final class OutdatedServer implements AutoCloseable {
    private final SSLServerSocket socket;

    OutdatedServer(SSLContext context) throws IOException {
      socket =
          (SSLServerSocket)
              context
                  .getServerSocketFactory()
                  .createServerSocket(0, 1, InetAddress.getByName(HOST));
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      socket.setSSLParameters(parameters);
    }

    String id() {
      return HOST + ":" + socket.getLocalPort();
    }

    /** Whether the client sends anything on its next connection. */
    boolean isUsed(Caller caller) throws Exception {
      FutureTask<Boolean> used = new FutureTask<>(this::accept);
      DaemonThreads.start("outdated-server", used);
      Await.until(
          "the client has connected",
          () -> {
            assertThrows(IOException.class, () -> caller.info(id()));
            return used.isDone();
          });
      return used.get();
    }

    private boolean accept() throws IOException {
      try (Socket client = socket.accept()) {
        return client.getInputStream().read() >= 0;
      } catch (SSLException | SocketException e) {
        return false;
      }
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private static boolean isHeard(TestCluster cluster, ClusterTls tls) throws IOException {
    try (Caller caller = new Caller(cluster.ids(), Optional.of(tls))) {
      return caller.info(cluster.ids().get(0)).isSuccess();
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  public void aCertifiedHostOutsideTheClusterCanOnlyRequestTheMembers() throws Exception {
    authority.certify("outside", "outside.example.com");
    try (ClusterTls tls = authority.open("member");
        ClusterTls outside = authority.open("outside");
        TestCluster cluster = cluster(tls).startAll()) {
      works(cluster);
      try (Caller caller = new Caller(cluster.ids(), Optional.of(outside))) {
        assertTrue(caller.info(cluster.ids().get(0)).isSuccess());
        IOException e =
            assertThrows(IOException.class, () -> caller.write(cluster.leader().serverId()));
        assertTrue(e.toString(), e.toString().contains("no member of the cluster"));
      }
    }
  }

  @Test
  public void serversWhoseSecretHasAByteOrderMarkFormACluster() throws Exception {
    try (ClusterTls tls = secret("\ufeff" + SECRET);
        ClusterTls plain = secret(SECRET);
        TestCluster cluster = cluster(tls).startAll()) {
      works(cluster);
      assertTrue(isHeard(cluster, plain));
    }
  }

  @Test
  public void serversWithTheSecretFormAClusterAndRejectOtherCallers() throws Exception {
    try (ClusterTls tls = secret(SECRET);
        ClusterTls wrong = secret(SECRET + "?");
        TestCluster cluster = cluster(tls).startAll()) {
      works(cluster);
      refused(cluster, Optional.of(wrong));
      refused(cluster, Optional.empty());
    }
  }
}
