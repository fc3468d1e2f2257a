// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.fixtures.Statuses;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.interpreters.Scopes;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.HomeEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ProcessUsersEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.runs.RunLimits;
import org.apache.zeppelin.clustering.runs.report.FakeRuns;
import org.apache.zeppelin.clustering.servers.ClusterStatus;
import org.apache.zeppelin.clustering.servers.DetailsSource;
import org.apache.zeppelin.clustering.servers.ScheduleClock;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.NoteDetails;
import org.apache.zeppelin.clustering.servers.wire.ProcessDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.servers.wire.StartObstacle;
import org.apache.zeppelin.clustering.servers.wire.WaitingStart;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.junit.Before;
import org.junit.Test;

public class StatusApiTest {

  private static final List<String> SERVERS = List.of("10.0.0.1:6000", "10.0.0.2:6000");
  private static final long NOW = 100_000;

  private final Timeline timeline = new Timeline(() -> SERVERS);
  private final TestLog log = new TestLog(timeline);
  private final Metadata metadata = mock(Metadata.class);
  private final Servers servers = mock(Servers.class);
  private final Notices notices = new Notices(SERVERS.get(0), null, null, 0, () -> NOW);
  private final AtomicBoolean loggedIn = new AtomicBoolean(true);
  private Permitted readers = (right, noteIds, names) -> List.of("n1");

  private final FakeRuns runs = new FakeRuns();
  private final StatusApi api =
      new StatusApi(
          metadata,
          servers,
          (right, noteIds, names) -> readers.allowed(right, noteIds, names),
          id -> Optional.of("/team/" + id),
          new HealthReport(
              servers,
              mock(OwnStorage.class),
              runs::late,
              timeline,
              mock(DepartedUsers.class),
              new StoredCredentials(Optional::empty),
              600_000),
          timeline,
          notices,
          new HomeRequests(metadata, () -> SERVERS, true, name -> name),
          () -> null,
          loggedIn::get,
          "chief",
          () -> NOW);

  @Before
  public void cluster() {
    for (String server : SERVERS) {
      log.join(server, 1);
    }
    log.note("n1", SERVERS.get(0), SERVERS.get(0) + "#1");
    log.note("n2", SERVERS.get(0), SERVERS.get(0) + "#1");
    log.permission("n1", "ann", "ann");
    log.permission("n2", "bob", "bob");
    log.process(TestLog.process("ann", ProcessState.RUNNING, SERVERS.get(0)));
    log.process(TestLog.process("bob", ProcessState.RUNNING, SERVERS.get(0)));
    when(servers.scheduleClock()).thenReturn(mock(ScheduleClock.class));
    when(servers.id()).thenReturn(SERVERS.get(0));
    when(servers.operations()).thenReturn(new Operations(() -> 0));
    when(servers.details()).thenReturn(new DetailsSource());
    status(true, List.of());
  }

  private void status(boolean majority, List<String> missing) {
    when(metadata.status())
        .thenReturn(
            new MetadataStatus(
                Optional.empty(), 1, false, Membership.of(SERVERS, List.of()), missing, List.of()));
    ServerLoad load = new ServerLoad(SERVERS.get(0), 1000, new Load(1, 2, 3, 4), List.of());
    load.putToRuns("spark-ann", 2);
    load.setWaiting(List.of(waiting("ann"), waiting("bob")));
    load.setDetails(
        new ServerDetails()
            .setDiskFree(7_000_000_000L)
            .setDiskCapacity(9_000_000_000L)
            .setNotes(Map.of("n1", new NoteDetails(3, 1)))
            .setProcesses(
                Map.of(
                    "spark-ann",
                    new ProcessDetails().setNoteIds(List.of("n2", "n1")).setCpuUsed(250))));
    when(servers.status())
        .thenReturn(
            new ClusterStatus(
                List.of(view(0, load), view(1, load)),
                log.state(),
                List.of(load),
                majority,
                Optional.of(Duration.ofSeconds(40))));
  }

  private static WaitingStart waiting(String user) {
    return new WaitingStart(
        "md-" + user, "md", user, 1, 2, List.of(new StartObstacle(SERVERS.get(0), "is full")));
  }

