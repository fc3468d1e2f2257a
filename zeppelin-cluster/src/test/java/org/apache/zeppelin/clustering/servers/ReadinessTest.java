// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static java.util.concurrent.TimeUnit.SECONDS;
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

  @Test
  public void anImportDelaysReadinessForAtMostAMinute() {
    ImportReadiness readiness = new ImportReadiness();
    assertEquals(false, readiness.obstacle(true, SECONDS.toNanos(100)).isEmpty());
    assertEquals(false, readiness.obstacle(true, SECONDS.toNanos(159)).isEmpty());
    assertEquals(true, readiness.obstacle(true, SECONDS.toNanos(160)).isEmpty());
    assertEquals(true, new ImportReadiness().obstacle(false, 0).isEmpty());
  }
}
