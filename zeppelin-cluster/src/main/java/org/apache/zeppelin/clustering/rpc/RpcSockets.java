// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.security.ClusterTls;

/** Creates sockets for calls, with or without TLS. Thread safe. */
public final class RpcSockets {

  /** The TCP socket, and the socket for data: the same one, or TLS on top of it. */
  static final class Line {
    final Socket connected;
    final Socket spoken;

    Line(Socket connected, Socket spoken) {
      this.connected = connected;
      this.spoken = spoken;
    }
  }

  private final SocketFactory clients;
  private final Handshake handshake;
  private final CallIdentity identity;
  private final Map<Socket, InetSocketAddress> dialling = new ConcurrentHashMap<>();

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

  /**
   * Connects to the service port of another server and performs the handshake.
   *
   * @param timeoutMillis timeout of the connect, and of each read during the handshake
   */
  Line dial(String host, int port, int timeoutMillis) throws IOException {
    Socket socket = clients.createSocket();
    dialling.put(socket, InetSocketAddress.createUnresolved(host, port));
    try {
      InetSocketAddress resolved = new InetSocketAddress(host, port);
      if (resolved.isUnresolved()) {
        throw new UnknownHostException("host name " + host + " cannot be resolved");
      }
      socket.connect(resolved, timeoutMillis);
      return new Line(socket, handshake.dialled(socket, host, port, timeoutMillis));
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    } finally {
      dialling.remove(socket);
    }
  }

  /** Fails the connects in progress to a server. A silent machine would cost their timeout. */
  void cut(InetSocketAddress peer) {
    dialling.forEach(
        (socket, to) -> {
          try {
            if (to.equals(peer)) {
              socket.close();
            }
          } catch (IOException e) {
            // The connect ends at its timeout.
          }
        });
  }

  Handshake handshake() {
    return handshake;
  }
}
