// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Members;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests changes of the members while the cluster runs. */
@Category(Slow.class)
public class MembersTest extends RaftServers {

  private static Membership present(RaftMetadata server) {
    return server.status().members();
  }

  private static void put(RaftMetadata server, String key) throws Exception {
    assertEquals(ResultCode.OK, server.commit(List.of(Commands.put(key, key))).get().getCode());
  }

  /**
   * Checks that each server reads the writes of all servers, and that the leader answers all of
   * them.
   */
  private static void assertOneCluster(TestCluster cluster, List<String> servers) throws Exception {
    int number = 0;
    for (String writer : servers) {
      String key = "note/" + writer.replace(':', '-') + "-" + number++;
      put(cluster.get(writer), key);
      for (String reader : servers) {
        assertTrue(reader + " reads " + key, cluster.get(reader).get(key).get().isPresent());
      }
      Await.until(
          "the leader answers " + writer,
          () ->
              new String(cluster.get(writer).askLeader("who", new byte[0]).get())
                  .equals(cluster.leader().serverId() + " who"));
    }
  }

  /** Waits until all servers answer each other. A server that does not answer gets no vote. */
  private static void awaitHeard(TestCluster cluster) throws Exception {
    Await.until(
        "all servers answer each other",
        () -> cluster.all().stream().allMatch(s -> s.status().missing().isEmpty()));
  }

  private static List<String> but(List<String> servers, String one) {
    return servers.stream().filter(s -> !s.equals(one)).collect(Collectors.toList());
  }

  @Test
  public void nineServersAreSevenVotersAndTwoListeners() throws Exception {
    TestCluster cluster = cluster(9).startAll();
    Membership members = present(cluster.leader());
    assertEquals(7, members.voters().size());
    assertEquals(2, members.listeners().size());
    assertOneCluster(cluster, cluster.ids());

    for (String each : members.listeners()) {
      Command open = openSession(each);
      assertEquals(ResultCode.OK, cluster.get(each).commit(List.of(open)).get().getCode());
    }
    String listener = members.listeners().get(0);
    long term = cluster.get(listener).status().term();
    String first = cluster.leader().serverId();
    cluster.stop(first);
    Await.until("another leader", () -> cluster.all().stream().anyMatch(s -> s.status().leading()));
    assertTrue(members.votes(cluster.leader().serverId()));
    assertOneCluster(cluster, but(cluster.ids(), first));
    assertTrue(cluster.get(listener).status().term() > term);

    // A restarted listener is a listener again, and gets the entries that it missed.
    cluster.stop(listener);
    put(cluster.leader(), "note/meanwhile");
    cluster.start(listener);
    assertTrue(cluster.get(listener).get("note/meanwhile").get().isPresent());
    assertEquals(members, present(cluster.get(listener)));

    // A listener replaces a removed voter.
    cluster.server(cluster.leader().serverId()).members().remove(first);
    Membership now = present(cluster.leader());
    assertEquals(7, now.voters().size());
    assertEquals(1, now.listeners().size());
    assertFalse(now.contains(first));
    assertOneCluster(cluster, but(cluster.ids(), first));
  }

  @Test
  public void aFourthAndAFifthServerCanBeAdded() throws Exception {
    TestCluster cluster = cluster(3).startAll();
    put(cluster.leader(), "note/before");
    String fourth = cluster.prepare();
    RaftMetadata added = cluster.start(fourth);
    awaitHeard(cluster);
    assertFalse("the new server is no member yet", present(added).contains(cluster.ids().get(0)));
    assertThrows(
        "only a member can open a session",
        ExecutionException.class,
        () -> cluster.leader().commit(List.of(openSession(fourth))).get());

    cluster.server(cluster.ids().get(0)).members().add(fourth);
    cluster.server(fourth).awaitMember(told -> {});
    assertEquals(List.of(fourth), present(added).listeners());
    assertTrue(added.get("note/before").get().isPresent());
    assertEquals(ResultCode.OK, added.commit(List.of(openSession(fourth))).get().getCode());
    assertOneCluster(cluster, cluster.ids());

    String fifth = cluster.prepare();
    cluster.start(fifth);
    awaitHeard(cluster);
    cluster.server(fourth).members().add(fifth);
    assertEquals(cluster.sorted(), present(cluster.leader()).voters());
    assertOneCluster(cluster, cluster.ids());

    // Two of five servers can stop, because the new ones vote.
    String leader = cluster.leader().serverId();
    cluster.stop(leader);
    String other = but(cluster.ids().subList(0, 3), leader).get(0);
    cluster.stop(other);
    List<String> rest = but(but(cluster.ids(), leader), other);
    assertOneCluster(cluster, rest);

    // The members are those in the log, not those in the settings.
    cluster.start(leader);
    cluster.start(other);
    Await.until(
        "all servers have five members",
        () -> cluster.all().stream().allMatch(s -> present(s).all().size() == 5));
    assertOneCluster(cluster, cluster.ids());
  }