  private ServerView view(int server, ServerLoad load) {
    ServerEntry entry =
        log.state().get("server/" + SERVERS.get(server)).orElseThrow().getValue().getServer();
    return ServerView.present(entry, Optional.of(load), false);
  }

  private JsonObject status(String user, boolean admin) {
    Asker asker = mock(Asker.class);
    when(asker.name()).thenReturn(user);
    when(asker.roles()).thenReturn(Set.of("clerk"));
    return (JsonObject) api.status(request("", asker, admin)).body;
  }

  private static JsonObject first(JsonObject status, String list) {
    return status.getAsJsonArray(list).get(0).getAsJsonObject();
  }

  @Test
  public void aMemberWithForeignDataIsTheFirstStatement() {
    List<String> other = SERVERS.subList(1, 2);
    status(false, other);
    when(metadata.status())
        .thenReturn(
            new MetadataStatus(
                Optional.empty(), 1, false, Membership.of(SERVERS, List.of()), other, other));
    assertEquals(
        "10.0.0.2 has the data of another cluster than 10.0.0.1.",
        first(status("ann", true), "health").get("title").getAsString());
    assertTrue(first(status("ann", true), "health").toString().contains("cluster recover"));
    assertFalse(status("bob", false).get("health").toString().contains("10.0.0."));
  }

  @Test
  public void onlyAnAdministratorIsToldOfABusyHomeAndAfterTheVerdict() {
    log.apply(
        Schema.HOMES.put(Scopes.SHARED, new HomeEntry(List.of(Membership.host(SERVERS.get(0))))));
    List<ServerLoad> loads = List.of(loadOfFiveMinutes(0, 950), loadOfFiveMinutes(1, 50));
    List<ServerView> views = List.of(view(0, loads.get(0)), view(1, loads.get(1)));
    when(servers.status())
        .thenReturn(new ClusterStatus(views, log.state(), loads, true, Optional.empty()));

    JsonArray health = status("root", true).getAsJsonArray("health");
    assertEquals(health.toString(), 3, health.size());
    JsonObject busy = health.get(2).getAsJsonObject();
    assertEquals("info", busy.get("level").getAsString());
    assertTrue(busy.get("title").getAsString().contains("10.0.0.1 have been busy"));
    assertTrue(busy.get("effect").getAsString().contains("do not find the local files"));
    assertTrue(busy.get("steps").toString().contains("placement.policy=least-loaded"));
    assertFalse(status("ann", false).get("health").toString().contains("busy"));
  }

  private static ServerLoad loadOfFiveMinutes(int server, int thousandths) {
    return new ServerLoad(SERVERS.get(server), 1000, new Load(1, 2, 3, 4), List.of())
        .setCpuSamples(Collections.nCopies(20, (short) thousandths));
  }

  @Test
  public void anAdministratorSeesEverything() {
    JsonObject status = status("root", true);
    assertTrue(status.get("majority").getAsBoolean());
    assertEquals("1970-01-01T00:01:40Z", status.get("asOf").getAsString());
    assertEquals("chief", status.get("adminRole").getAsString());
    assertEquals(
        "2 interpreter processes wait for a server.",
        first(status, "health").get("title").getAsString());
    assertEquals("info", first(status, "health").get("level").getAsString());
    assertEquals(2, first(status, "servers").get("noteCount").getAsInt());
    assertEquals("1.0", first(status, "servers").get("release").getAsString());
    assertEquals(2, status.getAsJsonArray("processes").size());
    assertEquals(2, first(status, "processes").get("runs").getAsInt());
    assertEquals("10.0.0.9", first(status, "processes").get("host").getAsString());
    assertEquals(2, status.getAsJsonArray("notes").size());
    assertEquals("/team/n1", first(status, "notes").get("path").getAsString());
    assertEquals(4, status.getAsJsonArray("events").size());
    assertEquals(7_000_000_000L, first(status, "servers").get("diskFree").getAsLong());
    assertEquals(3, first(status, "notes").get("browsers").getAsInt());
    assertEquals(1, first(status, "notes").get("runs").getAsInt());
    assertEquals("[\"n2\",\"n1\"]", first(status, "processes").get("noteIds").toString());
    assertEquals(250, first(status, "processes").get("cpuUsed").getAsInt());
    assertEquals(2, status.getAsJsonArray("waiting").size());
    assertEquals(
        "[{\"server\":\"10.0.0.1:6000\",\"reason\":\"is full\"}]",
        first(status, "waiting").get("obstacles").toString());
  }

