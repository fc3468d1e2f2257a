// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import static org.junit.Assert.assertEquals;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.Test;

/** Connections that a burst of calls has left. */
public class SpareConnectionsTest {
  @Test
  public void theTwoLatestStayOpen() throws Exception {
    AtomicLong nanos = new AtomicLong();
    ConnectionPool pool =
        new ConnectionPool(TestLimits.CLIENT, RpcSockets.plain().identity(), nanos::get);
    List<Socket> sockets = new ArrayList<>();
    try (ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      InetSocketAddress peer = (InetSocketAddress) server.getLocalSocketAddress();
      for (int i = 0; i < 4; i++) {
        Socket socket = new Socket(peer.getAddress(), peer.getPort());
        sockets.add(socket);
        pool.opening(peer);
        pool.giveBack(pool.adopt(peer, socket, socket));
      }
      pool.closeSpare();
      assertEquals(List.of(false, false, false, false), closed(sockets));
      nanos.addAndGet(TimeUnit.SECONDS.toNanos(6));
      pool.closeSpare();
      assertEquals(List.of(true, true, false, false), closed(sockets));
    } finally {
      pool.close();
    }
  }

  private static List<Boolean> closed(List<Socket> sockets) {
    return sockets.stream().map(Socket::isClosed).collect(Collectors.toList());
  }
}
