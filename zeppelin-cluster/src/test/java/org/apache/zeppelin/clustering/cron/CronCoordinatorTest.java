// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.interpreters.FakeWorld;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase.OnRaft;
import org.apache.zeppelin.clustering.interpreters.TestNode;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Three servers with scheduled notes. Each executes one run at a time. */
@Category(Slow.class)
public class CronCoordinatorTest {

  private static final String NOTE = "note";

  /** A note whose run lasts until the test ends it. */
  private static final String LONG = "long";

  private static final long WAIT_MILLIS = 200;
  private static final long LATE = 2 + FiringChange.LATE_MILLIS;

  @Rule public final NodesOfCase ofCase = new NodesOfCase();
  @Rule public final TestThreads threads = new TestThreads();

  private final List<TestNode> nodes = new ArrayList<>();
  private final List<Local> locals = new ArrayList<>();

  /** The scheduled times for which the note has run, on any server. */
  private final List<Long> runs = new CopyOnWriteArrayList<>();

  /** Further notes that have run, on any server. */
  private final List<String> others = new CopyOnWriteArrayList<>();

  /** The scheduled times for which the note has a record of a run. */
  private final Set<Long> recorded = ConcurrentHashMap.newKeySet();

  private final List<Long> skipped = new CopyOnWriteArrayList<>();
  private final List<Long> missed = new CopyOnWriteArrayList<>();

  /** Replaces a server's Zeppelin. A run of the note adds its scheduled time to {@code runs}. */
  private final class Local implements LocalCron {
    final TestNode node;
    final Map<String, String> schedules = new ConcurrentHashMap<>();
    final CronCoordinator firings;
    final Multiset<String> uses = ConcurrentHashMultiset.create();

    volatile String removed = "";
    volatile boolean unreachable;
    volatile boolean stopping;

    /** The note whose next run sends no paragraph, and lasts until {@link #ended}. */
    volatile String held = "";

    final Semaphore holding = new Semaphore(0);
    final Semaphore ends = new Semaphore(0);

    /** Times that are not in the schedule of this server. */
    final Set<Long> unscheduled = ConcurrentHashMap.newKeySet();

    Local(TestNode node) {
      this.node = node;
      this.firings =
          new CronCoordinator(
              node.metadata,
              node.servers,
              new Peers(node.metadata, node.clients),
              this,
              (key, commands) -> node.metadata.commit(commands),
              WAIT_MILLIS,
              1);
      node.serve(firings::asked);
    }

    @Override
    public Optional<String> use(String noteId, boolean certain) throws IOException {
      if (unreachable) {
        throw new IOException("no majority");
      }
      Optional<String> other = otherOwner(noteId, certain);
      if (other.isEmpty()) {
        uses.add(noteId);
      }
      return other;
    }

    @Override
    public boolean owns(String noteId) {
      return Blocking.await(node.metadata.get(Keys.note(noteId)))
          .filter(entry -> entry.getValue().getNote().getOwner().equals(node.id))
          .isPresent();
    }

    @Override
    public void end(String noteId) {
      assertTrue("the note is not in use", uses.remove(noteId));
    }

    private Optional<String> otherOwner(String noteId, boolean certain) {
      Optional<Entry> entry = Blocking.await(node.metadata.get(Keys.note(noteId)));
      if (entry.isEmpty()) {
        String session = node.servers.requireSession();
        EntryValue value = EntryValue.note(new NoteEntry(node.id, session));
        Command claim = Commands.cas(Keys.note(noteId), 0, value, session);
        node.commit(List.of(Commands.require(session), claim));
        return otherOwner(noteId, true);
      }
      return Optional.of(entry.get().getValue().getNote().getOwner())
          .filter(owner -> !owner.equals(node.id));
    }

    @Override
    public boolean present(String noteId) {
      return !noteId.equals(removed);
    }

    @Override
    public Optional<String> refusal(String noteId, long scheduledMillis) {
      return Optional.of("not in the schedule").filter(r -> unscheduled.contains(scheduledMillis));
    }

    @Override
    public boolean has(String cron, long scheduledMillis) {
      return "the same".equals(cron);
    }

    @Override
    public OptionalLong lastFiring(String cron, long afterMillis, long untilMillis) {
      return OptionalLong.empty();
    }

    @Override
    public Optional<Map<String, String>> activeSchedules() {
      return Optional.empty();
    }

    @Override
    public boolean hasStoredSchedule(String noteId) {
      return false;
    }

