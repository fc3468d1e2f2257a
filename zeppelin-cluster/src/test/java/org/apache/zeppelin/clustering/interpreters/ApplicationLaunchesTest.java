// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.apache.zeppelin.clustering.metadata.records.Application.State.ENDED;
import static org.apache.zeppelin.clustering.metadata.records.Application.State.QUEUED;
import static org.apache.zeppelin.clustering.metadata.records.Application.State.RUNNING;
import static org.apache.zeppelin.clustering.metadata.records.Application.State.STARTING;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.records.Application.State;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;
import org.apache.zeppelin.clustering.outside.Proof;
import org.apache.zeppelin.clustering.servers.Drain;
import org.junit.Before;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests the start of processes that wait in the queue of a resource manager. */
@Category(Slow.class)
public class ApplicationLaunchesTest extends ProcessServers {

  private static final ClusterIdentity IDENTITY = ClusterIdentity.NEW.completed(42);

  private final FakeYarn yarn = new FakeYarn();

  /** A paragraph that needs the process. */
  private final class Waiter implements WaitListener {
    final List<String> reasons = new CopyOnWriteArrayList<>();
    volatile boolean cancelled;
    Future<RunningProcess> process;

    @Override
    public void waiting(String reason) {
      reasons.add(reason);
    }

    @Override
    public boolean isCancelled() {
      return cancelled;
    }

    Waiter awaitReason(int id) throws Exception {
      String reason = "Application " + id + " waits in queue etl: http://rm\nfull";
      TestNodes.await(reason, () -> reasons.contains(reason));
      return this;
    }

    String error() {
      return assertThrows(ExecutionException.class, process::get).getCause().getMessage();
    }
  }

  @Before
  public void onYarn() throws Exception {
    world.runOn(yarn);
    put(Keys.IDENTITY, EntryValue.lock(new LockEntry(IDENTITY.toString(), "")));
  }

  private long put(String key, EntryValue value) {
    return nodes.get(1).commit(List.of(Command.put(new PutCommand(key, value)))).getIndex();
  }

  private Waiter start(int node) {
    return start(node, 0);
  }

  private Waiter start(int node, long settingVersion) {
    GroupRequest request =
        new GroupRequest(
            GROUP, "sample", "sample", "ann", "note", Map.of(), Set.of(), settingVersion);
    Waiter waiter = new Waiter();
    waiter.process = threads.submit(() -> nodes.get(node).cluster.find(request, waiter));
    return waiter;
  }

  private void awaitStates(State... states) throws Exception {
    TestNodes.await(List.of(states).toString(), () -> yarn.states().equals(List.of(states)));
  }

  private void awaitNoClaim() throws Exception {
    TestNodes.await("no claim", () -> nodes.get(0).applied(Keys.process(GROUP)).isEmpty());
  }

  @Test
  public void waitersOfAllServersSeeOneMarkedApplication() throws Exception {
    Waiter first = start(0).awaitReason(0);
    Waiter second = start(1).awaitReason(0);
    yarn.set(0, RUNNING, "");
    long epoch = first.process.get().epoch();
    assertEquals(epoch, second.process.get().epoch());
    LaunchMark mark = mark(IDENTITY, GROUP, epoch);
    assertEquals(Set.of(mark.clusterTag(), mark.tag()), yarn.tags(0));
    assertEquals(List.of(RUNNING), yarn.states());
  }

  @Test
  public void onlyTheCancelOfTheLastWaiterEndsTheApplication() throws Exception {
    Waiter first = start(0).awaitReason(0);
    Waiter second = start(0).awaitReason(0);
    first.cancelled = true;
    assertTrue(first.error().contains("was cancelled"));
    yarn.set(0, QUEUED, "still full");
    TestNodes.await("the wait goes on", () -> second.reasons.toString().contains("still full"));
    assertFalse(second.process.isDone());

    second.cancelled = true;
    awaitStates(ENDED);
    awaitNoClaim();

    Waiter next = start(0).awaitReason(1);
    yarn.set(1, RUNNING, "");
    next.process.get();
    assertEquals(List.of(ENDED, RUNNING), yarn.states());
  }

  @Test
  public void aRestartEndsTheWaitButNotThatOfTheNextRun() throws Exception {
    Waiter before = start(0).awaitReason(0);
    nodes.get(2).cluster.use().stopSetting("sample");
    Waiter after = start(0);
    assertTrue(before.error().contains("was restarted"));
    awaitStates(ENDED, QUEUED);
    yarn.set(1, RUNNING, "");
    after.process.get();
  }

  @Test
  public void aRunAfterAChangedSettingGetsANewApplication() throws Exception {
    Waiter before = start(0).awaitReason(0);
    long version =
        put(Keys.setting("sample"), EntryValue.setting(new SettingEntry().setJson("{}")));
    Waiter after = start(0, version);
    assertTrue(before.error().contains("was changed"));
    awaitStates(ENDED, QUEUED);
    yarn.set(1, RUNNING, "");
    assertTrue(after.process.get().epoch() > version);
  }

