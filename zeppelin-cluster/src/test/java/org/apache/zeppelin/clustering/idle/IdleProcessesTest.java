// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.ProcessRuns;
import org.apache.zeppelin.clustering.interpreters.Supervisor;
import org.apache.zeppelin.clustering.interpreters.UseCheck;
import org.apache.zeppelin.clustering.interpreters.life.StopCause;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ProcessUsersEntry;
import org.apache.zeppelin.clustering.metadata.wire.WarmEntry;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ClusterLoads;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.junit.Before;
import org.junit.Test;
import org.mockito.ArgumentCaptor;

/** The manager "a" of one process whose limit has passed, and another server "b". */
public class IdleProcessesTest {

  private static final ProcessRef REF = new ProcessRef("group", 7);

  private final AtomicLong nanos = new AtomicLong();
  private final Servers servers = mock(Servers.class, RETURNS_DEEP_STUBS);
  private final Peers peers = mock(Peers.class);
  private final InterpreterCluster cluster = mock(InterpreterCluster.class, RETURNS_DEEP_STUBS);
  private final Supervisor own = mock(Supervisor.class);
  private final Metadata metadata = mock(Metadata.class, RETURNS_DEEP_STUBS);
  private final MetadataView view = mock(MetadataView.class, CALLS_REAL_METHODS);
  private final LocalIdle local = mock(LocalIdle.class);
  private final ClusterService.Iface other = mock(ClusterService.Iface.class);
  private final ProcessEntry process =
      new ProcessEntry("group", "s", "s", "ann", "note", ProcessState.RUNNING, "a", "session")
          .setHost("localhost");
  private IdleProcesses idle;
  private boolean runBegins;

  @Before
  public void create() throws TException {

    when(metadata.local()).thenReturn(view);
    when(servers.id()).thenReturn("a");
    when(servers.session()).thenReturn(Optional.empty());
    when(servers.loads()).thenReturn(new ClusterLoads("a", List.of()));
    when(cluster.own()).thenReturn(own);
    when(own.serving()).thenReturn(List.of(SampleRows.process(process, 7)));
    when(cluster.warm().endIfUnused(any(), any())).thenReturn(true);
    when(servers.drain()).thenReturn(Optional.empty());
    when(other.askUsage(REF, false)).thenReturn(new ProcessUsage(false, Set.of(), Set.of()));
    when(other.askUsage(REF, true)).thenReturn(new ProcessUsage(false, Set.of(), Set.of()));
    when(peers.callOthers(any(), anyLong(), any(), any()))
        .thenAnswer(call -> callOther(call.getArgument(2), call.getArgument(3)));
    Config settings =
        Config.DEFAULTS
            .with(Settings.IDLE_TIMEOUT_MS, 1_000)
            .with(Settings.IDLE_WARM_TIMEOUT_MS, 1_000)
            .with(Settings.IDLE_NOTICE_MS, 0)
            .with(Settings.IDLE_CHECK_MS, Integer.MAX_VALUE);
    idle = new IdleProcesses(metadata, servers, peers, cluster, local, settings, nanos::get);
    ArgumentCaptor<UseCheck> check = ArgumentCaptor.forClass(UseCheck.class);
    idle.start(Set::of, Set::of);
    idle.close();
    verify(cluster).checkUseWith(check.capture());
    Row<ProcessEntry> entry = own.serving().get(0);
    when(own.stopIfUnused(any(), any(), any(), anyLong()))
        .thenAnswer(
            call -> {
              boolean stops =
                  check.getValue().hold(entry, call.<StopCause>getArgument(1).veto) && !runBegins;
              check.getValue().release(REF, stops);
              return CompletableFuture.completedFuture(stops);
            });
  }

  private Map<String, Object> callOther(RpcCall<?> call, BiConsumer<String, TException> failed) {
    try {
      return Collections.singletonMap("b", call.call(other));
    } catch (TException e) {
      failed.accept("b", e);
      return Map.of();
    }
  }

  private void markAsWarm(long version) {
    markAsWarm(version, 0);
  }

  private void markAsWarm(long version, long keepMillis) {
    Row<WarmEntry> mark =
        SampleRows.row(
            Schema.WARM_PROCESSES, "group", new WarmEntry(keepMillis, "session"), 7, version);
    when(view.row(Schema.WARM_PROCESSES, "group")).thenReturn(Optional.of(mark));
  }

  private void passTheLimit() {
    for (int i = 0; i < 3; i++) {
      idle.check();
      nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
    }
  }

  private void assertKept() throws TException {
    passTheLimit();
    verify(local, never()).forget(any());
    verify(cluster.warm(), never()).endIfUnused(any(), any());
    verify(other, never()).releaseRuns(REF, true);
    assertEquals(0, idle.metrics().stops(IdleMetrics.Kind.IDLE, false));
  }

  @Test
  public void allServersForgetAProcessThatIsStopped() throws TException {
    passTheLimit();
    verify(local).forget(REF);
    verify(other).releaseRuns(REF, true);
    assertEquals(1, idle.metrics().stops(IdleMetrics.Kind.IDLE, false));
  }

  @Test
  public void aRunThatHasJustBegunKeepsItAndTheOthersAreReleased() throws TException {
    runBegins = true;
    assertKept();
    verify(other).releaseRuns(REF, false);
  }

  @Test
  public void aParagraphThatIsBeingSubmittedKeepsIt() throws TException {
    idle.gate().enter("group");
    assertKept();
  }

  @Test
  public void aQueuedParagraphKeepsIt() throws TException {
    when(local.hasJobs("group")).thenReturn(true);
    assertKept();
  }