    @Override
    public boolean busy(String noteId) {
      return false;
    }

    @Override
    public boolean hasStarted(String noteId, long scheduledMillis) {
      return recorded.contains(scheduledMillis);
    }

    @Override
    public boolean isStopping() {
      return stopping;
    }

    @Override
    public void run(String noteId, long scheduledMillis) {
      try {
        if (noteId.equals(held)) {
          held = "";
          holding.release();
          ends.acquire();
        } else if (noteId.equals(NOTE)) {
          begin();
        } else {
          firings.begins(noteId);
          others.add(noteId);
        }
      } catch (IOException e) {
        // Another server runs the note.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    private void begin() throws IOException {
      assertEquals("the note must be in use while it runs", 1, uses.count(NOTE));
      firings.begins(NOTE);
      runs.add(entry().getRunMillis());
    }

    @Override
    public void schedule(String noteId, String cron) {
      schedules.put(noteId, cron == null ? "never" : cron);
    }

    @Override
    public void scheduleAll() {}

    @Override
    public void skipped(String noteId, long scheduledMillis) {
      skipped.add(scheduledMillis);
    }

    @Override
    public void missed(String noteId, long scheduledMillis) {
      missed.add(scheduledMillis);
    }

    private FiringEntry entry() {
      return Blocking.await(node.metadata.get(Keys.firing(NOTE))).get().getValue().getFiring();
    }

    /** Fires the schedule on this server, and waits for its decision and for a run here. */
    void onFiring(long time) throws Exception {
      decide(NOTE, time);
      awaitQuiet(NOTE);
    }

    /** Fires the schedule on this server, and waits until it has taken, skipped or left it. */
    void decide(String noteId, long time) throws Exception {
      firings.onFiring(noteId, time);
      TestNodes.await("the decision", () -> !firings.of(noteId).isDeciding());
    }

    /** Fires the schedule, and waits until this server is in the run. */
    void hold(String noteId, long time) throws Exception {
      held = noteId;
      decide(noteId, time);
      TestNodes.await("the start of the run", holding::tryAcquire);
    }

    /** Ends the run that {@link #hold} has started. */
    void ended(String noteId) throws Exception {
      ends.release();
      awaitQuiet(noteId);
    }

    private void awaitQuiet(String noteId) throws Exception {
      FiringQueue queue = firings.of(noteId);
      TestNodes.await("the end of the run", () -> !queue.hasRun() && !queue.isDeciding());
    }
  }

  @Before
  public void up() throws Exception {
    nodes.addAll(ofCase.three(new FakeWorld(), message -> message));
    for (TestNode node : nodes) {
      locals.add(new Local(node));
    }
    locals.forEach(local -> local.firings.start());
    TestNodes.start(nodes);
  }

  @After
  public void down() {
    locals.forEach(local -> local.firings.close());
    TestNodes.crash(nodes);
  }

  private Local local(int server) {
    return locals.get(server);
  }

  private void crash(int server) {
    local(server).firings.close();
    nodes.get(server).crash();
  }

  /** Waits until the run has ended, because firings during the run are skipped. */
  private void awaitRun(long time) throws Exception {
    TestNodes.await("the note has run for time " + time, () -> runs.contains(time));
    TestNodes.await("the run has ended for time " + time, () -> !local(2).entry().isSetRunMillis());
  }

  private static List<Long> upTo(long last) {
    return LongStream.rangeClosed(1, last).boxed().collect(Collectors.toList());
  }

  @Test
  @OnRaft
  public void eachFiringRunsOnceWhenAllServersFireTogether() throws Exception {
    for (long time = 1; time <= 20; time++) {
      long point = time;
      threads.runAll(3, 3, server -> local(server).onFiring(point));
      awaitRun(point);
    }
    assertEquals(upTo(20), runs);
  }

  /** Otherwise the note could move to another server before the first paragraph. */
  @Test
  public void aNoteIsInUseFromTheStartToTheEndOfItsRun() throws Exception {
    local(0).hold(NOTE, 1);
    assertEquals(1, local(0).uses.size());
    local(0).decide(NOTE, 2);
    assertEquals("a skipped firing does not use the note", 1, local(0).uses.size());
    local(0).ended(NOTE);
    assertEquals(0, local(0).uses.size());
    local(0).unscheduled.add(3L);
    local(0).onFiring(3);
    assertEquals(0, local(0).uses.size());
    assertEquals("a changed schedule skips no run", List.of(2L), skipped);
  }

