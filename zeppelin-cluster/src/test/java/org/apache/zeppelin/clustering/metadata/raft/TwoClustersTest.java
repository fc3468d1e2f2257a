// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.Commands.open;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.owner;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.log4j.Logger;
import org.apache.log4j.SimpleLayout;
import org.apache.log4j.WriterAppender;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Checks that the logs of two clusters with one name never mix, and that a survivor goes on. */
@Category(Slow.class)
public class TwoClustersTest extends RaftServers {

  private static ClusterIdentity identify(TestCluster cluster, List<String> servers)
      throws Exception {
    servers.forEach(server -> cluster.server(server).identify());
    for (String server : servers) {
      Await.until("an identity", () -> cluster.server(server).identity().isComplete());
    }
    ClusterIdentity identity = cluster.server(servers.get(0)).identity();
    servers.forEach(server -> assertEquals(identity, cluster.server(server).identity()));
    return identity;
  }

  /** The disk as an earlier release leaves it, if the cluster has committed no identity. */
  private static void makeOld(TestCluster cluster, String server) throws IOException {
    Files.delete(cluster.home(server).resolve("raft").resolve(OwnIdentity.FILE));
  }

  private static void awaitForeign(TestCluster cluster, String server, List<String> others)
      throws Exception {
    Await.until(
        server + " finds the other cluster",
        () -> cluster.get(server).status().foreign().containsAll(others));
  }

  /**
   * The other two have more entries and a later term, and have the survivor as a member. Nothing
   * but the identity keeps them from replacing its log.
   */
  private void assertTheSurvivorIsLeftAlone(boolean old) throws Exception {
    TestCluster cluster = cluster(3).startAll();
    if (!old) {
      identify(cluster, cluster.ids());
    }
    commit(cluster.leader(), put("note/kept", "x"));
    String survivor = cluster.leader().serverId();
    cluster.stopAll();
    if (old) {
      makeOld(cluster, survivor);
    }
    Path kept = Files.move(cluster.home(survivor), folder.getRoot().toPath().resolve("kept"));
    List<String> others =
        cluster.ids().stream().filter(id -> !id.equals(survivor)).collect(Collectors.toList());
    for (String server : others) {
      StorageFiles.deleteAll(cluster.home(server));
    }
    identify(cluster.startAll(), cluster.ids());
    for (int entry = 0; entry < 20; entry++) {
      commit(cluster.leader(), put("note/other", "y" + entry));
    }
    cluster.stop(survivor);
    StorageFiles.deleteAll(cluster.home(survivor));
    Files.move(kept, cluster.home(survivor));
    long index = StoredMetadata.read(cluster.home(survivor)).view().index();

    cluster.start(survivor);
    awaitForeign(cluster, survivor, others);
    awaitForeign(cluster, others.get(0), List.of(survivor));
    // A new leader asks for votes and sends its log again.
    String next = others.get(others.indexOf(cluster.leader().serverId()) == 0 ? 1 : 0);
    cluster.server(next).members().lead(next);
    commit(cluster.get(next), put("note/other", "z"));
    assertEquals(Optional.empty(), cluster.get(survivor).status().leader());
    assertEquals(Optional.empty(), cluster.server(survivor).problem());
    assertEquals("-", owner(cluster.get(next), "note/kept"));

    cluster.stop(survivor);
    StoredMetadata stored = StoredMetadata.read(cluster.home(survivor));
    assertEquals(index, stored.view().index());
    assertTrue(stored.view().get("note/kept").isPresent());
    assertFalse(stored.view().get("note/other").isPresent());
  }

  @Test
  public void aServerWithForeignDataIsNotWrittenTo() throws Exception {
    StringWriter lines = new StringWriter();
    Logger logger = Logger.getLogger(PeerStatusClient.class);
    logger.addAppender(new WriterAppender(new SimpleLayout(), lines));
    try {
      assertTheSurvivorIsLeftAlone(false);
    } finally {
      logger.removeAllAppenders();
    }
    assertTrue(lines.toString(), lines.toString().contains("Server of another cluster found"));
  }

  @Test
  public void theDataOfAnEarlierReleaseAreForeignToANewCluster() throws Exception {
    assertTheSurvivorIsLeftAlone(true);
  }

  @Test
  public void anExistingClusterGetsAnIdentityWhileAMemberIsDown() throws Exception {
    TestCluster cluster = cluster(3).startAll();
    commit(cluster.leader(), put("note/kept", "x"));
    cluster.all().forEach(server -> server.get("note/kept").join());
    cluster.stopAll();
    for (String server : cluster.ids()) {
      makeOld(cluster, server);
    }
    List<String> two = cluster.ids().subList(0, 2);
    DaemonThreads.forEach("start", two, cluster::start);
    ClusterIdentity identity = identify(cluster, two);
    assertFalse(identity.isCreated());

    String late = cluster.ids().get(2);
    assertEquals("x", owner(cluster.start(late), "note/kept"));
    assertEquals(identity, cluster.server(late).identity());
  }

  /** The leader sends its log four times a second, so it usually arrives before the election. */
  @Test
  public void anEmptiedMemberThatFormsItsOwnClusterTakesNoLogOfTheFormerOne() throws Exception {
    TestCluster cluster = cluster(1).startAll();
    String first = cluster.ids().get(0);
    List<String> added = List.of(cluster.prepare(), cluster.prepare());
    for (String server : added) {
      cluster.start(server);
      cluster.server(cluster.leader().serverId()).members().add(server);
    }
    ClusterIdentity identity = identify(cluster, cluster.ids());
    cluster.stop(first);
    commit(cluster.leader(), put("note/kept", "x"));
    StorageFiles.deleteAll(cluster.home(first));

    assertEquals("-", owner(cluster.start(first), "note/kept"));
    assertNotEquals(identity, identify(cluster, List.of(first)));
    awaitForeign(cluster, added.get(0), List.of(first));
  }

