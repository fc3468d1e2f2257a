// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.health;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Finds a web port that has free threads, but handles no connection. An error ends Jetty's selector
 * or acceptor for good. A port whose threads are all busy can recover; {@link WebProbe} reports it.
 * Not thread safe.
 */
public final class WebPort implements Watchdog.Check {

  /** Jetty's selectors take new connections in turn, and only one of them may have ended. */
  private static final int SELECTORS = 64;

  private final Supplier<Optional<InetSocketAddress>> address;
  private final Executor threads;
  private final int timeoutMillis;

  /** Without a first answer, the cause can be a firewall that lets only users pass. */
  private boolean hasAnswered;

  private boolean suspected;

  /**
   * @param address on which Jetty listens; empty while it starts or stops
   * @param threads those of Jetty
   */
  public WebPort(
      Supplier<Optional<InetSocketAddress>> address, Executor threads, int timeoutMillis) {
    this.address = address;
    this.threads = threads;
    this.timeoutMillis = timeoutMillis;
  }

  @Override
  public boolean fails() throws InterruptedException {
    Optional<InetSocketAddress> port = address.get();
    int connections = suspected ? SELECTORS : 1;
    suspected =
        port.isPresent()
            && hasFreeThread()
            && ignoresOne(port.get(), connections)
            && hasAnswered
            && hasFreeThread();
    return suspected;
  }

  private boolean hasFreeThread() throws InterruptedException {
    CountDownLatch ran = new CountDownLatch(1);
    try {
      threads.execute(ran::countDown);
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      return false;
    }
    return ran.await(timeoutMillis / 10, TimeUnit.MILLISECONDS);
  }

  /** Jetty closes a connection that ends without a request, also with TLS. */
  private boolean ignoresOne(InetSocketAddress port, int connections) {
    boolean everywhere = !port.isUnresolved() && port.getAddress().isAnyLocalAddress();
    InetSocketAddress target =
        everywhere ? new InetSocketAddress(InetAddress.getLoopbackAddress(), port.getPort()) : port;
    for (int i = 0; i < connections; i++) {
      try (Socket socket = new Socket(Proxy.NO_PROXY)) {
        socket.connect(target, timeoutMillis);
        socket.setSoTimeout(timeoutMillis);
        socket.shutdownOutput();
        socket.getInputStream().read();
        hasAnswered = true;
      } catch (SocketTimeoutException | ConnectException e) {
        return true;
      } catch (IOException e) {
        // A reset, or a lack of file descriptors.
        return false;
      }
    }
    return false;
  }
}
