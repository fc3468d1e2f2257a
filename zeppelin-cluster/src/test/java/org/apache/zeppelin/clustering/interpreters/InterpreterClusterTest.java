// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.apache.zeppelin.clustering.interpreters.TestNodes.await;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase.OnRaft;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.FakeService;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/**
 * Tests the start, the use and the stop of interpreter processes. Several tests guard against
 * defects of Zeppelin's own cluster mode: two servers start the same process, the first paragraph
 * waits for minutes or leaves an orphan, a stop on another server has no effect, the error of a
 * start is lost, and an interpreter is created twice.
 */
@Category(Slow.class)
public class InterpreterClusterTest extends ProcessServers {

  @Test
  @OnRaft
  public void serversThatLaunchAtOnceGetOneProcess() throws Exception {
    Set<String> found = ConcurrentHashMap.newKeySet();
    threads.runAll(30, 30, i -> found.add(find(i % 3).toString()));
    assertEquals(found.toString(), 1, found.size());
    assertEquals(1, world.all().size());
  }

  @Test
  public void launchErrorsOfAllServersReachTheCaller() {
    for (TestNode node : nodes) {
      world.failOn(node.id, "exec: no such file on " + node.id);
    }
    LaunchException failure = assertThrows(LaunchException.class, () -> find(1));
    for (TestNode node : nodes) {
      assertTrue(
          failure.getMessage(), failure.getMessage().contains("exec: no such file on " + node.id));
      assertEquals(1, node.cluster.metrics().starts().failures());
    }
    assertEquals(List.of(), nodes.get(0).metadata.list("process/").join());
  }

  @Test
  public void theNextServerIsTriedWhenOneFails() throws Exception {
    world.failOn(nodes.get(0).id, "no room");
    RunningProcess process = find(0);
    assertTrue(process.toString(), !process.manager().equals(nodes.get(0).id));
    assertEquals(1, world.alive().size());
  }

  @Test
  public void aStoppingServerStartsNoProcess() throws Exception {
    nodes.get(0).cluster.stopAll();
    RunningProcess process = find(0);
    assertTrue(process.toString(), !process.manager().equals(nodes.get(0).id));
    assertEquals(1, world.all().size());
  }

  @Test
  public void otherServersAttachToAProcessAndStopIt() throws Exception {
    RunningProcess process = find(0);
    assertEquals(process.toString(), find(1).toString());
    assertEquals(nodes.get(0).id, process.manager());
    nodes.get(2).cluster.use().stop(GROUP);
    assertEquals(List.of(), world.alive());
    String forgotten = GROUP + "@" + process.epoch();
    await(
        "all servers have removed the process",
        () -> nodes.stream().allMatch(n -> n.local.forgotten.contains(forgotten)));
    RunningProcess next = find(1);
    assertTrue(next.epoch() > process.epoch());
  }

  @Test
  public void interpreterIsCreatedOnceForAllServers() throws Exception {
    RunningProcess process = find(0);
    for (int node = 0; node < 3; node++) {
      create(node, process, "shared_session", "a.B");
    }
    assertEquals(List.of("shared_session/a.B"), world.alive().get(0).created);
  }

  @Test
  public void closingTheLastSessionStopsTheProcess() throws Exception {
    RunningProcess process = find(0);
    for (String session : List.of("s1", "s2")) {
      create(1, process, session, "a.B");
    }
    nodes.get(2).cluster.use().closeSession(GROUP, "s1");
    assertEquals(List.of("s1/a.B"), world.alive().get(0).closed);
    String forgotten = GROUP + "@" + process.epoch() + "/s1";
    await(
        "all servers have removed the session",
        () -> nodes.stream().allMatch(n -> n.local.forgottenSessions.contains(forgotten)));
    nodes.get(1).cluster.use().closeSession(GROUP, "s2");
    assertEquals(List.of(), world.alive());
  }

  @Test
  public void deadProcessIsRemovedAndStartedAgain() throws Exception {
    RunningProcess process = find(0);
    world.alive().get(0).die();
    await("the entry is deleted", () -> nodes.get(1).metadata.list("process/").join().isEmpty());
    await("the connections are closed", () -> world.all().get(0).disconnections.get() > 0);
    RunningProcess next = find(1);
    assertTrue(next.epoch() > process.epoch());
    assertEquals(1, world.alive().size());
  }

