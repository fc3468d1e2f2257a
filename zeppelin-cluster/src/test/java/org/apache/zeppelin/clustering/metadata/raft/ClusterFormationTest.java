// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.owner;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.Await;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Checks that servers without metadata form a cluster only if none of its members has one. */
@Category(Slow.class)
public class ClusterFormationTest extends RaftServers {

  private static void assertWaitsFor(TestCluster cluster, String server, String absent)
      throws Exception {
    assertFalse(server + " has started Raft", cluster.runs(server));
    Await.until(
        server + " names only " + absent,
        () -> cluster.message(server).contains("No answer from: " + absent + ". "));
    assertTrue(cluster.message(server), cluster.message(server).contains("Start these servers"));
    assertEquals(List.of(), StorageFiles.files(cluster.home(server), name -> true));
  }

  @Test
  public void twoEmptiedServersLeaveTheLogOfTheSurvivorAlone() throws Exception {
    TestCluster cluster = cluster(3).startAll();
    commit(cluster.leader(), put("note/kept", "x"));
    String survivor = cluster.leader().serverId();
    List<String> emptied = new ArrayList<>(cluster.ids());
    emptied.remove(survivor);
    cluster.stopAll();
    for (String server : emptied) {
      StorageFiles.deleteAll(cluster.home(server));
      cluster.launch(server);
    }
    for (String server : emptied) {
      assertWaitsFor(cluster, server, survivor);
    }

    cluster.start(survivor);
    cluster.awaitAll();
    for (String server : emptied) {
      assertEquals(List.of(), cluster.get(server).status().members().voters());
    }

    // The repair by hand, which the manual of earlier releases describes.
    cluster.stopAll();
    for (String server : emptied) {
      StorageFiles.deleteAll(cluster.home(server));
      StorageFiles.copy(
          cluster.home(survivor).resolve("raft"), cluster.home(server).resolve("raft"));
    }
    for (RaftMetadata server : cluster.startAll().all()) {
      assertEquals("x", owner(server, "note/kept"));
    }
  }

  @Test
  public void twoNewServersWaitForTheClusterOfOneThatTheyAreToJoin() throws Exception {
    TestCluster cluster = cluster(1).startAll();
    String first = cluster.ids().get(0);
    commit(cluster.leader(), put("note/kept", "x"));
    cluster.stop(first);
    List<String> added = List.of(cluster.prepare(), cluster.prepare());
    for (String server : added) {
      cluster.launch(server);
    }
    for (String server : added) {
      assertWaitsFor(cluster, server, first);
    }

    cluster.start(first);
    cluster.awaitAll();
    for (String server : added) {
      cluster.server(cluster.leader().serverId()).members().add(server);
      assertEquals("x", owner(cluster.get(server), "note/kept"));
    }
  }

  @Test
  public void aNewClusterFormsWhenItsLastServerStarts() throws Exception {
    TestCluster cluster = cluster(3);
    List<String> ids = cluster.ids();
    // A server that is stopped while it waits is a new one again.
    cluster.launch(ids.get(1));
    cluster.stopAll();
    cluster.launch(ids.get(1));
    cluster.launch(ids.get(0));
    assertWaitsFor(cluster, ids.get(1), ids.get(2));

    commit(cluster.start(ids.get(2)), put("note/a", "x"));
    cluster.awaitAll();
    for (RaftMetadata server : cluster.all()) {
      assertEquals("x", owner(server, "note/a"));
    }
  }
}
