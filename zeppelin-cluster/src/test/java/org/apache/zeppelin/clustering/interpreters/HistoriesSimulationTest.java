// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.List;
import org.apache.zeppelin.clustering.interpreters.HistoriesSimulation.Defect;
import org.junit.Test;

/**
 * Runs {@link HistoriesSimulation}, also with each planted defect. {@code -Dhistories.seeds} sets
 * the number of seeds.
 */
public class HistoriesSimulationTest {

  private static final int SEEDS = Integer.getInteger("histories.seeds", 200);

  private static Multiset<String> run(Defect defect) {
    Multiset<String> counts = HashMultiset.create();
    for (int seed = 1; seed <= SEEDS; seed++) {
      new HistoriesSimulation(seed, defect, counts).run();
    }
    return counts;
  }

  private static void assertFinds(Defect defect, String promise) {
    String message = assertThrows(AssertionError.class, () -> run(defect)).getMessage();
    assertTrue(message, message.contains(promise));
  }

  @Test
  public void nothingThatAnotherLiveClusterUsesIsEnded() {
    Multiset<String> counts = run(Defect.NONE);
    System.out.println(counts);
    for (String each :
        List.of("clone", "rollback", "kills", "takes over", "shuts down", "foreign", "last")) {
      assertTrue(each + " in " + counts, counts.count(each) >= SEEDS / 10);
    }
  }

  @Test
  public void findsACloneThatTrustsItsDisks() {
    assertFinds(Defect.CLONE_CONTINUES_THE_LIFE, "which another");
  }

  @Test
  public void findsATakeoverByAClone() {
    assertFinds(Defect.NAMES_LEAD_TO_THE_CLONE, "which another cluster uses");
  }

  @Test
  public void findsAProcessThatIsKnownByItsPort() {
    assertFinds(Defect.PORT_NAMES_THE_PROCESS, "of another Zeppelin");
  }

  @Test
  public void findsALastServerWithoutAMajority() {
    assertFinds(Defect.LAST_BY_THE_DISK, "without a majority");
  }
}
