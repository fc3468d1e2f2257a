// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.Samples;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.real.Bench;
import org.apache.zeppelin.clustering.rpc.DeferredService;
import org.apache.zeppelin.clustering.rpc.RpcServer;
import org.apache.zeppelin.clustering.rpc.RpcSockets;
import org.apache.zeppelin.clustering.rpc.TestLimits;
import org.apache.zeppelin.clustering.rpc.Tunnel;
import org.apache.zeppelin.clustering.rpc.TunnelClients;
import org.apache.zeppelin.clustering.rpc.TunnelRequest;
import org.apache.zeppelin.clustering.rpc.TunnelServer;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.security.SecuritySettings;

/** Compares TLS connections to a process through the service port with direct, unencrypted ones. */
public final class TunnelBench extends Bench {

  private static final String HOST = "localhost";
  private static final String DIRECT = "a direct connection";
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int SMALL_BYTES = 1_024;
  private static final int LARGE_BYTES = 16 * 1_024 * 1_024;
  private static final int SMALL_TRIPS = 5_000;
  private static final int LARGE_TRIPS = 5;
  private static final int OPENED = 100;

  public TunnelBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  public void run() throws IOException {
    Path secret = TestFiles.writePrivate(dir.resolve("secret"), "AnExampleOfASecret0123456789");
    try (ClusterTls tls =
            ClusterTls.open(SecuritySettings.secret(secret, "bench", HOST, TIMEOUT_MILLIS)).get();
        TunnelClients clients = new TunnelClients(sockets(tls), TIMEOUT_MILLIS, TIMEOUT_MILLIS)) {
      trips(tls, clients, SMALL_BYTES, SMALL_TRIPS, "1 KB to a process and back");
      trips(tls, clients, LARGE_BYTES, LARGE_TRIPS, "16 MB to a process and back");
    }
  }

  private static RpcSockets sockets(ClusterTls tls) {
    return RpcSockets.tls(tls, peer -> true);
  }

  private void trips(ClusterTls tls, TunnelClients clients, int bytes, int count, String name)
      throws IOException {
    try (Echo process = new Echo(bytes);
        RpcServer server = server(tls, process)) {
      server.start();
      // The first round is an additional one, for warming up.
      for (int round = 0; round <= rounds; round++) {
        double direct;
        try (Socket socket = direct(process)) {
          direct = millis(Echo.trips(socket, bytes, count));
        }
        double carried;
        try (Tunnel tunnel = tunnel(clients, server)) {
          carried = millis(Echo.trips(tunnel.socket(), bytes, count));
        }
        if (round > 0) {
          report.add(name, "ms", carried, DIRECT, direct);
        }
        if (bytes == SMALL_BYTES) {
          opening(clients, server, process, round > 0);
        }
      }
    }
  }

  private void opening(TunnelClients clients, RpcServer server, Echo process, boolean counts)
      throws IOException {
    long[] direct = new long[OPENED];
    long[] carried = new long[OPENED];
    for (int i = 0; i < OPENED; i++) {
      long begin = System.nanoTime();
      direct(process).close();
      direct[i] = System.nanoTime() - begin;
      begin = System.nanoTime();
      tunnel(clients, server).close();
      carried[i] = System.nanoTime() - begin;
    }
    if (counts) {
      report.add("opening a connection", "ms", millis(carried), DIRECT, millis(direct));
    }
  }

  private static RpcServer server(ClusterTls tls, Echo process) {
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), process.port());
    return new RpcServer(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        new DeferredService("bench").calls(),
        TestLimits.SERVER,
        sockets(tls),
        System::nanoTime,
        Optional.of(new TunnelServer(request -> address, 1_000, TIMEOUT_MILLIS)));
  }

  private static Socket direct(Echo process) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), process.port());
    socket.setTcpNoDelay(true);
    return socket;
  }

  private static Tunnel tunnel(TunnelClients clients, RpcServer server) throws IOException {
    return clients.open("bench", HOST, server.port(), new TunnelRequest("bench", "echo", 1));
  }

  private static double millis(long[] nanos) {
    return new Samples(nanos).median();
  }
}
