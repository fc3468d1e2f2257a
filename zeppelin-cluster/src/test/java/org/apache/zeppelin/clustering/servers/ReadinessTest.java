// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;

import org.junit.Test;

public class ReadinessTest {

  @Test
  public void aServerIsReadyWithASessionAndWithoutADrain() {
    for (ServerLease.State session : ServerLease.State.values()) {
      assertEquals(
          session == ServerLease.State.OPEN, Readiness.obstacle(session, false, true).isEmpty());
      assertEquals(false, Readiness.obstacle(session, true, true).isEmpty());
      assertEquals(false, Readiness.obstacle(session, false, false).isEmpty());
    }
  }
}
