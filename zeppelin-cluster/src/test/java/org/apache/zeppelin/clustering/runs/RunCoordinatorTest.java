// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.common.collect.Collections2;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.FakeWorld;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.TestNode;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.interpreters.Variables;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRemoval;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;
import org.apache.zeppelin.clustering.metadata.records.RunState;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.FileEntry;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.runs.report.RunJson;
import org.junit.After;
import org.junit.AfterClass;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Three servers with real Raft. Server 0 owns all notes. The simulator covers faults. */
public class RunCoordinatorTest {
  private static final int KEPT = 3;
  private static final RunLimits LIMITS = new RunLimits(7_200_000, 3_600_000);

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final List<TestNode> NODES = new ArrayList<>();

  private final String note = Run.newId();
  private final List<RunCoordinator> servers = new ArrayList<>();
  private final List<String> sent = new CopyOnWriteArrayList<>();
  private final List<Run> ended = new CopyOnWriteArrayList<>();
  private final Set<String> removed = ConcurrentHashMap.newKeySet();
  private final Set<String> stopped = ConcurrentHashMap.newKeySet();
  private String isolation = "";
  private volatile int restarts;
  private volatile Long timeoutMillis;
  private final AtomicInteger seconds = new AtomicInteger();
  private final List<Run> reported = new CopyOnWriteArrayList<>();
  private volatile Step everyResult = Step.DONE;
  private volatile RunningProcess everyProcess;
  private final AtomicInteger failingReads = new AtomicInteger();
  private final List<String> recovered = new CopyOnWriteArrayList<>();

  @BeforeClass
  public static void up() throws Exception {
    NODES.addAll(TestNodes.three(FOLDER, new FakeWorld(), message -> message));
    TestNodes.start(NODES);
  }

  @AfterClass
  public static void down() {
    TestNodes.crash(NODES);
  }

  /** The coordinators are not started, so the tests decide when they check the runs. */
  @Before
  public void create() throws IOException {
    for (TestNode node : NODES) {
      LocalRuns local = mock(LocalRuns.class);
      when(local.listed(anyString())).then(call -> !removed.contains(call.<String>getArgument(0)));
      when(local.owns(anyString())).thenReturn(node == NODES.get(0));
      when(local.open(any(), any(), any())).then(call -> new Paragraphs(2));
      when(local.reopen(any(), any(), any())).then(call -> reopen());
      doAnswer(call -> stopped.add(call.getArgument(0) + " " + call.getArgument(1)))
          .when(local)
          .stopProcesses(any(), any());
      // The clocks of the servers have nothing in common but their speed.
      long offset = (servers.size() - 1) * 1_000_000L;
      RunCoordinator runs =
          new RunCoordinator(
              node.metadata,
              node.servers,
              local,
              List::of,
              (key, commands) -> node.metadata.commit(commands),
              KEPT,
              LIMITS,
              () -> TimeUnit.SECONDS.toNanos(offset + seconds.get()));
      runs.addLateListener(reported::add);
      runs.addListener(ended::add);
      servers.add(runs);
    }
  }

  private LocalRun reopen() throws IOException {
    if (failingReads.getAndDecrement() > 0) {
      throw new IOException("unreadable");
    }
    return new Paragraphs(0);
  }

  @After
  public void close() {
    servers.forEach(RunCoordinator::close);
  }

  /** Replaces Zeppelin. */
  private class Paragraphs implements LocalRun {
    private final int count;
    volatile boolean lost;
    RunningProcess process = everyProcess;

    Paragraphs(int count) {
      this.count = count;
    }

    /** Called after a paragraph was sent. */
    Step result(String paragraphId) throws IOException {
      return everyResult;
    }

    @Override
    public RunPlan plan() {
      List<String> ids =
          IntStream.range(0, count).mapToObj(i -> "p" + i).collect(Collectors.toList());
      return new RunPlan(ids, false, restarts, timeoutMillis, "");
    }

