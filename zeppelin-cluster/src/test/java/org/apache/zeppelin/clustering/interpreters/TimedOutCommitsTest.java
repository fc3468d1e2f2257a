// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.OpenSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Before;
import org.junit.Test;

/**
 * Tests commits that time out at the server {@code me} and are applied later. The replicated state
 * is the real one.
 */
public class TimedOutCommitsTest {

  private static final String GROUP = "sample-shared_process";
  private static final String KEY = ProcessCommands.key(GROUP);
  private static final GroupRequest REQUEST =
      new GroupRequest(GROUP, "sample", "sample", "user", "note", Map.of(), Set.of());

  private final Metadata metadata = mock(Metadata.class);
  private final Servers servers = mock(Servers.class);
  private final LocalInterpreters local = mock(LocalInterpreters.class);
  private final LocalProcess process = mock(LocalProcess.class);
  private final ManagedProcesses managed = new ManagedProcesses("me");
  private final EntryChanges changes = new EntryChanges(metadata, managed);
  private final TerminationBroadcaster terminations = mock(TerminationBroadcaster.class);
  private final ProcessManager manager =
      new ProcessManager(
          metadata,
          servers,
          managed,
          changes,
          (key, commands) -> commit(commands),
          terminations,
          Runnable::run,
          10_000);
  private final ProcessMetrics metrics = new ProcessMetrics(System::nanoTime);
  private final ProcessLauncher launcher =
      new ProcessLauncher(metadata, servers, local, managed, changes, manager, metrics.starts());
  private final ProcessSuccession succession =
      new ProcessSuccession(
          metadata, servers, local, managed, manager, changes, Runnable::run, metrics);
  private final ProcessStarts starts =
      new ProcessStarts(
          metadata,
          servers,
          mock(Peers.class),
          launcher,
          new PendingConf(metadata, servers),
          mock(ServerChoice.class),
          new InterpreterSettings(20_000, 3_000, 2_000, 50, 10_000),
          "test",
          local,
          (key, commands) -> commit(commands));
  private final List<List<Command>> timedOut = new ArrayList<>();
  private MetadataState state = MetadataState.empty();
  private boolean silent;

  @Before
  public void cluster() throws Exception {
    when(servers.id()).thenReturn("me");
    when(servers.requireSession()).thenReturn("mine");
    when(servers.session()).thenReturn(Optional.of("mine"));
    when(metadata.local()).thenAnswer(call -> state);
    when(metadata.get(any()))
        .thenAnswer(call -> CompletableFuture.completedFuture(state.get(call.getArgument(0))));
    when(metadata.commit(any())).thenAnswer(call -> commit(call.getArgument(0)));
    when(process.host()).thenReturn("host");
    when(process.alive()).thenReturn(true);
    when(process.exited()).thenReturn(new CompletableFuture<>());
    when(local.groups()).thenReturn(mock(LocalGroups.class));
    when(local.adopt(any(), anyBoolean())).thenReturn(process);
    when(local.start(any(), anyLong())).thenReturn(process);
    open("mine", "me");
    open("theirs", "other");
  }

  private void open(String session, String owner) {
    apply(List.of(Command.openSession(new OpenSessionCommand(session, owner, 5_000))));
  }

  private CompletableFuture<Result> commit(List<Command> commands) {
    if (silent) {
      timedOut.add(commands);
      return CompletableFuture.failedFuture(
          new MetadataUnavailableException("no answer", List.of(), null));
    }
    return CompletableFuture.completedFuture(apply(commands));
  }

  private Result apply(List<Command> commands) {
    long index = state.index() + 1;
    Request request = new Request(new RequestId("client", index, 1), commands);
    ApplyResult applied = state.apply(new LogRecord(request, 0), 1, index);
    state = applied.state();
    return applied.results().get(0);
  }

  /** Ends the time in which commits time out, and applies those that have. */
  private void applyTimedOut() {
    silent = false;
    timedOut.forEach(this::apply);
  }

  private Entry processOfALostManager(ProcessState processState) {
    ProcessEntry entry =
        new ProcessEntry(
            GROUP, "sample", "sample", "user", "note", processState, "lost", "ended session");
    entry.setHost("host").setPort(4000);
    apply(List.of(Command.put(new PutCommand(KEY, EntryValue.process(entry)))));
    return state.get(KEY).orElseThrow();
  }

  private void takeoverTimesOut(Entry entry) {
    silent = true;
    assertThrows(MetadataUnavailableException.class, () -> succession.adopt(entry));
  }

  /** Otherwise, an idle process would have no manager until its next use. */
  @Test
  public void theLeaderTakesOverAProcessThatWasMissedWhenTheSessionEnded() throws Exception {
    processOfALostManager(ProcessState.RUNNING);
    when(metadata.status()).thenReturn(status(false));
    succession.takeOverLost();
    assertEquals("the leader does this", "lost", managerNow());
    when(metadata.status()).thenReturn(status(true));
    when(servers.session()).thenReturn(Optional.empty());
    succession.takeOverLost();
    assertEquals("only with a session", "lost", managerNow());
    when(servers.session()).thenReturn(Optional.of("mine"));
    succession.takeOverLost();
    assertEquals("me", managerNow());
    assertTrue(managed.get(GROUP).isPresent());
  }

