// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.apache.zeppelin.clustering.interpreters.TestNodes.await;
import static org.junit.Assert.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.rpc.wire.EventCall;
import org.junit.Test;

/** Tests which servers receive what an interpreter process sends. */
public class ProcessEventsTest extends ProcessServers {

  @Test
  public void outputGoesToTheServerThatRunsTheParagraph() throws Exception {
    RunningProcess process = find(0);
    assertEquals(nodes.get(0).id, process.manager());
    nodes.get(2).cluster.runs().started(process, "note", "p1", "ann");
    String target = nodes.get(0).cluster.runs().otherServerOf("note", "p1").orElseThrow();
    assertEquals(nodes.get(2).id, target);
    List<String> sent = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      sent.add("line " + i);
      EventCall call = new EventCall().setInterpreterGroupId(GROUP);
      nodes.get(0).cluster.events().deliver(target, call.setMessage(("line " + i).getBytes()));
    }
    assertEquals(sent, events);
  }

  @Test
  public void webUrlOfAProcessReachesAllServers() throws Exception {
    RunningProcess process = find(1);
    String told = GROUP + "@" + process.epoch() + " http://page";
    InterpreterCluster manager = cluster(process.manager());
    manager.use().webUrlHere(GROUP, "http://page");
    for (TestNode node : nodes) {
      await("the server has received the web URL", () -> node.local.webUrls.contains(told));
      assertEquals(Optional.of("http://page"), node.cluster.processes().webUrlOf(process));
    }
  }

  @Test
  public void webUrlIsAcceptedOnlyByTheManager() throws Exception {
    RunningProcess process = find(1);
    for (TestNode node : nodes) {
      await(
          "the server has received the entry",
          () -> !node.metadata.local().list("process/").isEmpty());
      Optional<String> other = node.cluster.processes().otherManagerOf(GROUP);
      assertEquals(node.id.equals(process.manager()), other.isEmpty());
      if (other.isPresent()) {
        assertEquals(process.manager(), other.get());
        node.cluster.use().webUrlHere(GROUP, "http://nowhere");
      }
    }
    assertEquals(Optional.empty(), cluster(process.manager()).processes().webUrlOf(process));
  }
}