    @Override
    public Step execute(String paragraphId, RunDriver control) {
      try {
        control.sends(
            process == null
                ? null
                : new Variables(process, "", "python", false, epoch -> Optional.empty()),
            "job of " + paragraphId);
        sent.add(paragraphId);
        return result(paragraphId);
      } catch (IOException e) {
        return new Step(Step.Kind.ERROR, e.getMessage());
      }
    }

    /** The process answers at once, with a result that it has kept. */
    @Override
    public Step recover(String paragraphId, String mark, RunDriver control) {
      recovered.add(paragraphId + ": " + mark);
      return Step.DONE;
    }

    @Override
    public boolean lost() {
      return lost;
    }

    @Override
    public String isolation() {
      return isolation;
    }

    @Override
    public void begin() {}

    @Override
    public void conclude(Run run, RunDriver control) {}

    @Override
    public void report(String paragraphId, String error) {}

    @Override
    public void stopProcesses() {}

    @Override
    public void end(boolean hasEnded) {}
  }

  private Optional<Run> run(LocalRun paragraphs) throws IOException {
    RunCoordinator owner = servers.get(0);
    return owner.run(owner.newRun(note, Run.Trigger.REST, "ann").build(), paragraphs);
  }

  @Test
  public void aWarningSurvivesTheOwnerAndFailsNothing() throws Exception {

    run(
        new Paragraphs(2) {
          @Override
          public Step execute(String id, RunDriver control) {
            List.of("away", "again", "away").forEach(control::warn);
            Step step = super.execute(id, control);
            lost = true;
            return step;
          }
        });
    assertEquals(Run.Outcome.SUCCEEDED, resumed().outcome());
    NODES.get(0).metadata.latest();
    Run stored = servers.get(0).history(note).get(0);
    assertEquals("away. again", stored.warning());
    assertEquals("away. again", RunJson.of(stored, false).get("warning").getAsString());
    assertFalse(RunJson.of(run(new Paragraphs(1)).orElseThrow(), false).has("warning"));
  }

  @Test
  public void parametersAreCheckedAtTheStartAndAgainAtTheEnd() throws Exception {
    List<String> meanwhile = new ArrayList<>();
    run(
        new Paragraphs(1) {
          @Override
          public String parameterWarning(boolean succeeded) {
            return succeeded ? "dya" : "dya, region";
          }

          @Override
          public Step execute(String id, RunDriver control) {
            NODES.get(0).metadata.latest();
            meanwhile.add(servers.get(0).present(note).orElseThrow().parameterWarning());
            return super.execute(id, control);
          }
        });
    assertEquals(List.of("dya, region"), meanwhile);
    NODES.get(0).metadata.latest();
    Run stored = servers.get(0).history(note).get(0);
    assertEquals(Run.Outcome.SUCCEEDED, stored.outcome());
    assertEquals("dya", RunJson.of(stored, false).get("parameterWarning").getAsString());
    assertFalse(RunJson.of(run(new Paragraphs(1)).orElseThrow(), false).has("parameterWarning"));
  }

  /** Loses the owner after it has sent the first of three paragraphs. */
  private void abandon() throws IOException {
    abandonIn(null);
  }

  private void abandonIn(RunningProcess target) throws IOException {
    Paragraphs paragraphs =
        new Paragraphs(3) {
          @Override
          Step result(String paragraphId) {
            lost = true;
            return Step.DONE;
          }
        };
    paragraphs.process = target;
    assertEquals(Optional.empty(), run(paragraphs));
  }

  private Run resumed() throws Exception {
    servers.get(0).resume(note);
    TestNodes.await("the end of the run", () -> !ended.isEmpty());
    return ended.get(0);
  }

