// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.shaded.thrift.server.TThreadPoolServer;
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
  private final ClusterService.Iface handler;
  private final Config limits;
  private final RpcSockets sockets;
  private final LongSupplier nanoTicker;
  private final BadConnections badConnections;
  private final Optional<TunnelServer> tunnels;

  private boolean closed;
  private Acceptor acceptor;
  private TThreadPoolServer server;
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
    this.handler = Objects.requireNonNull(handler, "handler");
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
    server =
        new TThreadPoolServer(
            new TThreadPoolServer.Args(acceptor)
                .processorFactory(
                    new GuardedProcessors(
                        new ClusterService.Processor<>(handler),
                        limits,
                        sockets.handshake(),
                        badConnections,
                        tunnels))
                .transportFactory(
                    FragmentTransport.factory(limits.get(Settings.RPC_CALL_MAX_BYTES)))
                .protocolFactory(FragmentProtocol.factory(limits, sockets.identity()))
                .executorService(workers)
                .stopTimeoutVal(STOP_SECONDS));
    acceptThread = DaemonThreads.start("zeppelin-cluster-rpc-accept", this::serve);
    checks = DaemonThreads.scheduler("zeppelin-cluster-rpc-checks");
    // Each read of a handshake has a timeout. This check limits the handshake as a whole.
    long patience = TimeUnit.MILLISECONDS.toNanos(limits.get(Fixed.RPC_READ_MS));
    boolean strangers = sockets.handshake() != Handshake.NONE;
    DaemonThreads.repeat(
        checks, () -> acceptor.closeUseless(patience, strangers), 1, 1, TimeUnit.SECONDS);
    LOG.info("Cluster service started address={}:{}", address.getHostString(), port());
  }

  private void serve() {
    try {
      server.serve();
    } catch (Acceptor.ClosedException e) {
      LOG.debug("Accept loop ended", e);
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
    server.stop();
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