  /** Its manager may only have paused. Retiring the process would close its interpreters. */
  @Test
  public void anExistingProcessIsLeftToItsManager() throws Exception {
    when(metadata.status()).thenReturn(status(true));
    Entry entry = processOfALostManager(ProcessState.RUNNING);
    ProcessEntry existing = entry.getValue().getProcess().deepCopy().setExisting(true);
    apply(List.of(Command.put(new PutCommand(KEY, EntryValue.process(existing)))));
    succession.takeOverLost();
    assertEquals("lost", managerNow());
    assertEquals(
        ProcessState.RUNNING, state.get(KEY).orElseThrow().getValue().getProcess().getState());
  }

  @Test
  public void aServerWithoutASessionEndsAReplacedProcessAtOnce() {
    ManagedProcess replaced = manager.manage(process, processOfALostManager(ProcessState.RUNNING));
    apply(List.of(EntryCommands.remove(KEY)));
    processOfALostManager(ProcessState.RUNNING);
    when(servers.requireSession()).thenThrow(new MetadataException("no session"));
    manager.stop(replaced);
    verify(process).stop();
    verify(terminations, never()).ofRuns(any());
  }

  private static MetadataStatus status(boolean leading) {
    return new MetadataStatus(
        Optional.empty(), 1, leading, mock(Membership.class), List.of(), List.of());
  }

  private String managerNow() {
    return state.get(KEY).orElseThrow().getValue().getProcess().getManager();
  }

  @Test
  public void takeoverIsCompletedIfItsCommitWasApplied() throws Exception {
    Entry entry = processOfALostManager(ProcessState.RUNNING);
    ProcessRef ref = new ProcessRef(GROUP, entry.getEpoch());
    takeoverTimesOut(entry);
    applyTimedOut();
    // Otherwise another server deletes the entry.
    assertThrows(UnavailableException.class, () -> managed.require(ref));
    succession.resolve();
    assertEquals(process, managed.require(ref).process());
    succession.resolve();
    verify(local).adopt(any(), anyBoolean());
    assertEquals(List.of(), managed.unresolved());
  }

  @Test
  public void takeoverIsRepeatedIfItsCommitWasNotApplied() {
    takeoverTimesOut(processOfALostManager(ProcessState.RUNNING));
    silent = false;
    succession.resolve();
    assertTrue(managed.get(GROUP).isPresent());
    Optional<Entry> taken = state.get(KEY);
    applyTimedOut();
    assertEquals(taken, state.get(KEY));
  }

  @Test
  public void takeoverIsNotRepeatedIfAnotherServerWasFaster() throws Exception {
    Entry entry = processOfALostManager(ProcessState.RUNNING);
    takeoverTimesOut(entry);
    apply(ProcessCommands.managedBy(entry, "other", "theirs"));
    applyTimedOut();
    succession.resolve();
    verify(local, never()).adopt(any(), anyBoolean());
    assertEquals(List.of(), managed.unresolved());
  }

  @Test
  public void takeoverInProgressIsNotRepeated() throws Exception {
    takeoverTimesOut(processOfALostManager(ProcessState.RUNNING));
    applyTimedOut();
    managed.taking(GROUP);
    succession.resolve();
    verify(local, never()).adopt(any(), anyBoolean());
    managed.taken(GROUP);
    succession.resolve();
    verify(local).adopt(any(), anyBoolean());
  }

  @Test
  public void processIsEndedIfTheCommitOfItsRetirementWasApplied() throws Exception {
    Entry entry = processOfALostManager(ProcessState.STOPPING);
    silent = true;
    assertThrows(MetadataUnavailableException.class, () -> succession.retire(entry));
    applyTimedOut();
    succession.resolve();
    verify(local).retire(any());
    assertEquals(Optional.empty(), state.get(KEY));
  }

  @Test
  public void entryOfAStoppedProcessIsDeletedIfTheCommitOfItsAddressWasApplied() throws Exception {
    long epoch = apply(ProcessCommands.claim(REQUEST, "other", "theirs")).getIndex();
    silent = true;
    assertThrows(MetadataUnavailableException.class, () -> launcher.start(REQUEST, epoch));
    verify(process).stop();
    applyTimedOut();
    assertTrue(state.get(KEY).orElseThrow().getValue().getProcess().isSetHost());
    succession.resolve();
    assertEquals(Optional.empty(), state.get(KEY));
    verify(local, never()).adopt(any(), anyBoolean());
  }

  @Test
  public void claimIsDeletedIfItsCommitTimedOutAndWasApplied() {
    silent = true;
    assertThrows(
        MetadataUnavailableException.class, () -> starts.claim(REQUEST, "mine", reason -> {}));
    applyTimedOut();
    assertTrue(state.get(KEY).isPresent());
    starts.deleteUnusedClaims();
    assertEquals(Optional.empty(), state.get(KEY));
  }

  @Test
  public void claimInUseIsNotDeleted() {
    // Checks after the claim is applied, and before the start has the result.
    doAnswer(
            call -> {
              apply(call.getArgument(0));
              doAnswer(next -> commit(next.getArgument(0))).when(metadata).commit(any());
              starts.deleteUnusedClaims();
              return CompletableFuture.failedFuture(
                  new MetadataUnavailableException("no answer", List.of(), null));
            })
        .when(metadata)
        .commit(any());
    assertThrows(
        MetadataUnavailableException.class, () -> starts.claim(REQUEST, "mine", reason -> {}));
    assertTrue(state.get(KEY).isPresent());

    starts.deleteUnusedClaims();
    assertEquals(Optional.empty(), state.get(KEY));
  }

  @Test
  public void claimOfAnotherServerIsNotDeleted() {
    apply(ProcessCommands.claim(REQUEST, "other", "theirs"));
    starts.deleteUnusedClaims();
    assertTrue(state.get(KEY).isPresent());
  }
}