  @Test
  public void onlyFiringsThatNoServerHasDecidedAreMissed() throws Exception {
    local(0).onFiring(1);
    awaitRun(1);
    locals.forEach(local -> local.unreachable = true);
    for (Local local : locals) {
      for (long time : List.of(2L, 1L, LATE)) {
        local.onFiring(time);
      }
    }

    locals.forEach(local -> local.unreachable = false);

    awaitRun(LATE);
    assertEquals(List.of(1L, LATE), runs);
    TestNodes.await("the report of each server", () -> missed.size() >= locals.size());
    assertEquals(List.of(2L, 2L, 2L), missed);
  }

  @Test
  public void aFiringOfAFormerScheduleIsNotMissed() throws Exception {
    leaveTheSecondFiringUndecided();
    local(1).onFiring(LATE);

    local(0).firings.scheduleChanged(NOTE, "changed");
    local(0).onFiring(LATE);

    // The server has followed the decision when it has the schedule that was published after it.
    local(0).firings.scheduleChanged(LONG, "later");
    TestNodes.await("the schedule", () -> local(1).schedules.containsKey(LONG));
    assertEquals(List.of(), missed);
  }

  @Test
  public void aFiringThatWasStillDueWhenItsScheduleChangedIsNotMissed() throws Exception {
    leaveTheSecondFiringUndecided();
    local(0).firings.scheduleChanged(NOTE, "changed");
    TestNodes.await("the schedule", () -> local(1).schedules.containsKey(NOTE));

    local(1).onFiring(LATE);
    local(0).onFiring(LATE);

    local(0).firings.scheduleChanged(LONG, "later");
    TestNodes.await("the schedule", () -> local(1).schedules.containsKey(LONG));
    assertEquals(List.of(), missed);
  }

  @Test
  public void aFiringIsMissedAlsoIfItsScheduleIsSavedAgain() throws Exception {
    leaveTheSecondFiringUndecided();
    local(1).onFiring(LATE);

    local(0).firings.scheduleChanged(NOTE, "the same");
    local(0).onFiring(LATE);

    local(0).firings.scheduleChanged(LONG, "later");
    TestNodes.await("the schedule", () -> local(1).schedules.containsKey(LONG));
    assertEquals(List.of(2L), missed);
  }

  /** As after an outage of two servers, one of which has become the owner. */
  @Test
  public void aFiringIsMissedAlsoIfOnlyAnotherServerThanTheOwnerHadIt() throws Exception {
    leaveTheSecondFiringUndecided();
    local(1).onFiring(LATE);

    local(0).onFiring(LATE);

    TestNodes.await("the report", () -> !missed.isEmpty());
    assertEquals(List.of(2L), missed);
  }

  /** Otherwise the note would stay on its server, and delay every drain. */
  @Test
  public void aNoteThatIsRemovedWhileItRunsIsNoLongerInUse() throws Exception {
    local(0).hold(NOTE, 1);
    // The state machine deletes the firing together with the note.
    nodes.get(0).commit(List.of(Commands.delete(Keys.firing(NOTE))));
    local(0).ended(NOTE);
    assertEquals(0, local(0).uses.size());
  }

  @Test
  public void removedNotesDoNotStayInMemory() throws Exception {
    for (Local local : locals) {
      local.onFiring(1);
      local.removed = NOTE;
      local.firings.asked("another note", 1);
      assertEquals(1, local.firings.size());
    }
  }

  @Test
  @OnRaft
  public void anotherServerRunsTheNoteAfterItsOwnerHasCrashed() throws Exception {
    local(0).onFiring(1);
    crash(0);
    for (long time = 2; time <= 4; time++) {
      local(1).onFiring(time);
      local(2).onFiring(time);
      awaitRun(time);
    }
    assertEquals(upTo(4), runs);
  }

  @Test
  @OnRaft
  public void theNextOwnerRunsAFiringThatWasTakenButNotBegun() throws Exception {
    local(0).hold(NOTE, 1);
    for (int server = 1; server < nodes.size(); server++) {
      local(server).onFiring(1);
      local(server).onFiring(2);
    }
    assertEquals(List.of(), runs);
    crash(0);
    assertRunsUpTo(2);
  }

  /** A drained server gives away its notes after a time limit, also while a process starts. */
  @Test
  public void theNextOwnerRunsAFiringWhoseServerLostTheNoteBeforeTheRunBegan() throws Exception {
    local(0).hold(NOTE, 1);
    loseNote();
    local(0).ended(NOTE);
    assertRunsUpTo(1);
  }

