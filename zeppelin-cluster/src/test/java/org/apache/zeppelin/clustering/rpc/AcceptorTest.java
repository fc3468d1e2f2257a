// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TTransport;
import org.junit.Test;

public class AcceptorTest {

  private static final int TIMEOUT_MILLIS = 10_000;

  /** With a pause of 100 ms for each, a server would accept only ten connections per second. */
  @Test
  public void aNewConnectionReplacesAnIdleOneWithoutAPause() throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    AtomicLong nanos = new AtomicLong();
    ServerSocket bound = new ServerSocket(0, 2, loopback);
    Acceptor acceptor =
        new Acceptor(bound, 1, Handshake.NONE, new BadConnections(nanos::get), nanos::get);
    try (Socket idle = new Socket(loopback, acceptor.port());
        Socket next = new Socket(loopback, acceptor.port())) {
      acceptor.accept();
      nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
      // In an interrupted thread, a pause ends the wait without a connection.
      Thread.currentThread().interrupt();
      TTransport accepted = acceptor.accept();
      assertTrue(Thread.interrupted());
      idle.setSoTimeout(TIMEOUT_MILLIS);
      assertEquals("the server closes the idle connection", -1, idle.getInputStream().read());
      accepted.write(new byte[] {'Z'});
      accepted.flush();
      next.setSoTimeout(TIMEOUT_MILLIS);
      assertEquals("the server uses the new connection", 'Z', next.getInputStream().read());
    } finally {
      Thread.interrupted();
      acceptor.close();
    }
  }
}
