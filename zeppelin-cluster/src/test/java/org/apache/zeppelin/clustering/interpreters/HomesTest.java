// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.placement.Placement;
import org.apache.zeppelin.clustering.interpreters.placement.TestPlacement;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.HomeEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.ClusterView;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.junit.Before;
import org.junit.Test;

/** Where the real placement starts processes on three machines, and what their users are told. */
public class HomesTest {

  private static final int SLOTS = 50;
  private static final List<String> MACHINES = List.of("a", "b", "c");

  // The interpreters, one for each binding mode.
  private static final String SHARED = "sh";
  private static final String PER_USER = "user";
  private static final String PER_NOTE = "note";
  private static final List<String> ALL = List.of(SHARED, PER_USER, PER_NOTE, "usernote");

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private final List<String> members = new ArrayList<>(List.of("a:1", "b:1", "c:1"));
  private final Map<String, ServerView> views = new TreeMap<>();
  private final Homes homes = new Homes(metadata, () -> members, true);
  private final HomeEntries entries = new HomeEntries(metadata);
  private final HomeHints hints = new HomeHints(metadata, homes);
  private ServerChoice choice;
  private Callable<?> afterView = () -> null;

  @Before
  public void threeMachines() {
    ClusterView view = mock(ClusterView.class);
    when(view.servers()).thenAnswer(call -> List.copyOf(views.values()));
    AtomicReference<MetadataView> seen = new AtomicReference<>();
    when(view.metadata()).thenAnswer(call -> seen.get());
    Servers servers = mock(Servers.class);
    when(servers.id()).thenReturn("a:1");
    when(servers.view())
        .thenAnswer(
            call -> {
              MetadataView state = metadata.local();
              afterView.call();
              seen.set(state);
              return view;
            });
    ProcessMetrics metrics = new ProcessMetrics(() -> 0);
    choice =
        new ServerChoice(
            new Candidates(servers),
            homes,
            new ChosenServers(metadata),
            new Placement(
                new TestPlacement().with("weight.processes", 0.0).with("max", SLOTS).build()),
            Config.DEFAULTS
                .with(Settings.PLACEMENT_WAIT_MS, 0)
                .with(Settings.PLACEMENT_RECHECK_MS, 0),
            () -> 0,
            metrics,
            new WaitingStarts(() -> 0, metrics));
    idlest("c");
  }

  private void server(String machine, ServerState state, int cpuPercent, int memoryPercent) {
    ServerEntry entry = new ServerEntry(machine + ":1", machine, 2, 3, 0, state, List.of(), "test");
    Load load = new Load(100_000, cpuPercent * 1_000L, 100L << 40, (long) memoryPercent << 40);
    views.put(
        machine, ServerView.present(entry, Optional.of(new ServerLoad().setLoad(load)), false));
    put(Keys.server(entry.getId()), EntryValue.server(entry));
  }

  private void idlest(String machine) {
    MACHINES.forEach(each -> server(each, ServerState.ONLINE, each.equals(machine) ? 0 : 100, 0));
  }

  private void put(String key, EntryValue value) {
    metadata.apply(Commands.put(key, value));
  }

  private void bring(String machine, String note, String owner) {
    metadata.setOwners(note, owner);
    entries.bring(machine + ":1", List.of(note), List.of());
  }

  /** For the first of the interpreters that the note uses. */
  private static GroupRequest request(
      String user, String note, boolean isolated, List<String> used) {
    Map<String, String> groups = new LinkedHashMap<>();
    for (String name : used) {
      String scope = Scopes.name(name.contains(PER_USER), user, name.contains(PER_NOTE), note);
      groups.put(name + "-" + (isolated ? "isolated-" + note : scope), scope);
    }
    String group = groups.keySet().iterator().next();
    return new GroupRequest(group, used.get(0), used.get(0), user, note, Map.of(), Set.of())
        .within(new Scopes(groups.get(group), user, note, isolated, true, Set.of(), groups));
  }

  private static GroupRequest byHand(String user, String note, String... used) {
    return request(user, note, false, List.of(used));
  }

  /** Starts or restarts the process, and returns its machine. */
  private String start(GroupRequest request) throws IOException {
    String server = choose(request);
    putProcess(request, server, ProcessState.RUNNING);
    return Membership.host(server);
  }