  @Test
  public void anApplicationThatFailsAtAnotherServerIsNotSubmittedAgain() throws Exception {
    drain(0, Drain.STAY);
    Waiter waiter = start(0).awaitReason(0);
    yarn.set(0, ENDED, "Unrecognized VM option");
    assertTrue(waiter.error(), waiter.error().contains("Unrecognized VM option"));
    assertEquals(List.of(ENDED), yarn.states());
    awaitNoClaim();
  }

  @Test
  public void aTimeoutEndsTheOnlyApplication() throws Exception {
    Waiter waiter = start(0).awaitReason(0);
    yarn.timeOut();
    assertTrue(waiter.error(), waiter.error().contains("full\nThe start was given up: no process"));
    assertEquals(List.of(ENDED), yarn.states());
  }

  @Test
  public void aServerThatCannotSubmitIsReplaced() throws Exception {
    world.failOn(nodes.get(0).id, "no SPARK_HOME");
    Waiter waiter = start(0).awaitReason(0);
    yarn.set(0, RUNNING, "");
    assertNotEquals(nodes.get(0).id, waiter.process.get().manager());
  }

  @Test
  public void theProcessOfAnEarlierClaimCannotRegister() throws Exception {
    start(0).awaitReason(0);
    InterpreterCluster launching = nodes.get(0).cluster;
    assertTrue(launching.registrationRefusal(GROUP).orElseThrow().contains("has no container"));
    yarn.set(0, STARTING, "");
    LaunchMark earlier = mark(IDENTITY, GROUP, 1);
    submitWithARecord(earlier);
    awaitStates(STARTING, ENDED);
    assertEquals(Optional.empty(), launching.registrationRefusal(GROUP));
  }

  @Test
  public void anUnreachableResourceManagerEndsNoStart() throws Exception {
    Waiter waiter = start(0).awaitReason(0);
    yarn.setReachable(false);
    assertEquals(Optional.empty(), nodes.get(0).cluster.registrationRefusal(GROUP));
    yarn.set(0, RUNNING, "");
    waiter.process.get();
    assertEquals(List.of(RUNNING), yarn.states());
  }

  @Test
  public void onlyOrphansOfThisClusterAreEnded() throws Exception {
    Waiter waiter = start(0).awaitReason(0);
    yarn.set(0, RUNNING, "");
    long epoch = waiter.process.get().epoch();
    submitWithARecord(mark(IDENTITY, GROUP, epoch - 1));
    submitWithARecord(mark(IDENTITY, "other", epoch));
    yarn.submit(new LaunchMark(ClusterIdentity.NEW.completed(43), "", GROUP, epoch - 1).tags());
    yarn.submit(List.of());

    checkTwice();
    assertEquals(List.of(RUNNING, ENDED, ENDED, QUEUED, QUEUED), yarn.states());
    assertEquals(3, nodes.get(0).metadata.latest().list(Keys.APPLICATION_PREFIX).size());
    checkForHours();
    assertEquals(1, nodes.get(0).metadata.latest().list(Keys.APPLICATION_PREFIX).size());

    nodes.get(1).cluster.use().stop(GROUP);
    awaitNoClaim();
    checkTwice();
    assertEquals(List.of(ENDED, ENDED, ENDED, QUEUED, QUEUED), yarn.states());
    yarn.setReachable(false);
    checkForHours();
    assertEquals(1, nodes.get(0).metadata.latest().list(Keys.APPLICATION_PREFIX).size());
    yarn.setReachable(true);
    checkForHours();
    assertEquals(List.of(), nodes.get(0).metadata.latest().list(Keys.APPLICATION_PREFIX));
  }

  @Test
  public void aProcessThatHangsIsKilledByItsResourceManager() throws Exception {
    Waiter waiter = start(0).awaitReason(0);
    yarn.set(0, RUNNING, "");
    waiter.process.get();
    nodes.get(0).crash();
    String key = Keys.process(GROUP);
    TestNodes.await(
        "a takeover",
        () ->
            !nodes
                .get(1)
                .applied(key)
                .orElseThrow()
                .getProcess()
                .getManager()
                .equals(nodes.get(0).id));
    world.hang(true);

    Future<?> stop =
        threads.submit(
            () -> {
              nodes.get(1).cluster.use().stop(GROUP);
              return null;
            });

    awaitStates(ENDED);
    world.hang(false);
    stop.get();
    TestNodes.await("no entry", () -> nodes.get(1).applied(key).isEmpty());
  }

  private void checkTwice() {
    checkTwice(System::nanoTime);
  }

  private void checkTwice(LongSupplier nanoTicker) {
    for (TestNode node : nodes) {
      node.metadata.latest();
      Supplier<Optional<Proof>> proofs = () -> Proof.fromNow(node.metadata, node.servers::session);
      Applications applications = new Applications(node.metadata, node.local, proofs, nanoTicker);
      applications.endOrphans(List.of());
      applications.endOrphans(List.of());
    }
  }

  private void checkForHours() {
    AtomicLong now = new AtomicLong();
    checkTwice(() -> now.addAndGet(TimeUnit.HOURS.toNanos(1)));
  }

  /** An application that this cluster has launched under a claim that is gone. */
  private void submitWithARecord(LaunchMark mark) {
    nodes.get(1).commit(List.of(ApplicationRecords.record(mark, Optional.empty())));
    yarn.submit(mark.tags());
  }
}
