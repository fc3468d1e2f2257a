// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase.OnRaft;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests what administrators do with processes of other servers. */
@Category(Slow.class)
public class ProcessControlTest extends ProcessServers {

  private static final String REASON = "administrator ann has stopped the interpreter process";

  /** Messages of the refused requests. */
  private final List<String> refusals = new CopyOnWriteArrayList<>();

  private ProcessControl control(int node) {
    return nodes.get(node).cluster.control();
  }

  private String manager() {
    return nodes.get(1).cluster.processes().running(GROUP).orElseThrow().getManager();
  }

  private void refused(int node) {
    refusals.add(
        assertThrows(ServerChangeException.class, () -> control(node).stop(GROUP, "another"))
            .getMessage());
  }

  @Test
  public void aStoppedProcessEndsAndItsRunsGetTheReason() throws Exception {
    RunningProcess process = find(0);
    world.whileStopping(() -> refused(2));
    assertEquals("user", control(1).stop(GROUP, REASON).orElseThrow().getUserName());
    assertEquals(List.of(), world.alive());
    for (TestNode node : nodes) {
      assertEquals(Optional.of(REASON), node.cluster.losses().of(process));
    }
    assertEquals(1, refusals.size());
    assertTrue(refusals.get(0), refusals.get(0).contains("already being stopped"));
    assertTrue(find(2).epoch() > process.epoch());
  }

  @Test
  public void aProcessIsNotStoppedDuringItsStart() throws Exception {
    world.beforeStart(() -> refused(2));
    find(0);
    assertEquals(1, refusals.size());
    assertTrue(refusals.get(0), refusals.get(0).contains("still starting"));
    assertEquals(1, world.alive().size());
  }

  /** The answer must not say that the administrator has stopped it. */
  @Test
  public void aProcessThatHasJustEndedIsReported() throws Exception {
    find(0);
    Row<ProcessEntry> running =
        Blocking.await(nodes.get(0).metadata.row(Schema.PROCESSES, GROUP)).orElseThrow();
    Metadata metadata = mock(Metadata.class);
    when(metadata.row(Schema.PROCESSES, GROUP))
        .thenReturn(CompletableFuture.completedFuture(Optional.of(running)))
        .thenReturn(CompletableFuture.completedFuture(Optional.empty()));
    ProcessUse use = mock(ProcessUse.class);
    ProcessControl control =
        new ProcessControl(metadata, mock(Servers.class), null, use, null, null, null, null);
    ServerChangeException stale =
        assertThrows(ServerChangeException.class, () -> control.stop(GROUP, REASON));
    assertTrue(stale.getMessage(), stale.getMessage().contains("just ended"));
  }

  @Test
  public void aMovedProcessKeepsRunning() throws Exception {
    RunningProcess process = find(0);
    create(2, process, "one", "Sample");
    control(1).move(GROUP, nodes.get(2).id);
    TestNodes.await("another manager", () -> manager().equals(nodes.get(2).id));
    assertEquals(process.epoch(), find(1).epoch());
    assertEquals(1, world.alive().size());
    // The manager itself handles the request of its own administrator.
    control(2).move(GROUP, nodes.get(1).id);
    TestNodes.await("the next manager", () -> manager().equals(nodes.get(1).id));
  }

  /** Returns why a move is refused. On a busy machine, it first waits for a leader. */
  private String refusal(int node, String server) throws Exception {
    AtomicReference<String> message = new AtomicReference<>();
    TestNodes.await(
        "the refusal",
        () -> {
          try {
            control(node).move(GROUP, server);
          } catch (ServerChangeException e) {
            message.set(e.getMessage());
            return true;
          }
          throw new AssertionError("The process was moved to " + server);
        });
    return message.get();
  }

  @Test
  public void aProcessIsNotMovedWhileItsManagerRunsAParagraph() throws Exception {
    RunningProcess process = find(0);
    nodes.get(0).cluster.runs().started(process, "note", "p", "ann");
    String refusal = refusal(1, nodes.get(2).id);
    assertTrue(refusal, refusal.contains("runs 1 of its paragraphs"));
    assertEquals(nodes.get(0).id, manager());
  }

  @Test
  public void aProcessIsNotMovedToAServerThatCannotTakeIt() throws Exception {
    find(0);
    nodes.get(1).local.reachable = false;
    nodes.get(0).servers.drain(nodes.get(2).id, Drain.STAY);
    TestNodes.await("a server is drained", () -> nodes.get(2).servers.drain().isPresent());
    for (String server : List.of(nodes.get(1).id, nodes.get(2).id, "nowhere:6000")) {
      for (int node = 0; node < nodes.size(); node++) {
        refusal(node, server);
      }
    }
    assertEquals(nodes.get(0).id, manager());
    assertEquals(1, world.alive().size());
  }

  @Test
  @OnRaft
  public void aProcessIsNotMovedToAServerThatHasJustCrashed() throws Exception {
    find(0);
    nodes.get(2).crash();
    TestNodes.await(
        "a leader",
        () -> Blocking.await(nodes.get(1).metadata.row(Schema.PROCESSES, GROUP)).isPresent());
    String refusal = refusal(1, nodes.get(2).id);
    assertFalse(refusal, refusal.contains("Internal error"));
    assertEquals(nodes.get(0).id, manager());
  }

  /** The administrator and the drain can select different servers at the same time. */
  @Test
  @OnRaft
  public void aMoveDuringADrainLeavesOneManager() throws Exception {
    RunningProcess process = find(0);
    drain(0, Drain.STAY);
    Thread drain =
        DaemonThreads.start("drain", () -> nodes.get(0).cluster.giveAway(Drain.STAY, true));
    try {
      control(1).move(GROUP, nodes.get(2).id);
    } catch (ServerChangeException e) {
      // The drain was faster.
      assertTrue(e.getMessage(), e.getMessage().contains("was not moved"));
    }
    drain.join();
    giveAllAway(Drain.STAY, false);
    assertEquals(process.epoch(), find(1).epoch());
    create(0, process, "one", "Sample");
    assertEquals(1, world.alive().size());
    assertEquals(List.of("one/Sample"), world.alive().get(0).created);
  }

  @Test
  public void aGroupWithoutAProcessIsReported() throws Exception {
    assertTrue(control(1).stop(GROUP, REASON).isEmpty());
    assertTrue(control(1).move(GROUP, nodes.get(2).id).isEmpty());
  }
}