  private void putProcess(GroupRequest request, String server, ProcessState state) {
    String group = request.interpreterGroupId();
    metadata.apply(Commands.delete(Keys.process(group)));
    put(
        Keys.process(group),
        EntryValue.process(
            new ProcessEntry(
                    group,
                    request.settingId(),
                    request.settingName(),
                    request.userName(),
                    request.noteId(),
                    state,
                    server,
                    "s")
                .setHost(Membership.host(server))
                .setLauncher(server)));
  }

  /** Each start can be overtaken by others between its view of the cluster and its decision. */
  @Test
  public void startsAtTheSameTimeSpread() throws IOException {
    MACHINES.forEach(each -> server(each, ServerState.ONLINE, 0, 0));
    for (int seed = 0; seed < 50; seed++) {
      Random random = new Random(seed);
      List<GroupRequest> waiting = new ArrayList<>();
      entries.release(any -> true);
      for (int user = 0; user < 6; user++) {
        waiting.add(byHand("u" + user, "N" + user, PER_USER));
        putProcess(waiting.get(user), members.get(random.nextInt(3)), ProcessState.STARTING);
      }
      Collections.shuffle(waiting, random);
      List<String> chosen = new ArrayList<>();
      afterView =
          () -> random.nextBoolean() && !waiting.isEmpty() && chosen.add(choose(waiting.remove(0)));
      while (!waiting.isEmpty()) {
        chosen.add(choose(waiting.remove(0)));
      }
      Collections.sort(chosen);
      assertEquals("seed " + seed, List.of("a:1", "a:1", "b:1", "b:1", "c:1", "c:1"), chosen);
    }
  }

  private String choose(GroupRequest request) throws IOException {
    return choice.next(request, Set.of(), List.of(), reason -> {}).orElseThrow();
  }

  /** Gives up at once. */
  private HomeWaits.Wait unwatched(GroupRequest request, long usedEpoch, Config settings) {
    return new HomeWaits(
            metadata,
            homes,
            choice,
            new WaitingStarts(() -> 0, new ProcessMetrics(() -> 0)),
            settings.with(Settings.PLACEMENT_WAIT_MS, 0),
            () -> 0)
        .begin(() -> Optional.of(request), usedEpoch);
  }

  /** The error of a job that nobody watches; empty if it may go on. */
  private String refusal(GroupRequest request) {
    try {
      unwatched(request, 0, Config.DEFAULTS).await(reason -> {});
      return "";
    } catch (IOException e) {
      return e.getMessage();
    }
  }

  @Test
  public void anUnwatchedStartNeedsItsHomeOnlineAndWithRoom() throws IOException {
    entries.set(Scopes.SHARED, "a");
    GroupRequest run = request("ann", "N", true, List.of(SHARED));
    assertEquals("", refusal(run));
    assertEquals("a:1", choose(run.atHome()));

    server("a", ServerState.DRAINING, 0, 0);
    assertTrue(refusal(run), refusal(run).contains("but a:1 is DRAINING"));
    server("a", ServerState.ONLINE, 0, 100);
    assertTrue(refusal(run), refusal(run).contains("but a:1 memory"));
    assertThrows(AwayFromHomeException.class, () -> choose(run.atHome()));
    assertEquals(List.of("a"), HomeEntries.machines(metadata.local(), Scopes.SHARED));
  }

  @Test
  public void anUnwatchedStartThatFailsAtHomeTriesNoOtherMachine() throws IOException {
    entries.set(Scopes.SHARED, "a");
    GroupRequest run = byHand("ann", "N", SHARED).atHome();
    assertEquals(Optional.empty(), choice.next(run, Set.of("a:1"), List.of(), reason -> {}));
  }

  @Test
  public void aSharedFolderOrAPolicyOfTheInterpreterNeedsNoHome() throws IOException {
    entries.set(Scopes.SHARED, "a");
    GroupRequest run = byHand("ann", "N", SHARED);
    GroupRequest anywhere = run.within(run.scopes().placedBy(Optional.of("least-loaded")));
    assertEquals("c:1", choose(anywhere.atHome()));

    server("a", ServerState.DRAINING, 0, 0);
    assertEquals("", refusal(anywhere));
    Config shared = Config.DEFAULTS.with(Settings.WORKING_DIR, Optional.of(Path.of("/shared")));
    HomeWaits.Wait wait = unwatched(run, 0, shared);
    wait.await(reason -> {});
    assertFalse(wait.needsHome());
  }

