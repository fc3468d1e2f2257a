// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.RunParam;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ClusterLoads;
import org.junit.Before;
import org.junit.Test;

/** Tests when a drain with restart stops a process. The load reports never contain a run. */
public class ProcessMovesTest {

  private static final String GROUP = "sample-shared_process";

  private final Metadata metadata = mock(Metadata.class);
  private final Servers servers = mock(Servers.class);
  private final ProcessManager manager = mock(ProcessManager.class);
  private final ManagedProcesses managed = new ManagedProcesses("me");
  private final ManagedProcess process = process();
  private final List<Consumer<Optional<Drain>>> drainListeners = new ArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private Set<ProcessRef> usedByRuns = Set.of();
  private RunRegistry runs;
  private ProcessControl moves;

  private static ManagedProcess process() {
    LocalProcess local = mock(LocalProcess.class);
    when(local.alive()).thenReturn(true);
    ProcessEntry entry = new ProcessEntry().setInterpreterGroupId(GROUP);
    return new ManagedProcess(local, new Entry(GROUP, EntryValue.process(entry), 5, 5, 0), 10_000);
  }

  @Before
  public void manageAProcess() {
    when(metadata.local()).thenReturn(mock(MetadataView.class));
    when(servers.loads()).thenReturn(new ClusterLoads().setServers(List.of()));
    doAnswer(call -> drainListeners.add(call.getArgument(0))).when(servers).addDrainListener(any());
    doAnswer(call -> process.beginStop(call.<Long>getArgument(1)))
        .when(manager)
        .stopIdle(any(), anyLong(), any());
    managed.add(process);
    Peers peers = mock(Peers.class);
    runs = new RunRegistry(metadata, "me", peers, managed, mock(ProcessUse.class), 0);
    moves =
        new ProcessControl(
            metadata, servers, peers, null, null, managed, manager, runs, null, nanos::get);
  }

  private boolean stopsAfter(long seconds) {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    moves.giveAway(Drain.RESTART, false, usedByRuns);
    return process.stopping();
  }

  private void run() throws Exception {
    runs.startedHere(new RunParam(new ProcessRef(GROUP, 5), "note", "paragraph", "other"));
  }

  @Test
  public void anIdleProcessIsStopped() {
    assertFalse(stopsAfter(0));
    assertTrue(stopsAfter(3));
    assertThrows(UnavailableException.class, this::run);
  }

  @Test
  public void aProcessInWhichARunHasJustBegunIsNotStopped() throws Exception {
    assertFalse(stopsAfter(0));
    run();
    assertFalse(stopsAfter(3));
  }

  @Test
  public void anIdleProcessStaysWhileTheRunOfANoteUsesIt() {
    usedByRuns = Set.of(new ProcessRef(GROUP, 5));
    assertFalse(stopsAfter(0));
    assertFalse(stopsAfter(60));
    // Another run has used only an earlier process of the group.
    usedByRuns = Set.of(new ProcessRef(GROUP, 4));
    assertTrue(stopsAfter(3));
  }

  @Test
  public void theIdleTimeOfAnEarlierDrainDoesNotCount() {
    assertFalse(stopsAfter(0));
    drainListeners.forEach(listener -> listener.accept(Optional.empty()));
    assertFalse(stopsAfter(60));
    assertTrue(stopsAfter(3));
  }
}
