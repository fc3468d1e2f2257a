// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.client.GrpcClientRpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.security.ClusterTls;

/**
 * Configures the connections of Ratis: unencrypted, or TLS with certificates on both sides.
 * Immutable.
 */
final class RaftChannels {

  private static final int HANDSHAKE_SECONDS = 10;

  private final Config settings;
  private final Optional<ClusterTls> tls;

  RaftChannels(Config settings, Optional<ClusterTls> tls) {
    this.settings = settings;
    this.tls = tls;
  }

  /** Connections to the members. */
  RaftClientRpc client(Membership members) {
    return client(members, settings.get(Fixed.ATTEMPT_TIMEOUT_MS));
  }

  /**
   * @param attemptMillis longest wait for an answer
   */
  RaftClientRpc client(Membership members, int attemptMillis) {
    RaftProperties properties = RaftOptions.clientProperties(settings, attemptMillis);
    SslContext outgoing = tls.map(RaftChannels::outgoing).orElse(null);
    RaftClientRpc client =
        GrpcClientRpc.create(ClientId.randomId(), properties, outgoing, outgoing);
    client.addRaftPeers(RaftOptions.peers(members));
    return client;
  }

  /**
   * For a server, which accepts connections and opens them.
   *
   * @param admitted whether calls with a certificate are accepted
   * @param identity rejects the messages of other clusters
   * @param votes rejects requests for votes that this server must not give
   * @param disks marks the status after {@code identity}, which replaces other marks
   */
  Parameters serving(
      Predicate<X509Certificate> admitted,
      IdentityGuard identity,
      VoteGuard votes,
      DiskGuard disks) {
    Parameters parameters = new Parameters();
    tls.ifPresent(t -> AppendersRpc.encrypt(parameters, outgoing(t)));
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters,
        (builder, types) ->
            customize(builder.intercept(votes).intercept(identity).intercept(disks), admitted));
    return parameters;
  }

  /** For a server that is no member yet. It accepts every certificate of a trusted authority. */
  NettyServerBuilder open(InetSocketAddress address) {
    return customize(NettyServerBuilder.forAddress(address), peer -> true);
  }

  private NettyServerBuilder customize(
      NettyServerBuilder builder, Predicate<X509Certificate> admitted) {
    builder.handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS);
    tls.ifPresent(t -> builder.sslContext(incoming(t)).intercept(new MemberCalls(admitted)));
    return builder;
  }

  private static SslContext incoming(ClusterTls tls) {
    return new UnresumedTls(
        () -> build(SslContextBuilder.forServer(tls.keys()).clientAuth(ClientAuth.REQUIRE), tls));
  }

  /** gRPC compares the server's certificate with the host name. */
  private static SslContext outgoing(ClusterTls tls) {
    return new UnresumedTls(() -> build(SslContextBuilder.forClient().keyManager(tls.keys()), tls));
  }

  /** Uses BoringSSL if the machine can load it, otherwise the JDK. */
  private static SslContext build(SslContextBuilder builder, ClusterTls tls) {
    try {
      return GrpcSslContexts.configure(builder)
          .trustManager(tls.trust())
          .protocols(ClusterTls.PROTOCOLS)
          .build();
    } catch (SSLException e) {
      throw new IllegalStateException(
          "Neither BoringSSL nor this JDK supports TLS as gRPC requires it", e);
    }
  }
}
