// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.servers.RemainingWork;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.StopDecision;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.web.HealthInput.Drain;
import org.apache.zeppelin.clustering.web.HealthInput.Server;
import org.junit.Test;

public class HealthTest {

  private static final Duration SEVEN_MINUTES = Duration.ofSeconds(7 * 60 + 20);

  private static final Pattern INSTRUCTION =
      Pattern.compile("(?i)\\byou\\b|(^|\\. )(do not|wait|start|stop|check|run|read) ");

  private static Server server(String name, boolean votes, boolean answers) {
    return new Server(name, votes, answers, Optional.empty(), Optional.empty(), Optional.empty());
  }

  private static Server draining(int number, Drain drain) {
    return new Server(
        "host" + number, true, true, Optional.of(drain), Optional.empty(), Optional.empty());
  }

  private static Drain left(int notes, int processes, int runs, Duration rest) {
    return new Drain(notes, processes, processes, runs, rest, List.of(), stop());
  }

  /** The decision about host2, if only these voters are there besides it. */
  private static StopDecision stop(String... missing) {
    List<String> voters = new ArrayList<>(List.of(missing));
    voters.add("host1");
    Membership members = Membership.of(voters, List.of());
    List<ServerView> running = List.of(ServerView.offline("host1", true));
    return StopDecision.of("host2", running, members, RemainingWork.NONE, id -> id);
  }

  private static Server withNotes(int number, NoteCopies notes) {
    return new Server(
        "host" + number, true, true, Optional.empty(), Optional.of(notes), Optional.empty());
  }

  private static Server withDisk(int number, ServerDetails disk) {
    return new Server(
        "host" + number, true, true, Optional.empty(), Optional.empty(), Optional.of(disk));
  }

  private static ServerDetails disk(long free, long capacity) {
    return new ServerDetails().setDiskFree(free).setDiskCapacity(capacity);
  }

  private static Server up(int number) {
    return server("host" + number, true, true);
  }

  private static Server down(int number) {
    return server("host" + number, true, false);
  }

  private static List<Statement> health(Server... servers) {
    return Health.of(new HealthInput("host1", List.of(servers), true, Optional.empty()), List.of());
  }

  private static Statement cutOff(Server... servers) {
    Optional<Duration> silence = Optional.of(Duration.ofSeconds(75));
    List<Statement> all =
        Health.of(new HealthInput("host1", Arrays.asList(servers), false, silence), List.of());
    assertEquals(1, all.size());
    return all.get(0);
  }

  private static void assertStatement(Statement is, String level, String title, String effect) {
    assertEquals(level, is.level);
    assertEquals(title, is.title);
    assertEquals(effect, is.effect);
    Statement ofUsers = is.forUsers();
    String text = ofUsers.title + " " + ofUsers.effect;
    assertFalse("an instruction for users: " + text, INSTRUCTION.matcher(text).find());
  }

  private static void assertWell(int servers, String title, String effect) {
    Server[] all =
        IntStream.rangeClosed(1, servers).mapToObj(HealthTest::up).toArray(Server[]::new);
    List<Statement> health = health(all);
    assertEquals(1, health.size());
    assertStatement(health.get(0), "ok", title, effect);
  }

  private static Statement onlyStatement(
      String sick, DiskState.Level level, boolean majority, Server... servers) {
    DiskState disk = new DiskState(level, 5_000, DiskState.NOTES, "/data/notes");
    List<Statement> all =
        Health.of(
            new HealthInput("host1", List.of(servers), majority, Optional.empty())
                .withDisks(Map.of(sick, disk), id -> id),
            List.of());
    assertEquals(1, all.size());
    assertTrue(all.get(0).steps.get(0).contains("/data/notes on " + sick));
    return all.get(0);
  }

  @Test
  public void nobodyIsToldToStartAServerWithAFullDisk() {
    DiskState.Level full = DiskState.Level.UNWRITABLE;
    String title = "host2 cannot write its metadata: its disk is full or fails.";
    assertStatement(
        onlyStatement("host2", full, true, up(1), down(2), up(3), up(4), up(5)),
        "warning",
        title,
        "The other servers take over its notes and interpreter processes.");
    assertStatement(
        onlyStatement("host2", full, false, up(1), down(2)),
        "error",
        title,
        "Too few servers can write, so nobody can save or run anything.");
    HealthInput both =
        new HealthInput("host1", List.of(up(1), down(2), down(3)), false, Optional.empty())
            .withDisks(Map.of("host2", DiskState.unwritable("/data")), id -> id);
    assertEquals(
        "Start Zeppelin on host3. Work then goes on by itself.",
        Health.of(both, List.of()).get(1).steps.get(0));
  }