  @Test
  public void aProcessThatAUserStartsElsewhereMeanwhileGetsNoUnwatchedJob() throws IOException {
    entries.set(Scopes.SHARED, "a");
    GroupRequest run = byHand("ann", "N", SHARED);
    HomeWaits.Wait wait = unwatched(run, 0, Config.DEFAULTS);
    wait.await(reason -> {});
    putProcess(run, "c:1", ProcessState.RUNNING);
    RunningProcess process =
        RunningProcess.of(
            metadata.local().row(Schema.PROCESSES, run.interpreterGroupId()).orElseThrow());

    assertThrows(AwayFromHomeException.class, () -> wait.require(process));
    assertTrue(wait.hasMissed());
    assertTrue(refusal(run), refusal(run).contains("Restart the interpreter"));
    assertTrue(unwatched(run, 0, Config.DEFAULTS).refusal().isPresent());
    // A run keeps the process of its variables when an administrator changes the home.
    assertEquals(Optional.empty(), unwatched(run, process.epoch(), Config.DEFAULTS).refusal());
  }

  @Test
  public void aProcessAtItsOwnHomeLacksTheFilesOfAnotherInterpreterOfTheNote() throws IOException {
    entries.set(Scopes.SHARED, "a");
    entries.set("ann", "b");
    assertEquals("b", start(byHand("ann", "M", PER_USER)));
    assertEquals("", refusal(byHand("ann", "M", PER_USER)));
    assertTrue(refusal(byHand("ann", "N", PER_USER, SHARED)).contains("its process is not on a"));
  }

  @Test
  public void noJobWaitsForALostMachineThatLacksItsLabel() {
    entries.set(Scopes.SHARED, "a");
    Scopes gpu = byHand("ann", "N", SHARED).scopes().homeOnly(Set.of("gpu"));
    homes.rememberLabels();
    metadata.apply(Commands.delete(Keys.server("a:1")));
    assertEquals(List.of(), homes.machines(gpu));
  }

  private String notice(GroupRequest request) {
    return hints.takeNotice(request.interpreterGroupId(), request.scopes()).orElse("");
  }

  private String hint(GroupRequest request) {
    return hints.hint(request.interpreterGroupId(), request.scopes()).orElse("");
  }

  private static List<String> someInterpreters(Random random) {
    List<String> used = new ArrayList<>(ALL);
    Collections.shuffle(used, random);
    return used.subList(0, 1 + random.nextInt(3));
  }

  @Test
  public void broughtWorkStartsAtHomeExactlyWhenItsHomeCanStartIt() throws IOException {
    for (int seed = 0; seed < 40; seed++) {
      Random random = new Random(seed);
      String home = MACHINES.get(seed % 3);
      entries.release(any -> true);
      bring(home, "OLD", "ann");
      for (int step = 0; step < 25; step++) {
        MACHINES.forEach(
            each -> server(each, ServerState.ONLINE, random.nextInt(101), random.nextInt(95)));
        int fault = random.nextInt(6);
        if (fault < 2) {
          server(home, fault == 0 ? ServerState.OFFLINE : ServerState.DRAINING, 0, 0);
        } else if (fault == 2) {
          server(home, ServerState.ONLINE, 0, 99);
        }
        // An old user in any note, or any user in an old note.
        String user = random.nextBoolean() ? "ann" : "new" + random.nextInt(3);
        String note = user.equals("ann") && random.nextBoolean() ? "NEW" : "OLD";
        GroupRequest request = request(user, note, random.nextBoolean(), someInterpreters(random));
        String where = "seed " + seed + ", step " + step;
        assertEquals(where, fault > 2 ? List.of(home + ":1") : List.of(), choice.withRoom(request));
        assertEquals(where, fault > 2, start(request).equals(home));
        assertEquals(where, fault > 2, notice(request).isEmpty());
        assertEquals(where, "", notice(request));
      }
    }
  }