  @Test
  public void aFailureNamesItsParagraphAndTheFirstLineOfTheError() throws Exception {
    Paragraphs paragraphs =
        new Paragraphs(3) {
          @Override
          Step result(String id) {
            return id.equals("p1") ? new Step(Step.Kind.ERROR, "\n<first>\nsecond") : Step.DONE;
          }
        };

    run(paragraphs);

    Run run = servers.get(0).history(note).get(0);
    assertEquals(Run.Outcome.FAILED, run.outcome());
    assertEquals(List.of("p1", "<first>"), List.of(run.failedParagraph(), run.error()));
    assertEquals(List.of("p0", "p1"), sent);
  }

  @Test
  public void aFiringThatAllServersHaveMissedIsRecordedOnce() throws Exception {
    for (RunCoordinator server : servers) {
      server.missed(note, 1_000);
    }
    for (TestNode node : NODES) {
      // The writes of a server are committed in their order.
      node.commit(List.of(Commands.delete(Keys.note(note))));
    }
    Blocking.await(NODES.get(0).metadata.get(Keys.note(note)));

    List<Run> history = servers.get(0).history(note);
    assertEquals(1, history.size());
    assertEquals(Run.Outcome.MISSED, history.get(0).outcome());
    assertEquals(1_000, history.get(0).dueMillis());
  }

  /** Otherwise the schedule would count as failing until its next run. */
  @Test
  public void aMissedFiringStandsBeforeALaterRunThatWasRecordedEarlier() throws Exception {
    RunCoordinator owner = servers.get(0);
    Run later = owner.newRun(note, Run.Trigger.SCHEDULE, "ann").dueMillis(2_000).build();
    owner.run(later, new Paragraphs(1));

    owner.missed(note, 1_000);

    TestNodes.await("the record", () -> owner.history(note).size() == 2);
    assertEquals(
        List.of(Run.Outcome.SUCCEEDED, Run.Outcome.MISSED),
        owner.history(note).stream().map(Run::outcome).collect(Collectors.toList()));
  }

  private static Run scheduled(String noteId, long dueMillis, Run.Outcome outcome) {
    return Run.builder(Run.newId(), noteId)
        .trigger(Run.Trigger.SCHEDULE)
        .dueMillis(dueMillis)
        .outcome(outcome)
        .build();
  }

  private static void commit(List<Command> commands) {
    Metadata metadata = NODES.get(0).metadata;
    Blocking.await(metadata.applied(Blocking.await(metadata.commit(commands)).getIndex()));
  }

  private static List<Long> dueTimes(List<Run> history) {
    return history.stream().map(Run::dueMillis).collect(Collectors.toList());
  }

  @Test
  public void aLateRecordOfAMissedFiringDoesNotReplaceALaterSuccess() {
    RunEntries entries = new RunEntries(NODES.get(0).metadata, 1);
    commit(entries.addToHistory(scheduled(note, 3, Run.Outcome.SUCCEEDED)));
    for (long due = 1; due <= 2; due++) {
      commit(entries.addToHistory(scheduled(note, due, Run.Outcome.MISSED)));
      assertEquals(List.of(3L), dueTimes(entries.history(note)));
    }
  }

  /** Clocks that were ahead have recorded it, and its time has come since. */
  @Test
  public void aFiringThatWasRecordedAsMissedHasNotStarted() throws Exception {
    servers.get(0).missed(note, 1);
    TestNodes.await("the record", () -> !servers.get(0).history(note).isEmpty());
    assertFalse(servers.get(0).hasStarted(note, 1));
  }

  @Test
  public void furtherCommandsAreCommittedAtomicallyWithTheEndOfARun() throws Exception {
    RunCoordinator runs = servers.get(0);
    runs.commitWithEnd(run -> List.of(Schema.SCHEDULED_NOTES.put(note, run.dueMillis())));
    runs.run(runs.newRun(note, Run.Trigger.REST, "ann").dueMillis(7).build(), new Paragraphs(1));
    MetadataView view = NODES.get(0).metadata.latest();
    assertEquals(Optional.of(7L), view.value(Schema.SCHEDULED_NOTES, note));
    assertEquals(
        view.rows(Schema.ENDED_RUNS, note).get(0).version(),
        view.version(Schema.SCHEDULED_NOTES, note));
  }

