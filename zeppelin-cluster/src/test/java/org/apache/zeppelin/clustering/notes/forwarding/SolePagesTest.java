// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import org.apache.zeppelin.clustering.rpc.wire.BrowserRef;
import org.junit.Test;

/** When a page may take its note, and when its server asks for it. */
public class SolePagesTest {
  private final BrowserRef ann = new BrowserRef("b", "session", 1);
  private final BrowserRef bob = new BrowserRef("c", "other", 1);
  private final SolePages sole = new SolePages();

  @Test
  public void onlyAPageThatWasAloneLongEnoughTakesTheNote() {
    sole.used("n", ann, 100);
    sole.used("n", ann, 108);
    assertFalse(sole.mayTake("n", ann, 109, 10));
    assertTrue(sole.mayTake("n", ann, 110, 10));
    assertFalse(sole.mayTake("n", bob, 110, 10));
    assertFalse(sole.mayTake("other", ann, 110, 10));
    assertFalse(sole.mayTake("n", ann, 110, 0));
  }

  @Test
  public void anyOtherUseRestartsTheTime() {
    sole.used("n", ann, 0);
    sole.used("n", bob, 5);
    sole.used("n", ann, 6);
    assertFalse(sole.mayTake("n", ann, 15, 10));
    assertTrue(sole.mayTake("n", ann, 16, 10));
    sole.reset("n");
    assertFalse(sole.mayTake("n", ann, 16, 10));
  }

  @Test
  public void slowAttemptIsNotRepeated() {
    sole.used("n", ann, 0);
    sole.tooSlow("n");
    sole.used("n", ann, 20);
    assertFalse(sole.mayTake("n", ann, 100, 10));
  }

  @Test
  public void serverAsksOnceInEachPeriod() {
    Visit visit = new Visit(1, null, "a", "session", "n");
    assertFalse(visit.isMoveDue(100, 10));
    assertFalse(visit.isMoveDue(109, 10));
    assertTrue(visit.isMoveDue(112, 10));
    assertFalse(visit.isMoveDue(121, 10));
    assertTrue(visit.isMoveDue(122, 10));
  }
}
