// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TSocket;
import org.apache.thrift.transport.TTransportException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.ProcessConnection;
import org.apache.zeppelin.interpreter.remote.PooledRemoteClient.RemoteFunction;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls an interpreter process on another machine, and reuses the connections.
 *
 * <p>If a connection breaks, the call is repeated on a new one, as plain Zeppelin does: the server
 * that carried the connection may be gone while the process lives. Any thread may call.
 */
@TouchesZeppelin("call a process on another machine")
final class ProcessCalls {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessCalls.class);
  private static final int ATTEMPTS = 3;
  private static final long PLACE_WAIT_SECONDS = 15;

  /**
   * An unused connection is closed after this time. An unencrypted connection is not reused after
   * this time, even if it was used meanwhile.
   */
  private static final long KEEP_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** A connection that was unused for longer is checked before the next call. */
  private static final long TRUST_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** Opens connections to the process. */
  interface Opener {
    /**
     * @param wanted false when the connection is no longer needed
     */
    ProcessConnection open(BooleanSupplier wanted) throws IOException;
  }

  private final String name;
  private final Opener opener;
  private final Semaphore places;
  private final LongSupplier nanoTicker;
  private final Deque<Line> idle = new ArrayDeque<>();
  private final Set<Line> all = new HashSet<>();
  private Optional<Optional<String>> carrier = Optional.empty();
  private boolean closed;
  private int breaks;

  /**
   * @param name of the process, for messages
   * @param maxConnections limit of concurrent calls; further calls wait
   */
  ProcessCalls(String name, int maxConnections, Opener opener, LongSupplier nanoTicker) {
    this.name = name;
    this.opener = opener;
    this.places = new Semaphore(maxConnections);
    this.nanoTicker = nanoTicker;
  }

  /**
   * Calls the process.
   *
   * @throws RuntimeException with the error that the process returned, or the reason why the call
   *     failed
   */
  <R> R call(RemoteFunction<R, Client> function) {
    try {
      // The first attempt also works for an interrupted thread, which may have to cancel a run.
      if (!places.tryAcquire() && !places.tryAcquire(PLACE_WAIT_SECONDS, TimeUnit.SECONDS)) {
        throw new IllegalStateException(
            "All connections to "
                + name
                + " are in use. Increase zeppelin.interpreter.connection.poolsize");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Call of " + name + " interrupted", e);
    }
    try {
      return callOnce(function, 1);
    } finally {
      places.release();
    }
  }

  private <R> R callOnce(RemoteFunction<R, Client> function, int attempt) {
    int breaksBefore = breaks();
    int counted;
    Line line;
    try {
      line = take();
    } catch (IOException | TTransportException e) {
      throw new RuntimeException(name + " cannot be called: " + e.getMessage(), e);
    }
    try {
      R answer = function.call(line.client);
      giveBack(line);
      return answer;
    } catch (InterpreterRPCException e) {
      giveBack(line);
      throw new RuntimeException(e.getErrorMessage(), e);
    } catch (Exception e) {
      drop(line);
      // A long run survives any number of silences.
      counted = breaks() == breaksBefore ? attempt : 0;
      if (counted == ATTEMPTS) {
        throw new RuntimeException("The connection to " + name + " broke: " + e, e);
      }
      LOGGER.info(
          "Connection to process broken process={} attempt={}: {}", name, attempt, e.toString());
    }
    return callOnce(function, counted + 1);
  }

  private Line take() throws IOException, TTransportException {
    for (Line line = poll(); line != null; line = poll()) {
      if (isUsable(line)) {
        return line;
      }
      drop(line);
    }
    Line opened = new Line(opener.open(() -> !isClosed()), nanoTicker.getAsLong());
    boolean late;
    synchronized (this) {
      late = closed;
      if (!late) {
        all.add(opened);
      }
      if (!carrier.equals(Optional.of(opened.connection.carrier()))) {
        carrier = Optional.of(opened.connection.carrier());
        tell(opened.connection.carrier());
      }
    }
    if (late) {
      drop(opened);
      throw new IOException("the process has ended");
    }
    return opened;
  }

  private void tell(Optional<String> through) {
    if (through.isPresent()) {
      LOGGER.info("Call process over TLS process={} through={}", name, through.get());
    } else {
      LOGGER.warn(
          "Call process in clear process={}: TLS is off, or no server runs on its machine", name);
    }
  }

  private synchronized Line poll() {
    return idle.pollFirst();
  }

  private boolean isUsable(Line line) {
    long now = nanoTicker.getAsLong();
    boolean old =
        now - line.usedNanos > KEEP_NANOS
            || line.connection.carrier().isEmpty() && now - line.openedNanos > KEEP_NANOS;
    return !old && (now - line.usedNanos <= TRUST_NANOS || !line.isStale());
  }

  private void giveBack(Line line) {
    long now = nanoTicker.getAsLong();
    line.usedNanos = now;
    List<Line> surplus = new ArrayList<>();
    synchronized (this) {
      if (closed) {
        surplus.add(line);
      } else {
        idle.addFirst(line);
      }
      while (!idle.isEmpty() && now - idle.peekLast().usedNanos > KEEP_NANOS) {
        surplus.add(idle.pollLast());
      }
    }
    surplus.forEach(this::drop);
  }

  private void drop(Line line) {
    synchronized (this) {
      all.remove(line);
    }
    try {
      line.connection.close();
    } catch (IOException e) {
      LOGGER.debug("Connection closed with an error process={}", name, e);
    }
  }

  /** Closes all connections; calls in progress fail. */
  void close() {
    synchronized (this) {
      closed = true;
    }
    breakAll();
  }

  private synchronized int breaks() {
    return breaks;
  }

  /** Closes all connections; calls in progress open new ones. */
  void breakAll() {
    List<Line> open;
    synchronized (this) {
      breaks++;
      idle.clear();
      open = List.copyOf(all);
    }
    open.forEach(this::drop);
  }

  synchronized boolean isClosed() {
    return closed;
  }

  /** A connection with Zeppelin's client; used by one thread at a time. */
  private static final class Line {
    final ProcessConnection connection;
    final Client client;
    final long openedNanos;
    long usedNanos;

    Line(ProcessConnection connection, long now) throws TTransportException {
      this.connection = connection;
      this.client = new Client(new TBinaryProtocol(new TSocket(connection.socket())));
      this.openedNanos = now;
      this.usedNanos = now;
    }

    /** True when the other side has closed the connection or sent unexpected data. Waits 1 ms. */
    boolean isStale() {
      Socket socket = connection.socket();
      try {
        socket.setSoTimeout(1);
        socket.getInputStream().read();
        return true;
      } catch (SocketTimeoutException nothingCame) {
        return isBroken(socket);
      } catch (IOException broken) {
        return true;
      }
    }

    private static boolean isBroken(Socket socket) {
      try {
        socket.setSoTimeout(0);
        return false;
      } catch (IOException broken) {
        return true;
      }
    }
  }
}