  @Test
  public void aSlowOrHangingDiskIsNamed() {
    assertStatement(
        onlyStatement("host2", DiskState.Level.SLOW, true, up(1), up(2)),
        "warning",
        "The disk with the notes of host2 is slow.",
        "Edits and runs can take several seconds, or fail.");
    assertStatement(
        onlyStatement("host2", DiskState.Level.WITHDRAWN, true, up(1), down(2), up(3)),
        "warning",
        "The disk with the notes of host2 hangs.",
        "The other servers take over its notes and interpreter processes. If another server with a"
            + " vote fails, nobody can save or run anything.");
    assertStatement(
        onlyStatement("host1", DiskState.Level.WITHDRAWN, false, up(1), up(2), up(3)),
        "error",
        "The disk with the notes of host1 hangs.",
        "Users of host1 cannot edit, run or log in. Use another server.");
    assertEquals("error", onlyStatement("host1", DiskState.Level.HANGING, true, up(1)).level);
  }

  @Test
  public void allIsWellNamesHowManyServersCanFail() {
    assertWell(
        1,
        "All is well: the only server works.",
        "If it fails, nobody can work until it runs again.");
    assertWell(
        2,
        "All is well: 2 of 2 servers work.",
        "If one of them fails, nobody can save or run anything.");
    assertWell(3, "All is well: 3 of 3 servers work.", "If one of them fails, work goes on.");
    assertWell(5, "All is well: 5 of 5 servers work.", "If two of them fail, work goes on.");
  }

  /** The servers have a leader, and none has joined yet. */
  @Test
  public void serversThatStartAreNotReportedAsLost() {
    assertStatement(
        health(down(1), down(2), down(3)).get(0),
        "info",
        "The servers are starting.",
        "Users can work in some seconds.");
  }

  /** The others have a vote, but no session yet. */
  @Test
  public void theOnlyServerThatHasJoinedCannotBeSpared() {
    assertEquals(
        "Work goes on with host1. If it fails too, nobody can save or run anything.",
        health(up(1), down(2), down(3)).get(0).effect);
  }

  @Test
  public void aDrainNamesWhatIsLeftAndItsTimeLimit() {
    Server host2 = draining(2, left(1, 1, 1, SEVEN_MINUTES));
    assertStatement(
        health(up(1), host2, up(3)).get(0),
        "info",
        "host2 is being drained: 1 note and 1 process left.",
        "Other servers take over what is left when the running paragraph ends, in 7 min at the"
            + " latest. You can then stop host2.");
  }

  @Test
  public void aDrainWithoutRunsWaitsForNoParagraph() {
    Server host2 = draining(2, left(0, 2, 0, SEVEN_MINUTES));
    assertStatement(
        health(up(1), host2, up(3)).get(0),
        "info",
        "host2 is being drained: 2 processes left.",
        "Other servers take over what is left, in 7 min at the latest. You can then stop host2.");
  }

  @Test
  public void aDrainAfterItsTimeLimitAlsoMovesWhatIsInUse() {
    Server host2 = draining(2, left(3, 0, 2, Duration.ofSeconds(-1)));
    assertStatement(
        health(up(1), host2, up(3)).get(0),
        "info",
        "host2 is being drained: 3 notes left.",
        "The time limit has passed, so other servers also take over what is in use. You can then"
            + " stop host2.");
  }

  @Test
  public void anEmptyServerCanBeStopped() {
    Server host2 = draining(2, left(0, 0, 0, SEVEN_MINUTES));
    assertStatement(
        health(up(1), host2, up(3)).get(0),
        "info",
        "host2 is empty. You can stop it now.",
        "The other servers have its notes and processes.");
  }

  @Test
  public void aServerIsNotEmptyWhileAProcessRunsOnItsMachine() {
    Server host2 = draining(2, new Drain(0, 0, 1, 0, SEVEN_MINUTES, List.of(), stop()));
    assertStatement(
        health(up(1), host2, up(3)).get(0),
        "info",
        "host2 is drained. You can stop it now.",
        "The other servers have its notes. They manage 1 process on its machine, which a shutdown"
            + " of the machine would end.");
  }

  @Test
  public void anEmptyServerMustStayWhileTheMajorityNeedsIt() {
    Server host2 = draining(2, new Drain(0, 0, 0, 0, SEVEN_MINUTES, List.of(), stop("host3")));
    assertStatement(
        health(up(1), host2, down(3)).get(1),
        "warning",
        "host2 is empty. Do not stop it yet.",
        "The other servers have its notes and processes. But no majority of the voters would be"
            + " online, because host3 does not answer.");
  }

