// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.WarmEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ProcessDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.junit.Before;
import org.junit.Test;

/** Drives the watch with its decisions on a simulated machine of 8,000 MB. */
public class MachineWatchTest {
  private static final long MB = 1 << 20;

  private final Metadata metadata = mock(Metadata.class);
  private final MetadataView view = mock(MetadataView.class);
  private final Servers servers = mock(Servers.class, RETURNS_DEEP_STUBS);
  private final LocalInterpreters local = mock(LocalInterpreters.class);
  private final LocalMachine machine = mock(LocalMachine.class);
  private final WarmProcesses warm = mock(WarmProcesses.class);
  private final Map<String, Row<ProcessEntry>> entries = new HashMap<>();
  private final Map<LaunchedProcess, Long> megabytes = new HashMap<>();
  private final List<String> events = new ArrayList<>();
  private long foreign;
  private long millis;
  private long cpuMillis;
  private MachineWatch watch;

  @Before
  public void create() {
    when(servers.id()).thenReturn("host:1");
    when(servers.session()).thenReturn(Optional.of("session"));
    when(metadata.local()).thenReturn(view);
    when(metadata.rows(Schema.PROCESSES)).thenThrow(new MetadataException("no majority", null));
    when(view.row(eq(Schema.PROCESSES), any()))
        .thenAnswer(call -> Optional.ofNullable(entries.get(call.<String>getArgument(1))));
    when(local.launched()).thenAnswer(call -> List.copyOf(megabytes.keySet()));
    when(machine.capacity()).thenReturn(8_000 * MB);
    when(machine.available())
        .thenAnswer(
            call ->
                Optional.of((8_000 - megabytes.values().stream().reduce(foreign, Long::sum)) * MB));
    when(machine.measure(any())).thenAnswer(call -> uses());
    doAnswer(call -> megabytes.remove(call.<LaunchedProcess>getArgument(0)))
        .when(machine)
        .kill(any());
    watch =
        new MachineWatch(
            metadata,
            servers,
            local,
            warm,
            group -> false,
            (process, why) -> events.add(process.interpreterGroupId() + ": " + why),
            0,
            Runnable::run,
            () -> millis * 1_000_000);
    watch.measureWith(machine, Config.DEFAULTS, (process, text) -> events.add(text));
  }

  private Map<Long, ProcessMeter.Use> uses() {
    Map<Long, ProcessMeter.Use> uses = new HashMap<>();
    megabytes.forEach(
        (it, size) -> uses.put(it.pid(), new ProcessMeter.Use(cpuMillis * 1_000_000, size * MB)));
    return uses;
  }

  private LaunchedProcess launch(String group, long size) {
    LaunchedProcess process = new LaunchedProcess(entries.size() + 1L, group);
    ProcessEntry entry =
        new ProcessEntry(
                group, group, group, "ann", "note", ProcessState.RUNNING, "other:1", "session")
            .setHost("host")
            .setPid(process.pid());
    entries.put(group, SampleRows.process(entry, 1));
    megabytes.put(process, size);
    return process;
  }

  private LaunchedProcess launchWarm() {
    Row<WarmEntry> mark =
        SampleRows.row(Schema.WARM_PROCESSES, "warm", new WarmEntry(0, "session"), 1, 1);
    when(view.row(Schema.WARM_PROCESSES, "warm")).thenReturn(Optional.of(mark));
    return launch("warm", 100);
  }

  private void seconds(int count, Runnable each) {
    for (int i = 0; i < count; i++) {
      each.run();
      millis += 1_000;
      watch.tick();
    }
  }

  private void grow(LaunchedProcess process, long by) {
    megabytes.computeIfPresent(process, (it, size) -> size + by);
  }

  @Test
  public void warmProcessesGoFirstAndThenTheOneThatGrowsEvenWithoutACommit() {
    LaunchedProcess large = launch("large", 6_000);
    LaunchedProcess greedy = launch("greedy", 0);
    launchWarm();
    seconds(20, () -> grow(greedy, 100));
    assertEquals(
        List.of(
            "warm: host had too little memory left",
            "greedy: it used 1.8 GB of memory, and host had none left"),
        events);
    assertEquals(Set.of(large), megabytes.keySet());
  }