  /** Ratis can block a listener that becomes a voter: see {@link ListenerTimer}. */
  @Test
  public void onlyVotersHaveAnElectionTimer() throws Exception {
    TestCluster cluster = cluster(3).startAll();
    String fourth = cluster.prepare();
    cluster.start(fourth);
    awaitHeard(cluster);
    cluster.server(cluster.ids().get(0)).members().add(fourth);
    cluster.server(fourth).awaitMember(told -> {});
    Await.until("the listener does not wait for an election", () -> !waitsForElection(fourth));

    String leader = cluster.leader().serverId();
    String removed = but(cluster.ids().subList(0, 3), leader).get(0);
    cluster.server(fourth).members().remove(removed);
    Await.until("the new voter waits for an election", () -> waitsForElection(fourth));
  }

  private static boolean waitsForElection(String server) {
    String id = RaftOptions.peerId(server).toString();
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .anyMatch(name -> name.startsWith(id) && name.endsWith("-FollowerState"));
  }

  private static Command openSession(String server) {
    return Commands.open("session of " + server, server);
  }

  @Test
  public void aServerThatDoesNotAnswerIsNotAdded() throws Exception {
    TestCluster cluster = cluster(1).startAll();
    Membership before = present(cluster.leader());
    Members members = cluster.server(cluster.ids().get(0)).members();
    String nobody = TestCluster.freeAddresses(1).get(0);
    MetadataException refusal = assertThrows(MetadataException.class, () -> members.add(nobody));
    assertTrue(refusal.getMessage(), refusal.getMessage().contains(nobody));
    assertEquals(before, present(cluster.leader()));
    assertThrows(MetadataException.class, () -> members.add("no address"));
    assertOneCluster(cluster, cluster.ids());
  }

  @Test
  public void aClusterOfOneCanGrowToThree() throws Exception {
    TestCluster cluster = cluster(1).startAll();
    for (int servers = 2; servers <= 3; servers++) {
      String next = cluster.prepare();
      cluster.start(next);
      cluster.server(cluster.leader().serverId()).members().add(next);
      assertEquals(cluster.sorted(), present(cluster.leader()).voters());
      assertOneCluster(cluster, cluster.ids());
    }
  }

  @Test
  public void theLeadCanBeTransferredToVotersOnly() throws Exception {
    TestCluster cluster = cluster(4).startAll();
    for (String server : cluster.ids()) {
      cluster.server(server).awaitMember(told -> {});
    }
    String follower = but(present(cluster.leader()).voters(), cluster.leader().serverId()).get(0);
    String listener = present(cluster.leader()).listeners().get(0);
    cluster.server(listener).members().lead(follower);
    Await.until("the follower leads", () -> cluster.get(follower).status().leading());
    assertOneCluster(cluster, cluster.ids());
    MetadataException refusal =
        assertThrows(
            MetadataException.class, () -> cluster.server(follower).members().lead(listener));
    assertTrue(refusal.getMessage(), refusal.getMessage().contains("no vote"));

    // A server that is about to stop transfers the lead.
    cluster.server(follower).stepDown();
    Await.until("the server no longer leads", () -> !cluster.get(follower).status().leading());
    assertOneCluster(cluster, cluster.ids());
  }

  @Test
  public void aRemovedServerReportsItsRemovalAndDoesNotDisturbTheOthers() throws Exception {
    TestCluster cluster = cluster(4).startAll();
    awaitHeard(cluster);
    // The leader is removed, so another server must lead first.
    String removed = cluster.leader().serverId();
    String asked = but(cluster.ids(), removed).get(0);
    cluster.server(asked).members().remove(removed);
    List<String> rest = but(cluster.ids(), removed);
    assertEquals(3, present(cluster.get(asked)).voters().size());
    Await.until(
        "the server reports its removal", () -> cluster.server(removed).problem().isPresent());
    ExecutionException refusal =
        assertThrows(ExecutionException.class, () -> cluster.get(removed).get("note/x").get());
    assertTrue(refusal.getMessage(), refusal.getMessage().contains("is no member"));
    assertOneCluster(cluster, rest);
    long term = cluster.leader().status().term();

    cluster.stop(removed);
    MetadataException told = assertThrows(MetadataException.class, () -> cluster.start(removed));
    assertTrue(told.getMessage(), told.getMessage().contains(removed + " is no member"));
    assertTrue(told.getMessage(), told.getMessage().contains("move aside"));

    // If no server answers at its start, it detects its removal later and gets no vote meanwhile.
    rest.forEach(cluster::stop);
    cluster.start(removed);
    rest.forEach(cluster::start);
    Await.until(
        "the server reports its removal", () -> cluster.server(removed).problem().isPresent());
    assertOneCluster(cluster, rest);
    assertTrue(cluster.leader().status().term() <= term + 3);
  }

  @Test
  public void anEmptiedServerVotesAgainAfterItHasReceivedTheLog() throws Exception {
    TestCluster cluster = cluster(3).startAll();
    put(cluster.leader(), "note/kept");
    String emptied = cluster.follower().serverId();
    cluster.stop(emptied);
    StorageFiles.deleteAll(cluster.home(emptied));
    RaftMetadata again = cluster.start(emptied);
    Await.until("the emptied server is a member again", () -> present(again).voters().size() == 3);
    Await.until(
        "the emptied server has all entries", () -> again.local().get("note/kept").isPresent());
    String other = but(but(cluster.ids(), emptied), cluster.leader().serverId()).get(0);
    cluster.stop(but(but(cluster.ids(), emptied), other).get(0));
    put(again, "note/its vote counts");
  }
}
