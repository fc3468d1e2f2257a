// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.log4j.Logger;
import org.apache.log4j.SimpleLayout;
import org.apache.log4j.WriterAppender;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase.OnRaft;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests what happens to interpreter processes when their server is drained. */
@Category(Slow.class)
public class DrainedProcessesTest extends ProcessServers {

  @Test
  public void processIsHandedOverWithItsInterpreters() throws Exception {
    RunningProcess process = find(0);
    assertEquals(nodes.get(0).id, process.manager());
    create(2, process, "one", "Sample");
    drain(0, Drain.STAY);
    giveAllAway(Drain.STAY, false);
    RunningProcess now = find(2);
    assertEquals(process.epoch(), now.epoch());
    assertNotEquals(nodes.get(0).id, now.manager());
    assertEquals(1, world.all().size());
    assertTrue(world.all().get(0).alive());
    assertEquals(List.of(now.manager()), world.all().get(0).reportsTo);

    // Calls for the former manager reach the new one.
    create(2, process, "one", "Sample");
    create(0, process, "two", "Sample");
    assertEquals(2, world.all().get(0).created.size());
    nodes.get(2).cluster.use().closeSession(GROUP, "one");
    assertEquals(0, world.all().get(0).disconnections.get());
    nodes.get(2).cluster.use().stop(GROUP);
    assertFalse(world.all().get(0).alive());
    TestNodes.await(
        "the former manager closes its connections",
        () -> world.all().get(0).disconnections.get() > 0);
  }

  @Test
  @OnRaft
  public void callsSucceedWhileTheProcessIsHandedOver() throws Exception {
    RunningProcess process = find(0);
    AtomicBoolean using = new AtomicBoolean(true);
    List<Future<Integer>> work = new ArrayList<>();
    try {
      for (int node = 0; node < 3; node++) {
        int from = node;
        work.add(threads.submit(() -> use(from, process, using)));
      }
      drain(0, Drain.STAY);
      giveAllAway(Drain.STAY, true);
      int created = world.all().get(0).created.size();
      TestNodes.await(
          "the process is still used", () -> world.all().get(0).created.size() > created + 20);
      using.set(false);
      int sum = 0;
      for (Future<Integer> each : work) {
        sum += each.get();
      }
      assertEquals(sum, world.all().get(0).created.size());
      assertEquals(1, world.all().size());
    } finally {
      using.set(false);
    }
  }

  private int use(int node, RunningProcess process, AtomicBoolean using) throws Exception {
    int created = 0;
    while (using.get()) {
      create(node, process, node + "-" + created, "Sample");
      nodes.get(node).cluster.runs().started(process, "note", "p" + created, "ann");
      nodes.get(node).cluster.runs().ended();
      created++;
    }
    return created;
  }

  @Test
  public void processIsHandedOverAfterTheRunsOfItsManager() throws Exception {
    RunningProcess process = find(0);
    nodes.get(0).cluster.runs().started(process, "note", "p", "ann");
    drain(0, Drain.STAY);
    assertEquals(1, nodes.get(0).cluster.giveAway(Drain.STAY, false));
    assertEquals(nodes.get(0).id, find(1).manager());
    nodes.get(0).cluster.runs().ended();
    giveAllAway(Drain.STAY, false);
  }

  @Test
  public void processToRestartEndsAfterItsRunsAndStartsOnAnotherServer() throws Exception {
    RunningProcess process = find(0);
    nodes.get(2).cluster.runs().started(process, "note", "p", "ann");
    TestNodes.await(
        "the leader has the run in its load report",
        () -> nodes.get(0).servers.list().stream().mapToInt(s -> s.runs()).sum() == 1);
    drain(0, Drain.RESTART);
    for (int i = 0; i < 20; i++) {
      assertEquals(1, nodes.get(0).cluster.giveAway(Drain.RESTART, false));
    }
    nodes.get(2).cluster.runs().ended();
    giveAllAway(Drain.RESTART, false);
    assertFalse(world.all().get(0).alive());
    RunningProcess next = find(0);
    assertNotEquals(process.epoch(), next.epoch());
    assertNotEquals(nodes.get(0).id, next.manager());
  }