  @Test
  public void aParagraphOfAnotherServerKeepsIt() throws TException {
    when(other.askUsage(REF, true)).thenReturn(new ProcessUsage(true, Set.of(), Set.of()));
    assertKept();
  }

  @Test
  public void aServerThatDoesNotAnswerKeepsIt() throws TException {
    when(other.askUsage(REF, true)).thenThrow(new TException("unknown call"));
    assertKept();
  }

  @Test
  public void aServerWithoutAHeartbeatAtTheLeaderKeepsIt() throws TException {
    when(peers.others(any())).thenReturn(List.of("b"));
    assertKept();
  }

  @Test
  public void aServerThatIsDownDoesNotKeepAWarmProcess() throws TException {
    markAsWarm(7);
    when(peers.others(any())).thenReturn(List.of("b"));
    when(other.askUsage(REF, true)).thenThrow(new TException("refused"));
    passTheLimit();
    assertEquals(1, idle.metrics().stops(IdleMetrics.Kind.WARM, false));
  }

  @Test
  public void workInTheBackgroundKeepsIt() throws TException {
    when(local.backgroundWork(process, true)).thenReturn(Optional.of("jobs"));
    assertKept();
  }

  @Test
  public void anInvalidLimitKeepsIt() throws TException {
    when(local.properties("s")).thenReturn(Map.of(Settings.IDLE_TIMEOUT_MS.key(), "soon"));
    assertKept();
  }

  @Test
  public void aProcessOfAnAdministratorIsKept() throws TException {
    process.setExisting(true);
    assertKept();
  }

  @Test
  public void aUserCannotKeepTheProcessOfAnother() throws IOException {

    Optional<Row<ProcessEntry>> entry = Optional.of(own.serving().get(0));
    when(metadata.row(Schema.PROCESSES, "group"))
        .thenReturn(CompletableFuture.completedFuture(entry));
    when(own.touch(REF)).thenReturn(true);
    idle.close();
    assertFalse(idle.keep("group", "bob"::equals));
    assertTrue(idle.keep("group", "ann"::equals));

    when(view.value(Schema.PROCESS_USERS, "group"))
        .thenReturn(Optional.of(new ProcessUsersEntry(7, Set.of("note"), Set.of("bob"))));
    assertTrue("bob has used it", idle.keep("group", "bob"::equals));
  }

  @Test
  public void aWarmProcessStaysWhileItIsWishedAgain() {
    for (int version = 7; version < 12; version++) {
      markAsWarm(version);
      idle.check();
      nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
    }
    verify(local, never()).forget(any());
    verify(cluster.warm(), never()).endIfUnused(any(), any());

    passTheLimit();
    verify(cluster.warm(), atLeastOnce()).endIfUnused(eq(REF), any());
  }

  @Test
  public void aLaterWishNeitherEndsNorRepeatsTheHourOfASetTime() {
    markAsWarm(7, TimeUnit.HOURS.toMillis(1));
    idle.check();
    nanos.addAndGet(TimeUnit.MINUTES.toNanos(55));
    markAsWarm(8, 0);
    passTheLimit();
    passTheLimit();
    verify(local, never()).forget(any());
    verify(cluster.warm(), never()).endIfUnused(any(), any());

    passTheLimit();
    verify(cluster.warm(), atLeastOnce()).endIfUnused(eq(REF), any());
  }

  @Test
  public void onlyWorkOfItsPrecodeKeepsAWarmProcess() throws TException {
    markAsWarm(7);
    when(local.backgroundWork(process, false)).thenReturn(Optional.of("jobs"));
    when(local.properties("s")).thenReturn(Map.of("zeppelin.SparkInterpreter.precode", "stream"));
    assertKept();

    when(local.properties("s")).thenReturn(Map.of());
    passTheLimit();
    verify(cluster.warm(), atLeastOnce()).endIfUnused(eq(REF), any());
  }

  @Test
  public void theUsersOfAProcessAreKnownAfterARestartOfAllServers() {
    when(metadata.commit(any()))
        .thenAnswer(
            call -> {
              Command command = call.<List<Command>>getArgument(0).get(0);
              when(view.value(Schema.PROCESS_USERS, "group"))
                  .thenReturn(
                      command.isSetPut()
                          ? Optional.of(command.getPut().getValue().getProcessUsers())
                          : Optional.empty());
              return new CompletableFuture<>();
            });
    ProcessRuns runs = cluster.runs().ofProcesses();
    when(runs.notesIn(REF)).thenReturn(List.of("first", "second"));
    when(runs.usersIn(REF)).thenAnswer(call -> new HashSet<>(Set.of("ann", "bob")));
    idle.check();

    when(runs.notesIn(REF)).thenReturn(List.of());
    when(runs.usersIn(REF)).thenAnswer(call -> new HashSet<>());
    idle.check();
    assertEquals(
        new ProcessUsage(false, Set.of("first", "second"), Set.of("ann", "bob")),
        idle.askUsage(REF, false));
    ProcessRef next = new ProcessRef("group", 8);
    when(runs.notesIn(next)).thenReturn(List.of());
    assertEquals(Set.of(), idle.askUsage(next, false).getNoteIds());
    verify(metadata).commit(any());

    when(own.serving()).thenReturn(List.of());
    when(view.versions(Schema.PROCESS_USERS)).thenReturn(new TreeMap<>(Map.of("group", 9L)));
    when(metadata.status().leading()).thenReturn(true);
    idle.check();
    assertEquals(Optional.empty(), view.value(Schema.PROCESS_USERS, "group"));
  }
}
