// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.apache.zeppelin.clustering.metadata.Await.eventually;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.LeaderDuties;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.OpenSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.servers.wire.HeartbeatReply;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.ProcessLiveness;
import org.junit.After;
import org.junit.Test;

/** Servers with real threads, short timeouts, and metadata in memory. */
public class ServersTest {

  private static final String A = "a:6000";
  private static final String B = "b:6000";
  private static final String C = "c:6000";
  private static final Config QUICK =
      Config.DEFAULTS
          .with(Settings.HEARTBEAT_INTERVAL_MS, 40)
          .with(Settings.SESSION_TIMEOUT_MS, 400)
          .with(Settings.LOAD_WINDOW_MS, 200)
          .with(Settings.REQUEST_TIMEOUT_MS, 2_000);

  /** Leases end only by {@link #endLeases}. */
  private static final Config PATIENT = QUICK.with(Settings.SESSION_TIMEOUT_MS, 600_000);

  /** How far the clocks of the servers are ahead of the leader's. */
  private final AtomicLong aheadNanos = new AtomicLong();

  /** Other tests in this JVM may have left them. */
  private final Set<Thread> earlier = Thread.getAllStackTraces().keySet();

  private final Random random = new Random(5);
  private final FakeCluster cluster = new FakeCluster(A, B, C);
  private final Map<String, FakeMetadata> metadata = new HashMap<>();
  private final List<AutoCloseable> toClose = new ArrayList<>();
  private final List<String> events = new CopyOnWriteArrayList<>();
  private volatile Probe.Outcome probed = Probe.Outcome.ANSWERS;

