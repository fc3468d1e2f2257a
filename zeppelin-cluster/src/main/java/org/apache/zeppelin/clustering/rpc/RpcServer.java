// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.shaded.thrift.TProcessor;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TProtocol;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@link ClusterService} to the other servers, over Thrift's binary protocol in fragments.
 *
 * <p>Start it once and close it once. Each open connection has a thread. A violation of limits
 * closes that connection only.
 */
public final class RpcServer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RpcServer.class);
  private static final int BACKLOG = 1_024;
  private static final int STOP_SECONDS = 5;

  private final InetSocketAddress address;
  private final TProcessor service;
  private final Config limits;
  private final RpcSockets sockets;
  private final LongSupplier nanoTicker;
  private final BadConnections badConnections;
  private final Optional<TunnelServer> tunnels;

  private boolean closed;
  private Acceptor acceptor;
  private ExecutorService workers;
  private ScheduledExecutorService checks;
  private Thread acceptThread;

  /**
   * @param address address to listen on; port 0 selects a free port
   * @param handler called from many threads at once
   * @param nanoTicker monotonic clock in nanoseconds
   * @param tunnels forwards connections to interpreter processes; if empty, there are none
   */
  public RpcServer(
      InetSocketAddress address,
      ClusterService.Iface handler,
      Config limits,
      RpcSockets sockets,
      LongSupplier nanoTicker,
      Optional<TunnelServer> tunnels) {
    this.address = Objects.requireNonNull(address, "address");
    this.service = new ClusterService.Processor<>(Objects.requireNonNull(handler, "handler"));
    this.limits = Objects.requireNonNull(limits, "limits");
    this.sockets = Objects.requireNonNull(sockets, "sockets");
    this.nanoTicker = Objects.requireNonNull(nanoTicker, "nanoTicker");
    this.badConnections = new BadConnections(nanoTicker);
    this.tunnels = tunnels;
  }

  /**
   * Opens the port. Returns when calls are served.
   *
   * @throws IOException if the port cannot be opened; the message is for the administrator
   */
  public synchronized void start() throws IOException {
    if (closed || acceptor != null) {
      throw new IllegalStateException("the cluster service was already started or closed");
    }
    acceptor =
        new Acceptor(
            bind(),
            limits.get(Settings.RPC_THREADS_MAX),
            sockets.handshake(),
            badConnections,
            nanoTicker);
    workers = newWorkers();
    acceptThread = DaemonThreads.start("zeppelin-cluster-rpc-accept", this::accept);
    checks = DaemonThreads.scheduler("zeppelin-cluster-rpc-checks");
    // Each read of a handshake has a timeout. This check limits the handshake as a whole.
    long patience = TimeUnit.MILLISECONDS.toNanos(limits.get(Fixed.RPC_READ_MS));
    boolean strangers = sockets.handshake() != Handshake.NONE;
    DaemonThreads.repeat(
        checks, () -> acceptor.closeUseless(patience, strangers), 1, 1, TimeUnit.SECONDS);
    LOG.info("Cluster service started address={}:{}", address.getHostString(), port());
  }

  private void accept() {
    while (true) {
      try {
        RpcConnection connection = acceptor.accept();
        if (connection == null) {
          return;
        }
        handOver(connection);
      } catch (OutOfMemoryError e) {
        // Even the report of a failure needs memory.
        DaemonThreads.awaitMemory();
      }
    }
  }

  private void handOver(RpcConnection connection) {
    try {
      workers.execute(() -> serve(connection));
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      connection.close();
      badConnections.report(connection.peer(), e);
    }
  }

  /** Answers calls, or carries a tunnel, until the connection ends. */
  private void serve(RpcConnection connection) {
    int readMillis = limits.get(Fixed.RPC_READ_MS);
    try {
      connection.admit(sockets.handshake(), readMillis);
      int maxBytes = limits.get(Settings.RPC_CALL_MAX_BYTES);
      TProtocol protocol =
          new FragmentProtocol(
              new FragmentTransport(connection, maxBytes),
              maxBytes,
              limits.get(Settings.RPC_ELEMENTS_MAX),
              sockets.identity());
      for (boolean first = true; !Thread.currentThread().isInterrupted(); first = false) {
        connection.expect(limits.get(Fixed.RPC_IDLE_MS), readMillis);
        int mark = connection.peek(limits.get(Fixed.RPC_IDLE_MS));
        if (mark < 0) {
          return;
        }
        // The client may have been removed from the cluster while the connection was idle.
        sockets.handshake().check(connection.spoken());
        if (first && mark == TunnelRequest.MARK && tunnels.isPresent()) {
          tunnels.get().serve(connection, readMillis);
          return;
        }
        service.process(protocol, protocol);
      }
    } catch (IOException | TException | RuntimeException | StackOverflowError e) {
      // A client that only checks whether the port is open is not logged.
      if (connection.begun() || !(e.getCause() instanceof EOFException)) {
        badConnections.report(connection.peer(), e);
      }
    } finally {
      connection.close();
    }
  }

  private ServerSocket bind() throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      socket.setReuseAddress(true);
      socket.bind(address, BACKLOG);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw new IOException(
          "Cannot listen on "
              + address.getHostString()
              + ":"
              + address.getPort()
              + " (zeppelin.cluster.service.port): "
              + e.getMessage()
              + "; stop the process that uses this port, or set another port",
          e);
    }
  }

  private ExecutorService newWorkers() {
    // The acceptor limits the connections. A thread can run slightly longer than its connection.
    return DaemonThreads.cached(
        "zeppelin-cluster-rpc",
        2 * limits.get(Settings.RPC_THREADS_MAX) + tunnels.map(TunnelServer::maxTunnels).orElse(0));
  }

  /**
   * The port that the server listens on.
   *
   * @throws IllegalStateException before {@link #start}
   */
  public synchronized int port() {
    if (acceptor == null) {
      throw new IllegalStateException("the cluster service has not been started");
    }
    return acceptor.port();
  }

  /** Closes all connections, interrupts calls in progress, and waits up to 10 s for them. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (acceptor == null) {
      return;
    }
    badConnections.silence();
    checks.shutdownNow();
    acceptor.close();
    workers.shutdownNow();
    try {
      acceptThread.join(TimeUnit.SECONDS.toMillis(STOP_SECONDS));
      if (!workers.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("Calls still running after close of cluster service waited={}s", STOP_SECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    LOG.info("Cluster service closed port={}", acceptor.port());
  }
}
