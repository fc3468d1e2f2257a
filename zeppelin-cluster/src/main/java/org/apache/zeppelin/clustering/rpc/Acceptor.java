// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TTransportException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections on the service port, up to a limit.
 *
 * <p>A connection over the limit waits until another one ends. If it were closed instead, the
 * caller could not tell whether its call was executed.
 */
final class Acceptor {

  private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);
  private static final long PAUSE_AFTER_FAILURE_MILLIS = 100;
  private static final long CHECK_MILLIS = 100;

  /**
   * An idle connection must be unused for this time before it is closed for a new one. This is
   * twice the time for which a caller uses it without a check ({@code Fixed.RPC_TRUST_IDLE_MS}). It
   * is short because waiting calls time out after 4 s.
   */
  private static final long MIN_IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ServerSocket socket;
  private final int maxConnections;
  private final Handshake handshake;
  private final BadConnections badConnections;
  private final LongSupplier nanoTicker;
  private final Set<RpcConnection> connections = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  Acceptor(
      ServerSocket bound,
      int maxConnections,
      Handshake handshake,
      BadConnections badConnections,
      LongSupplier nanoTicker) {
    this.socket = bound;
    this.maxConnections = maxConnections;
    this.handshake = handshake;
    this.badConnections = badConnections;
    this.nanoTicker = nanoTicker;
  }

  /** Returns null after {@link #close}, or if the thread is interrupted while it pauses. */
  RpcConnection accept() {
    try {
      while (!closed) {
        try {
          return admit(socket.accept());
        } catch (IOException | TTransportException | Error e) {
          badConnections.report(null, e);
          pause(PAUSE_AFTER_FAILURE_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return null;
  }

  private synchronized void awaitPlace() throws InterruptedException {
    boolean told = false;
    while (!closed && connections.stream().filter(c -> !c.isCarrying()).count() >= maxConnections) {
      if (closeIdle()) {
        continue;
      }
      if (!told) {
        LOG.warn(
            "Connection limit reached, calls of other servers wait connections={}"
                + " setting=zeppelin.cluster.rpc.threads.max",
            maxConnections);
        told = true;
      }
      pause(CHECK_MILLIS);
    }
  }

  /** Closes the connection that was idle for the longest time. Returns false if all are in use. */
  private boolean closeIdle() {
    long now = nanoTicker.getAsLong();
    Optional<RpcConnection> idle =
        connections.stream()
            .filter(c -> !c.isCarrying() && c.idleNanos(now) > MIN_IDLE_NANOS)
            .max(Comparator.comparingLong(c -> c.idleNanos(now)));
    idle.ifPresent(RpcConnection::close);
    return idle.isPresent();
  }

  private synchronized void ended(RpcConnection connection) {
    connections.remove(connection);
    notifyAll();
  }

  private RpcConnection admit(Socket accepted)
      throws IOException, TTransportException, InterruptedException {
    try {
      awaitPlace();
      RpcConnection connection =
          new RpcConnection(accepted, handshake.accepted(accepted), nanoTicker, this::ended);
      connections.add(connection);
      if (closed) {
        connection.close();
      }
      return connection;
    } catch (IOException | TTransportException | InterruptedException | Error e) {
      accepted.close();
      throw e;
    }
  }

  /**
   * Closes connections whose other end has read nothing of an answer for {@code patienceNanos}.
   *
   * @param strangers also close connections that have not completed the handshake in that time
   */
  void closeUseless(long patienceNanos, boolean strangers) {
    long now = nanoTicker.getAsLong();
    connections.stream()
        .filter(
            connection ->
                connection.isStuck(now, patienceNanos)
                    || strangers && connection.isStranger(now, patienceNanos))
        .forEach(RpcConnection::close);
  }

  /** Waits for the given time, or until a connection ends. */
  private synchronized void pause(long millis) throws InterruptedException {
    if (!closed) {
      wait(millis);
    }
  }

  int port() {
    return socket.getLocalPort();
  }

  void close() {
    closed = true;
    try {
      socket.close();
    } catch (IOException e) {
      badConnections.report(null, e);
    }
    connections.forEach(RpcConnection::close);
  }
}