  @Test
  public void aClusterWithoutAnIdentityIsNotAddedToAnUpgradedOne() throws Exception {
    TestCluster ours = cluster(1).startAll();
    TestCluster theirs = cluster(1).startAll();
    for (TestCluster cluster : List.of(ours, theirs)) {
      commit(cluster.leader(), put("note/kept", "x"));
      cluster.stopAll();
      makeOld(cluster, cluster.ids().get(0));
      cluster.startAll();
    }
    identify(ours, ours.ids());
    MetadataServer server = ours.server(ours.ids().get(0));
    String reason =
        assertThrows(MetadataException.class, () -> server.members().add(theirs.ids().get(0)))
            .getMessage();
    assertTrue(reason, reason.contains("another cluster (identity none"));
  }

  private static boolean isAnswered(Config server, ClientId client) {
    String id = server.get(Settings.SERVER);
    try (RaftClientRpc rpc =
        new RaftChannels(server, Optional.empty())
            .client(Membership.of(List.of(id), List.of()), 60_000)) {
      rpc.sendRequest(TestCluster.nonsense(client, id, RaftClientRequest.writeRequestType()));
      return true;
    } catch (IOException e) {
      assertTrue(e.toString(), e.toString().contains("another cluster"));
      return false;
    }
  }

  @Test
  public void anotherClusterIsNeitherAddedNorServed() throws Exception {
    TestCluster ours = cluster(1).startAll();
    TestCluster theirs = cluster(1).startAll();
    ClusterIdentity own = identify(ours, ours.ids());
    ClusterIdentity other = identify(theirs, theirs.ids());
    MetadataServer server = ours.server(ours.ids().get(0));
    String reason =
        assertThrows(MetadataException.class, () -> server.members().add(theirs.ids().get(0)))
            .getMessage();
    assertTrue(reason, reason.contains("another cluster (identity " + other + ", here " + own));

    Config settings = ours.settings(ours.ids().get(0));
    assertTrue(isAnswered(settings, IdentityGuard.mark(ClientId.randomId(), own)));
    assertFalse(isAnswered(settings, IdentityGuard.mark(ClientId.randomId(), other)));
    assertFalse("an earlier release", isAnswered(settings, ClientId.randomId()));
  }

  @Test
  public void aSurvivorGoesOnUnderAnotherNameWithNewMembers() throws Exception {
    TestCluster former = cluster(2).startAll();
    TestCluster next = cluster(3);
    ClusterIdentity identity = identify(former, former.ids());
    String survivor = former.leader().serverId();
    commit(former.leader(), open("s", survivor));
    commit(former.leader(), put("note/claimed", "x", "s"), put("note/kept", "x"));
    assertThrows(IOException.class, () -> StoredMetadata.read(former.home(survivor)));
    former.stopAll();
    String first = next.ids().get(0);
    Path home = Files.move(former.home(survivor), next.home(first));
    Path segment = Files.createDirectories(home.resolve("notes/a")).resolve("1-1");
    Files.writeString(segment, "text");

    StoredMetadata stored = StoredMetadata.read(home);
    Path interrupted =
        new ForcedCluster(home, next.ids(), Instant.EPOCH)
            .write(stored, List.of(put("note/kept", "lost")), List.of(), List.of());
    Files.move(home.resolve("raft"), interrupted.resolve(".unfinished"));
    ForcedCluster again = new ForcedCluster(home, next.ids(), Instant.ofEpochSecond(1));
    assertEquals(Optional.of(survivor), again.read().server());
    Path copy = Files.createDirectories(home.resolve("copy")).resolve("a.zpln");
    Files.writeString(copy, "newer");
    Path aside =
        again.write(
            again.read(),
            List.of(put("note/new", "y")),
            List.of(home.resolve("notes")),
            List.of(copy.getParent()));
    Files.writeString(copy, "older");
    assertEquals("newer", Files.readString(aside.resolve("copy/a.zpln")));
    Files.delete(segment);
    assertEquals("text", Files.readString(aside.resolve("notes/a/1-1")));
    assertEquals(stored.view().list(""), StoredMetadata.read(aside).view().list(""));

    commit(next.start(first), put("note/alone", "z"));
    next.ids().subList(1, 3).forEach(next::start);
    Await.until("three voters", () -> next.get(first).status().members().voters().size() == 3);
    Await.until("no invitation is left", () -> !Files.exists(home.resolve("raft/invited")));
    for (RaftMetadata server : next.all()) {
      assertEquals("x", owner(server, "note/kept"));
      assertEquals("y", owner(server, "note/new"));
      assertEquals("z", owner(server, "note/alone"));
      assertEquals("-", owner(server, "note/claimed"));
    }
    assertNotEquals(identity, identify(next, next.ids()));
    next.stop(first);
    next.start(first);
    commit(next.get(first), put("note/after", "x"));
  }

  @Test
  public void invalidMembersAreRefused() {
    for (String members : List.of("a", "a:0", "a:70000", "a b:1", "a:1,a:1", "a:1,")) {
      assertThrows(
          members,
          IllegalArgumentException.class,
          () ->
              new ForcedCluster(Path.of("unused"), List.of(members.split(",", -1)), Instant.EPOCH));
    }
  }

  @Override
  Path directory() throws IOException {
    return folder.newFolder().toPath();
  }
}
