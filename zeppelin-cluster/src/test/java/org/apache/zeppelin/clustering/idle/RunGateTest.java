// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Test;

/** A run and the stop of an idle process never overlap. */
public class RunGateTest {

  @Test(timeout = 10_000)
  public void aSubmissionAndAHoldExcludeEachOther() throws Exception {
    RunGate gate = new RunGate(900_000);
    gate.enter("a");
    assertFalse(gate.hold("a"));
    gate.leave("a");
    assertTrue(gate.hold("a"));
    gate.enter("b");

    Thread late = DaemonThreads.start("late", () -> gate.enter("a"));
    while (late.isAlive() && late.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
    assertTrue(late.isAlive());
    gate.release("a");
    late.join();
    assertFalse(gate.hold("a"));
  }

  @Test(timeout = 10_000)
  public void aHoldOfALostManagerEnds() {
    RunGate gate = new RunGate(1);
    assertTrue(gate.hold("a"));
    gate.enter("a");
    assertFalse(gate.hold("a"));
  }
}
