// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.HashSet;
import java.util.Set;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase.OnRaft;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.servers.MemberControl;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests when a server can be removed from the cluster, and that its session then ends. */
@Category(Slow.class)
public class RemovedServerTest extends ProcessServers {

  /** Servers whose disks have the only copy of a note. */
  private final Set<String> unsafe = new HashSet<>();

  private MemberControl control(int node) {
    TestNode asked = nodes.get(node);
    return new MemberControl(
        asked.metadata,
        asked.metadataServer.members(),
        asked.servers,
        (server, others) -> !unsafe.contains(server));
  }

  private static String refusal(Runnable change) {
    return assertThrows(ServerChangeException.class, change::run).getMessage();
  }

  @Test
  @OnRaft
  public void serverCanBeRemovedOnlyAfterItWasDrained() throws Exception {
    TestNode first = nodes.get(0);
    assertTrue(refusal(() -> control(1).remove(first.id)).contains("drain it first"));
    find(0);
    drain(0, Drain.STAY);
    String left = refusal(() -> control(1).remove(first.id));
    assertTrue(left, left.contains("0 notes, 1 process and 0 running paragraphs"));
    giveAllAway(Drain.STAY, false);

    control(1).remove(first.id);
    assertEquals(2, nodes.get(1).metadataServer.members().present().all().size());
    TestNodes.await(
        "the removed server reports a problem", () -> first.metadataServer.problem().isPresent());
    TestNodes.await(
        "the session is deleted on the other servers",
        () -> nodes.get(1).servers.list().size() == 2);
    TestNodes.await("the removed server has no session", () -> first.servers.session().isEmpty());
    String why =
        assertThrows(MetadataUnavailableException.class, first.servers::requireSession)
            .getMessage();
    assertTrue(why, why.contains("is no member"));
  }

  @Test
  @OnRaft
  public void removalThatLeavesNoMajorityOrLosesNotesIsRejected() throws Exception {
    nodes.get(2).crash();
    TestNodes.await("the crashed server is offline", () -> online() == 2);
    String message = refusal(() -> control(0).remove(nodes.get(1).id));
    assertTrue("a drain would not help: " + message, message.contains("no majority"));
    nodes.get(0).servers.drain(nodes.get(1).id, Drain.STAY);
    String majority = refusal(() -> control(0).remove(nodes.get(1).id));
    assertTrue(majority, majority.contains("no majority"));
    unsafe.add(nodes.get(2).id);
    String lost = refusal(() -> control(0).remove(nodes.get(2).id));
    assertTrue(lost, lost.contains("notes could be lost"));
    unsafe.clear();
    control(0).remove(nodes.get(2).id);
    assertEquals(2, nodes.get(1).metadataServer.members().present().all().size());
  }

  private long online() {
    return nodes.get(0).servers.list().stream()
        .filter(s -> s.state() != ServerState.OFFLINE)
        .count();
  }

  @Test
  @OnRaft
  public void errorNamesTheServerThatCannotBeChanged() {
    assertTrue(refusal(() -> control(0).remove("nobody:1")).contains("nobody:1"));
    assertTrue(refusal(() -> control(0).lead("nobody:1")).contains("nobody:1"));
    assertTrue(refusal(() -> control(0).add(nodes.get(1).id)).contains("already"));
  }
}
