// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import static org.apache.zeppelin.clustering.simulation.Simulation.STEPS_OF_A_SEED;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.simulation.Simulation.Outcome;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/**
 * Runs the simulator. System properties control it.
 *
 * <p>{@code simulation.seed} is the first of consecutive seeds. {@code simulation.steps} is the
 * number of steps for each test; each seed has 50,000, and 0 runs one seed. {@code
 * simulation.log=true} prints what happens. {@code simulation.without=TreeIndex.noteAt} disables a
 * method, to see whether the simulator finds the defect.
 */
public class SimulationTest {

  private static final long SEED = Long.getLong("simulation.seed", 1);
  private static final long STEPS = Long.getLong("simulation.steps", 1_000_000);

  /** For a defect that shows before the first fault, or only after the last one. */
  private static final long FEW_STEPS = 5_000;

  private static long seeds(long steps) {
    return Math.max(1, steps / STEPS_OF_A_SEED);
  }

  private static List<Outcome> run(
      Class<? extends LongConsumer> scenario, long total, String... without) throws Exception {
    long start = System.nanoTime();
    List<Outcome> outcomes =
        new Simulation(scenario, STEPS_OF_A_SEED, without).run(SEED, seeds(total));
    long steps = outcomes.stream().mapToLong(outcome -> outcome.steps).sum();
    System.out.printf(
        "Simulated %d steps of %s, %.0f/s, disabled methods %s; %s%n",
        steps,
        scenario.getSimpleName(),
        steps * 1e9 / (System.nanoTime() - start),
        List.of(without),
        Iterables.getLast(outcomes));
    return outcomes;
  }

  private static void assertFinds(String defect, String... without) throws Exception {
    assertFinds(Scenario.class, defect, without);
  }

  private static void assertFinds(
      Class<? extends LongConsumer> scenario, String defect, String... without) throws Exception {
    assertFinds(scenario, STEPS_OF_A_SEED, defect, without);
  }

  private static void assertFinds(
      Class<? extends LongConsumer> scenario, long faultSteps, String defect, String... without)
      throws Exception {
    Simulation simulation = new Simulation(scenario, faultSteps, without);
    List<Outcome> others = new ArrayList<>();
    // In some seeds, another check is the first to notice the defect.
    for (long seed = SEED; seed < SEED + seeds(STEPS); seed++) {
      Outcome outcome = simulation.run(seed);
      if (outcome.toString().matches("(?s).*(" + defect + ").*")) {
        System.out.println("Without " + List.of(without) + ": " + outcome);
        return;
      }
      others.add(outcome);
    }
    throw new AssertionError("No seed shows '" + defect + "': " + others);
  }

  private static List<Outcome> assertHolds(Class<? extends LongConsumer> scenario, long steps)
      throws Exception {
    String without = System.getProperty("simulation.without", "");
    List<Outcome> outcomes =
        run(scenario, steps, without.isEmpty() ? new String[0] : without.split(","));
    Outcome last = Iterables.getLast(outcomes);
    if (last.failure.isPresent()) {
      throw new AssertionError(last.toString(), last.failure.get());
    }
    return outcomes;
  }

  @Category(Slow.class)
  @Test
  public void guaranteesHoldDuringFaults() throws Exception {
    assertCovers(Covered.byRuns(), assertHolds(Scenario.class, STEPS));
  }

  @Category(Slow.class)
  @Test
  public void ownStorageHoldsDuringFaults() throws Exception {
    assertCovers(EnumSet.complementOf(Covered.byRuns()), assertHolds(StorageScenario.class, STEPS));
  }

  private static void assertCovers(Set<Covered> expected, List<Outcome> outcomes) {
    for (Covered each : expected) {
      long count =
          outcomes.stream().mapToLong(seed -> seed.counts.getOrDefault(each.name(), 0L)).sum();
      System.out.println(each + ": " + count);
      // Once in four seeds, because a single one need not have everything.
      assertTrue("Only " + count + " times " + each, count >= outcomes.size() / 4);
    }
  }

  @Test
  public void aNoteAppearsWholeAndWithItsRightsWhereverItsWayIsInterrupted() throws Exception {
    Outcome outcome = Iterables.getLast(assertHolds(LifeScenario.class, STEPS_OF_A_SEED));
    for (LifeServer.Way way : LifeServer.Way.values()) {
      // The claim, a segment and the creation, each with the five other ways.
      assertTrue(outcome.counts.toString(), outcome.counts.getOrDefault(way.name(), 0L) >= 15);
    }
  }