  @Test
  public void aRestartWaitsForStreamingQueriesAndNamesThem() throws Exception {
    find(0);
    nodes.get(0).local.work = Optional.of("streaming queries: sales");
    drain(0, Drain.RESTART);

    TestNodes.await(
        "the leader has the name of the query",
        () -> {
          assertEquals(1, nodes.get(0).cluster.giveAway(Drain.RESTART, false));
          return nodes.get(1).servers.loads().toString().contains("streaming queries: sales");
        });
    assertEquals(1, world.alive().size());

    nodes.get(0).local.work = Optional.empty();
    giveAllAway(Drain.RESTART, false);
    assertEquals(List.of(), world.alive());
  }

  /** Server 0 manages it, as after the stop of the server that has launched it. */
  private RunningProcess processOfAnotherMachine() throws Exception {
    RunningProcess process = find(0);
    nodes.get(0).cluster.own().change(process.ref(), it -> it.setLauncher("127.0.0.2:1"));
    return process;
  }

  private void assertHasAnotherManager(RunningProcess process) throws Exception {
    assertTrue("the process lives", world.all().get(0).alive());
    TestNodes.await("another manager", () -> !find(1).manager().equals(nodes.get(0).id));
    assertEquals(process.epoch(), find(1).epoch());
  }

  @Test
  public void aShutdownSparesAProcessOfAnotherMachine() throws Exception {
    RunningProcess process = processOfAnotherMachine();
    drain(0, Drain.RESTART);
    giveAllAway(Drain.RESTART, false);
    assertHasAnotherManager(process);
  }

  @Test
  public void aStopWithoutADrainSparesAProcessOfAnotherMachine() throws Exception {
    RunningProcess process = processOfAnotherMachine();
    nodes.get(0).cluster.stopAll();
    nodes.get(0).crash();
    assertHasAnotherManager(process);
  }

  /** A driver on YARN has no pid on any server's machine. */
  private RunningProcess processWithoutAPid(String host) throws Exception {
    world.runElsewhere();
    RunningProcess process = find(0);
    nodes.get(0).cluster.own().change(process.ref(), it -> it.setHost(host));
    return process;
  }

  private RunningProcess application(String host) throws Exception {
    RunningProcess process = processWithoutAPid(host);
    Metadata metadata = nodes.get(0).metadata;
    ClusterIdentity identity =
        ApplicationRecords.identity(metadata.latest()).orElse(ClusterIdentity.NEW.completed(42));
    EntryValue value = EntryValue.lock(new LockEntry(identity.toString(), ""));
    LaunchMark mark = mark(identity, process.interpreterGroupId(), process.epoch());
    Blocking.await(
        metadata.commit(
            List.of(
                Command.put(new PutCommand(Keys.IDENTITY, value)),
                ApplicationRecords.record(mark, Optional.empty()))));
    metadata.latest();
    return process;
  }

  @Test
  public void aShutdownSparesAProcessOnAMachineWithoutAServer() throws Exception {
    RunningProcess process = application("127.0.0.2");
    drain(0, Drain.RESTART);
    giveAllAway(Drain.RESTART, false);
    assertHasAnotherManager(process);
  }

  @Test
  public void aStopWithoutADrainSparesAProcessOnAMachineWithoutAServer() throws Exception {
    RunningProcess process = application("127.0.0.2");
    nodes.get(0).cluster.stopAll();
    nodes.get(0).crash();
    assertHasAnotherManager(process);
  }

