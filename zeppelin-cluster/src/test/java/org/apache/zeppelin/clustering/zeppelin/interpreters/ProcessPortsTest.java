// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterUtils;
import org.junit.Test;

/** Tests the ranges with Zeppelin's own search for a port. */
public class ProcessPortsTest {

  private static final String RANGE = "7002:7199";

  private final ProcessPorts ports = new ProcessPorts(RANGE);

  @Test
  public void processesThatHaveNotBoundTheirPortsYetFindDifferentOnes() throws IOException {
    Set<Integer> found = new HashSet<>();
    for (int process = 0; process < 100; process++) {
      int port = RemoteInterpreterUtils.findAvailablePort(ports.next(":", Map.of()));
      assertTrue("port " + port, port >= 7002 && port <= 7199 && found.add(port));
    }
  }

  @Test
  public void otherMachinesAndOpenRangesAreLeftToZeppelin() {
    assertEquals(":", ports.next(":", Map.of("ZEPPELIN_SPARK_YARN_CLUSTER", "true")));
    for (String range : List.of(":", "", "7002:", "9:1")) {
      assertEquals(range, new ProcessPorts(range).next(range, Map.of()));
    }
  }
}