  @Test
  public void onlyWarmProcessesGoWhenSomethingElseFillsTheMachine() {
    LaunchedProcess innocent = launch("innocent", 6_000);
    launchWarm();
    when(warm.endIfUnused(any(), any())).thenReturn(true);
    seconds(
        20,
        () -> {
          foreign += 80;
          grow(innocent, 20);
        });
    assertEquals(Set.of(innocent), megabytes.keySet());
  }

  @Test
  public void aProcessThatHasStoppedGrowingStays() {
    LaunchedProcess large = launch("large", 6_730);
    seconds(10, () -> grow(large, 100));
    seconds(10, () -> foreign += 20);
    assertEquals(List.of(), events);
  }

  @Test
  public void ofSeveralSlowLeaksTheFastestIsEnded() {
    LaunchedProcess first = launch("first", 3_000);
    LaunchedProcess second = launch("second", 3_000);
    LaunchedProcess third = launch("third", 1_000);
    seconds(
        140,
        () -> {
          grow(first, 2);
          grow(second, 2);
          grow(third, 3);
        });
    assertEquals(Set.of(first, second), megabytes.keySet());
  }

  @Test
  public void plentifulMemoryNeedsAMeasurementEveryFiveSeconds() {
    LaunchedProcess process = launch("small", 100);
    seconds(20, () -> grow(process, 100));
    verify(machine, times(4)).measure(any());
    verify(machine).preferAsVictim(process);
  }

  @Test
  public void aLimitWarnsFirstAndToleratesOneHighMeasurement() {
    when(machine.properties("limited"))
        .thenReturn(Map.of(Settings.PROCESS_MEMORY_MAX_MB.key(), "500M"));
    when(machine.properties("invalid"))
        .thenReturn(Map.of(Settings.PROCESS_MEMORY_MAX_MB.key(), "lots"));
    LaunchedProcess limited = launch("limited", 0);
    launch("invalid", 2_000);
    for (long size : new long[] {900, 450, 900, 450, 600, 700}) {
      seconds(1, () -> megabytes.replace(limited, size));
    }
    assertEquals(events.toString(), 2, events.size());
    assertTrue(events.get(0), events.get(0).startsWith("Interpreter limited uses 900 MB"));
    assertEquals(
        "limited: it used 700 MB of memory, and its limit is 500 MB ("
            + Settings.PROCESS_MEMORY_MAX_MB.key()
            + ")",
        events.get(1));
  }

  @Test
  public void aWarningLastsWhileItsLimitApplies() {
    when(machine.properties("a")).thenReturn(Map.of(Settings.PROCESS_MEMORY_MAX_MB.key(), "500"));
    launch("a", 450);
    seconds(3, () -> {});
    assertEquals(Set.of("a"), watch.nearLimit());

    when(machine.properties("a")).thenReturn(Map.of());
    seconds(12, () -> {});
    assertEquals(Set.of(), watch.nearLimit());
  }

  @Test
  public void steadyWorkIsBusyAndAGarbageCollectionIsNot() {
    ProcessRef ref = new ProcessRef("spark", 1);
    launch("spark", 100);
    seconds(29, () -> cpuMillis += 30);
    seconds(4, () -> cpuMillis += 8_000);
    seconds(30, () -> assertFalse(watch.isBusy(ref)));
    seconds(20, () -> cpuMillis += 200);
    assertTrue(watch.isBusy(ref));
    assertFalse(watch.isBusy(new ProcessRef("spark", 2)));
    ServerDetails details = new ServerDetails().setProcesses(Map.of("spark", new ProcessDetails()));
    watch.addTo(details);
    assertEquals(
        new ProcessDetails().setCpuUsed(200).setMemoryUsed(100 * MB),
        details.getProcesses().get("spark"));
  }

  @Test
  public void anOrphanWithASuccessorEndsAsSoonAsTheMetadataIsReadable() {
    LaunchedProcess orphan = launch("group", 100);
    entries.get("group").value().setPid(99);
    seconds(2, () -> {});
    verify(local, never()).end(any());
    doAnswer(call -> CompletableFuture.completedFuture(List.copyOf(entries.values())))
        .when(metadata)
        .rows(Schema.PROCESSES);
    seconds(1, () -> {});
    verify(local).end(orphan);
  }
}
