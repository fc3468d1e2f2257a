// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.IOException;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.security.ClusterTls;

/** Creates sockets for calls, with or without TLS. Thread safe. */
public final class RpcSockets {

  private final SocketFactory clients;
  private final Handshake handshake;
  private final CallIdentity identity;

  private RpcSockets(SocketFactory clients, Handshake handshake, CallIdentity identity) {
    this.identity = identity;
    this.clients = Objects.requireNonNull(clients, "clients");
    this.handshake = handshake;
  }

  /** Without TLS and without authentication. */
  public static RpcSockets plain() {
    return plain(SocketFactory.getDefault());
  }

  /**
   * @param clients creates unconnected sockets
   */
  static RpcSockets plain(SocketFactory clients) {
    return new RpcSockets(clients, Handshake.NONE, CallIdentity.NONE);
  }

  /**
   * Mutual TLS.
   *
   * @param tls has this server's key and the trusted authorities
   * @param admitted accepts the certificates of cluster members
   */
  public static RpcSockets tls(ClusterTls tls, Predicate<X509Certificate> admitted) {
    return tls(tls::newContext, admitted);
  }

  static RpcSockets tls(Supplier<SSLContext> contexts, Predicate<X509Certificate> admitted) {
    return new RpcSockets(
        SocketFactory.getDefault(), new TlsHandshake(contexts, admitted), CallIdentity.NONE);
  }

  /**
   * Returns sockets whose calls have the identity of the cluster.
   *
   * @param accepted whether a call with an identity is served
   */
  public RpcSockets of(Supplier<ClusterIdentity> own, Predicate<ClusterIdentity> accepted) {
    return new RpcSockets(clients, handshake, new CallIdentity(own, accepted));
  }

  CallIdentity identity() {
    return identity;
  }

  Socket unconnected() throws IOException {
    return clients.createSocket();
  }

  Handshake handshake() {
    return handshake;
  }
}
