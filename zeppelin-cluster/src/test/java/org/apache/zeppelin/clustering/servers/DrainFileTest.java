// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Checks when one or several of five voters may stop. */
public class DrainFileTest {

  private static final List<String> ALL = List.of("a", "b", "c", "d", "e");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Metadata metadata = mock(Metadata.class);
  private final Servers servers = mock(Servers.class);
  private final Map<String, Drain> drains = new HashMap<>();
  private final Set<String> incomplete = new HashSet<>();
  private final List<String> leaders = new ArrayList<>();
  private List<String> unreachable = List.of();
  private Optional<String> leader = Optional.of("a");
  private boolean member = true;
  private int runs;
  private List<FailingOperation> failing = List.of();
  private String self;

  @Before
  public void fiveVoters() {
    Membership members = Membership.of(ALL, List.of());
    when(metadata.status())
        .thenAnswer(call -> new MetadataStatus(leader, 1, true, members, unreachable, List.of()));
    when(metadata.rows(any())).thenReturn(CompletableFuture.completedFuture(List.of()));
    when(servers.id()).thenAnswer(call -> self);
    when(servers.list())
        .thenAnswer(call -> ALL.stream().map(this::view).collect(Collectors.toList()));
    doAnswer(call -> drains.put(call.getArgument(0), call.getArgument(1)))
        .when(servers)
        .drain(any(), any());
  }

  private ServerView view(String id) {
    ServerEntry entry = Drain.put(new ServerEntry().setId(id), Optional.ofNullable(drains.get(id)));
    Load load = new Load().setNotes(new NoteCopies().setComplete(!incomplete.contains(id)));
    load.setFailing(failing);
    return ServerView.present(
        entry, Optional.of(new ServerLoad().setLoad(load).setRunCount(runs)), false);
  }

  /** Lets the server handle its file once. */
  private boolean mayStop(String server, String content) throws IOException {
    self = server;
    Path file = Files.writeString(folder.getRoot().toPath().resolve("drain"), content);
    new DrainFile(file, metadata, servers, () -> member, leaders::add).run();
    return !Files.exists(file);
  }

  @Test
  public void aServerStopsWhenItIsDrainedAndNothingRuns() throws IOException {
    assertFalse(mayStop("a", "restart\n"));
    assertFalse(mayStop("b", "# restart"));
    assertEquals(Map.of("a", Drain.RESTART, "b", Drain.STAY), drains);
    runs = 1;
    assertFalse(mayStop("a", "restart\n"));
    runs = 0;
    assertTrue(mayStop("a", "restart\n"));
  }

  @Test
  public void theReasonNamesANoteThatCannotBeSaved() throws IOException {
    runs = 1;
    failing = List.of(new FailingOperation("save", "2A", 9, 20_000, "The disk is full"));
    assertFalse(mayStop("a", "stay"));
    Path file = folder.getRoot().toPath().resolve("drain");
    String reason =
        new DrainFile(file, metadata, servers, () -> true, leaders::add).prepare().orElseThrow();
    assertTrue(reason, reason.contains("; waiting for note 2A (it cannot be saved"));
  }

  @Test
  public void aLeaderThatHasToWaitLetsAServerLeadThatStays() throws IOException {
    ALL.subList(0, 3).forEach(server -> drains.put(server, Drain.STAY));
    assertFalse(mayStop("a", "stay"));
    assertEquals(List.of("d"), leaders);
  }

  @Test
  public void aVoterWithoutAllNotesDoesNotCount() throws IOException {
    drains.put("a", Drain.STAY);
    incomplete.addAll(List.of("b", "c"));
    assertFalse(mayStop("a", "stay"));
    incomplete.remove("c");
    assertTrue(mayStop("a", "stay"));
  }

  @Test
  public void nothingDelaysAServerWithoutAClusterToProtect() throws IOException {
    member = false;
    assertTrue(mayStop("a", "stay"));
    member = true;
    unreachable = List.of("b", "c", "d");
    assertTrue(mayStop("a", "stay"));
    unreachable = List.of();
    ALL.forEach(server -> drains.put(server, Drain.STAY));
    assertTrue(mayStop("a", "stay"));
  }

  /** Open connections still answer polls after the names of the servers have gone. */
  @Test
  public void nothingDelaysAServerWhoseMajorityElectsNoLeader() throws IOException {
    doThrow(new MetadataUnavailableException("no leader answered", List.of(), null))
        .when(servers)
        .list();
    assertFalse("a slow leader", mayStop("a", "stay"));
    leader = Optional.empty();
    assertTrue(mayStop("a", "stay"));
  }

  /** They can even elect a leader, which then cannot confirm a read. */
  @Test
  public void aLeaderThatAnswersNoReadDelaysAServerOnlyOnce() throws IOException {
    doThrow(new MetadataUnavailableException("no leader answered", List.of(), null))
        .when(servers)
        .list();
    Path file = Files.writeString(folder.getRoot().toPath().resolve("stop"), "stay");
    DrainFile drain = new DrainFile(file, metadata, servers, () -> true, leaders::add);
    drain.run();
    assertTrue(Files.exists(file));
    drain.run();
    assertFalse(Files.exists(file));
  }

  @Test
  public void aServerThatLeavesStopsAfterItsRemovalAndLetsAnotherOneLead() throws IOException {
    assertFalse(mayStop("a", "leave\n"));
    assertEquals(Map.of("a", Drain.RESTART), drains);
    assertFalse(mayStop("a", "leave\n"));
    assertEquals(List.of("b"), leaders);
    member = false;
    assertTrue(mayStop("a", "leave\n"));
  }

  @Test
  public void inAnyOrderAMajorityKeepsRunning() throws IOException {
    for (int seed = 0; seed < 40; seed++) {
      Random random = new Random(seed);
      drains.clear();
      List<String> asked = ALL.subList(0, 1 + seed % 4);
      List<String> turns = new ArrayList<>(asked);
      turns.addAll(asked);
      Collections.shuffle(turns, random);
      Set<String> stopped = new HashSet<>();
      for (String server : turns) {
        if (mayStop(server, "stay")) {
          stopped.add(server);
        }
      }
      assertTrue("seed " + seed + ": " + stopped, stopped.size() <= 2);
      assertTrue("seed " + seed, asked.size() > 2 || stopped.containsAll(asked));
    }
  }
}
