// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.shaded.thrift.TApplicationException;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TProtocolException;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TTransportException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/** Calls other servers over pooled connections. Thread safe. A call blocks its thread. */
public final class RpcClients implements AutoCloseable {

  /** The other end must accept a byte of a request within this time. */
  private static final long SEND_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Config settings;
  private final RpcSockets sockets;
  private final ConnectionPool pool;
  private final ScheduledExecutorService checks =
      DaemonThreads.scheduler("cluster-rpc-client-checks");

  /**
   * @param nanoTicker monotonic clock in nanoseconds
   */
  public RpcClients(Config settings, RpcSockets sockets, LongSupplier nanoTicker) {
    this.settings = Objects.requireNonNull(settings, "settings");
    this.sockets = Objects.requireNonNull(sockets, "sockets");
    Objects.requireNonNull(nanoTicker, "nanoTicker");
    this.pool = new ConnectionPool(settings, sockets.identity(), nanoTicker);
    // The timeout of a call applies to its answer. A request that cannot be sent would wait for
    // TCP.
    DaemonThreads.repeat(checks, () -> pool.cutStuck(SEND_NANOS), 1, 1, TimeUnit.SECONDS);
  }

  /**
   * Calls a server. Retries once, and only if a pooled connection failed before the request was
   * sent completely.
   *
   * @param timeoutMillis timeout of the answer, without the time to connect. The call waits for up
   *     to half of it while all connections to the server are in use
   * @throws RpcUnreachableException if no answer was received
   * @throws TException exceptions of the IDL, as the other server returned them; {@link
   *     RefusedException} also if the request or the answer is too large
   * @throws IllegalStateException after {@link #close}
   */
  public <R> R call(String host, int port, long timeoutMillis, RpcCall<R> call) throws TException {
    return call(host, port, timeoutMillis, call, false);
  }

  /**
   * Like {@link #call}, for calls that can safely run twice. They are also retried if a pooled
   * connection failed after the request was sent, unless the answer timed out.
   */
  public <R> R callIdempotent(String host, int port, long timeoutMillis, RpcCall<R> call)
      throws TException {
    return call(host, port, timeoutMillis, call, true);
  }

  /** Like {@link #call}, with a connection of its own. So it also tests names and certificates. */
  public <R> R callOnNewConnection(String host, int port, long timeoutMillis, RpcCall<R> call)
      throws TException {
    InetSocketAddress peer = InetSocketAddress.createUnresolved(host, port);
    pool.opening(peer);
    PooledConnection connection = connect(peer);
    try {
      connection.expect(timeoutMillis, 0);
      return call.call(connection.client());
    } catch (TTransportException | TProtocolException e) {
      throw new RpcUnreachableException(host, port, false, false, e);
    } finally {
      connection.close();
    }
  }

  private <R> R call(String host, int port, long timeoutMillis, RpcCall<R> call, boolean idempotent)
      throws TException {
    if (timeoutMillis <= 0) {
      throw new IllegalArgumentException("timeoutMillis must be positive, not " + timeoutMillis);
    }
    InetSocketAddress peer = InetSocketAddress.createUnresolved(host, port);
    PooledConnection kept = take(peer, timeoutMillis / 2);
    if (kept != null) {
      try {
        return callOn(kept, timeoutMillis, call);
      } catch (TTransportException | TProtocolException e) {
        boolean again = !kept.sent() || (idempotent && !isTimeout(e));
        if (!again || kept.isCut()) {
          throw new RpcUnreachableException(host, port, false, kept.sent(), e);
        }
        pool.opening(peer);
      }
    }
    PooledConnection fresh = connect(peer);
    try {
      return callOn(fresh, timeoutMillis, call);
    } catch (TTransportException | TProtocolException e) {
      throw new RpcUnreachableException(host, port, false, fresh.sent(), e);
    }
  }

  private PooledConnection take(InetSocketAddress peer, long waitMillis)
      throws RpcUnreachableException {
    try {
      return pool.take(peer, waitMillis);
    } catch (TTransportException e) {
      throw new RpcUnreachableException(peer.getHostString(), peer.getPort(), false, false, e);
    }
  }

  private <R> R callOn(PooledConnection connection, long timeoutMillis, RpcCall<R> call)
      throws TException {
    boolean reusable = false;
    connection.expect(timeoutMillis, 0);
    try {
      R answer = call.call(connection.client());
      reusable = true;
      return answer;
    } catch (TProtocolException e) {
      if (e.getType() == TProtocolException.SIZE_LIMIT) {
        throw refused(e.getMessage(), e);
      }
      throw e;
    } catch (TApplicationException e) {
      if (e.getType() == TApplicationException.PROTOCOL_ERROR) {
        throw refused("Server " + connection.peer() + ": " + e.getMessage(), e);
      }
      throw e;
    } catch (TTransportException e) {
      throw e;
    } catch (TException declared) {
      reusable = true;
      throw declared;
    } finally {
      if (reusable) {
        pool.giveBack(connection);
      } else {
        connection.close();
      }
    }
  }

  private static RefusedException refused(String message, TException cause) {
    RefusedException refused = new RefusedException(message);
    refused.initCause(cause);
    return refused;
  }

  private static boolean isTimeout(TException e) {
    return e instanceof TTransportException
        && ((TTransportException) e).getType() == TTransportException.TIMED_OUT;
  }

  private PooledConnection connect(InetSocketAddress peer) throws TException {
    String host = peer.getHostString();
    boolean opened = false;
    try {
      RpcSockets.Line line = sockets.dial(host, peer.getPort(), settings.get(Fixed.RPC_CONNECT_MS));
      try {
        PooledConnection connection = pool.adopt(peer, line.connected, line.spoken);
        opened = true;
        return connection;
      } catch (TException | RuntimeException e) {
        line.connected.close();
        throw e;
      }
    } catch (IOException | TTransportException e) {
      throw new RpcUnreachableException(host, peer.getPort(), isRefusal(e), false, e);
    } finally {
      if (!opened) {
        pool.notOpened(peer);
      }
    }
  }

  private static boolean isRefusal(Exception e) {
    return e instanceof ConnectException
        && e.getMessage() != null
        && e.getMessage().toLowerCase(Locale.ROOT).contains("refused");
  }

  /** Fails the calls in progress to a server whose session has ended. */
  public void cut(String host, int port) {
    InetSocketAddress peer = InetSocketAddress.createUnresolved(host, port);
    sockets.cut(peer);
    pool.cut(peer);
  }

  /** Closes all connections. Calls in progress fail. */
  @Override
  public void close() {
    checks.shutdownNow();
    pool.close();
  }
}
