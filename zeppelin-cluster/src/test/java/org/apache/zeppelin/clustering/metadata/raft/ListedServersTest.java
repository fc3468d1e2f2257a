// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.owner;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Members;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.junit.Before;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Starts two servers with a file of members. Only the first is in zeppelin.cluster.addr. */
@Category(Slow.class)
public class ListedServersTest extends RaftServers {

  private Path file;
  private TestCluster cluster;
  private String first;
  private String later;

  @Before
  public void listBoth() throws IOException {
    file = folder.getRoot().toPath().resolve("members");
    cluster =
        cluster(
            2,
            each ->
                each.with(Settings.ADDR, List.of(first))
                    .with(Settings.MEMBERS_FILE, Optional.of(file)));
    first = cluster.ids().get(0);
    later = cluster.ids().get(1);
    list(first, later);
  }

  private void list(String... servers) throws IOException {
    new DurableFiles().replace(file, Invitations.content(List.of(servers)));
  }

  private Members startAndAdd() throws Exception {
    cluster.launch(later);
    cluster.start(first);
    cluster.awaitAll();
    commit(cluster.leader(), put("note/kept", "x"));
    Members members = cluster.server(first).members();
    assertEquals(List.of(first), members.present().all());
    assertEquals(List.of(later), members.waiting(List.of(first, later)));
    members.add(later);
    assertEquals("x", owner(cluster.get(later), "note/kept"));
    return members;
  }

  @Test
  public void emptiedFirstMembersFormNoClusterBesideALaterMember() throws Exception {
    startAndAdd();
    cluster.stopAll();
    StorageFiles.deleteAll(cluster.home(first));
    cluster.launch(first);
    assertFalse(cluster.runs(first));
    assertTrue(cluster.message(first), cluster.message(first).contains("from: " + later));
    cluster.start(later);
    cluster.awaitAll();
    assertEquals(List.of(), cluster.get(first).status().members().voters());
  }

  @Test
  public void aWaitingServerReadsTheFileAgain() throws Exception {
    cluster.launch(first);
    assertFalse(cluster.runs(first));
    list(first);
    Await.until("the cluster forms", () -> cluster.runs(first));
  }

  @Test
  public void aRemovedServerMovesItsDataAsideOnlyIfItIsListed() throws Exception {
    Members members = startAndAdd();
    members.remove(later);
    cluster.stop(later);
    Await.until("a leader", () -> cluster.get(first).status().leading());
    list(first);
    String said = assertThrows(MetadataException.class, () -> cluster.start(later)).getMessage();
    assertTrue(said, Files.exists(cluster.home(later).resolve("member")));

    list(first, later);
    said = assertThrows(MetadataException.class, () -> cluster.start(later)).getMessage();
    Path aside = Path.of(said.replaceFirst(".* moved to (.*)\\. At its next start.*", "$1"));
    assertTrue(said, Files.exists(aside.resolve("member")));
    cluster.start(later);
    members.add(later);
    assertEquals("x", owner(cluster.get(later), "note/kept"));
  }
}
