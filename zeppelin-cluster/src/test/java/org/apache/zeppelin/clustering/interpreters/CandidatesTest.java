// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.interpreters.placement.Candidate;
import org.apache.zeppelin.clustering.interpreters.placement.Placement;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.rpc.wire.LaunchFailure;
import org.apache.zeppelin.clustering.servers.ClusterView;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.junit.Before;
import org.junit.Test;

/** Tests the process counts that the placement receives for each server. */
public class CandidatesTest {

  private static final String GROUP = "sample-ann-note";

  private final MetadataView metadata = mock(MetadataView.class, CALLS_REAL_METHODS);
  private final Servers servers = mock(Servers.class);
  private final Candidates candidates = new Candidates(servers);

  @Before
  public void twoServers() {
    ClusterView view = mock(ClusterView.class);
    when(view.servers())
        .thenReturn(List.of(ServerView.offline("a", true), ServerView.offline("b", false)));
    when(view.metadata()).thenReturn(metadata);
    when(servers.view()).thenReturn(view);
    when(metadata.processes("a")).thenReturn(3);
    when(metadata.processes("a", "ann")).thenReturn(2);
    when(metadata.processes("b")).thenReturn(1);
    when(metadata.row(Schema.PROCESSES, GROUP)).thenReturn(Optional.empty());
  }

  private void claimed(String manager, String user) {
    ProcessEntry claim = Sample.process(GROUP, user, ProcessState.STARTING, manager);
    when(metadata.row(Schema.PROCESSES, GROUP))
        .thenReturn(Optional.of(SampleRows.process(claim, 1)));
  }

  private List<String> counts() {
    GroupRequest request = Sample.request(GROUP, "ann", "note");
    return candidates.present(request, List.of()).stream()
        .map(CandidatesTest::counts)
        .collect(Collectors.toList());
  }

  private static String counts(Candidate candidate) {
    return candidate.server() + " " + candidate.processes() + " " + candidate.userProcesses();
  }

  @Test
  public void processesAreCountedForEachServerAndUser() {
    assertEquals(List.of("a 3 2", "b 1 0"), counts());
  }

  @Test
  public void claimOfThisStartIsNotCounted() {
    claimed("a", "ann");
    assertEquals(List.of("a 2 1", "b 1 0"), counts());
    claimed("b", "bob");
    assertEquals("claim of another user", List.of("a 3 2", "b 0 0"), counts());
  }

  @Test
  public void theLoadOfAWarmUpDoesNotMakeAStartWait() {
    ServerView busy = mock(ServerView.class);
    when(busy.id()).thenReturn("a");
    when(busy.host()).thenReturn("host");
    when(busy.state()).thenReturn(ServerState.ONLINE);
    when(busy.weight()).thenReturn(1.0);
    when(busy.load()).thenReturn(Optional.of(new Load(1_000, 1_000, 0, 0)));
    ClusterView view = servers.view();
    when(view.servers()).thenReturn(List.of(busy));
    GroupRequest request = Sample.request(GROUP, "ann", "note");
    assertEquals(1, candidates.present(request, List.of()).get(0).cpu(), 0);
    when(metadata.has(Schema.WARM_UPS, "host")).thenReturn(true);
    assertEquals(0.5, candidates.present(request, List.of()).get(0).cpu(), 0);
  }

  /** Each entry is a group of ann on server a, in the order of the epochs; "+" marks a claim. */
  private void entries(String... groups) {
    List<Row<ProcessEntry>> all = new ArrayList<>();
    for (String each : groups) {
      String group = each.replace("+", "");
      ProcessState state = each.endsWith("+") ? ProcessState.STARTING : ProcessState.RUNNING;
      ProcessEntry process = new ProcessEntry(group, "s", "s", "ann", "note", state, "a", "x");
      Row<ProcessEntry> entry = SampleRows.process(process, all.size() + 1);

      when(metadata.row(Schema.PROCESSES, group)).thenReturn(Optional.of(entry));
      all.add(entry);
    }
    when(metadata.rows(Schema.PROCESSES)).thenReturn(all);
    when(metadata.processes("a")).thenReturn(all.size());
    when(metadata.processes("a", "ann")).thenReturn(all.size());
  }

  @Test
  public void ofStartsAtTheSameTimeOnlyTheEarlierOnesCount() {
    when(servers.id()).thenReturn("a");
    entries("first+", GROUP + "+", "third+", "fourth+", "faster");
    assertEquals(List.of("a 2 2", "b 1 0"), counts());
  }