  @Test
  public void aPlannedStopIsANoticeUnlessAnotherServerIsMissingToo() {
    List<Server> five = new ArrayList<>(List.of(up(1), down(2), up(3), up(4), up(5)));
    Supplier<Statement> verdict =
        () ->
            Health.of(
                    new HealthInput("host1", five, true, Optional.empty())
                        .withRestarting(Set.of("host2")),
                    List.of())
                .get(0);
    assertEquals("info", verdict.get().level);
    assertEquals("host2 was drained and stopped.", verdict.get().title);
    assertEquals(
        List.of(
            "To use host2 again, start its Zeppelin.",
            "If a server will not come back, remove it from the cluster."),
        verdict.get().steps);
    five.set(4, down(5));
    assertEquals("warning", verdict.get().level);
  }

  @Test
  public void aServerThatVotesAgainIsJoiningUntilItHasASession() {
    List<Statement> health =
        Health.of(
            new HealthInput("host1", List.of(up(1), down(2), down(3)), true, Optional.empty())
                .withReturned(List.of("host1", "host2")),
            List.of());
    assertEquals(2, health.size());
    assertEquals("host3 does not answer.", health.get(0).title);
    assertStatement(
        health.get(1),
        "warning",
        "host2 is joining the cluster.",
        "Meanwhile, work goes on with host1.");
  }

  @Test
  public void aServerThatDoesNotAnswerIsNamedWithTheEffectOfOneMoreFailure() {
    assertStatement(
        health(up(1), down(2), up(3)).get(0),
        "warning",
        "host2 does not answer.",
        "Work goes on with host1 and host3. If one of them fails too, nobody can save or run"
            + " anything.");
    assertStatement(
        health(up(1), down(2), up(3), up(4), up(5)).get(0),
        "warning",
        "host2 does not answer.",
        "Work goes on with 4 servers. If one of them fails too, work still goes on.");
    assertEquals(
        "host2 and host4 do not answer.",
        health(up(1), down(2), up(3), down(4), up(5)).get(0).title);
  }

  @Test
  public void theFailureOfAServerWithoutAVoteStopsNobody() {
    assertStatement(
        health(up(1), up(2), up(3), server("host4", false, false)).get(0),
        "warning",
        "host4 does not answer.",
        "Work goes on with host1, host2 and host3. If another server with a vote fails, work still"
            + " goes on.");
  }

  @Test
  public void withoutAMajorityNothingCanBeSaved() {
    Statement three = cutOff(up(1), down(2), down(3));
    assertStatement(
        three,
        "error",
        "Nothing can be saved: 2 of 3 servers do not answer.",
        "Users of host1 still see their open notes. They cannot edit, run or log in. The lists"
            + " show what was known 1 min ago.");
    assertEquals(
        "Start Zeppelin on host2 or host3. One of them is enough. Work then goes on by itself.",
        three.steps.get(0));
    Statement two = cutOff(up(1), down(2));
    assertEquals("Nothing can be saved: 1 of 2 servers does not answer.", two.title);
    assertEquals("Start Zeppelin on host2. Work then goes on by itself.", two.steps.get(0));
  }

  @Test
  public void onlyServersWithAVoteCountForTheMajority() {
    assertEquals(
        "Nothing can be saved: 2 of 3 servers with a vote do not answer.",
        cutOff(up(1), down(2), down(3), server("host4", false, true)).title);
  }

  @Test
  public void aMajorityWithoutALeaderIsNotBlamedOnAServer() {
    assertEquals(
        "Nothing can be saved: the servers have no leader.", cutOff(up(1), up(2), down(3)).title);
  }

  @Test
  public void aBusyLeaderIsNoAlarm() {
    HealthInput busy =
        new HealthInput(
            "host1", List.of(up(1), up(2), up(3)), false, Optional.of(Duration.ofSeconds(3)));
    assertEquals("info", Health.of(busy, List.of()).get(0).level);
  }

  @Test
  public void theMostUrgentStatementComesFirst() {
    Server host1 = draining(1, left(1, 0, 0, SEVEN_MINUTES));
    Server host3 = withNotes(3, new NoteCopies(true, 0, 2, 0));
    assertEquals(
        List.of("error", "warning", "info"),
        health(host1, down(2), host3, up(4), up(5)).stream()
            .map(statement -> statement.level)
            .collect(Collectors.toList()));
  }