  @Test
  public void callWithAnOldEpochIsRejected() throws Exception {
    RunningProcess process = find(0);
    ProcessRef old = new ProcessRef(GROUP, process.epoch() - 1);
    int port = nodes.get(0).rpc.port();
    RpcCall<Boolean> check = FakeService.checkOf(old);
    assertThrows(
        StaleException.class, () -> nodes.get(1).clients.call("localhost", port, 3_000, check));
  }

  @Test
  @OnRaft
  public void withoutAMajorityTheErrorNamesTheMissingServers() {
    nodes.get(1).crash();
    nodes.get(2).crash();
    MetadataUnavailableException refused =
        assertThrows(MetadataUnavailableException.class, () -> find(0));
    assertTrue(refused.getMessage(), refused.getMessage().contains(nodes.get(1).id));
    assertTrue(refused.getMessage(), refused.getMessage().contains(nodes.get(2).id));
    assertEquals(List.of(), world.all());
  }

  @Test
  public void endOfAProcessWithoutPidIsDetected() throws Exception {
    world.runElsewhere();
    find(0);
    world.alive().get(0).die();
    await("the entry is deleted", () -> nodes.get(2).metadata.local().list("process/").isEmpty());
    find(1);
    assertEquals(1, world.alive().size());
  }

  @Test
  @OnRaft
  public void requestDuringAStopGetsTheNextProcess() throws Exception {
    RunningProcess first = find(0);
    String forgotten = GROUP + "@" + first.epoch();
    CountDownLatch ended = new CountDownLatch(1);
    world.whileStopping(() -> Await.open(ended));
    List<TestNode> others =
        nodes.stream().filter(n -> !n.id.equals(first.manager())).collect(Collectors.toList());
    try {
      Future<?> stop = threads.start(() -> others.get(0).cluster.use().stop(GROUP));
      await(
          "the other servers have removed the running process",
          () -> others.stream().allMatch(n -> n.local.forgotten.contains(forgotten)));
      assertEquals(1, world.alive().size());
      Future<RunningProcess> next = threads.submit(() -> find(nodes.indexOf(others.get(1))));
      world.whileStopping(() -> {});
      ended.countDown();
      assertTrue(next.get(30, TimeUnit.SECONDS).epoch() > first.epoch());
      stop.get(30, TimeUnit.SECONDS);
    } finally {
      ended.countDown();
    }
  }

  @Test
  public void aSlowCloseKeepsItsGroupAndDelaysNoOtherOne() throws Exception {
    create(0, find(0), "session", "a.B");
    GroupRequest other = Sample.request("sample-z", "z", "note");
    nodes.get(0).cluster.find(other, reason -> {});
    FakeWorld.FakeProcess slow = world.all().get(0);
    CountDownLatch closed = new CountDownLatch(1);
    slow.whileClosing = () -> Await.open(closed);
    try {
      Future<?> restart = threads.start(() -> nodes.get(1).cluster.use().stopSetting("sample"));
      await("the other process has ended", () -> world.alive().equals(List.of(slow)));
      await(
          "the stop is announced", () -> nodes.get(2).cluster.processes().running(GROUP).isEmpty());
      Future<List<String>> closedBeforeNext =
          threads.submit(
              () -> {
                find(2);
                return List.copyOf(slow.closed);
              });
      nodes.get(2).cluster.find(other, reason -> {});
      closed.countDown();
      assertEquals(List.of("session/a.B"), closedBeforeNext.get(30, TimeUnit.SECONDS));
      restart.get(30, TimeUnit.SECONDS);
    } finally {
      closed.countDown();
    }
  }

  @Test
  public void aProcessFromBeforeTheInstallationIsUsedUnlessItsGroupHasOne() throws Exception {
    GroupRequest request = Sample.request(GROUP, "", "");
    List<ProcessEntry> plain = new ArrayList<>();
    for (TestNode node : nodes.subList(0, 2)) {
      LocalProcess process = node.local.start(request, 0);
      plain.add(
          new ProcessEntry()
              .setInterpreterGroupId(GROUP)
              .setSettingId("sample")
              .setSettingName("sample")
              .setHost(process.host())
              .setPort(process.port())
              .setPid(process.pid()));
    }
    ProcessImport imports = nodes.get(0).cluster.imports();
    assertTrue(imports.add(plain.get(0)));
    assertTrue("a repetition", imports.add(plain.get(0)));
    assertFalse(
        "the address has a group",
        imports.add(plain.get(0).deepCopy().setInterpreterGroupId("sample-z")));
    assertFalse("the group has a process", nodes.get(1).cluster.imports().add(plain.get(1)));
    assertEquals(plain.get(0).getPort(), find(2).port());
    assertEquals("none is started or ended", 2, world.alive().size());
  }
}