  @Test
  public void aUserSeesOnlyWhatIsHis() {
    assertFalse(status("ann", false).has("notice"));
    notices.receive("Zeppelin stops at 5", 1_000);
    JsonObject status = status("ann", false);
    assertEquals("Zeppelin stops at 5", status.getAsJsonObject("notice").get("text").getAsString());
    assertEquals(1, status.getAsJsonArray("processes").size());
    assertEquals("ann", first(status, "processes").get("user").getAsString());
    assertEquals("[\"n1\"]", first(status, "processes").get("noteIds").toString());
    assertEquals(1, status.getAsJsonArray("waiting").size());
    assertEquals("ann", first(status, "waiting").get("user").getAsString());
    assertEquals(1, status.getAsJsonArray("notes").size());
    assertEquals("n1", first(status, "notes").get("id").getAsString());
    for (String hidden : List.of("servers", "events", "server")) {
      assertFalse(hidden, status.has(hidden));
    }
    assertFalse(status.toString(), status.toString().contains("10.0.0."));
  }

  /** Eve has started the process in her note, which is closed. Ann has used it in n1. */
  private void share() {
    log.process(
        TestLog.process("eve", ProcessState.RUNNING, SERVERS.get(0))
            .setInterpreterGroupId("a-shared_process")
            .setNoteId("closed"));
    long epoch = log.state().row(Schema.PROCESSES, "a-shared_process").orElseThrow().epoch();
    log.apply(
        Schema.PROCESS_USERS.put(
            "a-shared_process", new ProcessUsersEntry(epoch, Set.of("n1"), Set.of("ann"))));
    status(true, List.of());
  }

  @Test
  public void aSharedProcessIsListedForItsUsersWithTheNotesThatTheyMayRead() {
    share();
    JsonObject shared = first(status("ann", false), "processes");
    assertEquals("a-shared_process", shared.get("interpreterGroupId").getAsString());
    assertEquals("[{\"id\":\"n1\",\"path\":\"/team/n1\"}]", shared.get("notes").toString());
    assertFalse(shared.toString(), shared.toString().contains("closed") || shared.has("users"));
    assertFalse(status("bob", false).get("processes").toString().contains("a-shared_process"));
  }

  @Test
  public void anAdministratorGetsTheUsersOfAProcessAndItsClosedNotes() {
    share();
    JsonObject shared = first(status("root", true), "processes");
    assertEquals("[\"ann\",\"eve\"]", String.valueOf(shared.get("users")));
    assertTrue(shared.toString(), shared.get("notes").toString().contains("/team/closed"));
  }

  @Test
  public void aUserSeesTheMachineOfHisProcessAndNoOtherAddress() {
    log.process(
        TestLog.process("ann", ProcessState.RUNNING, SERVERS.get(0)).setLauncher(SERVERS.get(1)));
    status(true, List.of());
    JsonObject status = status("ann", false);
    JsonObject process = first(status, "processes");
    assertEquals("10.0.0.2", process.remove("runsOn").getAsString());
    assertFalse(process.has("port") || process.has("pid"));
    assertFalse(status.toString(), status.toString().contains("10.0.0."));
  }

  @Test
  public void withoutAMajorityAUserSeesTheLastKnownStateWithoutSteps() {
    readers =
        (right, noteIds, names) -> {
          throw new IOException("no majority");
        };
    status(false, List.of(SERVERS.get(1)));
    JsonObject status = status("ann", false);
    assertFalse(status.get("majority").getAsBoolean());
    assertEquals("1970-01-01T00:01:00Z", status.get("asOf").getAsString());
    assertEquals(
        "Nothing can be saved: 1 of 2 servers does not answer.",
        first(status, "health").get("title").getAsString());
    assertFalse(first(status, "health").has("steps"));
    assertEquals(1, status.getAsJsonArray("notes").size());
    assertEquals("n1", first(status, "notes").get("id").getAsString());
    assertFalse(status.toString(), status.toString().contains("10.0.0."));
  }