  /** A run lasts beyond an outage, in which a firing is missed. The next firing is skipped. */
  @Test
  public void anEarlierRunHidesNoMissedFiringInAnyOrderOfTheRecords() {
    RunEntries entries = new RunEntries(NODES.get(0).metadata, KEPT);
    for (List<Integer> order : Collections2.permutations(List.of(0, 1, 2))) {
      String noteId = Run.newId();
      List<Run.Outcome> outcomes =
          List.of(Run.Outcome.SUCCEEDED, Run.Outcome.MISSED, Run.Outcome.SKIPPED);
      for (int due : order) {
        commit(entries.addToHistory(scheduled(noteId, due, outcomes.get(due))));
      }
      assertEquals(
          order.toString(),
          Optional.of(1L),
          Run.failures(entries.history(noteId)).findFirst().map(Run::dueMillis));
      commit(entries.addToHistory(scheduled(noteId, 3, Run.Outcome.SUCCEEDED)));
      assertEquals(
          order.toString(), Optional.empty(), Run.failures(entries.history(noteId)).findFirst());
      commit(NoteRemoval.deleteLeftovers(NODES.get(0).metadata.latest(), noteId, 1_000));
    }
  }

  @Test
  public void recordsThatAreWrittenAtOnceDoNotLengthenTheHistory() {
    RunEntries entries = new RunEntries(NODES.get(0).metadata, KEPT);
    List<List<Command>> burst = new ArrayList<>();
    for (long due = 1; due <= 5; due++) {
      burst.add(entries.addToHistory(scheduled(note, due, Run.Outcome.MISSED)));
    }
    burst.forEach(RunCoordinatorTest::commit);
    assertEquals(List.of(5L, 4L, 3L), dueTimes(entries.history(note)));

    commit(entries.addToHistory(scheduled(note, 6, Run.Outcome.SUCCEEDED)));
    assertEquals(KEPT, NODES.get(0).metadata.local().list("lock/ran/" + note).size());
  }

  /** Returns the attempts of a run whose first paragraph always ends like this. */
  private List<Integer> attempts(Step.Kind kind, int allowedRestarts) throws Exception {
    restarts = allowedRestarts;
    everyResult = new Step(kind, "no result");
    everyProcess =
        new RunningProcess(
            note, 5, "manager", "ended session", "localhost", 1, PropertyDiffs.none());
    RunCoordinator owner = servers.get(0);
    run(new Paragraphs(2));
    TestNodes.await(
        "the last attempt",
        () -> {
          owner.resume(note);
          return !owner.isRunning(note);
        });
    return owner.history(note).stream().map(Run::attempt).sorted().collect(Collectors.toList());
  }

  @Test
  public void aRunStartsAgainAsOftenAsItsNoteAllows() throws Exception {
    assertEquals(List.of(1, 2, 3), attempts(Step.Kind.LOST, 2));
    assertEquals(List.of("p0", "p0", "p0"), sent);
  }

  @Test
  public void aRunDoesNotStartAgainByDefault() throws Exception {
    assertEquals(List.of(1), attempts(Step.Kind.LOST, 0));
  }

  @Test
  public void aRunDoesNotStartAgainAfterAnError() throws Exception {
    assertEquals(List.of(1), attempts(Step.Kind.ERROR, 2));
  }

  @Test
  public void aCancelFromAnotherServerStopsTheNextParagraph() throws Exception {
    Paragraphs paragraphs =
        new Paragraphs(3) {
          @Override
          Step result(String id) throws IOException {
            Row<RunState> entry =
                Blocking.await(NODES.get(1).metadata.row(Schema.RUNS, note)).get();
            assertFalse(servers.get(1).cancel(note, "other"));
            assertTrue(servers.get(1).cancel(note, entry.value().run.id()));
            return Step.DONE;
          }
        };

    assertEquals(Run.Outcome.CANCELLED, run(paragraphs).get().outcome());
    assertEquals(List.of("p0"), sent);
  }

