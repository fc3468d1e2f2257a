// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.content.SaveSimulation.Defect;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/**
 * Tests in random interleavings that the invariants of the package hold, and that no acknowledged
 * edit is lost. The other tests switch on a defect, which the simulation must detect.
 */
public class SaveInterleavingTest {

  private static final int SEEDS = 300;
  private static final int TURNS = 3_000;

  @Category(Slow.class)
  @Test
  public void acknowledgedEditsSurviveTheLossOfAMinority() {
    int saves = 0;
    int losses = 0;
    int replacements = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      SaveSimulation simulation = new SaveSimulation(seed, Defect.NONE);
      assertEquals("seed " + seed, "", simulation.run(TURNS));
      assertEquals("end of seed " + seed, "", simulation.settle());
      saves += simulation.log.saves();
      losses += simulation.losses();
      replacements += simulation.replacements();
    }
    assertTrue("only " + saves + " saves in all simulations", saves > 10 * SEEDS);
    assertTrue("only " + losses + " emptied disks in all simulations", losses > 5 * SEEDS);
    assertTrue("only " + replacements + " other replicas in all simulations", replacements > SEEDS);
  }

  @Test
  public void detectsAPointerThatCountedFormerReplicas() {
    assertFound(Defect.COMMIT_WITHOUT_REPLICAS);
  }

  @Category(Slow.class)
  @Test
  public void detectsAPointerThatCountedAnEmptiedDisk() {
    assertFound(Defect.EMPTIED_DISK_UNREPORTED);
  }

  @Test
  public void detectsGarbageThatIsDecidedByAge() {
    assertFound(Defect.GARBAGE_BY_AGE);
  }

  private static void assertFound(Defect defect) {
    for (long seed = 0; seed < SEEDS; seed++) {
      if (!new SaveSimulation(seed, defect).run(TURNS).isEmpty()) {
        return;
      }
    }
    throw new AssertionError(defect + " was not detected in " + SEEDS + " seeds");
  }
}
