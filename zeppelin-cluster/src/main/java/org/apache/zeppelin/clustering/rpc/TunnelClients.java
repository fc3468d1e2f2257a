// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens connections to interpreter processes through other servers. Thread safe. */
public final class TunnelClients implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(TunnelClients.class);

  private final RpcSockets sockets;
  private final int connectTimeoutMillis;
  private final int answerTimeoutMillis;
  private final Set<Tunnel> open = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * @param answerTimeoutMillis time for the other server to connect to the process
   */
  public TunnelClients(RpcSockets sockets, int connectTimeoutMillis, int answerTimeoutMillis) {
    this.sockets = sockets;
    this.connectTimeoutMillis = connectTimeoutMillis;
    this.answerTimeoutMillis = answerTimeoutMillis;
  }

  /**
   * Connects to an interpreter process.
   *
   * @param carrier id of the server at {@code host} and {@code port}, which forwards the connection
   * @throws TunnelRefusedException if that server refuses to forward the connection
   * @throws IOException if that server does not answer
   */
  public Tunnel open(String carrier, String host, int port, TunnelRequest request)
      throws IOException {
    RpcSockets.Line line = sockets.dial(host, port, connectTimeoutMillis);
    Tunnel tunnel = new Tunnel(carrier, line, open::remove);
    open.add(tunnel);
    try {
      KeepAlive.set(line.connected);
      line.spoken.setSoTimeout(answerTimeoutMillis);
      request.writeTo(line.spoken.getOutputStream());
      TunnelRefusedException.readFrom(line.spoken.getInputStream());
      line.spoken.setSoTimeout(0);
      if (closed) {
        throw new IOException("this server is stopping");
      }
      return tunnel;
    } catch (IOException | RuntimeException e) {
      tunnel.close();
      throw e;
    }
  }

  /** Closes all tunnels through a server whose session has ended. */
  public void cut(String carrier) {
    open.stream().filter(tunnel -> tunnel.carrier().equals(carrier)).forEach(this::end);
  }

  private void end(Tunnel tunnel) {
    try {
      tunnel.close();
    } catch (IOException e) {
      LOGGER.debug("Tunnel closed with an error carrier={}", tunnel.carrier(), e);
    }
  }

  @Override
  public void close() {
    closed = true;
    open.forEach(this::end);
  }
}