  @Test
  public void withoutAMajorityAnUnreachableServerIsOffline() {
    status(false, List.of(SERVERS.get(1)));
    JsonObject status = status("root", true);
    assertEquals("ONLINE", first(status, "servers").get("state").getAsString());
    JsonObject silent = status.getAsJsonArray("servers").get(1).getAsJsonObject();
    assertEquals("OFFLINE", silent.get("state").getAsString());
    // It had a session when this server last reached the leader. Its load can be much older.
    assertEquals(status.get("asOf"), silent.get("since"));
    assertTrue(first(status, "health").has("steps"));
  }

  @Test
  public void nothingIsShownIfTheLoginHasEndedMeanwhile() {
    loggedIn.set(false);
    Asker asker = mock(Asker.class);
    when(asker.name()).thenReturn("ann");
    assertEquals(401, api.status(request("", asker, true)).status);
  }

  @Test
  public void eventsAreReadAfterAnId() {
    Asker asker = mock(Asker.class);
    int all = ((JsonArray) api.events(request("", asker, true)).body).size();
    assertEquals(all - 1, ((JsonArray) api.events(request("after=1", asker, true)).body).size());
    assertThrows(IllegalArgumentException.class, () -> api.events(request("after=x", asker, true)));
  }

  @Test
  public void lateRunsAreReportedWithoutTheirNotes() {
    runs.delay(runs.next("hidden1"), Run.Outcome.OVERDUE, "hangs");
    runs.delay(runs.next("hidden2"), Run.Outcome.WAITING, "no slot");
    String health = status("bob", false).get("health").toString();
    assertTrue(health, health.contains("1 run is overdue."));
    assertTrue(health, health.contains("1 scheduled run cannot start."));
    assertFalse(health, health.contains("All is well") || health.contains("hidden"));
  }

  @Test
  public void aLongRunIsAWarningOnlyIfItHoldsUpASchedule() {
    runs.delay(runs.next("long"), Run.Outcome.OVERDUE, "takes long");
    assertEquals("info", first(status("ann", true), "health").get("level").getAsString());
    runs.delay(runs.next("hanging"), Run.Outcome.OVERDUE, RunLimits.SKIPS);
    assertEquals("warning", first(status("ann", true), "health").get("level").getAsString());
  }

  @Test
  public void administratorsLearnThatNoBackupIsScheduled() {
    JsonArray health = status("ann", true).getAsJsonArray("health");
    JsonObject last = health.get(health.size() - 1).getAsJsonObject();
    assertEquals("No server writes regular backups.", last.get("title").getAsString());
    assertEquals("changes no exit status", "info", last.get("level").getAsString());
    assertFalse(health.get(0).toString().contains("backups"));
    assertFalse(status("bob", false).get("health").toString().contains("backups"));
  }

  private static Request request(String query, Asker asker, boolean admin) {
    return new Request(List.of(), query, new byte[0], asker, admin);
  }

  /** The leader answers its heartbeats, but this server does not get the log. */
  @Test
  public void aServerThatOnlyWaitsForTheLeaderStillNamesWhatFailsForItsUsers() {
    AtomicLong nanos = new AtomicLong();
    Operations operations = new Operations(nanos::get);
    Operations.Attempt save = operations.begin(Operations.Kind.SAVE, "n1");
    nanos.set(Duration.ofSeconds(30).toNanos());
    save.failed("this server has not received all committed entries");
    ClusterStatus known = servers.status();
    when(servers.operations()).thenReturn(operations);
    when(servers.status())
        .thenReturn(
            new ClusterStatus(
                known.servers(), log.state(), known.loads(), false, Optional.of(Duration.ZERO)));
    assertEquals("info", first(status("ann", true), "health").get("level").getAsString());

    when(servers.session()).thenReturn(Optional.of("valid"));

    assertEquals(
        "Saving notes fails on 10.0.0.1.",
        first(status("ann", true), "health").get("title").getAsString());
    assertEquals("error", first(status("bob", false), "health").get("level").getAsString());
  }