  @After
  public void closeAll() throws Exception {
    for (AutoCloseable closeable : toClose) {
      closeable.close();
    }
    cluster.close();
    eventually(
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !earlier.contains(thread))
                .noneMatch(thread -> thread.getName().startsWith("zeppelin-cluster-")));
  }

  private Servers join(String id) {
    return join(id, QUICK);
  }

  private Servers join(String id, Config settings) {
    // The wall clock returns random values, because it is only shown to people.
    LeaderSessions sessions =
        new LeaderSessions(settings, (host, port) -> probed, System::nanoTime, random::nextLong);
    FakeMetadata own = cluster.join(id, sessions);
    metadata.put(id, own);
    sessions.start(own);
    Servers servers = servers(id, own, settings);
    toClose.add(servers);
    toClose.add(sessions);
    return servers;
  }

  /** Only a heartbeat can renew the leases after this. */
  private void endLeases() {
    aheadNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(PATIENT.get(Settings.SESSION_TIMEOUT_MS)));
  }

  private Servers servers(String id, FakeMetadata own, Config settings) {
    ServerIdentity identity =
        new ServerIdentity(id, "localhost", 7000, 8080, 12, List.of("gpu"), "0.1", 2.0, 5);
    return new Servers(
        own,
        identity,
        settings,
        () -> new Load(2000, 500, 100, 40),
        () -> System.nanoTime() + aheadNanos.get());
  }

  @Test
  public void aSlowStartOfZeppelinDoesNotCountAsAWaitForTheSession() {
    Servers servers = join(A);
    aheadNanos.addAndGet(TimeUnit.MINUTES.toNanos(1));

    assertTrue(servers.isStarting());
  }

  @Test
  public void aNewLeaderGetsTheCpuSamplesOfEachServer() throws Exception {
    List<Servers> all = new ArrayList<>();
    AtomicLong heartbeats = new AtomicLong();
    for (String id : List.of(A, B)) {
      // By this clock, a leader takes only the first sample itself.
      LeaderSessions sessions =
          new LeaderSessions(
              PATIENT, (host, port) -> Probe.Outcome.SILENT, System::nanoTime, () -> 1);
      FakeMetadata own = cluster.join(id, sessions);
      sessions.start(own);
      all.add(servers(id, own, PATIENT));
      toClose.addAll(List.of(all.get(all.size() - 1), sessions));
    }
    all.get(0)
        .heartbeats()
        .reportRuns(
            () -> {
              if (heartbeats.incrementAndGet() < 5) {
                aheadNanos.addAndGet(TimeUnit.SECONDS.toNanos(15));
              }
              return Map.of();
            });
    cluster.elect(A);
    all.get(0).start();
    eventually(() -> heartbeats.get() > 5);
    cluster.elect(B);
    eventually(
        () -> all.get(0).status().loads().stream().anyMatch(load -> load.getCpuSamplesSize() >= 5));
  }

  @Test
  public void aServerWithAnotherLineOfZeppelinJoinsOnlyWhenItIsAlone() throws Exception {
    Servers a = join(A, PATIENT);
    Servers b = join(B, PATIENT);
    a.requireLine("0.11");
    b.requireLine("0.12");
    cluster.elect(A);
    a.start();
    eventually(() -> metadata.get(B).local().sessions().size() == 1);

    b.start();
    eventually(() -> b.problem().orElse("").contains("the online servers have 0.11 (" + A + ")"));
    assertEquals(Optional.empty(), b.session());

    a.close();
    eventually(() -> b.session().isPresent());
  }

  /** Both have read the metadata before either has a session. */
  @Test
  public void ofTwoLinesThatStartTogetherOnlyOneJoins() throws Exception {
    Servers a = join(A, PATIENT);
    join(B, PATIENT);
    cluster.elect(A);
    FakeMetadata own = metadata.get(A);
    List<String> members = List.of(A, B, C);
    ZeppelinLine former = new ZeppelinLine(A, "0.11");
    own.commit(former.conditions(own.local(), members)).get();
    eventually(() -> own.local().list("lock/").size() == 1);
    List<Command> older = former.conditions(own.local(), members);
    List<Command> newer = new ZeppelinLine(B, "0.12").conditions(own.local(), members);

    open(a);
    assertEquals(ResultCode.CONFLICT, own.commit(newer).get().getCode());
    a.close();
    assertEquals(ResultCode.OK, own.commit(newer).get().getCode());
    assertEquals(ResultCode.CONFLICT, own.commit(older).get().getCode());
  }

  @Test
  public void aWithdrawnServerHasNoSession() throws Exception {
    AtomicReference<DiskState> disk = new AtomicReference<>(DiskState.WORKING);
    // Nobody checks the sessions, so only the server can end its own.
    LeaderDuties leader = mock(LeaderDuties.class);
    when(leader.answer(any(), any())).thenReturn(LeaderMessages.write(new HeartbeatReply(true)));
    FakeMetadata own = cluster.join(A, leader);
    Servers a = servers(A, own, QUICK);
    toClose.add(a);
    a.followDisk(disk::get);
    cluster.elect(A);
    open(a);

    disk.set(new DiskState(DiskState.Level.WITHDRAWN, 5_000, DiskState.NOTES, "/data"));
    eventually(() -> own.local().sessions().isEmpty());
    assertEquals(Optional.empty(), a.session());
    assertEquals(
        Optional.of("This server leaves its work to the others: its disk with the notes hangs"),
        a.unready(true));

    disk.set(new DiskState(DiskState.Level.HANGING, 9_000, DiskState.NOTES, "/data"));
    eventually(() -> a.unready(true).isEmpty());
  }

  private SessionListener recorder() {
    return new SessionListener() {
      @Override
      public void onSessionOpened(String session) {
        events.add("opened");
      }

      @Override
      public void onSessionLost(String session) {
        events.add("lost");
      }

      @Override
      public void onLapsed(String session) {
        events.add("lapsed");
      }

      @Override
      public void onRecovered(String session) {
        events.add("recovered");
      }
    };
  }

  private void endSession(String session) throws Exception {
    metadata.get(A).commit(List.of(Commands.expire(session))).get();
  }

  /** The lease never ends here, like that of a machine whose clocks stood still. */
  @Test
  public void aConfirmationNeedsAMajority() throws Exception {
    Servers a = join(A, PATIENT);
    Servers b = join(B, PATIENT);
    cluster.elect(A);
    b.start();
    eventually(() -> b.session().isPresent() && a.loads().getServersSize() == 1);
    String session = b.requireSession();
    b.confirmedTime(session);
    assertEquals(100, a.loads().getServers().get(0).getLoad().getMemoryCapacity());

    cluster.cutOff(B);
    assertEquals(session, b.requireSession());
    assertThrows(MetadataUnavailableException.class, () -> b.confirmedTime(session));
  }

  @Test
  public void startsBeforeThereIsAMajority() throws Exception {
    Servers a = join(A);
    a.addListener(recorder());
    cluster.cutOff(B);
    a.start();
    eventually(() -> a.problem().isPresent());
    assertEquals(ServerLease.State.NONE, a.state());
    MetadataUnavailableException e =
        assertThrows(MetadataUnavailableException.class, a::requireSession);
    assertEquals(List.of(B), e.missing());
    assertTrue(e.getMessage(), e.getMessage().contains(A) && e.getMessage().contains(B));
    cluster.elect(A);
    eventually(() -> a.session().isPresent());
    assertEquals(a.session().get(), a.requireSession());
    assertFalse(a.problem().isPresent());
    eventually(() -> events.equals(List.of("opened")));
  }

  @Test
  public void everyServerReturnsTheSameList() throws Exception {
    Servers a = join(A);
    Servers b = join(B);
    a.heartbeats()
        .reportProcesses(() -> List.of(new ProcessLiveness("md", 4), new ProcessLiveness("sh", 5)));
    a.start();
    b.start();
    cluster.elect(B);
    eventually(() -> a.session().isPresent() && b.session().isPresent());
    eventually(() -> a.list().get(0).load().isPresent() && a.list().get(1).load().isPresent());
    for (List<ServerView> list : List.of(a.list(), b.list())) {
      assertEquals("[a:6000 ONLINE, b:6000 ONLINE (leader), c:6000 OFFLINE]", list.toString());
      ServerView first = list.get(0);
      assertEquals(2, first.processes());
      assertEquals(500, first.load().get().getCpuUsed());
      assertEquals(40, first.load().get().getMemoryUsed());
      assertEquals(List.of("gpu"), first.labels());
      assertEquals(2.0, first.weight(), 0);
      assertEquals(5, first.maxProcesses());
      assertEquals("localhost", first.host());
      assertEquals(ServerState.OFFLINE, list.get(2).state());
      assertEquals("c", list.get(2).host());
    }
  }

  @Test
  public void heartbeatsAreNotWrittenToTheLog() throws Exception {
    Servers a = join(A, PATIENT);
    cluster.elect(A);
    open(a);
    long before = cluster.commits();
    assertIsRenewed(a);
    assertEquals(before, cluster.commits());
  }

  private void assertIsRenewed(Servers server) throws Exception {
    Optional<String> session = server.session();
    for (int lease = 0; lease < 3; lease++) {
      endLeases();
      eventually(() -> server.session().equals(session));
    }
  }

  @Test
  public void failingReportOfProcessesDoesNotStopTheHeartbeats() throws Exception {
    Servers a = join(A, PATIENT);
    cluster.elect(A);
    a.heartbeats()
        .reportProcesses(
            () -> {
              throw new IllegalStateException("broken");
            });
    open(a);
    assertIsRenewed(a);
  }

  @Test
  public void aReportThatWaitsForALockStopsNoHeartbeatAndIsNamed() throws Exception {
    Servers a = join(A, PATIENT);
    ReentrantLock ofRequest = new ReentrantLock();
    a.heartbeats().reportRuns(() -> after(ofRequest, Map.of("md", 1)));
    cluster.elect(A);
    open(a);
    eventually(() -> a.loads().getServersSize() == 1);
    ofRequest.lock();
    try {
      eventually(ofRequest::hasQueuedThreads);

      assertIsRenewed(a);

      eventually(() -> failing(a).contains("server-report load"));
      assertEquals(Map.of("md", 1), a.loads().getServers().get(0).getRuns());
    } finally {
      ofRequest.unlock();
    }
    eventually(() -> !failing(a).contains("server-report"));
  }

  @Test
  public void detailsThatWaitForALockStopNeitherHeartbeatsNorTheListOfRuns() throws Exception {
    Servers a = join(A, PATIENT);
    ReentrantLock ofRequest = new ReentrantLock();
    AtomicReference<Map<String, Integer>> runs = new AtomicReference<>(Map.of());
    a.heartbeats().reportRuns(runs::get);
    a.details().add(details -> details.setDiskFree(after(ofRequest, 7)));
    cluster.elect(A);
    ofRequest.lock();
    try {
      open(a);
      eventually(ofRequest::hasQueuedThreads);
      runs.set(Map.of("md", 1));

      assertIsRenewed(a);

      eventually(() -> a.loads().toString().contains("md=1"));
    } finally {
      ofRequest.unlock();
    }
    eventually(() -> a.loads().toString().contains("diskFree:7"));
  }

  private static <T> T after(ReentrantLock lock, T value) {
    lock.lock();
    try {
      return value;
    } finally {
      lock.unlock();
    }
  }

  /** As the leader has received it. */
  private static String failing(Servers server) {
    return String.valueOf(server.loads().getServers().get(0).getLoad().getFailing());
  }

  @Test
  public void aDisconnectedServerRecoversItsSessionBeforeTheTimeout() throws Exception {
    Servers a = join(A, PATIENT);
    Servers b = join(B, PATIENT);
    b.addListener(recorder());
    cluster.elect(A);
    a.start();
    open(b);
    String session = b.requireSession();
    cluster.cutOff(B);
    endLeases();
    eventually(() -> events.equals(List.of("opened", "lapsed")));
    assertEquals(ServerLease.State.LAPSED, b.state());
    assertTrue("the session has not ended", cluster.view().session(session).isPresent());
    cluster.reconnect(B);
    eventually(() -> b.session().isPresent());
    assertEquals(session, b.requireSession());
    eventually(() -> events.equals(List.of("opened", "lapsed", "recovered")));
  }

  @Test
  public void aServerThatIsDisconnectedForLongOpensANewSession() throws Exception {
    Servers a = join(A);
    Servers b = join(B);
    b.addListener(recorder());
    cluster.elect(A);
    a.start();
    open(b);
    String session = b.requireSession();
    cluster.cutOff(B);
    eventually(() -> !cluster.view().session(session).isPresent());
    assertFalse(b.session().isPresent());
    cluster.reconnect(B);
    eventually(() -> b.session().isPresent());
    assertNotEquals(session, b.requireSession());
    eventually(() -> events.size() == 4);
    assertEquals(List.of("opened", "lapsed", "lost", "opened"), events);
  }

  @Test
  public void othersKnowHowLongTheLeaseOfAnUnreachableServerOutlastsItsSession() throws Exception {
    assertLeaseIsKnownAfter(Probe.Outcome.SILENT);
  }

  /** A firewall can refuse the connections to a server that still runs. */
  @Test
  public void othersKnowHowLongTheLeaseOfARefusingServerOutlastsItsSession() throws Exception {
    assertLeaseIsKnownAfter(Probe.Outcome.REFUSED);
  }

  private void assertLeaseIsKnownAfter(Probe.Outcome outcome) throws Exception {
    Config settings = QUICK.with(Settings.SESSION_TIMEOUT_MS, 3_000);
    Servers a = join(A, settings);
    Servers b = join(B, settings);
    cluster.elect(A);
    open(a);
    open(b);
    assertEquals(0, a.formerLeaseMillis());
    probed = outcome;
    cluster.cutOff(B);
    eventually(() -> a.formerLeaseMillis() > 0);

    aheadNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(a.formerLeaseMillis()));
    assertFalse(b.session().isPresent());
    assertEquals(0, a.formerLeaseMillis());
  }

  @Test
  public void aNewSessionIsOpenedAfterTheListenersHaveReturned() throws Exception {
    Servers a = join(A);
    a.addListener(recorder());
    a.addListener(
        new SessionListener() {
          @Override
          public void onSessionLost(String session) {
            try {
              Thread.sleep(300);
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
            events.add("stopped, sessions: " + cluster.view().sessions().size());
            throw new IllegalStateException("a listener that fails");
          }
        });
    cluster.elect(A);
    open(a);
    endSession(a.requireSession());
    eventually(() -> events.size() == 4);
    assertEquals(List.of("opened", "lost", "stopped, sessions: 0", "opened"), events);
  }

  @Test
  public void closeEndsTheSessionAtOnce() throws Exception {
    Servers a = join(A);
    Servers b = join(B);
    cluster.elect(A);
    a.start();
    b.start();
    eventually(() -> a.session().isPresent() && b.session().isPresent());
    b.close();
    assertEquals(1, cluster.view().sessions().size());
    assertEquals(ServerState.OFFLINE, a.list().get(1).state());
    assertFalse(b.session().isPresent());
  }

  @Test
  public void aRestartedServerReplacesItsFormerSession() throws Exception {
    Servers a = join(A);
    cluster.elect(A);
    cluster.apply(List.of(Command.openSession(new OpenSessionCommand("former", A, 400))));
    open(a);
    assertFalse(cluster.view().session("former").isPresent());
    assertEquals(a.requireSession(), cluster.view().get("server/" + A).get().getSession());
  }

  @Test
  public void listWithoutMajorityFails() {
    Servers a = join(A);
    assertThrows(MetadataException.class, a::list);
  }

  @Test
  public void theHeartbeatIntervalGrowsWithTheNumberOfServers() {
    Config settings = Config.DEFAULTS.with(Settings.REQUEST_TIMEOUT_MS, 5_000);
    long second = TimeUnit.SECONDS.toNanos(1);
    assertEquals(second / 4, HeartbeatPace.intervalNanos(settings, 0));
    assertEquals(second / 4, HeartbeatPace.intervalNanos(settings, 7));
    assertEquals(second, HeartbeatPace.intervalNanos(settings, 30));
    assertEquals(second * 45 / 30, HeartbeatPace.intervalNanos(settings, 45));
    assertEquals(
        "a third of the timeout", second * 5 / 3, HeartbeatPace.intervalNanos(settings, 53));
    assertEquals(second * 5 / 3, HeartbeatPace.intervalNanos(settings, 1_000));
    Config often =
        QUICK.with(Settings.HEARTBEAT_INTERVAL_MS, 100).with(Settings.SESSION_TIMEOUT_MS, 600);
    assertEquals(second / 10, HeartbeatPace.intervalNanos(often, 3));
    assertEquals("a third of the timeout", second / 5, HeartbeatPace.intervalNanos(often, 7));
  }

  private static void open(Servers server) throws Exception {
    server.start();
    eventually(() -> server.session().isPresent());
  }
}
