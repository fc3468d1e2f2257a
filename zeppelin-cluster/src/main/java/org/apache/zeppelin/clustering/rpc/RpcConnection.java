// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TSocket;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TTransportException;

/**
 * A socket with a deadline for each message. It also records whether a request was sent completely.
 *
 * <p>Used by one thread at a time. Other threads can call {@link #close} and the methods that say
 * so.
 */
class RpcConnection extends TSocket {

  private static final long MEBIBYTE = 1024L * 1024;
  private static final long NANOS_PER_MEBIBYTE = TimeUnit.SECONDS.toNanos(10);

  private final Socket connected;
  private final Socket socket;
  private final SocketAddress peer;
  private final LongSupplier nanoTicker;
  private final Consumer<RpcConnection> onClose;
  private long deadlineNanos;
  private long answerNanos;
  private int restMillis;
  private long receivedBytes;
  private long sentBytes;
  private volatile long writeSinceNanos;
  private volatile boolean writing;
  private volatile boolean begun;
  private volatile long idleSinceNanos;
  private boolean sent;
  private final long openedNanos;
  private volatile boolean admitted;
  private volatile boolean carries;

  /**
   * @param connected the TCP socket
   * @param spoken the socket for data: the same one, or TLS on top of it
   */
  RpcConnection(
      Socket connected, Socket spoken, LongSupplier nanoTicker, Consumer<RpcConnection> onClose)
      throws TTransportException {
    super(spoken);
    this.connected = connected;
    this.socket = spoken;
    this.peer = connected.getRemoteSocketAddress();
    this.nanoTicker = nanoTicker;
    this.openedNanos = nanoTicker.getAsLong();
    this.idleSinceNanos = openedNanos;
    this.onClose = onClose;
  }

  /**
   * Sets the deadline of the next message to receive. If more than 1 MiB is sent before, the
   * deadline counts from the end of sending, and is 10 s later for each MiB sent.
   *
   * @param firstByteMillis timeout of the first byte
   * @param restMillis timeout of the rest after the first byte, and again after each MiB; 0 applies
   *     {@code firstByteMillis} to the whole first MiB and to each further one
   */
  void expect(long firstByteMillis, int restMillis) {
    this.answerNanos = TimeUnit.MILLISECONDS.toNanos(firstByteMillis);
    this.idleSinceNanos = nanoTicker.getAsLong();
    this.deadlineNanos = idleSinceNanos + answerNanos;
    this.receivedBytes = 0;
    this.sentBytes = 0;
    this.restMillis = restMillis;
    this.begun = false;
    this.sent = false;
  }

  /** Performs the handshake before the first call. */
  void admit(Handshake handshake, int timeoutMillis) throws IOException {
    handshake.admit(socket, timeoutMillis);
    admitted = true;
  }

  /** True if the handshake was not completed within that time. Any thread can call this. */
  boolean isStranger(long now, long patienceNanos) {
    return !admitted && now - openedNanos > patienceNanos;
  }

  /** Returns the first byte of the next message, without consuming it; -1 if none arrives. */
  int peek(int timeoutMillis) {
    try {
      socket.setSoTimeout(timeoutMillis);
      inputStream_.mark(1);
      int first = inputStream_.read();
      inputStream_.reset();
      return first;
    } catch (IOException idleOrBroken) {
      return -1;
    }
  }

  /**
   * Marks the connection as a tunnel to an interpreter process. It no longer counts towards the
   * limit of connections.
   */
  void carries() throws IOException {
    carries = true;
    KeepAlive.set(connected);
  }

  boolean isCarrying() {
    return carries;
  }

  Socket spoken() {
    return socket;
  }

  /** Input from the other end, starting with the first unread byte. */
  InputStream input() {
    return inputStream_;
  }

  /** Address of the other end, also after the close. */
  SocketAddress peer() {
    return peer;
  }

  /** True once the first byte of the expected message was received. */
  boolean begun() {
    return begun;
  }

  /**
   * Time since the connection became idle; 0 while a message is handled. Any thread can call this.
   */
  long idleNanos(long now) {
    return begun ? 0 : now - idleSinceNanos;
  }

  /** True once a complete request was passed to the operating system. */
  boolean sent() {
    return sent;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws TTransportException {
    long remaining = deadlineNanos - nanoTicker.getAsLong();
    if (remaining <= 0) {
      throw new TTransportException(
          TTransportException.TIMED_OUT, "the message was not received in time");
    }
    long millis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(remaining));
    try {
      socket.setSoTimeout((int) Math.min(Integer.MAX_VALUE, millis));
    } catch (SocketException closed) {
      throw new TTransportException(TTransportException.END_OF_FILE, closed);
    }
    int count = super.read(buffer, offset, length);
    long before = receivedBytes;
    receivedBytes += count;
    if (!begun && restMillis > 0 || before / MEBIBYTE < receivedBytes / MEBIBYTE) {
      long rest = restMillis > 0 ? TimeUnit.MILLISECONDS.toNanos(restMillis) : answerNanos;
      deadlineNanos = nanoTicker.getAsLong() + rest;
    }
    begun = true;
    return count;
  }

  @Override
  public void write(byte[] buffer, int offset, int length) throws TTransportException {
    writeSinceNanos = nanoTicker.getAsLong();
    writing = true;
    try {
      super.write(buffer, offset, length);
    } finally {
      writing = false;
    }
    sentBytes += length;
  }

  @Override
  public void flush() throws TTransportException {
    super.flush();
    sent = true;
    if (sentBytes > MEBIBYTE) {
      deadlineNanos =
          nanoTicker.getAsLong() + answerNanos + sentBytes / MEBIBYTE * NANOS_PER_MEBIBYTE;
    }
  }

  /** True if a write has been blocked for that time. Any thread can call this. */
  boolean isStuck(long now, long patienceNanos) {
    return writing && now - writeSinceNanos > patienceNanos;
  }

  /** True if the other end has closed the connection or sent unexpected data. Takes up to 1 ms. */
  boolean isStale() {
    try {
      socket.setSoTimeout(1);
      inputStream_.read();
      return true;
    } catch (SocketTimeoutException nothingCame) {
      return false;
    } catch (IOException broken) {
      return true;
    }
  }

  /**
   * Closes the TCP socket. This comes first, because closing the TLS socket sends a message and
   * would wait for a peer that does not read it.
   */
  private void closeTcp() {
    if (connected != null) { // null if the constructor of the base class fails
      try {
        connected.close();
      } catch (IOException e) {
        // Ignored: the connection is not used again.
      }
    }
  }

  @Override
  public void close() {
    closeTcp();
    super.close();
    if (onClose != null) { // null if the constructor of the base class fails
      onClose.accept(this);
    }
  }
}