  @Test
  public void allInterpretersOfANoteMeetByHandAndOnASchedule() throws IOException {
    for (int seed = 0; seed < 40; seed++) {
      Random random = new Random(seed);
      entries.release(any -> true);
      for (int step = 0; step < 10; step++) {
        String user = "user" + random.nextInt(3);
        String note = "N" + random.nextInt(3);
        List<String> used = someInterpreters(random);
        Set<String> machines = new HashSet<>();
        for (int run = 0; run < 4; run++) {
          idlest(MACHINES.get(random.nextInt(3)));
          Collections.rotate(used, 1);
          machines.add(start(request(user, note, random.nextBoolean(), used)));
        }
        assertEquals("seed " + seed + ", step " + step, 1, machines.size());
      }
    }
  }

  @Test
  public void aNewUserGoesToTheLeastLoadedMachineAndStays() throws IOException {
    bring("a", "OLD", "ann");
    metadata.setOwners("NEW");
    for (String machine : MACHINES) {
      idlest(machine);
      assertEquals(machine, start(byHand("of " + machine, "NEW", PER_USER)));
    }
    assertEquals("b", start(byHand("of b", "NEW", PER_USER)));
    String hint = hint(byHand("of b", "OLD", PER_USER));
    assertTrue(hint, hint.contains("on machine b, but earlier paragraphs ran on a."));
  }

  @Test
  public void eachOfTwoOldServersKeepsItsWork() throws IOException {
    assertEquals("before the import", "c", start(byHand("ann", "N", SHARED)));
    bring("a", "A", "ann");
    bring("b", "B", "bob");
    assertEquals("a", start(byHand("bob", "B", SHARED)));
    assertEquals("b", start(byHand("bob", "A", PER_USER)));
    assertEquals("a", start(byHand("bob", "A", PER_NOTE)));
    assertEquals("b", start(byHand("ann", "B", PER_NOTE)));
  }

  @Test
  public void homesOfTheFormerReleaseStay() throws IOException {
    put("home/shared_process", EntryValue.home(new HomeEntry(List.of("a", "c"))));
    put("home/N", EntryValue.home(new HomeEntry(List.of("b"))));
    GroupRequest nightly = request("ann", "N", true, List.of(SHARED));
    assertEquals("b", start(nightly));
    assertEquals("a", start(byHand("ann", "N", SHARED)));
    assertEquals("b", start(byHand("ann", "N", PER_NOTE)));
    entries.release("N"::equals);
    assertEquals("a", start(nightly));
  }

  @Test
  public void interpretersLeaveTogetherAndReturnOneAtATime() throws IOException {
    GroupRequest first = byHand("ann", "N", SHARED, PER_USER);
    GroupRequest second = byHand("ann", "N", PER_USER, SHARED);
    bring("a", "N", "ann");
    server("a", ServerState.DRAINING, 0, 0);
    assertEquals("c", start(first));
    idlest("b");
    server("a", ServerState.DRAINING, 0, 0);
    assertEquals("c", start(second));
    assertTrue(notice(first).contains("is a, which is not available now."));
    assertTrue("each user is told", ProcessEnds.isReason(notice(byHand("bob", "N", SHARED))));
    assertEquals("", notice(byHand("ann", "OTHER", SHARED)));

    idlest("b");
    assertTrue(notice(first).contains("Restart the interpreter"));
    assertEquals("", notice(first));
    assertTrue(hint(first).contains("Restart the interpreter"));
    assertEquals("a", start(second));
    assertTrue(hint(second).contains("on machine a, but interpreter sh runs on c."));
    assertEquals("a", start(first));
    assertEquals("", hint(first) + hint(second));
  }

  @Test
  public void twoFirstStartsAtOnceFoundOneHome() throws IOException {
    GroupRequest request = byHand("ann", "N", PER_USER);
    metadata.beforeNextCommit(commands -> homes.record(request.scopes(), "b:1"));
    assertEquals("b", start(request));
  }

  @Test
  public void aFailedStartFoundsNoHomeAndDeletesNoOlderOne() throws IOException {
    GroupRequest request = byHand("ann", "N", PER_USER);
    long before = metadata.local().index();
    start(request);
    choice.failed(request, "c:1", metadata.local().index());
    assertEquals(List.of("c"), homes.machines(request.scopes()));
    choice.failed(request, "c:1", before);
    assertEquals(List.of(), homes.machines(request.scopes()));
  }

