// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.interpreters.ClaimSimulation.Defect;
import org.apache.zeppelin.clustering.interpreters.life.Effect;
import org.junit.Test;

/**
 * Tests in thousands of random interleavings that an interpreter group never has two processes in
 * use. The other tests switch on a defect, which the simulation must detect.
 */
public class ClaimInterleavingTest {

  private static final int SEEDS = Integer.getInteger("claim.seeds", 3_000);
  private static final int TURNS = 800;

  @Test
  public void groupHasOneProcessThatEndsOnlyForAReasonAndRecovers() {
    Set<String> missing = new TreeSet<>(Set.of("given up", "returned"));
    Stream.of(Effect.Kind.values()).forEach(kind -> missing.add(kind.name()));
    for (long seed = 0; seed < SEEDS; seed++) {
      ClaimSimulation simulation = new ClaimSimulation(seed, 3, Defect.NONE);
      assertEquals("seed " + seed, Optional.empty(), simulation.run(TURNS));
      missing.removeAll(simulation.seen);
    }
    assertEquals("never simulated", Set.of(), missing);
  }

  @Test
  public void detectsSilenceThatCountsAsDeath() {
    assertFound(Defect.SILENCE_IS_DEATH);
  }

  @Test
  public void detectsRunThatDoesNotVetoAnIdleStop() {
    assertFound(Defect.UNCOUNTED_RUN);
  }

  @Test
  public void detectsAddressWrittenWithoutCompareAndSet() {
    assertFound(Defect.ADDRESS_WITHOUT_FENCE);
  }

  @Test
  public void detectsClaimThatReplacesAnotherClaim() {
    assertFound(Defect.CLAIM_WITHOUT_COMPARE);
  }

  @Test
  public void detectsEntryDeletedBeforeItsProcessHasEnded() {
    assertFound(Defect.NO_RETIRE);
  }

  @Test
  public void detectsTakeoverThatReportsTheProcessAsMissing() {
    assertFound(Defect.SILENT_ADOPTION);
  }

  private static void assertFound(Defect defect) {
    for (long seed = 0; seed < SEEDS; seed++) {
      if (new ClaimSimulation(seed, 3, defect).run(TURNS).isPresent()) {
        return;
      }
    }
    throw new AssertionError(defect + " was not detected in " + SEEDS + " seeds");
  }
}
