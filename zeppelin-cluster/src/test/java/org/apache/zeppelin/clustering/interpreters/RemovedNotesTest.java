// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase.OnRaft;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.junit.Before;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests which processes and sessions end when a note is removed. */
@Category(Slow.class)
public class RemovedNotesTest extends ProcessServers {

  private static final String NOTE = "2KEPT0000";
  private static final String REMOVED = "2GONE0000";

  @Before
  public void notes() {
    create(NOTE);
    create(REMOVED);
  }

  private void create(String note) {
    Command put = Commands.put(Keys.permission(note), Commands.everybody());
    nodes.get(0).metadata.commit(List.of(put, EntryCommands.found(note, 0, "/" + note))).join();
  }

  private RunningProcess find(int node, String group, String note) throws Exception {
    GroupRequest request = Sample.request(group, "ann", note);
    return nodes.get(node).cluster.find(request, reason -> {});
  }

  private void remove(String note) {
    Command command = Commands.delete(Keys.permission(note));
    nodes.get(2).metadata.commit(List.of(command)).join();
  }

  private Set<String> groups() {
    return world.alive().stream().map(process -> process.group).collect(Collectors.toSet());
  }

  @Test
  public void processesOfTheRemovedNoteEndForEveryUser() throws Exception {
    find(0, GROUP, REMOVED);
    find(0, "sample-" + NOTE, NOTE);
    find(0, "sample-" + REMOVED, REMOVED);
    find(1, "sample-ann-" + REMOVED, REMOVED);
    find(2, "sample-bob-" + REMOVED, REMOVED);
    find(2, "sample-isolated-" + REMOVED + "-1700000000000", REMOVED);
    remove(REMOVED);
    Set<String> rest = Set.of(GROUP, "sample-" + NOTE);
    TestNodes.await("only processes of other notes are left", () -> groups().equals(rest));
  }

  @Test
  public void sessionsOfTheRemovedNoteEndInASharedProcess() throws Exception {
    RunningProcess process = find(0, GROUP, REMOVED);
    for (String session : List.of(NOTE, REMOVED, "ann:" + REMOVED, "ann:" + NOTE, "ann")) {
      create(1, process, session, "Sample");
    }
    remove(REMOVED);
    FakeWorld.FakeProcess only = world.all().get(0);
    Set<String> ended = Set.of(REMOVED + "/Sample", "ann:" + REMOVED + "/Sample");
    TestNodes.await(
        "the sessions of the removed note are closed", () -> Set.copyOf(only.closed).equals(ended));
    create(1, process, NOTE, "Sample");
    assertEquals("no session was opened twice", 5, only.created.size());
    assertEquals(Set.of(GROUP), groups());
  }

  @Test
  public void aRunOfAnotherNoteKeepsTheProcessBeforeItHasASession() throws Exception {
    RunningProcess process = find(0, GROUP, REMOVED);
    create(0, process, REMOVED, "Sample");
    FakeWorld.FakeProcess shared = world.all().get(0);
    find(0, "sample-" + REMOVED, REMOVED);
    nodes.get(1).cluster.runs().started(process, NOTE, "paragraph", "ann");
    remove(REMOVED);
    TestNodes.await("the note's own process ends", () -> !groups().contains("sample-" + REMOVED));
    create(1, process, NOTE, "Sample");
    TestNodes.await("its session is closed", () -> shared.closed.contains(REMOVED + "/Sample"));
    assertEquals(Set.of(GROUP), groups());

    // The run never ends, as one that ignores its cancellation.
    remove(NOTE);
    TestNodes.await("the process ends with its last note", () -> groups().isEmpty());
  }

  @Test
  @OnRaft
  public void processThatStartsWhileItsNoteIsRemovedEnds() throws Exception {
    world.beforeStart(() -> remove(REMOVED));
    find(0, "sample-" + REMOVED, REMOVED);
    TestNodes.await("the process has ended", () -> groups().isEmpty());
    assertEquals(1, world.all().size());
  }

  /** An administrator can restore the file of a removed note. */
  @Test
  public void aRestoredNoteKeepsItsProcesses() throws Exception {
    remove(REMOVED);
    create(REMOVED);
    find(0, "sample-" + REMOVED, REMOVED);
    // The manager checks changes in order: when this process has ended, it has checked the other.
    find(0, "sample-" + NOTE, NOTE);
    remove(NOTE);
    TestNodes.await("the other note's process has ended", () -> groups().size() < 2);
    assertEquals(Set.of("sample-" + REMOVED), groups());
  }
}
