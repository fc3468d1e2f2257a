// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.interpreters.FakeWorld.FakeProcess;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.records.Application.State;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.junit.Before;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/**
 * Tests that a server ends nothing which others use, although its metadata say that it may. Server
 * 0 manages one process, which is application 0 on another machine.
 */
@Category(Slow.class)
public class OldKnowledgeTest extends ProcessServers {

  private static final ClusterIdentity IDENTITY = ClusterIdentity.NEW.completed(42);

  private final FakeYarn yarn = new FakeYarn();
  private FakeProcess process;

  @Before
  public void startAnApplication() throws Exception {
    world.runOn(yarn);
    EntryValue identity = EntryValue.lock(new LockEntry(IDENTITY.toString(), ""));
    nodes.get(0).commit(List.of(Commands.put(Keys.IDENTITY, identity)));
    Future<RunningProcess> start = threads.submit(() -> find(0));
    TestNodes.await("an application", () -> !yarn.states().isEmpty());
    yarn.set(0, State.RUNNING, "");
    nodes.get(0).cluster.own().change(start.get().ref(), it -> it.setHost("127.0.0.2"));
    process = world.all().get(0);
  }

  /** A launch with this identity that is not in the log. */
  private void submitUnknown() {
    String cluster = LaunchMark.tagOf(IDENTITY);
    yarn.submit(List.of(cluster, cluster + "-9000-ba7816bf8f01cfea"));
  }

  @Test
  public void serversThatStopTogetherEndOnlyTheApplicationsThatTheyKnow() throws Exception {
    submitUnknown();
    nodes.get(2).cluster.stopAll();
    nodes.get(2).servers.close();
    TestNode last = nodes.get(0);
    Future<?> second =
        threads.submit(
            () -> {
              nodes.get(1).cluster.stopAll();
              // The majority goes with this server.
              last.cutOff();
              return null;
            });
    TestNodes.await("the begin of its stop", () -> stops(nodes.get(1)));

    last.cluster.stopAll();

    second.get();
    assertEquals(List.of(), world.alive());
    assertEquals(List.of(State.ENDED, State.QUEUED), yarn.states());
  }

  private static boolean stops(TestNode node) {
    try {
      node.cluster.own().requireNotStopping();
      return false;
    } catch (IOException stopping) {
      return true;
    }
  }

  /** The others can have started again, also behind a firewall that refuses connections. */
  @Test
  public void aServerWithoutAMajorityEndsNothingElsewhere() throws Exception {
    for (TestNode other : nodes.subList(1, 3)) {
      other.cluster.keepAll();
      other.servers.close();
    }
    TestNode last = nodes.get(0);
    assertEquals(1, last.metadata.latest().sessions().size());
    last.cutOff();

    last.cluster.stopAll();

    assertTrue("the process lives", process.alive());
    assertEquals(List.of(State.RUNNING), yarn.states());
  }

  /** The end of the own orphan shows that the checks have seen the other application. */
  @Test
  public void theWaitingApplicationOfACloneIsNoOrphan() throws Exception {
    submitUnknown();
    nodes.get(1).cluster.use().stop(GROUP);
    TestNodes.await("the end of the orphan", () -> yarn.states().get(0) == State.ENDED);
    TestNodes.crash(nodes);
    assertEquals(List.of(State.ENDED, State.QUEUED), yarn.states());
  }

  @Test
  public void aProcessThatACloneUsesIsNeitherTakenOverNorEnded() throws Exception {
    process.managerSession = Optional.of("of a clone");
    assertIsLeftAlone();
    assertEquals(List.of(), nodes.get(1).metadata.latest().list(Keys.APPLICATION_PREFIX));
  }

  @Test
  public void anotherProcessWithThePortIsNeitherTakenOverNorEnded() throws Exception {
    process.name = "sh-shared_process";
    assertIsLeftAlone();
  }

  private void assertIsLeftAlone() throws Exception {
    nodes.get(0).crash();
    String key = Keys.process(GROUP);
    TestNodes.await(
        "a decision", () -> nodes.get(1).applied(key).isEmpty() || !process.reportsTo.isEmpty());
    assertEquals(List.of(), process.reportsTo);
    assertTrue("the process lives", process.alive());
  }
}