  private void inOneLogEntry(String... groups) {
    entries(groups);
    List<Row<ProcessEntry>> all = metadata.rows(Schema.PROCESSES);
    all.replaceAll(entry -> SampleRows.process(entry.value(), 1));
    all.forEach(
        entry -> when(metadata.row(Schema.PROCESSES, entry.id())).thenReturn(Optional.of(entry)));
  }

  @Test
  public void claimsOfOneLogEntryHaveAnOrderToo() {
    when(servers.id()).thenReturn("a");
    inOneLogEntry("x+", "y+", "z+");
    List<String> counted = new ArrayList<>();
    for (String group : List.of("x", "y", "z")) {
      counted.add(
          counts(candidates.present(Sample.request(group, "ann", "note"), List.of()).get(0)));
    }
    assertEquals(List.of("a 0 0", "a 1 1", "a 2 2"), counted);
  }

  @Test
  public void scheduledRunsOfOneLogEntryDoNotBothWait() {
    inOneLogEntry("sh-isolated-A-1+", "sh-isolated-B-1+");
    assertFalse(awaits("sh-isolated-A-1"));
    assertTrue(awaits("sh-isolated-B-1"));
  }

  private boolean awaits(String group) {
    return candidates.canAwaitOtherRun(
        new GroupRequest(group, "s", "s", "ann", "note", Map.of(), Set.of()));
  }

  @Test
  public void scheduledRunsWaitForEachOtherButNeverInACircle() {
    entries("md-isolated-A-1", "md-isolated-B-1", "sh-isolated-A-1+", "sh-isolated-B-1+", "sh+");
    assertFalse(awaits("sh-isolated-A-1"));
    assertTrue(awaits("sh-isolated-B-1"));
    assertFalse(awaits("sh"));
    entries("md", "sh", "md-isolated-A-1+");
    assertFalse(awaits("md-isolated-A-1"));
  }

  @Test
  public void aProcessCountsForItsMachine() {
    ProcessEntry moved =
        new ProcessEntry("moved", "s", "s", "ann", "note", ProcessState.RUNNING, "a", "session");
    when(metadata.row(Schema.PROCESSES, "moved"))
        .thenReturn(Optional.of(SampleRows.process(moved, 0)));
    ServerLoad load = new ServerLoad().setGuests(List.of("moved"));
    ServerView machine = ServerView.present(new ServerEntry().setId("b"), Optional.of(load), false);
    ClusterView view = servers.view();
    when(view.servers()).thenReturn(List.of(ServerView.offline("a", true), machine));
    assertEquals(List.of("a 2 1", "b 2 1"), counts());
  }

  @Test
  public void processesOnAServerThatWasTriedCountForTheLimitOfTheUser() throws IOException {
    ServerEntry entry = new ServerEntry("b", "b", 1, 2, 1, ServerState.ONLINE, List.of(), "1.0");
    ServerLoad idle = new ServerLoad("b", 1, new Load(1_000, 0, 1L << 40, 0), List.of());
    ClusterView view = servers.view();
    when(view.servers())
        .thenReturn(
            List.of(
                ServerView.offline("a", true),
                ServerView.present(entry, Optional.of(idle), false)));
    when(servers.id()).thenReturn("a");

    assertEquals(Optional.of("b"), nextAfterFailureOn("a", 3));
    assertEquals(Optional.empty(), nextAfterFailureOn("a", 2));
    assertEquals(Optional.empty(), nextAfterFailureOn("b", 3));
  }

  private Optional<String> nextAfterFailureOn(String server, int limit) throws IOException {
    Config settings =
        Config.DEFAULTS
            .with(Settings.PLACEMENT_USER_MAX, limit)
            .with(Settings.PLACEMENT_WAIT_MS, 0);
    ProcessMetrics metrics = new ProcessMetrics(() -> 0);
    return new ServerChoice(
            candidates,
            mock(Homes.class),
            new ChosenServers(new InMemoryMetadata(Format.UNDERSTOOD)),
            new Placement(settings),
            settings,
            () -> 0,
            metrics,
            new WaitingStarts(() -> 0, metrics))
        .next(
            Sample.request(GROUP, "ann", "note"),
            Set.of(server),
            List.of(new LaunchFailure(server, "no Java")),
            reason -> {});
  }
}
