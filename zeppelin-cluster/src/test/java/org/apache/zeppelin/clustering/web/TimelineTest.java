// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.StateChange;
import org.apache.zeppelin.clustering.metadata.state.StateDiff;
import org.apache.zeppelin.clustering.metadata.wire.MembersEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.junit.Test;

public class TimelineTest {

  private static final String HOST1 = "host1:6000";
  private static final String HOST2 = "host2:6000";

  private final Timeline timeline = new Timeline(() -> List.of(HOST1, HOST2));
  private final TestLog log = new TestLog(timeline);

  private List<String> texts(long after) {
    return timeline.after(after).stream().map(event -> event.text).collect(Collectors.toList());
  }

  private String last() {
    return timeline.newest(1).get(0).text;
  }

  @Test
  public void aServerJoinsStopsAnsweringAndWorksAgain() {
    log.join(HOST2, 1);
    log.note("n1", HOST2, HOST2 + "#1");
    log.note("n2", HOST2, HOST2 + "#1");
    log.expire(HOST2 + "#1", "no heartbeat for 5000 ms");
    assertEquals(OptionalLong.of(4000), timeline.silentSince(HOST2));
    log.join(HOST2, 1);
    assertEquals(OptionalLong.empty(), timeline.silentSince(HOST2));
    assertEquals(
        List.of(
            "host2 joined the cluster.",
            "host2 was marked as offline. No heartbeat for 5000 ms. Other servers take over its 2 open"
                + " notes.",
            "host2 works again. It was away for at least 1 s."),
        texts(0));
    EventJson event = timeline.after(1).get(0);
    assertEquals(4, event.id);
    assertEquals("1970-01-01T00:00:04Z", event.time);
    assertEquals("server", event.kind);
    assertEquals(HOST2, event.subject);
    assertEquals(1, timeline.after(4).size());
  }

  @Test
  public void aStopAndARestartAreNoFailures() {
    log.join(HOST2, 1);
    log.expire(HOST2 + "#1", "the server was stopped");
    assertEquals("host2 was stopped.", last());
    log.join(HOST2, 2);
    log.join(HOST2, 3);
    assertEquals("host2 was started again.", last());
  }

  @Test
  public void onlyAnOrderlyStopAfterADrainIsPlanned() {
    log.join(HOST1, 1);
    log.expire(HOST1 + "#1", "the server was stopped");
    log.join(HOST2, 1);
    log.apply(TestLog.server(HOST2, 1, ServerState.DRAINING));
    log.expire(HOST2 + "#1", "no heartbeat for 5000 ms");
    assertEquals(List.of(), timeline.stoppedAfterDrain(0));
    log.join(HOST2, 2);
    log.apply(TestLog.server(HOST2, 2, ServerState.DRAINING));
    log.expire(HOST2 + "#2", "the server was stopped");
    assertEquals(List.of(HOST2), timeline.stoppedAfterDrain(0));
    assertEquals("too long ago", List.of(), timeline.stoppedAfterDrain(8000));
    log.join(HOST2, 3);
    log.expire(HOST2 + "#3", "no heartbeat for 5000 ms");
    assertEquals(List.of(), timeline.stoppedAfterDrain(0));
  }

  @Test
  public void aDrainBeginsAndIsCancelled() {
    log.join(HOST2, 1);
    log.apply(TestLog.server(HOST2, 1, ServerState.DRAINING));
    assertEquals("The drain of host2 began. Its processes go on.", last());
    log.apply(TestLog.server(HOST2, 1, ServerState.ONLINE));
    assertEquals("The drain of host2 was cancelled. It accepts work again.", last());
  }

  @Test
  public void aProcessStartsMovesAndEnds() {
    log.process(TestLog.process("ann", ProcessState.STARTING, HOST1));
    assertEquals(List.of(), texts(0));
    log.process(TestLog.process("ann", ProcessState.RUNNING, HOST1));
    log.process(TestLog.process("ann", ProcessState.RUNNING, HOST1).setWebUrl("http://spark"));
    log.process(TestLog.process("ann", ProcessState.RUNNING, HOST2));
    log.apply(Commands.delete("process/spark-ann"));
    assertEquals(
        List.of(
            "spark of ann started on host1.",
            "host2 now manages spark of ann instead of host1.",
            "spark of ann on host2 ended."),
        texts(0));
  }

  @Test
  public void aLostProcessIsReportedOnceWithTheReason() {
    log.process(TestLog.process("ann", ProcessState.RUNNING, HOST1));
    log.process(TestLog.process("ann", ProcessState.STOPPING, HOST1).setLost("it was killed"));
    log.apply(Commands.delete("process/spark-ann"));
    assertEquals(List.of("spark of ann ended. It was killed."), texts(1));
  }

  @Test
  public void theStopOfASharedProcessIsNoLossOfTheUserWhoStartedIt() {
    ProcessEntry shared =
        TestLog.process("bob", ProcessState.RUNNING, HOST1)
            .setInterpreterGroupId("spark-shared_process");
    log.process(shared);
    log.process(
        shared.deepCopy().setState(ProcessState.STOPPING).setLost("administrator ann stopped it"));
    assertEquals(List.of("spark of all users ended. Administrator ann stopped it."), texts(1));
  }

  @Test
  public void aSnapshotHasNoEvents() {
    TestLog other = new TestLog(new Timeline(List::of));
    other.join(HOST2, 1);
    for (StateChange change : StateDiff.between(MetadataState.empty(), other.state())) {
      change.tell(timeline);
    }
    timeline.completed(1);
    assertEquals(List.of(), texts(0));
  }

  @Test
  public void onlyTheLatestEventsAreKept() {
    log.join(HOST2, 1);
    for (int i = 0; i < 300; i++) {
      log.apply(TestLog.server(HOST2, 1, ServerState.DRAINING));
      log.apply(TestLog.server(HOST2, 1, ServerState.ONLINE));
    }
    assertEquals(500, timeline.after(0).size());
    assertEquals(601, timeline.newest(50).get(0).id);
    assertEquals(50, timeline.newest(50).size());
    assertEquals(Optional.of(102L), timeline.after(0).stream().map(e -> e.id).findFirst());
  }

  private void members(String... ids) {
    log.apply(Schema.MEMBERS.put(new MembersEntry(List.of(ids))));
  }

  @Test
  public void aRemovedServerIsNoFailureAndJoinsAsANewOne() {
    log.join(HOST2, 1);
    members(HOST1, HOST2);
    members(HOST1);
    log.expire(HOST2 + "#1", "no heartbeat for 5000 ms");
    members(HOST1, HOST2);
    log.join(HOST2, 2);
    log.expire(HOST2 + "#2", "the server was stopped");
    assertEquals(
        List.of(
            "host2 was removed from the cluster.",
            "host2 was added to the cluster.",
            "host2 joined the cluster.",
            "host2 was stopped."),
        texts(1));
  }
}