  @Test
  public void aCancelledRunDoesNotWaitForAThread() throws Exception {
    RunCoordinator owner = servers.get(0);
    CompletableFuture<Step> busy = new CompletableFuture<>();
    int threads = 50;
    for (int i = 0; i < threads; i++) {
      owner.runInBackground(
          owner.newRun(note + i, Run.Trigger.REST, "ann").build(),
          new Paragraphs(1) {
            @Override
            public Step execute(String id, RunDriver control) {
              return busy.join();
            }
          });
    }
    try {
      owner.runInBackground(owner.newRun(note, Run.Trigger.REST, "ann").build(), new Paragraphs(1));
      servers.get(1).cancelIf(note, any -> true);

      TestNodes.await(
          "the end of the run",
          () -> {
            owner.checkAll();
            return !owner.history(note).isEmpty();
          });
    } finally {
      busy.complete(Step.DONE);
    }
    assertEquals(Run.Outcome.CANCELLED, owner.history(note).get(0).outcome());
    assertEquals(List.of(), sent);
    TestNodes.await("the end of all runs", () -> ended.size() > threads);
  }

  @Test
  public void theOwnerRunsWhatAnotherServerHasStarted() throws Exception {
    String id = servers.get(1).start(note, "ann", Set.of(), Map.of());

    assertThrows(
        AlreadyRunningException.class, () -> servers.get(2).start(note, "bob", Set.of(), Map.of()));
    assertThrows(AlreadyRunningException.class, () -> run(new Paragraphs(1)));
    TestNodes.await("the run on the owner", () -> servers.get(0).find(note, id).isPresent());
    assertEquals(Run.Outcome.SUCCEEDED, resumed().outcome());
    assertEquals(List.of("p0", "p1"), sent);
  }

  @Test
  public void theHistoryKeepsTheLastRuns() throws Exception {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i <= KEPT; i++) {
      ids.add(0, run(new Paragraphs(0)).get().id());
    }
    assertEquals(
        ids.subList(0, KEPT),
        servers.get(0).history(note).stream().map(Run::id).collect(Collectors.toList()));