  @Test
  public void aNewClusterNamesTheServerThatItWaitsFor() {
    NoteCopies none = new NoteCopies(false, 0, 0, 0);
    assertEquals(
        "Notes cannot be used yet: the new cluster waits for host3.",
        health(withNotes(1, none), withNotes(2, none), down(3)).get(0).title);
    assertEquals("warning", health(withNotes(1, none), withNotes(2, none)).get(0).level);
    NoteCopies imported = new NoteCopies(true, 0, 0, 0).setNotesToImport(0);
    assertEquals(
        "host3 does not answer.",
        health(withNotes(1, imported), withNotes(2, none), down(3)).get(0).title);
  }

  @Test
  public void completeNotesOnAllDisksAreNotMentioned() {
    NoteCopies complete = new NoteCopies(true, 0, 0, 0).setNotesToImport(0);
    assertEquals("ok", health(withNotes(1, complete), withNotes(2, complete)).get(0).level);
  }

  @Test
  public void onlyADiskWithLittleSpaceIsMentioned() {
    long gigabyte = 1L << 30;
    assertStatement(
        health(up(1), withDisk(2, disk(18 * gigabyte / 10, 50 * gigabyte))).get(0),
        "warning",
        "host2 has little free disk space: 1.8 GB.",
        "When the disk is full, host2 cannot save changes any more.");
    for (ServerDetails enough :
        List.of(disk(2 * gigabyte, 10 * gigabyte), disk(6 * gigabyte, 500 * gigabyte))) {
      assertEquals("ok", health(withDisk(1, enough)).get(0).level);
    }
  }

  @Test
  public void incompleteCopiesAreNamedByServer() {
    String effect =
        "Users do not notice this. Wait until host2 has all notes before you stop another server.";
    assertStatement(
        health(up(1), withNotes(2, new NoteCopies(false, 5, 0, 0).setNotesToImport(0)), up(3))
            .get(0),
        "info",
        "host2 copies missing parts of 5 notes.",
        effect);
    assertStatement(
        health(up(1), withNotes(2, new NoteCopies(false, 0, 0, 0).setNotesToImport(0)), up(3))
            .get(0),
        "info",
        "host2 compares its notes with those of the other servers.",
        effect);
  }

  @Test
  public void lostNotesAreCountedOnceAlthoughEachServerReportsThem() {
    NoteCopies lost = new NoteCopies(true, 0, 1, 0);
    List<Statement> health = health(withNotes(1, lost), withNotes(2, lost), withNotes(3, lost));
    assertEquals(1, health.size());
    assertStatement(
        health.get(0),
        "error",
        "Parts of 1 note are on no server.",
        "This note opens at its newest whole state.");
  }

  @Test
  public void aRunningImportNamesWhatIsLeftOfAllServers() {
    assertStatement(
        health(
                withNotes(1, new NoteCopies(true, 0, 0, 0).setNotesToImport(8)),
                withNotes(2, new NoteCopies(true, 0, 0, 0).setNotesToImport(4)),
                withNotes(3, new NoteCopies(true, 0, 0, 0).setNotesToImport(0)))
            .get(0),
        "info",
        "Notes are being imported: 12 left on host1 and host2.",
        "Users can work with the notes that are imported. They cannot remove notes yet.");
  }

  @Test
  public void onlyStepsHaveTheErrorsOfOperationsAlsoOfThoseOfALaterRelease() {
    List<Statement> all =
        FailureHealth.of(
            Map.of(
                "a:1",
                List.of(
                    new FailingOperation("takeover", "b:1", 2, 12_000, "b:7001 is blocked"),
                    new FailingOperation("new", "thing", 3, 30_000, "broken"))),
            Map.of("a:1", "host1", "b:1", "host2"));
    assertStatement(
        all.get(0),
        "warning",
        "Checking the ports for a takeover fails on host1, for calls to host2.",
        "Work goes on, but a drain may never end, and runs can hang after a crash of a server.");
    assertEquals(
        "host1, to host2: 2 failures in 12 s. The last error: b:7001 is blocked",
        all.get(0).steps.get(0));
    assertStatement(
        all.get(1),
        "error",
        "Answering requests fails on host1.",
        "Pages and programs wait, or get errors.");
  }

  @Test
  public void theServerThatAnswersIsJoiningWhileItStarts() {
    HealthInput cluster =
        new HealthInput("host1", List.of(down(1), up(2), up(3)), true, Optional.empty());
    Statement verdict = Health.of(cluster.withRestarting(Set.of("host1")), List.of()).get(0);
    assertEquals("info host1 is joining the cluster.", verdict.level + " " + verdict.title);
  }
}
