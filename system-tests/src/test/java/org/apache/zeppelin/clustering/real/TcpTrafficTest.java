// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.Test;

/** Counts the traffic of a connection within this JVM. */
public class TcpTrafficTest {

  @Test
  public void countsBothDirectionsAndKeepsClosedConnections() throws Exception {
    assumeTrue("needs ss", Shell.works("ss", "-V"));
    try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      TcpTraffic traffic;
      try (Socket client = new Socket(port.getInetAddress(), port.getLocalPort());
          Socket server = port.accept()) {
        send(client, server, 7);
        traffic = TcpTraffic.atPorts(List.of(port.getLocalPort()));
        TcpTraffic process = new TcpTraffic(ProcessHandle.current().pid());
        send(client, server, 100);
        send(server, client, 20);
        assertEquals(120, traffic.received());
        assertTrue(process.received() >= 120);
      }
      assertEquals(2, traffic.segments());
    }
  }

  private static void send(Socket from, Socket to, int bytes) throws IOException {
    from.getOutputStream().write(new byte[bytes]);
    assertEquals(bytes, to.getInputStream().readNBytes(bytes).length);
  }
}