  @Test
  public void lifeShowsPermissionsThatACrashCouldLeave() throws Exception {
    assertFinds(
        LifeScenario.class,
        "permission/n\\d+ belongs to no note",
        "PlantedDefects.commitsPermissionsFirst");
  }

  @Test
  public void lifeShowsATextThatACrashCouldLeave() throws Exception {
    assertFinds(
        LifeScenario.class,
        "content/n\\d+ belongs to no note",
        "PlantedDefects.commitsTheTextFirst");
  }

  @Test
  public void lifeShowsAHistoryThatComesBackWithOtherPermissions() throws Exception {
    assertFinds(
        LifeScenario.class,
        "A private text is open",
        "PlantedDefects.opensTheHistoryOfARemovedNote");
  }

  @Test
  public void lifeShowsANoteWithoutItsRevisions() throws Exception {
    assertFinds(LifeScenario.class, " is not whole", "PlantedDefects.losesTheHistoryOfANewNote");
  }

  @Test
  public void lifeShowsARemovedNoteThatLosesItsHistory() throws Exception {
    assertFinds(
        LifeScenario.class, " is not whole", "PlantedDefects.dropsTheHistoryOfARemovedNote");
  }

  @Test
  public void lifeShowsAnEarlierTextInThePlaceOfTheNote() throws Exception {
    assertFinds(
        LifeScenario.class,
        " is not whole: RESTORE_FROM_BACKUP",
        "PlantedDefects.storesAnEarlierTextAsTheNote");
  }

  @Test
  public void lifeShowsACrashThatBlocksTheNextAttempt() throws Exception {
    assertFinds(LifeScenario.class, "an action has failed", "PlantedDefects.refusesASecondAttempt");
  }

  @Test
  public void lifeShowsAPrivateFileThatGetsPublicPermissions() throws Exception {
    assertFinds(LifeScenario.class, "A private text is open", "FirstPermissions.isNew");
  }

  @Test
  public void ownStorageHoldsInTwoSeeds() throws Exception {
    assertHolds(StorageScenario.class, 2 * STEPS_OF_A_SEED);
  }

  @Test
  public void ownStorageShowsAnAnswerBeforeTheCommit() throws Exception {
    assertFinds(
        StorageScenario.class,
        " lacks the acknowledged change ",
        "PlantedDefects.answersBeforeTheCommit");
  }

  @Category(Slow.class)
  @Test
  public void ownStorageShowsAReceiptBeforeTheCommit() throws Exception {
    assertFinds(
        StorageScenario.class, " lacks the acknowledged change page", "SaveState.changedBy");
  }

  @Category(Slow.class)
  @Test
  public void ownStorageShowsAnOpeningBeforeTheCommit() throws Exception {
    assertFinds(StorageScenario.class, " lacks the acknowledged change page", "NoteSaver.flush");
  }

  @Category(Slow.class)
  @Test
  public void ownStorageShowsAChangeThatIsAppliedTwice() throws Exception {
    assertFinds(StorageScenario.class, " has doubled the changes ", "PageLedger.record");
  }

  @Test
  public void ownStorageShowsAFoldThatLosesANewerPatch() throws Exception {
    assertFinds(
        StorageScenario.class,
        FEW_STEPS,
        " has lost the changes ",
        "PlantedDefects.foldsUnconditionally");
  }

  @Category(Slow.class)
  @Test
  public void ownStorageShowsADeletedSegmentOfARevision() throws Exception {
    assertFinds(
        StorageScenario.class, " has a revision that needs the deleted ", "NoteRevisions.segments");
  }

  @Category(Slow.class)
  @Test
  public void ownStorageShowsASaveByAFormerOwner() throws Exception {
    assertFinds(
        StorageScenario.class,
        " not from its present owner",
        "PlantedDefects.savesWithoutTheClaim");
  }

  @Category(Slow.class)
  @Test
  public void ownStorageShowsARunThatIsSentTwice() throws Exception {
    assertFinds(StorageScenario.class, " runs twice", "JobRecord.isSafeToSend");
  }

  @Category(Slow.class)
  @Test
  public void ownStorageShowsAConfirmedStartThatIsLost() throws Exception {
    assertFinds(
        StorageScenario.class, " lacks the acknowledged change run", "RequestContext.requireSaved");
  }

