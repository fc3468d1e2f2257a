// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.junit.Test;

public class ProcessReachTest {

  /** An address from a block for documentation, which no machine has. */
  private static final String ELSEWHERE = "198.51.100.7";

  private static ProcessEntry at(String host, int port) {
    return new ProcessEntry(
            "spark-shared", "spark", "spark", "", "", ProcessState.RUNNING, "a:1", "session")
        .setHost(host)
        .setPort(port);
  }

  private void refused(ProcessEntry process, String managerHost, String advice) {
    IOException refusal =
        assertThrows(IOException.class, () -> ProcessReach.require(process, managerHost));
    assertTrue(refusal.getMessage(), refusal.getMessage().contains(advice));
  }

  @Test
  public void loopbackAddressIsAcceptedOnlyOnTheMachineOfTheManager() throws Exception {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ProcessEntry process = at("127.0.0.1", socket.getLocalPort());
      ProcessReach.require(process, "localhost");
      refused(process, ELSEWHERE, "on " + ELSEWHERE + ", or for a container");
      refused(process.setExisting(true), ELSEWHERE, "In the interpreter setting, enter a host");
    }
  }

  @Test
  public void errorForARefusedConnectionNamesTheSetting() throws Exception {
    refused(at("127.0.0.1", FreePorts.one()), "localhost", "Set ZEPPELIN_LOCAL_IP");
  }
}
