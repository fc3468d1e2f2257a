// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.apache.zeppelin.clustering.interpreters.TestNodes.await;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase.OnRaft;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Takeovers;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests what happens to interpreter processes when their manager is lost. */
@Category(Slow.class)
public class ProcessSuccessionTest extends ProcessServers {

  @Test
  @OnRaft
  public void processOfALostManagerIsTakenOverByOneServer() throws Exception {
    RunningProcess process = find(0);
    create(0, process, "session", "a.Class");
    assertEquals(find(1).ref(), process.ref());
    nodes.get(0).crash();
    RunningProcess at1 = find(1);
    RunningProcess at2 = find(2);
    assertEquals(process.ref(), at1.ref());
    assertEquals(at1.manager(), at2.manager());
    assertTrue(at1.toString(), !at1.manager().equals(process.manager()));
    assertEquals(1, world.all().size());
    assertEquals(List.of(at1.manager()), world.alive().get(0).reportsTo);
    ProcessMetrics metrics = cluster(at1.manager()).metrics();
    await("the takeover is counted", () -> metrics.takeovers() == 1);
    create(2, at2, "session", "a.Class");
    create(1, at1, "session", "another.Class");
    assertEquals(List.of("session/a.Class", "session/another.Class"), world.all().get(0).created);
    String moved = process.interpreterGroupId() + "@" + process.epoch() + " " + at1.manager();
    for (int node = 1; node <= 2; node++) {
      List<String> heard = nodes.get(node).local.moved;
      await("the server has received the new manager", () -> heard.contains(moved));
      assertEquals(List.of(), nodes.get(node).local.forgotten);
    }
  }

  @Test
  public void allServersCanFindOutWhenATakeoverHasEnded() throws Exception {
    List<Takeovers> views = new ArrayList<>();
    for (TestNode node : nodes.subList(1, 3)) {
      Takeovers view = new Takeovers(group -> node.cluster.use().askManager(group, 60_000));
      node.metadata.watch(view);
      views.add(view);
    }
    find(0);
    find(1);
    find(2);
    assertTrue(views.stream().noneMatch(view -> view.isUnderWay(GROUP) || view.isDue(GROUP)));
    CountDownLatch reconnected = new CountDownLatch(1);
    world.whileAdopting(() -> Await.open(reconnected));

    try {
      nodes.get(0).crash();
      assertTrue(views.stream().allMatch(view -> view.isDue(GROUP)));
      await("the takeover", () -> views.stream().allMatch(view -> view.isUnderWay(GROUP)));
    } finally {
      reconnected.countDown();
    }

    await(
        "the end of the takeover",
        () -> views.stream().noneMatch(view -> view.isUnderWay(GROUP) || view.isDue(GROUP)));
    assertEquals(1, world.alive().get(0).reportsTo.size());
  }

  @Test
  public void nobodyWaitsForTheTakeoverOfAnAdministratorsProcess() throws Exception {
    TestNode other = nodes.get(1);
    find(0);
    ProcessEntry entry = other.metadata.latest().value(Schema.PROCESSES, GROUP).orElseThrow();
    other.commit(List.of(Schema.PROCESSES.put(GROUP, entry.deepCopy().setExisting(true))));
    other.metadata.latest();

    nodes.get(0).crash();

    assertFalse(new Takeovers(group -> other.cluster.use().askManager(group, 60_000)).isDue(GROUP));
  }

  @Test
  public void callsSucceedAfterTheManagerIsLost() throws Exception {
    RunningProcess process = find(0);
    create(1, process, "session", "a.Class");
    nodes.get(0).crash();
    // This call is for the former manager, whose crash has not been detected yet.
    create(1, process, "session", "another.Class");
    nodes.get(2).cluster.runs().started(process, "note", "paragraph", "ann");
    assertEquals(List.of("session/a.Class", "session/another.Class"), world.all().get(0).created);
    RunRegistry runs = cluster(find(1).manager()).runs();
    assertEquals(
        nodes.get(2).id, runs.otherServerOf("note", "paragraph").orElse(find(1).manager()));
  }

  @Test
  @OnRaft
  public void callsSucceedAfterTheLostManagerHasRestarted() throws Exception {
    RunningProcess process = find(0);
    create(1, process, "session", "a.Class");
    nodes.get(0).crash();
    assertNotEquals(process.manager(), find(1).manager());
    nodes.set(0, nodes.get(0).nextLife());
    nodes.get(0).start();
    await("the restarted server has a session", () -> nodes.get(0).servers.session().isPresent());
    create(2, process, "session", "another.Class");
    nodes.get(2).cluster.runs().started(process, "note", "paragraph", "ann");
    assertEquals(List.of("session/a.Class", "session/another.Class"), world.all().get(0).created);
    world.all().get(0).die();
    String key = "process/" + process.interpreterGroupId();
    await("the entry is deleted", () -> nodes.get(2).metadata.local().get(key).isEmpty());
    assertThrows(
        IOException.class,
        () -> nodes.get(2).cluster.runs().started(process, "note", "paragraph", "ann"));
  }

