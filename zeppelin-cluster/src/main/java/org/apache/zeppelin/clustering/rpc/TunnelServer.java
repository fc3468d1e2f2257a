// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.apache.zeppelin.clustering.rpc.TunnelRefusedException.Reason;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards connections of other servers to interpreter processes on this machine. Each connection
 * takes two threads: the one that received the request on the service port, and another one.
 */
public final class TunnelServer {

  private static final Logger LOGGER = LoggerFactory.getLogger(TunnelServer.class);
  private static final int BUFFER_BYTES = 64 * 1024;

  private final TunnelTargets targets;
  private final int maxTunnels;
  private final int connectTimeoutMillis;
  private final Semaphore places;
  private final Set<Carried> open = ConcurrentHashMap.newKeySet();

  /**
   * @param maxTunnels maximum number of forwarded connections; further requests are refused
   * @param connectTimeoutMillis timeout of the connect to a process
   */
  public TunnelServer(TunnelTargets targets, int maxTunnels, int connectTimeoutMillis) {
    this.targets = targets;
    this.maxTunnels = maxTunnels;
    this.connectTimeoutMillis = connectTimeoutMillis;
    this.places = new Semaphore(maxTunnels);
  }

  int maxTunnels() {
    return maxTunnels;
  }

  /** Reads and answers the request on the connection, then copies bytes until one side closes. */
  void serve(RpcConnection connection, int requestTimeoutMillis) throws IOException {
    Socket asker = connection.spoken();
    asker.setSoTimeout(requestTimeoutMillis);
    TunnelRequest request = TunnelRequest.readFrom(connection.input());
    if (!places.tryAcquire()) {
      refuse(
          asker,
          new TunnelRefusedException(
              Reason.FULL,
              "the server already forwards "
                  + maxTunnels
                  + " connections to interpreter processes"
                  + " (zeppelin.cluster.interpreter.tunnels.max)"));
      return;
    }
    try (Socket process = connect(request)) {
      connection.carries();
      asker.getOutputStream().write(TunnelRefusedException.ACCEPTED);
      asker.setSoTimeout(0);
      Carried carried = new Carried(request, connection, process);
      open.add(carried);
      try {
        carried.run();
      } finally {
        open.remove(carried);
      }
    } catch (TunnelRefusedException e) {
      refuse(asker, e);
    } finally {
      places.release();
    }
  }

  private static void refuse(Socket asker, TunnelRefusedException refusal) throws IOException {
    LOGGER.debug("Tunnel refused reason={}", refusal.getMessage());
    refusal.writeTo(asker.getOutputStream());
  }

  private Socket connect(TunnelRequest request) throws IOException {
    InetSocketAddress address = targets.addressOf(request);
    Socket process = new Socket();
    try {
      process.setTcpNoDelay(true);
      process.connect(address, connectTimeoutMillis);
      return process;
    } catch (IOException e) {
      process.close();
      throw new TunnelRefusedException(
          Reason.SILENT,
          "the interpreter process "
              + request.interpreterGroupId()
              + " at "
              + address
              + " does not accept connections: "
              + e.getMessage());
    }
  }

  /** Closes the connections of a server whose session has ended. */
  public void cut(String server) {
    open.stream().filter(each -> each.request.server().equals(server)).forEach(Carried::close);
  }

  /** Number of forwarded connections; for tests. */
  int size() {
    return open.size();
  }

  /**
   * One forwarded connection. Thrift never closes only one direction, so when one side closes, the
   * other is closed at once.
   */
  private static final class Carried {
    private final TunnelRequest request;
    private final RpcConnection connection;
    private final Socket process;

    Carried(TunnelRequest request, RpcConnection connection, Socket process) {
      this.request = request;
      this.connection = connection;
      this.process = process;
    }

    void run() throws IOException {
      InputStream answers = process.getInputStream();
      OutputStream asker = connection.spoken().getOutputStream();
      DaemonThreads.start("zeppelin-cluster-tunnel-" + request, () -> copy(answers, asker));
      copy(connection.input(), process.getOutputStream());
    }

    private void copy(InputStream from, OutputStream to) {
      byte[] buffer = new byte[BUFFER_BYTES];
      try {
        for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
          to.write(buffer, 0, count);
          to.flush();
        }
      } catch (IOException e) {
        LOGGER.debug("Tunnel broken process={}", request, e);
      } finally {
        close();
      }
    }

    void close() {
      connection.close();
      try {
        process.close();
      } catch (IOException e) {
        LOGGER.debug("Tunnel closed twice process={}", request, e);
      }
    }
  }
}