  @Test
  public void aRunThatEndsWithoutAParagraphIsNotRepeated() throws Exception {
    local(0).hold(NOTE, 1);
    local(0).ended(NOTE);
    local(1).onFiring(1);
    local(0).onFiring(2);
    awaitRun(2);
    assertEquals(List.of(2L), runs);
  }

  private void loseNote() {
    nodes.get(0).commit(List.of(Commands.delete(Keys.note(NOTE))));
  }

  @Test
  public void aRunThatHadBegunIsNotRepeated() throws Exception {
    local(0).hold(NOTE, 1);
    local(0).begin();
    local(1).onFiring(1);
    crash(0);
    local(1).onFiring(2);
    local(2).onFiring(2);
    assertRunsUpTo(2);
  }

  @Test
  public void aServerThatLostItsSessionCannotBeginARun() throws Exception {
    local(0).hold(NOTE, 1);
    String taken = local(0).entry().getRunnerSession();
    nodes.get(1).commit(List.of(Commands.expire(taken)));
    awaitRun(1);
    assertThrows(IOException.class, () -> local(0).firings.begins(NOTE));
    assertEquals(upTo(1), runs);
  }

  @Test
  public void theOwnerIsAskedToDecideIfItsScheduleHasNotFired() throws Exception {
    local(0).onFiring(1);
    local(2).onFiring(2);
    awaitRun(2);
    assertEquals(nodes.get(0).id, local(1).otherOwner(NOTE, true).get());
    assertEquals(upTo(2), runs);
  }

  /** A server of release 0.1.0 asks by its own clock. */
  @Test
  public void aRequestForAFutureFiringNeitherStartsNorStopsTheSchedule() throws Exception {
    long now = System.currentTimeMillis();
    local(0).firings.asked(NOTE, now + 7_200_000);
    local(0).awaitQuiet(NOTE);
    local(0).onFiring(now);
    assertEquals(List.of(now), runs);
  }

  @Test
  public void anEntryFromAClockThatWasAheadHealsAndKeepsItsDecision() throws Exception {
    long now = System.currentTimeMillis();
    long early = now + 7_200_000;
    local(0).onFiring(early);
    awaitRun(early);
    Servers servers = nodes.get(0).servers;
    TestNodes.await("the time", () -> servers.confirmedTime(servers.requireSession()).isPresent());
    for (long time : List.of(now - 600_000, now, now, early)) {
      local(0).onFiring(time);
    }
    assertEquals(List.of(early, now), runs);
  }

  @Test
  public void anUndecidedFiringIsForgottenWhenTheTimeIsSetBack() throws Exception {
    local(0).unreachable = true;
    local(0).onFiring(7_200_000);
    local(0).onFiring(1);
    local(0).unreachable = false;
    assertRunsUpTo(1);
  }

  @Test
  public void firingsThatAreNotInTheOwnersScheduleAreNotRun() throws Exception {
    local(0).onFiring(1);
    local(0).unscheduled.add(2L);
    local(1).onFiring(2);
    // Otherwise the other server would ask again and again.
    TestNodes.await(
        "the refusal is committed", () -> local(0).entry().getDecidedMillis().contains(2L));
    local(0).onFiring(2);
    local(0).onFiring(3);
    awaitRun(3);
    TestNodes.await(
        "all servers have the decision",
        () -> locals.stream().allMatch(l -> l.entry().getDecidedMillis().contains(3L)));
    assertEquals(List.of(1L, 3L), runs);
  }

  @Test
  public void firingsDuringARunAreSkippedOnAllServers() throws Exception {
    local(0).hold(NOTE, 1);
    local(0).begin();
    for (Local local : locals) {
      local.decide(NOTE, 2);
    }
    local(0).ended(NOTE);
    for (Local local : locals) {
      local.onFiring(3);
    }
    awaitRun(3);
    assertEquals(List.of(1L, 3L), runs);
  }

  @Test
  public void firingsWaitForTheirTurnAlsoIfOtherServersAskForThem() throws Exception {
    local(0).hold(LONG, 1);
    List<String> noteIds =
        IntStream.range(0, 10).mapToObj(i -> "note-" + i).collect(Collectors.toList());
    for (String noteId : noteIds) {
      local(0).firings.asked(noteId, 1);
      TestNodes.await("the firing is taken", () -> local(0).firings.of(noteId).hasRun());
    }
    assertEquals(List.of(), others);
    assertEquals("notes that wait can move", 1, local(0).uses.size());

    local(0).ended(LONG);

    TestNodes.await("all notes have run", () -> others.size() >= noteIds.size());
    assertEquals(noteIds, others);
  }