  @Test
  public void aServerWhoseSessionOpensDuringTheRequestDoesNotWarnAboutItself() {
    List<String> three = List.of(SERVERS.get(0), SERVERS.get(1), "10.0.0.3:6000");
    log.join(three.get(2), 1);
    ServerEntry third =
        log.state().get("server/" + three.get(2)).orElseThrow().getValue().getServer();
    List<ServerView> before =
        List.of(
            ServerView.offline(three.get(0), false),
            servers.status().servers().get(1),
            ServerView.present(third, Optional.empty(), true));
    when(metadata.status()).thenReturn(Statuses.leaderless(three));
    when(servers.status())
        .thenReturn(new ClusterStatus(before, log.state(), List.of(), true, Optional.empty()));
    assertEquals("warning", first(status("ann", true), "health").get("level").getAsString());

    when(servers.session()).thenReturn(Optional.of("new"));

    assertEquals("info", first(status("ann", true), "health").get("level").getAsString());
  }

  @Test
  public void notAllIsWellWhileAStartTakesLong() {
    log.process(TestLog.process("eve", ProcessState.STARTING, SERVERS.get(0)));
    ServerLoad load = servers.status().loads().get(0).setWaiting(List.of());
    List<ServerView> views = servers.status().servers();
    when(servers.status())
        .thenReturn(new ClusterStatus(views, log.state(), List.of(load), true, Optional.empty()));
    assertEquals("ok", first(status("ann", true), "health").get("level").getAsString());

    load.setHeardMillis(NOW);

    assertEquals(
        "1 interpreter process has not started after 30 s.",
        first(status("ann", true), "health").get("title").getAsString());
  }

  /** The row of the second server, which has no session. */
  private JsonObject absent(List<String> missing, UnaryOperator<MetadataStatus> polls) {
    Membership members = Membership.of(SERVERS, List.of());
    when(metadata.status())
        .thenReturn(
            polls.apply(
                new MetadataStatus(Optional.empty(), 1, false, members, missing, List.of())));
    ClusterStatus former = servers.status();
    when(servers.status())
        .thenReturn(
            new ClusterStatus(
                List.of(former.servers().get(0), ServerView.offline(SERVERS.get(1), false)),
                log.state(),
                former.loads(),
                former.majority(),
                former.age()));
    return status("root", true).getAsJsonArray("servers").get(1).getAsJsonObject();
  }

  @Test
  public void aServerThatAnswersWithoutASessionIsJoining() {
    List<String> second = List.of(SERVERS.get(1));
    assertFalse(absent(second, polls -> polls).has("absence"));
    JsonObject row = absent(List.of(), polls -> polls.withReturned(second));
    assertEquals("\"joining\"", String.valueOf(row.get("absence")));
  }

  @Test
  public void aServerThatWasStoppedAfterItsDrainHasTheTimeOfTheStop() {
    log.apply(TestLog.server(SERVERS.get(1), 1, ServerState.DRAINING));
    log.expire(SERVERS.get(1) + "#1", LogStep.STOPPED);
    JsonObject row = absent(List.of(SERVERS.get(1)), polls -> polls);
    assertEquals("\"stopped\"", String.valueOf(row.get("absence")));
    assertEquals("1970-01-01T00:00:10Z", row.get("since").getAsString());
  }

  /** Without a majority no session ends, so its end can be much later than the failure. */
  @Test
  public void theEndOfASessionIsNotTheTimeOfAFailure() {
    List<String> second = List.of(SERVERS.get(1));
    log.expire(SERVERS.get(1) + "#1", "no heartbeat for 5000 ms");
    assertEquals("null", String.valueOf(absent(second, polls -> polls).get("since")));
    Map<String, Duration> observed = Map.of(SERVERS.get(1), Duration.ofSeconds(97));
    JsonObject row = absent(second, polls -> polls.withSilences(observed));
    assertEquals("1970-01-01T00:00:03Z", row.get("since").getAsString());
  }

  @Test
  public void aServerThatWasLostBeforeTheMajorityHasNotTheTimeOfThatLoss() {
    List<String> second = List.of(SERVERS.get(1));
    status(false, second);
    assertEquals("null", String.valueOf(absent(second, polls -> polls).get("since")));
  }
}