  @Test
  public void processOfALostManagerIsTakenOverWithoutARequest() throws Exception {
    find(0);
    nodes.get(0).crash();
    await("the process has a new manager", () -> !world.alive().get(0).reportsTo.isEmpty());
    assertEquals(1, world.alive().get(0).reportsTo.size());
  }

  @Test
  public void aProcessThatDiedWithItsManagerIsReplaced() throws Exception {
    RunningProcess process = find(0);
    nodes.get(0).crash();
    world.all().get(0).die();
    RunningProcess next = find(1);
    assertTrue(next.epoch() > process.epoch());
    assertEquals(1, world.alive().size());
  }

  @Test
  public void hungProcessIsReplacedAfterItHasEnded() throws Exception {
    RunningProcess process = find(0);
    world.hang(true);
    nodes.get(0).crash();
    awaitSilence();
    assertEquals(process.ref(), find(1).ref());
    String key = "process/" + process.interpreterGroupId();
    await(
        "the hung process is being stopped",
        () -> {
          nodes.get(1).cluster.use().awaitSilent(process.ref());
          return nodes.get(1).applied(key).orElseThrow().getProcess().getState()
              == ProcessState.STOPPING;
        });
    assertEquals("no second process is started", 1, world.all().size());
    world.hang(false);
    await("the entry is deleted", () -> nodes.get(1).metadata.local().get(key).isEmpty());
    assertEquals(List.of(), world.alive());
    assertTrue(find(1).epoch() > process.epoch());
    assertTrue(cluster(find(1).manager()).losses().last(process.interpreterGroupId()).isPresent());
  }

  private void awaitSilence() throws Exception {
    await(
        "the process is silent",
        () -> nodes.get(1).cluster.processes().running(GROUP).orElseThrow().isSilent());
  }

  private RunningProcess silenced(String... sessions) throws Exception {
    RunningProcess process = find(0);
    for (String session : sessions) {
      create(0, process, session, "a.Class");
    }
    nodes.forEach(node -> node.local.reachable = false);
    nodes.get(0).crash();
    awaitSilence();
    return process;
  }

  @Test
  public void aSilentProcessSurvivesARestartByOneOfItsUsersAndTheDrainOfItsManager()
      throws Exception {
    RunningProcess process = silenced("ann", "bob");
    String refusal =
        assertThrows(IOException.class, () -> nodes.get(1).cluster.use().closeSession(GROUP, "ann"))
            .getMessage();
    assertTrue(refusal, refusal.contains("other users or notes have variables"));
    InterpreterCluster manager = cluster(find(1).manager());
    await("the manager is drained", () -> manager.giveAway(Drain.RESTART, false) == 0);

    nodes.forEach(node -> node.local.reachable = true);
    nodes.get(2).cluster.runs().started(process, "note", "paragraph", "ann");
    assertEquals(process.ref(), find(2).ref());
  }

  /** As a pod, which returns with another address. */
  @Test
  @OnRaft
  public void aServerThatReturnsWithoutItsProcessEndsTheWait() throws Exception {
    silenced("ann");
    world.all().get(0).die();
    nodes.set(0, nodes.get(0).nextLife());
    nodes.get(0).local.reachable = false;
    nodes.get(0).start();

    await(
        "the loss is recorded",
        () ->
            nodes
                .get(1)
                .cluster
                .losses()
                .last(GROUP)
                .equals(Optional.of("the process has ended with its machine localhost")));
  }

  @Test
  public void aRestartRightAfterTheLossOfTheManagerStopsTheProcess() throws Exception {
    find(0);
    nodes.get(0).crash();
    nodes.get(1).cluster.use().stop(GROUP);
    assertEquals(List.of(), world.alive());
  }

  @Test
  public void closingTheLastSessionStopsATakenOverProcess() throws Exception {
    RunningProcess process = find(0);
    create(0, process, "one", "a.Class");
    create(0, process, "two", "a.Class");
    nodes.get(0).crash();
    RunningProcess next = find(1);
    nodes.get(1).cluster.use().closeSession(next.interpreterGroupId(), "one");
    assertEquals(List.of("one/a.Class"), world.all().get(0).closed);
    assertEquals(1, world.alive().size());
    nodes.get(2).cluster.use().closeSession(next.interpreterGroupId(), "two");
    assertEquals(0, world.alive().size());
  }
}