  @Test
  public void aFiringRunsHoweverLongItWaitsAndLaterOnesAreRecordedAsSkipped() throws Exception {
    local(0).hold(LONG, 1);
    local(0).decide(NOTE, 1);
    // Only another server's scheduler has this firing in time.
    local(0).firings.asked(NOTE, 2);
    long late = 60 * FiringChange.LATE_MILLIS;
    local(0).decide(NOTE, late);

    local(0).ended(LONG);

    assertRunsUpTo(1);
    assertEquals(List.of(2L, late), skipped);
    assertEquals(List.of(), missed);
  }

  /** No other server's scheduler has the firing, as after a restart. */
  @Test
  public void aWaitingFiringOutlivesItsServerAlsoIfAUserHasRunAParagraph() throws Exception {
    local(0).hold(LONG, 1);
    local(0).decide(NOTE, 1);
    local(0).firings.begins(NOTE);
    crash(0);
    assertRunsUpTo(1);
  }

  @Test
  public void aFiringThatALostServerHasTakenOutlivesAChangeOfItsSchedule() throws Exception {
    local(0).hold(LONG, 1);
    local(0).decide(NOTE, 1);
    local(1).unreachable = true;
    local(2).unreachable = true;
    crash(0);
    TestNodes.await("the left firing", () -> !local(1).firings.of(NOTE).idle());

    local(2).firings.scheduleChanged(NOTE, "changed");
    local(2).firings.scheduleChanged(LONG, "later");
    TestNodes.await("the schedule", () -> local(1).schedules.containsKey(LONG));
    local(1).unreachable = false;

    assertRunsUpTo(1);
  }

  @Test
  public void aWaitingFiringFollowsItsNoteToAnotherServer() throws Exception {
    local(0).hold(LONG, 1);
    local(0).decide(NOTE, 1);
    loseNote();
    assertEquals(Optional.empty(), local(1).otherOwner(NOTE, true));
    local(0).ended(LONG);
    assertRunsUpTo(1);
  }

  @Test
  public void aServerThatStopsLeavesItsWaitingFiringsToTheOthers() throws Exception {
    local(0).hold(LONG, 1);
    local(0).decide(NOTE, 1);
    local(0).stopping = true;
    local(0).ended(LONG);
    assertEquals(List.of(), runs);
    crash(0);
    assertRunsUpTo(1);
  }

  @Test
  public void aFiringThatHasARecordedRunIsNotQueuedAgain() throws Exception {
    local(0).hold(NOTE, 1);
    recorded.add(1L);
    loseNote();
    local(0).ended(NOTE);
    TestNodes.await("the firing counts as begun", () -> local(2).entry().isBegun());
    assertEquals(List.of(), runs);
    local(0).onFiring(2);
    awaitRun(2);
    assertEquals(List.of(2L), runs);
  }

  @Test
  public void aWaitingFiringRunsAfterAChangeWhoseAnswerWasLost() throws Exception {
    local(0).hold(LONG, 1);
    local(0).decide(NOTE, 1);
    Entry taken = Blocking.await(nodes.get(0).metadata.get(Keys.firing(NOTE))).get();
    FiringEntry firing = taken.getValue().getFiring();
    FiringEntry changed = FiringChange.skip(Optional.of(firing), 2);
    nodes
        .get(0)
        .commit(
            FiringChange.commands(NOTE, firing.getRunnerSession(), taken.getVersion(), changed));
    local(0).ended(LONG);
    assertRunsUpTo(1);
  }

  @Test
  public void aChangedScheduleReachesTheOtherServers() throws Exception {
    local(1).firings.scheduleChanged(NOTE, "0 0 5 * * ?");
    TestNodes.await(
        "the other server has the schedule",
        () -> "0 0 5 * * ?".equals(local(2).schedules.get(NOTE)));
    local(1).firings.scheduleChanged(NOTE, null);
    TestNodes.await("the schedule is removed", () -> "never".equals(local(0).schedules.get(NOTE)));
    assertTrue(local(1).schedules.isEmpty());
  }

  private void leaveTheSecondFiringUndecided() throws Exception {
    local(0).onFiring(1);
    awaitRun(1);
    local(1).unreachable = true;
    local(1).onFiring(2);
  }

  private void assertRunsUpTo(long last) throws Exception {
    awaitRun(last);
    assertEquals(upTo(last), runs);
  }
}
