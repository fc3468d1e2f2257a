// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.simulation.Simulation.Outcome;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Runs the simulator. {@code docs/testing.md} describes its system properties. */
public class SimulationTest {

  private static final long SEED = Long.getLong("simulation.seed", 1);
  private static final long STEPS = Long.getLong("simulation.steps", 1_000_000);

  private static Outcome last(String... without) throws Exception {
    long start = System.nanoTime();
    long seeds = Math.max(1, STEPS / Simulation.STEPS_OF_A_SEED);
    List<Outcome> outcomes = new Simulation(without).run(SEED, seeds);
    long steps = outcomes.stream().mapToLong(outcome -> outcome.steps).sum();
    Outcome last = outcomes.get(outcomes.size() - 1);
    System.out.printf(
        "Simulated %d steps, %.0f/s, disabled methods %s; %s%n",
        steps, steps * 1e9 / (System.nanoTime() - start), List.of(without), last);
    return last;
  }

  private static void assertFinds(String defect, String... without) throws Exception {
    String failure = last(without).failure.map(Throwable::toString).orElse("no failure");
    assertTrue(failure, failure.matches("(?s).*(" + defect + ").*"));
  }

  @Category(Slow.class)
  @Test
  public void guaranteesHoldDuringFaults() throws Exception {
    String without = System.getProperty("simulation.without", "");
    assertEquals(
        Optional.empty(), last(without.isEmpty() ? new String[0] : without.split(",")).failure);
  }

  @Test
  public void findsTwoNotesAtOnePath() throws Exception {
    assertFinds("Two notes have the path ", "TreeIndex.noteAt");
  }

  @Test
  public void findsAChangeThatWaitsForAnother() throws Exception {
    assertFinds(" waits for a paused server", "SimulatedZeppelin.locksAllServers");
  }

  @Test
  public void findsWritesOfAFormerOwner() throws Exception {
    assertFinds(" by a server that does not own it", "StorageFence.revokeEnded");
  }

  @Test
  public void findsARemovedNoteThatCanBeRead() throws Exception {
    assertFinds(" was removed, but can be read", "TreeRules.remove");
  }

  @Test
  public void findsAnOwnerThatAnswersAfterTheRemovalOfItsFolder() throws Exception {
    assertFinds(" can be read on its owner", "ClusterTree.awaitOwners");
  }

  @Test
  public void findsAnEditThatAMoveLosesOrDoubles() throws Exception {
    // A note is saved at its new path, although its file has not left the former one. The
    // check of the place and a reload would notice that earlier.
    assertFinds(
        " is lost, the file has | has two files: ",
        "SimulatedFiles.move",
        "Promises.checkPlace",
        "User.reload");
  }

  @Category(Slow.class)
  @Test
  public void findsAParagraphThatTheNextOwnerRepeats() throws Exception {
    assertFinds(" runs twice: ", "RunDriver.resume");
  }

  @Category(Slow.class)
  @Test
  public void theSameSeedGivesTheSameRun() throws Exception {
    Outcome first = new Simulation().run(SEED);
    assertEquals(first.fingerprint, new Simulation().run(SEED).fingerprint);
  }
}
