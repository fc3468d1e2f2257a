// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TTransportException;
import org.apache.zeppelin.clustering.threads.MonitorWait;

/**
 * Keeps connections to other servers open for later calls, and limits how many there are. The most
 * recently used one is taken first. Thread safe.
 */
final class ConnectionPool {

  /**
   * Of the connections to one server, only so many are being opened. Hundreds of TLS handshakes at
   * once would share the processors until all have timed out.
   */
  private static final int MAX_OPENING = 8;

  private final Config settings;
  private final CallIdentity identity;
  private final LongSupplier nanoTicker;
  private final Map<InetSocketAddress, Deque<PooledConnection>> idle = new HashMap<>();
  private final Set<PooledConnection> all = new HashSet<>();

  /** Number of connections that are open or being opened. */
  private final Map<InetSocketAddress, Integer> places = new HashMap<>();

  private boolean closed;

  ConnectionPool(Config settings, CallIdentity identity, LongSupplier nanoTicker) {
    this.identity = identity;
    this.settings = settings;
    this.nanoTicker = nanoTicker;
  }

  /**
   * Returns an idle connection that seems usable. While too many are in use, waits for one.
   *
   * @return null if the caller must open a connection; {@link #adopt} or {@link #notOpened} must
   *     follow
   * @throws TTransportException if all connections are still in use after that time
   */
  PooledConnection take(InetSocketAddress peer, long waitMillis) throws TTransportException {
    while (true) {
      PooledConnection candidate = poll(peer, waitMillis);
      if (candidate == null) {
        return null;
      }
      long idleMillis = TimeUnit.NANOSECONDS.toMillis(candidate.idleNanos(nanoTicker.getAsLong()));
      boolean expired = idleMillis > idleExpiryMillis();
      if (!expired
          && (idleMillis <= settings.get(Fixed.RPC_TRUST_IDLE_MS) || !candidate.isStale())) {
        return candidate;
      }
      candidate.close();
    }
  }

  private synchronized PooledConnection poll(InetSocketAddress peer, long waitMillis)
      throws TTransportException {
    boolean free = MonitorWait.until(this, () -> closed || isFree(peer), waitMillis, nanoTicker);
    requireOpen();
    if (!free) {
      throw new TTransportException(
          TTransportException.NOT_OPEN,
          "all " + places.get(peer) + " connections to it are in use");
    }
    Deque<PooledConnection> waiting = idle.get(peer);
    PooledConnection candidate = waiting == null ? null : waiting.pollFirst();
    if (candidate == null) {
      opening(peer);
    }
    return candidate;
  }

  private boolean isFree(InetSocketAddress peer) {
    Deque<PooledConnection> waiting = idle.get(peer);
    if (waiting != null && !waiting.isEmpty()) {
      return true;
    }
    int taken = places.getOrDefault(peer, 0);
    long open = all.stream().filter(each -> each.peer().equals(peer)).count();
    return taken < maxPerServer() && taken - open < MAX_OPENING;
  }

  /** Call this before opening a connection that replaces a broken one. It may exceed the limit. */
  synchronized void opening(InetSocketAddress peer) {
    places.merge(peer, 1, Integer::sum);
  }

  synchronized void notOpened(InetSocketAddress peer) {
    places.computeIfPresent(peer, (key, count) -> count == 1 ? null : count - 1);
    notifyAll();
  }

  synchronized PooledConnection adopt(InetSocketAddress peer, Socket connected, Socket spoken)
      throws TTransportException {
    requireOpen();
    PooledConnection connection =
        new PooledConnection(
            peer,
            connected,
            spoken,
            settings.get(Settings.RPC_CALL_MAX_BYTES),
            identity,
            nanoTicker,
            this::forget);
    all.add(connection);
    notifyAll();
    return connection;
  }

  void giveBack(PooledConnection connection) {
    // Starts the idle time.
    connection.expect(0, 0);
    long now = nanoTicker.getAsLong();
    List<PooledConnection> surplus = new ArrayList<>();
    synchronized (this) {
      Deque<PooledConnection> waiting =
          idle.computeIfAbsent(connection.peer(), key -> new ArrayDeque<>());
      if (closed) {
        surplus.add(connection);
      } else {
        waiting.addFirst(connection);
        notifyAll();
      }
      long expiryNanos = TimeUnit.MILLISECONDS.toNanos(idleExpiryMillis());
      while (!waiting.isEmpty()
          && (waiting.size() > settings.get(Fixed.RPC_IDLE_MAX)
              || waiting.peekLast().idleNanos(now) > expiryNanos)) {
        surplus.add(waiting.pollLast());
      }
    }
    surplus.forEach(PooledConnection::close);
  }

  /** Closes all connections to the server, including those in use. */
  void cut(InetSocketAddress peer) {
    List<PooledConnection> open;
    synchronized (this) {
      idle.remove(peer);
      open = all.stream().filter(c -> c.peer().equals(peer)).collect(Collectors.toList());
    }
    open.forEach(PooledConnection::cut);
  }

  private synchronized void forget(PooledConnection connection) {
    if (all.remove(connection)) {
      notOpened(connection.peer());
    }
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the connections to other servers are closed");
    }
  }

  /** Cuts connections whose other end has accepted no byte of a request for this time. */
  void cutStuck(long patienceNanos) {
    long now = nanoTicker.getAsLong();
    List<PooledConnection> stuck;
    synchronized (this) {
      stuck = all.stream().filter(c -> c.isStuck(now, patienceNanos)).collect(Collectors.toList());
    }
    stuck.forEach(PooledConnection::cut);
  }

  void close() {
    List<PooledConnection> open;
    synchronized (this) {
      closed = true;
      notifyAll();
      idle.clear();
      open = new ArrayList<>(all);
    }
    open.forEach(PooledConnection::close);
  }

  /** Further calls wait here. If they waited there, nobody could tell whether they have arrived. */
  private int maxPerServer() {
    return settings.get(Settings.RPC_THREADS_MAX) / 2;
  }

  private int idleExpiryMillis() {
    return settings.get(Fixed.RPC_IDLE_MS) / 2;
  }
}