    assertTrue(servers.get(0).notesWithHistory().contains(note));
  }

  @Test
  public void theRunOfANoteWhoseFileIsMissingFailsUnlessTheNoteWaitsForItsImport()
      throws Exception {
    abandon();
    removed.add(note);
    Metadata metadata = NODES.get(0).metadata;
    PermissionEntry everybody = new PermissionEntry(List.of(), List.of(), List.of(), List.of());
    metadata
        .commit(
            List.of(
                Schema.AWAITED_NOTES.put(note, everybody),
                Schema.FILES.put(note, new FileEntry(List.of("/x")))))
        .get();
    NODES.forEach(node -> node.metadata.latest());
    for (int i = 0; i < 40; i++) {
      servers.forEach(RunCoordinator::checkAll);
    }
    metadata.commit(List.of(Schema.FILES.remove(note))).get();
    assertTrue(metadata.latest().has(Schema.RUNS, note));

    NODES.forEach(node -> node.metadata.latest());
    servers.forEach(RunCoordinator::checkAll);
    TestNodes.await("the end of the run", () -> !ended.isEmpty());
    assertEquals(
        "The run was not continued: the storage no longer has the note", ended.get(0).error());
  }

  private List<Run.Outcome> historyAfter(Run.Trigger trigger, Run.Outcome outcome)
      throws Exception {
    RunCoordinator owner = servers.get(0);
    Run.Builder run = owner.newRun(note, trigger, "ann");
    owner.notStarted(run, outcome, "reason");
    TestNodes.await("the run in the history", () -> owner.find(note, run.build().id()).isPresent());
    return owner.history(note).stream().map(Run::outcome).collect(Collectors.toList());
  }

  @Test
  public void theLastFailureStaysInTheHistoryUntilARunSucceeds() throws Exception {
    Run.Outcome skipped = Run.Outcome.SKIPPED;
    historyAfter(Run.Trigger.SCHEDULE, Run.Outcome.MISSED);
    historyAfter(Run.Trigger.REST, Run.Outcome.FAILED);
    for (int i = 0; i < KEPT; i++) {
      historyAfter(Run.Trigger.SCHEDULE, skipped);
    }

    assertEquals(
        List.of(skipped, Run.Outcome.FAILED, Run.Outcome.MISSED),
        historyAfter(Run.Trigger.SCHEDULE, skipped));
    historyAfter(Run.Trigger.REST, Run.Outcome.SUCCEEDED);
    assertEquals(
        List.of(skipped, Run.Outcome.SUCCEEDED, skipped),
        historyAfter(Run.Trigger.SCHEDULE, skipped));
  }

  @Test
  public void onlyAStopByAUserCountsAsACancel() throws Exception {
    for (Step.Kind kind : List.of(Step.Kind.ABORTED, Step.Kind.ERROR)) {
      everyResult = new Step(kind, "text");
      assertEquals(
          kind == Step.Kind.ABORTED ? Run.Outcome.CANCELLED : Run.Outcome.FAILED,
          run(new Paragraphs(2)).get().outcome());
    }
  }

  @Test
  public void otherServersKnowTheProcessesOfARunUntilItEnds() throws Exception {
    RunningProcess process =
        new RunningProcess(note, 5, "manager", "session", "localhost", 1, PropertyDiffs.none());
    RunCoordinator other = servers.get(1);

    abandonIn(process);
    TestNodes.await("the use", () -> other.usedProcesses().contains(process.ref()));

    assertEquals(Run.Outcome.SUCCEEDED, resumed().outcome());
    TestNodes.await("the end of the use", () -> !other.usedProcesses().contains(process.ref()));
  }

  private Run continuedAfterFailingReads(int count) throws Exception {
    abandon();

    failingReads.set(count);
    EntryValue claim = EntryValue.note(new NoteEntry("owner:6000", "session"));
    NODES.get(0).commit(List.of(Commands.cas(Keys.note(note), 0, claim)));
    TestNodes.await(
        "the end of the run",
        () -> {
          servers.get(0).checkAll();
          return ended.stream().anyMatch(run -> run.noteId().equals(note));
        });
    return ended.stream().filter(run -> run.noteId().equals(note)).findFirst().get();
  }

  @Test
  public void aRunGoesOnAfterItsNoteWasUnreadableOnce() throws Exception {
    assertEquals(Run.Outcome.SUCCEEDED, continuedAfterFailingReads(1).outcome());
    assertEquals(List.of("p0", "p1", "p2"), sent);
  }

  @Test
  public void aRunFailsIfItsNoteStaysUnreadable() throws Exception {
    isolation = "night";
    assertEquals(
        "The run was not continued: unreadable",
        continuedAfterFailingReads(Integer.MAX_VALUE).error());
    TestNodes.await("the stop of its processes", () -> stopped.contains(note + " night"));
  }

  @Test
  public void theCommitForAParagraphDoesNotGrowWithTheNote() throws Exception {
    List<Integer> sizes = new ArrayList<>();
    for (int count : List.of(1, 1_000)) {
      run(
          new Paragraphs(count) {
            @Override
            Step result(String id) {
              Row<RunState> entry =
                  Blocking.await(NODES.get(0).metadata.row(Schema.RUNS, note)).get();
              sizes.add(
                  Schema.RUNS
                      .put(note, entry.value())
                      .getPut()
                      .getValue()
                      .getLock()
                      .getOwner()
                      .length());
              return new Step(Step.Kind.ERROR, "enough");
            }
          });
    }

    assertEquals("only the digits of the count", 3, sizes.get(1) - sizes.get(0));
  }

  @Test
  public void theNextOwnerContinuesTheJobThatTheEntryNames() throws Exception {
    abandon();

    assertEquals(Run.Outcome.SUCCEEDED, resumed().outcome());
    assertEquals(List.of("p0: job of p0"), recovered);
    assertEquals(List.of("p0", "p1", "p2"), sent);
  }

  @Test
  public void aDrainedServerSendsNoParagraphAfterTheOneThatItHasRecovered() throws Exception {
    abandon();

    TestNode node = NODES.get(0);
    RunEntries entries = new RunEntries(node.metadata, KEPT);
    Optional<Row<RunState>> entry = Blocking.await(node.metadata.row(Schema.RUNS, note));
    RunDriver driver =
        new RunDriver(
            node.metadata,
            entries,
            node.servers.requireSession(),
            new Paragraphs(0),
            entries.plan(note).get(),
            entry.get().value(),
            LIMITS,
            () -> 0);

    assertTrue(driver.take(entry));
    assertEquals(Optional.empty(), driver.drive(() -> true));
    assertEquals(List.of("p0"), sent);
  }

  private void check(int server) {
    NODES.get(server).metadata.latest();
    servers.get(server).checkAll();
  }

  private void checkAt(int second) {
    seconds.set(second);
    for (int server = 0; server < NODES.size(); server++) {
      check(server);
    }
  }

  /** Other tests leave runs behind. */
  private List<Run> own(List<Run> runs) {
    return runs.stream().filter(run -> run.noteId().equals(note)).collect(Collectors.toList());
  }

  private Run skip(long dueMillis) throws Exception {
    RunCoordinator owner = servers.get(0);
    owner.skipped(note, dueMillis);
    TestNodes.await(
        "the record",
        () -> owner.history(note).stream().anyMatch(run -> run.dueMillis() == dueMillis));
    return owner.history(note).get(0);
  }

  @Test
  public void theTimeLimitCancelsAParagraphAndThenGivesItUp() throws Exception {
    List<String> seen = new ArrayList<>();
    Paragraphs hanging =
        new Paragraphs(2) {
          @Override
          public Step execute(String id, RunDriver control) {
            super.execute(id, control);
            for (int second : List.of(0, 7_199, 7_200, 7_210)) {
              checkAt(second);
              seen.add(control.cancelled() + " " + control.givesUp());
            }
            return new Step(Step.Kind.ABORTED, "");
          }
        };

    Run run = run(hanging).orElseThrow();

    assertEquals(List.of("false false", "false false", "true false", "true true"), seen);
    assertEquals(Run.Outcome.FAILED, run.outcome());
    assertTrue(
        run.error(), run.error().contains("120 min (" + Settings.RUNS_TIMEOUT_MS.key() + ")"));
    assertEquals(List.of("p0"), sent);
  }

  @Test
  public void theTimeLimitHoldsOnAnOwnerThatHasJustStarted() throws Exception {
    timeoutMillis = 100_000L;
    run(
        new Paragraphs(2) {
          @Override
          Step result(String id) {
            growOlder(100);
            lost = true;
            return Step.DONE;
          }
        });

    close();
    servers.clear();
    create();
    check(0);

    servers.get(0).resume(note);

    TestNodes.await("the end of the run", () -> !own(ended).isEmpty());
    assertEquals(
        "The run has exceeded its time limit of 100 s (runTimeoutSeconds).",
        own(ended).get(0).error());
    assertEquals(List.of("p0"), sent);
  }

  /** Returns when the owner has saved the age of its run. */
  private void growOlder(int second) {
    checkAt(0);
    checkAt(second);
    RunEntries entries = new RunEntries(NODES.get(0).metadata, KEPT);
    try {
      TestNodes.await("the age", () -> entries.present(note).orElseThrow().value().ageMillis > 0);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Test
  public void aRunGoesOnAfterItsAgeWasSaved() throws Exception {
    Paragraphs slow =
        new Paragraphs(2) {
          @Override
          Step result(String id) {
            if (id.equals("p0")) {
              growOlder(60);
            }
            return Step.DONE;
          }
        };
    assertEquals(Run.Outcome.SUCCEEDED, run(slow).orElseThrow().outcome());
    assertEquals(List.of("p0", "p1"), sent);
  }

  @Test
  public void aLongRunIsOverdueOnAllServersAndReportedByOne() throws Exception {
    abandon();
    checkAt(0);
    checkAt(59);
    assertEquals(List.of(), own(servers.get(0).late()));

    checkAt(3_600);
    checkAt(4_000);

    assertEquals(1, own(reported).size());
    for (RunCoordinator server : servers) {
      assertEquals(Run.Outcome.OVERDUE, own(server.late()).get(0).outcome());
    }
  }

  @Test
  public void aNoteWithoutALimitIsOverdueOnlyWhenItHoldsUpItsSchedule() throws Exception {
    timeoutMillis = 0L;
    skip(1_000);
    abandon();
    checkAt(0);
    checkAt(10_000);
    assertEquals(List.of(), own(servers.get(0).late()));

    assertEquals("The note was still running", skip(2_000).error());
    skip(3_000);
    check(0);
    assertEquals(List.of(), own(servers.get(0).late()));

    skip(4_000);
    check(0);
    assertTrue(own(servers.get(0).late()).get(0).error().contains("are skipped"));
  }

  @Test
  public void aFiringWithoutASlotIsReportedAsWaiting() throws Exception {
    TestNode node = NODES.get(0);
    FiringEntry taken =
        new FiringEntry(0, List.of(1_000L))
            .setRunMillis(1_000)
            .setRunner(node.servers.id())
            .setRunnerSession(node.servers.requireSession())
            .setBegun(false);
    Command take = Commands.cas(Keys.firing(note), 0, EntryValue.firing(taken));
    node.commit(List.of(take));
    checkAt(0);
    assertEquals("The previous run had not started", skip(2_000).error());
    checkAt(29);
    assertTrue(skip(3_000).error().contains("cron.runs.max"));
    skip(4_000);
    assertEquals(1, own(servers.get(1).waiting()).size());
    assertEquals(List.of(), own(servers.get(1).late()));

    checkAt(30);
    assertEquals(Run.Outcome.WAITING, own(reported).get(0).outcome());

    RunCoordinator owner = servers.get(0);
    Run started = owner.newRun(note, Run.Trigger.SCHEDULE, "ann").dueMillis(1_000).build();
    owner.run(started, new Paragraphs(1));
    check(1);
    assertEquals(List.of(), own(servers.get(1).waiting()));
  }

  @Test
  public void aSingleParagraphThatHoldsUpTwoFiringsMakesTheScheduleFail() throws Exception {
    assertEquals(Run.Outcome.SKIPPED, skip(1_000).outcome());
    assertEquals(Run.Outcome.MISSED, skip(2_000).outcome());
    assertEquals("reported once", Run.Outcome.SKIPPED, skip(3_000).outcome());
  }

  @Test
  public void noRunIsLateIfTheOverdueTimeIsZero() {
    timeoutMillis = 0L;
    RunPlan plan = new Paragraphs(1).plan();
    Run run = Run.builder("r", note).trigger(Run.Trigger.SCHEDULE).build();
    RunLimits off = new RunLimits(0, 0);

    assertEquals(Optional.empty(), off.lateness(run, 60_000, () -> true));
    assertEquals(Optional.empty(), off.of(plan).lateness(run, 60_000, () -> true));
    assertTrue(LIMITS.of(plan).lateness(run, 60_000, () -> true).isPresent());
  }
}
