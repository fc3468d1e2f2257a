// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.peer;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.junit.Test;

public class MembershipMonitorTest {

  private static final String SELF = "a:1";
  private static final long COMMITTED = 20;

  private final Config settings = TestConfig.server(SELF, "b:1", "c:1");

  private ClusterIdentity own = ClusterIdentity.NONE;
  private int ended;

  private MembershipMonitor membershipMonitor(long term) {
    return new MembershipMonitor(
        settings, new CurrentMembers(settings, () -> null), () -> term, () -> own, () -> ended++);
  }

  private static PeerStatus told(long leadingTerm, String... voters) {
    return peer("b:1", Membership.of(List.of(voters), List.of()), leadingTerm, COMMITTED, true);
  }

  @Test
  public void aServerStopsWhenTheLeaderReportsItsRemoval() {
    MembershipMonitor membershipMonitor = membershipMonitor(5);
    membershipMonitor.received(told(5, SELF, "b:1", "c:1"));
    assertTrue(membershipMonitor.gone().isEmpty());
    membershipMonitor.received(told(5, "b:1", "c:1"));
    membershipMonitor.received(told(6, "b:1", "c:1"));
    assertTrue(
        membershipMonitor.gone().get(),
        membershipMonitor.gone().get().contains("The leader b:1 reports"));
    assertEquals("stopped once", 1, ended);
  }

  @Test
  public void theLeaderOfAClusterThatHasJustFormedRemovesNobody() {
    own = ClusterIdentity.NEW.completed(7);
    Membership others = Membership.of(List.of("b:1", "c:1"), List.of());
    PeerStatus stranger =
        new PeerStatus("b:1", others, 5, COMMITTED, true, ClusterIdentity.NEW, DiskState.WORKING);
    MembershipMonitor membershipMonitor = membershipMonitor(5);
    assertFalse(membershipMonitor.joins(true, List.of(stranger)));
    membershipMonitor.received(stranger);
    assertEquals(0, ended);
    membershipMonitor.received(
        new PeerStatus("b:1", others, 5, COMMITTED, true, own, DiskState.WORKING));
    assertEquals(1, ended);
  }

  @Test
  public void aStatusThatMayBeOutdatedIsIgnored() {
    MembershipMonitor membershipMonitor = membershipMonitor(5);
    membershipMonitor.received(told(PeerStatus.NOT_LEADING, "b:1", "c:1"));
    membershipMonitor.received(told(4, "b:1", "c:1"));
    membershipMonitor.received(peer("x:1", Membership.of(List.of(), List.of("x:1")), 9, 99, true));
    assertTrue(membershipMonitor.gone().isEmpty());
    assertEquals(0, ended);
  }

  @Test
  public void aStatusFromBeforeTheServerWasAddedDoesNotCount() {
    PeerStatus told = told(5, "b:1", "c:1");
    assertTrue(told.leadsSince(5, COMMITTED));
    assertFalse(told.leadsSince(5, COMMITTED + 1));
    assertFalse(told.leadsSince(6, COMMITTED));
  }

  @Test
  public void aRemovedServerDoesNotStartAndTheErrorSaysWhatToDo() {
    MetadataException refusal =
        assertThrows(
            MetadataException.class,
            () -> membershipMonitor(0).joins(true, List.of(told(7, "b:1", "c:1"))));
    assertTrue(refusal.getMessage(), refusal.getMessage().contains("unused"));
    assertTrue(membershipMonitor(0).joins(false, List.of(told(7, "b:1", "c:1"))));
  }

  /** As in a new cluster whose servers are started one after the other. */
  @Test
  public void aServerThatStartsLateIsNotReportedAsDamaged() throws Exception {
    CurrentMembers waiting = new CurrentMembers(settings, () -> mock(RaftConfiguration.class));
    MembershipMonitor membershipMonitor =
        new MembershipMonitor(settings, waiting, () -> 0, () -> own, () -> ended++);
    assertTrue(membershipMonitor.joins(false, List.of(told(7, SELF, "b:1", "c:1"))));
    List<String> said = new ArrayList<>();
    assertThrows(
        MetadataException.class,
        () ->
            membershipMonitor.await(
                sentence -> {
                  said.add(sentence);
                  membershipMonitor.leave("enough");
                }));
    assertTrue(said.get(0), said.get(0).contains("is new, or its disk was emptied"));
  }
}
