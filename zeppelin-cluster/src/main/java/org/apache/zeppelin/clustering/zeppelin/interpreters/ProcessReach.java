// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;

/**
 * Checks whether this server can connect to an interpreter process at the address that the process
 * has registered. Only the process's own machine can use a loopback address, or an address behind a
 * network bridge or a forwarded port. Any thread may call.
 */
final class ProcessReach {

  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

  private ProcessReach() {}

  /**
   * @param managerHost host of the server that manages the process
   * @throws IOException when this server cannot connect; the message says what to configure
   */
  static void require(ProcessEntry process, String managerHost) throws IOException {
    String obstacle = "";
    try (Socket socket = new Socket()) {
      boolean managerIsHere = FormerProcesses.isThisHost(InetAddress.getByName(managerHost));
      if (!managerIsHere && InetAddress.getByName(process.getHost()).isLoopbackAddress()) {
        obstacle = "a loopback address, which only works on the process's own machine";
      } else {
        socket.connect(
            new InetSocketAddress(process.getHost(), process.getPort()), CONNECT_TIMEOUT_MILLIS);
      }
    } catch (UnknownHostException e) {
      obstacle = "unknown host " + e.getMessage();
    } catch (IOException e) {
      obstacle = e.getMessage();
    }
    if (!obstacle.isEmpty()) {
      throw new IOException(message(process, managerHost, obstacle));
    }
  }

  private static String message(ProcessEntry process, String managerHost, String obstacle) {
    String address = process.getHost() + ":" + process.getPort();
    return "The process of interpreter "
        + process.getSettingName()
        + (process.isExisting() ? " is configured at " : " has started and registered the address ")
        + address
        + ", but this server cannot connect to it ("
        + obstacle
        + "). "
        + (process.isExisting()
            ? "In the interpreter setting, enter a host that all servers can reach."
            : "Set ZEPPELIN_LOCAL_IP in conf/zeppelin-env.sh on "
                + managerHost
                + ", or for a container in the interpreter setting, to an address that all"
                + " servers can reach.");
  }
}