  @Test
  public void aFullHomeYieldsUnlessAProcessThereIsAboutToEnd() throws IOException {
    bring("a", "N", "ann");
    server("a", ServerState.ONLINE, 0, 99);
    choice.use(
        (request, shortages) -> {
          idlest("c");
          return true;
        });
    assertEquals("c", start(byHand("ann", "N", SHARED)));
    putProcess(byHand("bob", "N", PER_USER), "a:1", ProcessState.STOPPING);
    assertEquals("a", start(byHand("ann", "N", SHARED)));
  }

  @Test
  public void aHomeDoesNotYieldBeforeItsFirstHeartbeatAtANewLeader() {
    bring("a", "N", "ann");
    ServerEntry entry =
        metadata.local().get(Keys.server("a:1")).orElseThrow().getValue().getServer();
    views.put("a", ServerView.present(entry, Optional.empty(), false));
    String why =
        assertThrows(LaunchException.class, () -> start(byHand("ann", "N", SHARED))).getMessage();
    assertTrue(why, why.contains("waits for its home"));
  }

  @Test
  public void changedReleasedAndRemovedHomesHoldNothing() throws IOException {
    GroupRequest request = byHand("ann", "N", PER_USER);
    bring("a", "N", "ann");
    entries.set("ann", "b");
    assertEquals("b", start(request));
    assertEquals(
        "another policy",
        List.of(),
        new Homes(metadata, () -> members, false).machines(request.scopes()));
    entries.release(any -> true);
    assertEquals("c", start(request));
    idlest("a");
    members.remove("c:1");
    views.remove("c");
    assertEquals("a", start(request));
    assertEquals("", notice(request));
  }

  @Test
  public void aRemovedNoteLeavesNoEntry() throws IOException {
    for (String interpreter : ALL) {
      start(byHand("ann", "N", interpreter));
    }
    start(byHand("ann", "MN", PER_NOTE));
    entries.forget("N");
    assertEquals(
        Set.of("shared_process", "ann", "note/MN"),
        metadata.local().versions(Schema.HOMES).keySet());
  }

  @Test
  public void onlyErrorsThatAMissingFileCanCauseGetAHint() {
    for (String error :
        List.of(
            "FileNotFoundError: [Errno 2] No such file or directory: 'a'",
            "ModuleNotFoundError: No module named 'a'",
            "java.nio.file.NoSuchFileException: a",
            "AnalysisException: Path does not exist: file:/a",
            "cannot open the connection",
            "there is no package called 'a'",
            "ExitValue: 1")) {
      assertTrue(error, HomeHints.mayLackFile(error));
    }
    for (String error :
        List.of(
            "File <stdin>, line 1: KeyError: 1",
            "NameError: name 'a' is not defined",
            "<console>:1: error: not found: value a",
            "Python was killed (SIGKILL)")) {
      assertFalse(error, HomeHints.mayLackFile(error));
    }
  }

  @Test
  public void aHomeYieldsWhileItHasNoProcessSlot() throws IOException {
    bring("a", "N", "ann");
    for (int i = 0; i < SLOTS; i++) {
      assertEquals("a", start(byHand("ann", "N" + i, PER_NOTE)));
    }
    GroupRequest request = byHand("ann", "N", SHARED);
    assertEquals("no warm start", List.of(), choice.withRoom(request));
    assertEquals("c", start(request));
    metadata.apply(Commands.delete(Keys.process("note-note/N0")));
    assertEquals("a", start(request));
  }

  @Test
  public void aFailedStartLeavesAHomeThatAnotherStartUses() throws IOException {
    GroupRequest failing = byHand("ann", "N", "spark");
    GroupRequest other = byHand("bob", "M", SHARED);
    long before = metadata.local().index();
    start(failing);
    putProcess(other, "a:1", ProcessState.STARTING);
    choice.failed(failing, "c:1", before);
    assertEquals(List.of("c"), homes.machines(other.scopes()));
    start(other);
    metadata.apply(Commands.delete(Keys.process(failing.interpreterGroupId())));
    choice.reviewFailures();
    choice.failed(failing, "c:1", before);
    assertEquals(List.of("c"), homes.machines(other.scopes()));
  }

