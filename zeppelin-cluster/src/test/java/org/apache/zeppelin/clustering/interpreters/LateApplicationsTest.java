// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.records.Application.State;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.junit.Before;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests a process with a pid whose application waits in a queue, as in Spark's client mode. */
@Category(Slow.class)
public class LateApplicationsTest extends ProcessServers {

  private static final ClusterIdentity IDENTITY = ClusterIdentity.NEW.completed(42);

  private final FakeYarn yarn = new FakeYarn();
  private final List<String> reasons = new CopyOnWriteArrayList<>();
  private RunningProcess process;

  @Before
  public void submitAfterTheRegistration() throws Exception {
    process = find(0);
    world.runOn(yarn);
    LaunchMark mark = mark(IDENTITY, GROUP, process.epoch());
    EntryValue identity = EntryValue.lock(new LockEntry(IDENTITY.toString(), ""));
    nodes
        .get(0)
        .commit(
            List.of(
                Command.put(new PutCommand(Keys.IDENTITY, identity)),
                ApplicationRecords.firstUse(),
                ApplicationRecords.record(mark, Optional.empty())));
    nodes.forEach(node -> node.metadata.latest());
    yarn.submit(mark.tags());
  }

  private LateApplications run(int node, BooleanSupplier cancelled) {
    LateApplications late = nodes.get(node).cluster.late();
    late.begin(process.ref(), WaitListener.of(reasons::add, cancelled));
    return late;
  }

  @Test
  public void onlyTheCancelOfTheLastRunOfAllServersEndsTheProcess() throws Exception {
    AtomicBoolean cancelled = new AtomicBoolean();
    run(2, cancelled::get);
    LateApplications other = run(1, () -> true);
    other.follow();
    assertTrue(reasons.contains("Application 0 waits in queue etl: http://rm\nfull"));
    assertEquals(List.of(State.QUEUED), yarn.states());

    cancelled.set(true);

    TestNodes.await("the end of the process", () -> world.alive().isEmpty());
    TestNodes.await("the kill", () -> yarn.states().equals(List.of(State.ENDED)));
  }

  /** The kill ends the cancelled run, and takes seconds more. Its user can then start the next. */
  @Test
  public void noRunCanGetTheProcessWhileItsApplicationIsKilled() throws Exception {
    List<Boolean> offered = new CopyOnWriteArrayList<>();
    yarn.beforeKill =
        () ->
            offered.add(
                ProcessCommands.entry(nodes.get(1).metadata.latest(), process.ref())
                    .filter(entry -> entry.value().getState() == ProcessState.RUNNING)
                    .isPresent());

    run(1, () -> true).follow();

    TestNodes.await("the kill", () -> yarn.states().equals(List.of(State.ENDED)));
    assertEquals(Set.of(false), Set.copyOf(offered));
  }

  /** Spark closes no interpreter while one opens, so only the kill lets the stop go on. */
  @Test
  public void theManagerKillsTheApplicationWhileTheStopWaits() throws Exception {
    create(0, process, "session", "Spark");
    CountDownLatch killed = new CountDownLatch(1);
    world.alive().get(0).whileClosing = () -> Await.open(killed);
    List<Integer> alive = new CopyOnWriteArrayList<>();
    yarn.beforeKill =
        () -> {
          alive.add(world.alive().size());
          killed.countDown();
        };

    cluster(process.manager())
        .late()
        .begin(process.ref(), WaitListener.of(reasons::add, () -> true));

    TestNodes.await("the kill", () -> !alive.isEmpty());
    assertEquals(1, (int) alive.get(0));
  }

  @Test
  public void aCancelEndsNothingAfterTheWaitOrWithoutAnAnswer() {
    AtomicBoolean cancelled = new AtomicBoolean();
    LateApplications late = run(1, cancelled::get);
    late.follow();
    nodes.get(0).cluster.late().follow();
    yarn.setReachable(false);
    yarn.set(0, State.RUNNING, "");
    late.follow();
    assertEquals("", reasons.get(reasons.size() - 1));

    cancelled.set(true);
    late.follow();
    yarn.setReachable(true);
    late.follow();

    assertEquals(1, world.alive().size());
    assertEquals(List.of(State.RUNNING), yarn.states());
  }

  @Test
  public void theLastServerSparesOnlyTheApplicationOfAProcessThatIsKept() {
    yarn.set(0, State.RUNNING, "");
    LaunchMark orphan = mark(IDENTITY, "other", 1);
    nodes.get(0).commit(List.of(ApplicationRecords.record(orphan, Optional.empty())));
    nodes.get(2).metadata.latest();
    yarn.submit(orphan.tags());
    nodes.get(1).cluster.stopAll();
    nodes.get(0).cluster.keepAll();
    nodes.get(2).cluster.stopAll();

    assertEquals(1, world.alive().size());
    assertEquals(List.of(State.RUNNING, State.ENDED), yarn.states());
  }
}