  @Category(Slow.class)
  @Test
  public void ownStorageShowsADroppedCancel() throws Exception {
    assertFinds(StorageScenario.class, " a job has not ended", "JobRunner.deliverCancel");
  }

  @Category(Slow.class)
  @Test
  public void ownStorageShowsAnAbortOfCodeThatRanToItsEnd() throws Exception {
    assertFinds(StorageScenario.class, " but ran to its end", "JobLife.hasTakenEffect");
  }

  @Category(Slow.class)
  @Test
  public void ownStorageShowsANameThatIsNotFlushed() throws Exception {
    assertFinds(StorageScenario.class, " is not flushed on a majority", "DurableFiles.flushNames");
  }

  @Category(Slow.class)
  @Test
  public void ownStorageShowsAMissingRepair() throws Exception {
    assertFinds(StorageScenario.class, FEW_STEPS, " a disk is not repaired", "NoteRepair.settle");
  }

  @Category(Slow.class)
  @Test
  public void copyHoldsDuringFaults() throws Exception {
    List<Outcome> outcomes = assertHolds(CopyScenario.class, 2 * STEPS);
    for (String each : List.of("late write", "late file", "failed move", "conflict", "reload")) {
      long count = outcomes.stream().mapToLong(seed -> seed.counts.getOrDefault(each, 0L)).sum();
      System.out.println(each + ": " + count);
      assertTrue("Only " + count + " times " + each, count >= outcomes.size() / 4);
    }
    for (String each : List.of("rollback", "clone", "lost server", "take-over")) {
      long count = outcomes.stream().filter(seed -> seed.counts.containsKey(each)).count();
      System.out.println(each + ": " + count);
      assertTrue("No seed with " + each, count > 0);
    }
  }

  @Category(Slow.class)
  @Test
  public void copyShowsADestroyedFileOfAnotherHistory() throws Exception {
    assertFinds(CopyScenario.class, " of another history is destroyed", "Moment$Relation.isOurs");
  }

  @Category(Slow.class)
  @Test
  public void copyShowsADestroyedFileOfAnotherProgram() throws Exception {
    assertFinds(CopyScenario.class, " of another program is destroyed", "CopyRule.isKnown");
  }

  @Category(Slow.class)
  @Test
  public void copyShowsAPrivateNoteThatComesBackOpen() throws Exception {
    assertFinds(
        CopyScenario.class, " private note is open in the cluster", "FirstPermissions.isNew");
  }

  @Category(Slow.class)
  @Test
  public void copyShowsALateFileThatAPlainZeppelinWouldOpen() throws Exception {
    assertFinds(CopyScenario.class, " a plain Zeppelin would open ", "PermissionFollower.isGone");
  }

  @Category(Slow.class)
  @Test
  public void copyShowsALateWriteThatLasts() throws Exception {
    assertFinds(CopyScenario.class, " the copy differs", "CopyTerm.doubt", "RemoteCopy.checkFiles");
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
  public void findsARemovedNoteThatCanBeRead() throws Exception {
    assertFinds(" was removed, but can be read", "TreeRules.remove");
  }

  @Test
  public void findsAnOwnerThatAnswersAfterTheRemovalOfItsFolder() throws Exception {
    // As for a page, whose reads the leader does not confirm.
    assertFinds(" can be read on its owner", "ClusterTree.awaitOwners", "NoteOwners.isConfirmed");
  }

  @Category(Slow.class)
  @Test
  public void findsAParagraphThatTheNextOwnerRepeats() throws Exception {
    assertFinds("RAN_TWICE", "RunDriver.resume");
  }

  @Category(Slow.class)
  @Test
  public void findsARunThatGoesOnInANewProcess() throws Exception {
    // No new process then ends a run.
    assertFinds(" without its variables in a new process", "Variables.isDisplayOnly");
  }

  @Category(Slow.class)
  @Test
  public void findsARunThatGoesOnInANewSession() throws Exception {
    assertFinds(" without its variables in a new session", "ProcessEnds.sessionEnds");
  }

  @Category(Slow.class)
  @Test
  public void theSameSeedGivesTheSameRun() throws Exception {
    for (Class<? extends LongConsumer> scenario : List.of(Scenario.class, StorageScenario.class)) {
      Outcome first = new Simulation(scenario, STEPS_OF_A_SEED).run(SEED);
      assertEquals(
          first.fingerprint, new Simulation(scenario, STEPS_OF_A_SEED).run(SEED).fingerprint);
    }
  }
}