  @Test
  public void serversThatStopTogetherEndAProcessOnAnotherMachine() throws Exception {
    application("127.0.0.2");
    DaemonThreads.forEach("stop", nodes, node -> node.cluster.stopAll());
    assertEquals(List.of(), world.alive());
  }

  /** All still have their sessions, so no server takes the process. */
  @Test
  public void theLastServerEndsWhatTheOthersHaveLeft() throws Exception {
    application("127.0.0.2");
    nodes.get(0).cluster.stopAll();
    nodes.get(1).cluster.keepAll();
    assertEquals(1, world.alive().size());
    nodes.get(2).metadata.latest();
    nodes.get(2).cluster.stopAll();
    assertEquals(List.of(), world.alive());
  }

  @Test
  public void aServerThatReachesNoOtherIsNotTheLast() throws Exception {
    application("127.0.0.2");
    TestNodes.crash(nodes.subList(1, 3));
    nodes.get(0).cluster.stopAll();
    assertEquals(1, world.alive().size());
  }

  @Test
  public void aStopEndsAProcessThatNoServerCouldFindLater() throws Exception {
    processWithoutAPid("127.0.0.2");
    nodes.get(0).cluster.stopAll();
    assertEquals(List.of(), world.alive());
  }

  @Test
  public void aStopWithoutAMajorityNamesAContainerThatItLeaves() throws Exception {
    RunningProcess process = processWithoutAPid("127.0.0.2");
    TestNode last = nodes.get(0);
    TestNodes.crash(nodes.subList(1, 3));
    last.cutOff();
    TestNodes.await("the end of the lease", () -> last.servers.session().isEmpty());
    StringWriter log = new StringWriter();
    WriterAppender appender = new WriterAppender(new SimpleLayout(), log);

    Logger.getLogger(ServerStop.class).addAppender(appender);
    try {
      last.cluster.stopAll();
    } finally {
      Logger.getLogger(ServerStop.class).removeAppender(appender);
    }

    assertEquals(1, world.alive().size());
    assertTrue(log.toString(), log.toString().contains("127.0.0.2:" + process.port()));
  }

  @Test
  public void aStopEndsAnApplicationOnItsOwnMachine() throws Exception {
    application("localhost");
    nodes.get(0).cluster.stopAll();
    assertEquals(List.of(), world.alive());
  }

  @Test
  public void serverThatCannotReachTheProcessDoesNotTakeItOver() throws Exception {
    find(0);
    nodes.get(1).local.reachable = false;
    drain(0, Drain.STAY);
    giveAllAway(Drain.STAY, false);
    assertEquals(nodes.get(2).id, find(1).manager());
  }

  @Test
  public void aDrainReportsWhyNoServerTakesAProcess() throws Exception {
    RunningProcess process = find(0);
    nodes.get(1).local.reachable = false;
    nodes.get(2).local.reachable = false;
    drain(0, Drain.STAY);
    assertEquals(1, nodes.get(0).cluster.giveAway(Drain.STAY, true));
    String reason = "cannot connect to the process at " + process.host() + ":" + process.port();
    TestNodes.await(
        "the leader has the reason",
        () -> nodes.get(1).servers.loads().toString().contains(reason));
  }

  /** A server that hangs may execute the request when its caller has long given up. */
  @Test
  public void processThatHasChangedSinceTheOfferIsNotTaken() throws Exception {
    RunningProcess process = find(0);
    long offered = entry().version();
    create(0, process, "one", "Sample");
    assertThrows(
        StaleException.class, () -> nodes.get(1).cluster.rpc().takeProcess(process.ref(), offered));
    assertEquals(nodes.get(0).id, entry().value().getManager());
    nodes.get(1).cluster.rpc().takeProcess(process.ref(), entry().version());
    assertEquals(nodes.get(1).id, entry().value().getManager());
  }

  private Row<ProcessEntry> entry() {
    return Blocking.await(nodes.get(1).metadata.row(Schema.PROCESSES, GROUP)).orElseThrow();
  }
}
