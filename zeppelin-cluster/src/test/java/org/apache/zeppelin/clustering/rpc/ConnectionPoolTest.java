// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertThrows;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TTransportException;
import org.junit.Test;

/** Tests when a call may open a connection. */
public class ConnectionPoolTest {

  private static final InetSocketAddress PEER = InetSocketAddress.createUnresolved("peer", 1);

  private final ConnectionPool pool =
      new ConnectionPool(TestLimits.CLIENT, CallIdentity.NONE, () -> 0);

  @Test
  public void aCrowdOfCallsOpensFewConnectionsAtOnce() throws Exception {
    for (int call = 0; call < 8; call++) {
      assertNull(pool.take(PEER, 0));
    }
    assertThrows(TTransportException.class, () -> pool.take(PEER, 0));
    assertNull(pool.take(InetSocketAddress.createUnresolved("other", 1), 0));

    pool.notOpened(PEER);
    assertNull(pool.take(PEER, 0));

    try (var port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var socket = new Socket(port.getInetAddress(), port.getLocalPort())) {
      PooledConnection opened = pool.adopt(PEER, socket, socket);
      assertNull(pool.take(PEER, 0));
      assertThrows(TTransportException.class, () -> pool.take(PEER, 0));

      pool.giveBack(opened);
      assertSame(opened, pool.take(PEER, 0));
    }
  }
}