  /** Makes first starts in a random interleaving. Machine c is chosen first, but starts nothing. */
  private void startTogether(Random random, List<GroupRequest> requests) throws IOException {
    List<GroupRequest> steps = new ArrayList<>();
    requests.forEach(request -> steps.addAll(Collections.nCopies(3, request)));
    Collections.shuffle(steps, random);
    Map<String, Long> claims = new TreeMap<>();
    Map<String, String> chosen = new TreeMap<>();
    for (GroupRequest request : steps) {
      String group = request.interpreterGroupId();
      if (!claims.containsKey(group)) {
        putProcess(request, "a:1", ProcessState.STARTING);
        claims.put(group, metadata.local().index());
        chosen.put(group, choice.next(request, Set.of(), List.of(), why -> {}).orElseThrow());
      } else if (chosen.get(group).equals("c:1")) {
        choice.failed(request, "c:1", claims.get(group));
        chosen.put(group, choice.next(request, Set.of("c:1"), List.of(), why -> {}).orElseThrow());
      } else {
        putProcess(request, chosen.get(group), ProcessState.RUNNING);
        choice.started(request, chosen.get(group));
      }
      choice.reviewFailures();
    }
  }

  @Test
  public void startsThatFailTogetherLeaveTheHomeWhereTheFilesAre() throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 100; round++) {
      entries.release(any -> true);
      boolean brought = round % 3 == 0;
      if (brought) {
        bring("c", "N", "bob");
      }
      List<String> used = someInterpreters(random);
      List<GroupRequest> requests = new ArrayList<>();
      for (int i = 0; i < used.size(); i++) {
        Collections.rotate(used, 1);
        requests.add(request("ann", "N", false, used));
      }
      startTogether(random, requests);
      for (GroupRequest request : requests) {
        String where = "round " + round;
        assertEquals(where, brought, homes.isAway(request.interpreterGroupId(), request.scopes()));
        assertEquals(where, brought, homes.machines(request.scopes()).contains("c"));
      }
    }
  }

  @Test
  public void aSuccessfulStartRestoresAHomeThatWasWithdrawnMeanwhile() {
    GroupRequest warm = byHand("ann", "N", SHARED);
    long before = metadata.local().index();
    choice.settle(warm, "a:1");
    choice.failed(byHand("ann", "N", "spark"), "a:1", before);
    choice.started(warm, "a:1");
    assertEquals(List.of("a"), homes.machines(warm.scopes()));
  }

  @Test
  public void everyRunAwayFromHomeGetsAWarning() throws IOException {
    GroupRequest nightly = request("ann", "N", true, List.of(SHARED));
    bring("a", "N", "ann");
    start(nightly);
    assertEquals(Optional.empty(), hints.warning(nightly.interpreterGroupId(), nightly.scopes()));
    server("a", ServerState.DRAINING, 0, 0);
    start(nightly);
    assertFalse(notice(nightly).isEmpty());
    String warning = hints.warning(nightly.interpreterGroupId(), nightly.scopes()).orElse("");
    assertTrue(warning, warning.startsWith("Interpreter sh was not on its home machine"));
  }

  @Test
  public void aProcessAtItsOwnHomeIsNotSentBackAndForth() throws IOException {
    entries.set("shared_process", "a");
    entries.set("bob", "b");
    assertEquals("b", start(byHand("bob", "OWN", PER_USER)));
    String notice = notice(byHand("bob", "MIXED", PER_USER, SHARED));
    assertFalse(notice, notice.contains("Restart"));
    assertTrue(notice, notice.contains("two homes") && notice.contains("homes --set"));
    assertTrue(ProcessEnds.isReason(notice));
  }

  @Test
  public void usersOfARunningProcessLearnOfAChangedHome() throws IOException {
    GroupRequest request = byHand("ann", "N", PER_USER);
    start(request);
    assertEquals("", notice(request));
    entries.set("ann", "b");
    assertTrue(notice(request).contains("is b. Restart"));
  }

  @Test
  public void broughtNotesKeepTheirMachinesWhenARestoreRenewsTheEpochs() throws IOException {
    bring("b", "B", "bob");
    bring("a", "A", "ann");
    List<Entry> backup = metadata.local().list(Keys.HOME_PREFIX);
    assertEquals(5, entries.release(any -> true));
    backup.forEach(entry -> put(entry.getKey(), entry.getValue()));
    assertEquals("b", start(byHand("eve", "B", PER_NOTE)));
    assertEquals("a", start(byHand("eve", "A", PER_NOTE)));
  }
}
