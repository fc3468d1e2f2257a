// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.apache.zeppelin.clustering.metadata.Await.eventually;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.health.OwnFacts;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.OpenSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.ScheduleEntry;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.servers.wire.ClusterLoads;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;
import org.apache.zeppelin.clustering.servers.wire.HeartbeatReply;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.ProcessLiveness;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** The test controls the clock, and starts each check of the leader itself. */
public class LeaderSessionsTest {

  private static final String A = "a:6000";
  private static final String B = "b:6000";
  static final Config SLOW =
      Config.DEFAULTS
          .with(Settings.HEARTBEAT_INTERVAL_MS, 3_600_000)
          .with(Settings.SESSION_TIMEOUT_MS, 18_000_000)
          .with(Settings.LOAD_WINDOW_MS, 3_600_000)
          .with(Settings.REQUEST_TIMEOUT_MS, 1);
  private static final long BEAT = HeartbeatPace.intervalNanos(SLOW);

  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1000);
  private final Random random = new Random(3);
  private volatile Probe.Outcome outcome = Probe.Outcome.ANSWERS;
  private final List<String> probed = new CopyOnWriteArrayList<>();
  private final FakeCluster cluster = new FakeCluster(A, B);
  private final LeaderSessions sessions =
      new LeaderSessions(SLOW, this::probe, nanos::get, random::nextLong);
  private FakeMetadata metadata;

  private synchronized Probe.Outcome probe(String host, int port) {
    probed.add(host + ":" + port);
    return outcome;
  }

  @Before
  public void start() throws Exception {
    metadata = cluster.join(A, sessions);
    cluster.elect(A);
    sessions.start(metadata);
    open("sa", A);
    open("sb", B);
  }

  @After
  public void stop() {
    sessions.close();
    cluster.close();
  }

  private void open(String session, String server) throws Exception {
    ServerIdentity identity =
        new ServerIdentity(server, server.substring(0, 1), 7000, 80, 0, List.of(), "1", 1, 0);
    metadata
        .commit(
            List.of(
                Command.openSession(
                    new OpenSessionCommand(session, server, SLOW.get(Settings.SESSION_TIMEOUT_MS))),
                Command.put(
                    new PutCommand("server/" + server, EntryValue.server(identity.toEntry()))
                        .setSession(session))))
        .get();
  }

  private boolean heartbeat(String session, String server) {
    Heartbeat heartbeat =
        new Heartbeat(server, session, new Load(1, 2, 3, 4), 1)
            .setProcesses(List.of(new ProcessLiveness("md", 9)))
            .setRuns(Map.of("md", 3, "sh", 2));
    return beat(heartbeat).isSessionOpen();
  }

  private void pass(double beats) {
    nanos.addAndGet((long) (beats * BEAT));
    sessions.look();
  }

  @Test
  public void heartbeatsChangeMemoryOnly() {
    long before = cluster.commits();
    for (int i = 0; i < 200; i++) {
      assertTrue(heartbeat("sa", A));
      assertTrue(heartbeat("sb", B));
      pass(0.5);
    }
    assertEquals(before, cluster.commits());
    ClusterLoads loads =
        LeaderMessages.read(sessions.answer(LeaderMessages.LOADS, new byte[0]), new ClusterLoads());
    assertEquals(A, loads.getLeader());
    assertEquals(2, loads.getServersSize());
    assertEquals(new Load(1, 2, 3, 4), loads.getServers().get(1).getLoad());
    assertEquals(9, loads.getServers().get(1).getProcesses().get(0).getEpoch());
    ClusterLoads counts =
        LeaderMessages.read(
            sessions.answer(LeaderMessages.LOAD_COUNTS, new byte[0]), new ClusterLoads());
    ServerLoad count = counts.getServers().get(1);
    assertEquals(new Load(1, 2, 3, 4), count.getLoad());
    assertEquals(1, count.getProcessCount());
    assertEquals(5, count.getRunCount());
    assertEquals(List.of(), count.getProcesses());
    assertFalse(count.isSetRuns());
  }

  private HeartbeatReply beat(Heartbeat heartbeat) {
    return LeaderMessages.read(
        sessions.answer(LeaderMessages.HEARTBEAT, LeaderMessages.write(heartbeat)),
        new HeartbeatReply());
  }

  private List<ServerLoad> loads() {
    return LeaderMessages.read(
            sessions.answer(LeaderMessages.LOADS, new byte[0]), new ClusterLoads())
        .getServers();
  }

  @Test
  public void heartbeatsCanOmitUnchangedReports() {
    List<ProcessLiveness> processes = List.of(new ProcessLiveness("md", 9));
    Heartbeat all = new Heartbeat(A, "sa", new Load(1, 2, 3, 4), 7).setProcesses(processes);
    assertEquals(7, beat(all).getReport());
    assertEquals(TimeZone.getDefault().getID(), beat(all).getTimeZone());
    Heartbeat same = new Heartbeat(A, "sa", new Load(5, 6, 7, 8), 7);
    assertEquals(7, beat(same).getReport());
    assertEquals(processes, loads().get(0).getProcesses());
    assertEquals(new Load(5, 6, 7, 8), loads().get(0).getLoad());
  }

  @Test
  public void theLeaderRequestsReportsThatItDoesNotHave() {
    HeartbeatReply unheard = beat(new Heartbeat(A, "sa", new Load(1, 2, 3, 4), 7));
    assertTrue(unheard.isSessionOpen());
    assertFalse(unheard.isSetReport());
    assertEquals("a server without a report is not listed", List.of(), loads());
    beat(new Heartbeat(A, "sa", new Load(1, 2, 3, 4), 7).setProcesses(List.of()));
    assertFalse(beat(new Heartbeat(A, "sa", new Load(1, 2, 3, 4), 8)).isSetReport());
    sessions.stopped();
    sessions.started(2);
    assertFalse(
        "reports of a former term do not count",
        beat(new Heartbeat(A, "sa", new Load(1, 2, 3, 4), 7)).isSetReport());
  }

  @Test
  public void theSessionOfASilentServerIsEndedOnce() throws Exception {
    long before = cluster.commits();
    hearOnlyA(6);
    eventually(() -> !cluster.view().session("sb").isPresent());
    pass(0.1);
    pass(0.1);
    assertEquals(before + 1, cluster.commits());
    assertFalse(cluster.view().get("server/" + B).isPresent());
    assertFalse(heartbeat("sb", B));
    assertTrue(heartbeat("sa", A));
    assertEquals(1, loads().size());
  }

  @Test
  public void heartbeatOfASessionThatIsBeingEndedIsNotAnswered() {
    cluster.cutOff(A);
    hearOnlyA(6);
    MetadataException e = assertThrows(MetadataException.class, () -> heartbeat("sb", B));
    assertTrue(e.getMessage(), e.getMessage().contains(B));
  }

  @Test
  public void aFailedCommitOfASessionsEndIsRetried() throws Exception {
    cluster.cutOff(A);
    hearOnlyA(6);
    assertTrue(cluster.view().session("sb").isPresent());
    cluster.reconnect(A);
    eventually(
        () -> {
          heartbeat("sa", A);
          sessions.look();
          return !cluster.view().session("sb").isPresent();
        });
  }

  @Test
  public void aCrashEndsTheSessionBeforeItsTimeout() throws Exception {
    outcome = Probe.Outcome.REFUSED;
    heartbeat("sa", A);
    heartbeat("sb", B);
    pass(1);
    Thread.sleep(50);
    assertTrue(probed.isEmpty());
    heartbeat("sa", A);
    pass(1);
    eventually(
        () -> {
          sessions.look();
          return !cluster.view().session("sb").isPresent();
        });
    assertTrue(cluster.view().session("sa").isPresent());
    assertEquals(List.of("b:7000"), probed);
  }

  @Test
  public void aPausedServerKeepsItsTimeoutAndAnUnreachableOneHalfOfIt() throws Exception {
    hearOnlyA(4);
    eventually(
        () -> {
          sessions.look();
          return !probed.isEmpty();
        });
    assertTrue(heartbeat("sb", B));
    outcome = Probe.Outcome.SILENT;
    hearOnlyA(4);
    eventually(
        () -> {
          sessions.look();
          return !cluster.view().session("sb").isPresent();
        });
    assertTrue(cluster.view().session("sa").isPresent());
  }

  /** The outage can have begun just before the next heartbeat. */
  @Test
  public void aLongIntervalDoesNotCountAsSilenceOfAMachine() throws Exception {
    outcome = Probe.Outcome.SILENT;
    heartbeat("sb", B);
    hearOnlyA(3);
    eventually(
        () -> {
          // A new probe begins only after the previous one has ended.
          sessions.look();
          return probed.size() > 1 || cluster.view().session("sb").isEmpty();
        });
    assertTrue(heartbeat("sb", B));
  }

  @Test
  public void serversOfALargeClusterAreProbedLater() throws Exception {
    List<String> many =
        IntStream.range(0, 840).mapToObj(i -> "s" + i + ":6000").collect(Collectors.toList());
    // The interval is so long that the thread of the leader runs no check during the test.
    Config slow =
        Config.DEFAULTS
            .with(Settings.HEARTBEAT_INTERVAL_MS, 20_000)
            .with(Settings.SESSION_TIMEOUT_MS, 100_000)
            .with(Settings.LOAD_WINDOW_MS, 20_000)
            .with(Settings.REQUEST_TIMEOUT_MS, 1);
    try (FakeCluster large = new FakeCluster(many.toArray(new String[0]));
        LeaderSessions leader = new LeaderSessions(slow, this::probe, nanos::get, () -> 0L)) {
      metadata = large.join(many.get(0), leader);
      leader.start(metadata);
      large.elect(many.get(0));
      for (String server : many) {
        open(server, server);
      }
      for (String server : many) {
        leader.answer(
            LeaderMessages.HEARTBEAT,
            LeaderMessages.write(new Heartbeat(server, server, new Load(1, 2, 3, 4), 1)));
      }
      nanos.addAndGet(TimeUnit.SECONDS.toNanos(26));
      leader.look();
      Thread.sleep(50);
      assertEquals("a heartbeat is due after 28 s", List.of(), probed);
      nanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
      leader.look();
      eventually(() -> probed.size() >= many.size() - 1);
    }
  }

  @Test
  public void decisionsOfAFormerLeaderAreRejected() throws Exception {
    LeaderSessions successor =
        new LeaderSessions(SLOW, (host, port) -> Probe.Outcome.SILENT, nanos::get, () -> 0L);
    successor.start(cluster.join(B, successor));
    cluster.cutOff(A);
    hearOnlyA(6);
    cluster.reconnect(A);
    cluster.elect(B);
    // The former leader has not detected its end, so its decision arrives in the new term.
    sessions.started(1);
    heartbeat("sa", A);
    hearOnlyA(6);
    Thread.sleep(50);
    assertTrue(cluster.view().session("sb").isPresent());
    successor.close();
  }

  private static Heartbeat understanding(int format, String session, String server) {
    return new Heartbeat(server, session, new Load(1, 2, 3, 4), 1).setFormat(format);
  }

  @Test
  public void theFormatIsRaisedWhenAllMembersUnderstandIt() throws Exception {
    int next = Format.UNDERSTOOD;
    beat(understanding(next, "sa", A));
    pass(0.1);
    assertEquals(OldFormats.UNNAMED, cluster.view().format());
    heartbeat("sb", B);
    pass(0.1);
    assertEquals("one server has an older release", OldFormats.UNNAMED, cluster.view().format());
    open("sb2", B);
    pass(0.1);
    assertEquals(OldFormats.UNNAMED, cluster.view().format());
    beat(understanding(next, "sb2", B));
    pass(0.1);
    eventually(() -> cluster.view().format().number() == next);
    assertEquals("the leader's release", "1", cluster.view().format().release());
    long commits = cluster.commits();
    pass(0.1);
    pass(0.1);
    assertEquals(commits, cluster.commits());

    MetadataException refused = assertThrows(MetadataException.class, () -> heartbeat("sb2", B));
    assertTrue(refused.getMessage(), refused.getMessage().contains("install zeppelin-cluster 1"));
  }

  @Test
  public void aLeaderDoesNotRaiseTheFormatAboveItsOwnLimit() throws Exception {
    Config limited = SLOW.with(Format.ACCEPTED, OldFormats.UNNAMED.number());
    try (LeaderSessions leader =
        new LeaderSessions(limited, this::probe, nanos::get, random::nextLong)) {
      leader.start(cluster.join(A, leader));
      cluster.elect(A);
      for (String server : List.of(A, B)) {
        String session = "s" + server.charAt(0);
        leader.answer(
            LeaderMessages.HEARTBEAT,
            LeaderMessages.write(understanding(Format.UNDERSTOOD, session, server)));
      }
      leader.look();
      // The log is written by one thread, so this is committed after all that the leader wanted.
      open("sb2", B);
      assertEquals(OldFormats.UNNAMED, cluster.view().format());
    }
  }

  @Test
  public void onlyTheLeaderAnswers() {
    sessions.stopped();
    assertThrows(MetadataException.class, () -> heartbeat("sa", A));
    assertThrows(MetadataException.class, () -> sessions.answer(LeaderMessages.LOADS, new byte[0]));
  }

  @Test
  public void heartbeatsWithoutAMatchingSessionAreRejected() {
    assertFalse(heartbeat("sa", B));
    assertFalse(heartbeat("unknown", A));
  }

  @Test
  public void invalidRequestsAreRejected() {
    assertThrows(MetadataException.class, () -> sessions.answer("other", new byte[0]));
    assertThrows(
        MetadataException.class,
        () -> sessions.answer(LeaderMessages.HEARTBEAT, new byte[] {1, 2, 3}));
  }

  private void hearOnlyA(int beats) {
    for (int i = 0; i < beats; i++) {
      heartbeat("sa", A);
      pass(1);
    }
  }

  @Test
  public void aNewLeaderKeepsTheZoneOfTheSchedulesUntilAllMembersHaveItsOwn() throws Exception {
    String former = "GMT+03:17";
    String own = TimeZone.getDefault().getID();
    ScheduleEntry daily = new ScheduleEntry("0 0 2 * * ?", former, 1);
    metadata.commit(List.of(Schema.ACTIVE_SCHEDULES.put("note", daily))).get();
    cluster.elect(A);

    assertEquals("the other member is silent", former, zoneFor("sa", A, own));
    assertEquals(former, zoneFor("sb", B, former));
    assertEquals(former, zoneFor("sa", A, own));

    zoneFor("sb", B, own);
    assertEquals(own, zoneFor("sa", A, own));
  }

  /** The zone of schedules that a server gets whose machine has the given one. */
  private String zoneFor(String session, String server, String zone) {
    ServerDetails details = new ServerDetails().setFacts(Map.of(OwnFacts.TIME_ZONE, zone));
    return beat(new Heartbeat(server, session, new Load(1, 2, 3, 4), 1)
            .setProcesses(List.of())
            .setDetails(details))
        .getTimeZone();
  }
}
