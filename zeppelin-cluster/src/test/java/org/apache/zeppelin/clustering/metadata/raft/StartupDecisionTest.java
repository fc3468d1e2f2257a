// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.peer;
import static org.junit.Assert.assertEquals;

import java.util.List;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.junit.Test;

public class StartupDecisionTest {

  private static PeerStatus told(long term, String... voters) {
    return peer("a", Membership.of(List.of(voters), List.of()), term, 10, term > 0);
  }

  private static final PeerStatus WAITING =
      peer("x", Membership.of(List.of(), List.of("x")), PeerStatus.NOT_LEADING, 10, true);

  private static final PeerStatus FOLLOWER =
      peer("a", Membership.of(List.of("a", "b", "d"), List.of()), PeerStatus.NOT_LEADING, 0, true);

  @Test
  public void withoutAClusterTheServersFormOne() {
    assertEquals(StartupDecision.FORM, StartupDecision.of("d", false, List.of()));
    assertEquals(
        "another new server answers",
        StartupDecision.FORM,
        StartupDecision.of("d", false, List.of(told(PeerStatus.NOT_LEADING, "a", "b", "d"))));
    assertEquals(
        "a server that waits to be added answers",
        StartupDecision.FORM,
        StartupDecision.of("d", false, List.of(WAITING)));
  }

  @Test
  public void aServerWithoutALogJoinsAnExistingCluster() {
    assertEquals(
        StartupDecision.JOIN, StartupDecision.of("d", false, List.of(told(3, "a", "b", "c"))));
    assertEquals(
        "a follower answers",
        StartupDecision.JOIN,
        StartupDecision.of("d", false, List.of(told(PeerStatus.NOT_LEADING, "a", "b", "c"))));
    assertEquals(
        "an emptied member does not vote until the leader contacts it",
        StartupDecision.JOIN,
        StartupDecision.of("d", false, List.of(told(3, "a", "b", "d"))));
    assertEquals(
        "an emptied member also waits if no server leads",
        StartupDecision.JOIN,
        StartupDecision.of("d", false, List.of(FOLLOWER)));
  }

  @Test
  public void aFormerMemberReturnsUnlessTheLeaderReportsItsRemoval() {
    assertEquals(StartupDecision.RETURN, StartupDecision.of("d", true, List.of()));
    assertEquals(
        StartupDecision.RETURN, StartupDecision.of("d", true, List.of(told(3, "a", "b", "d"))));
    assertEquals(
        "the status of a follower may be outdated",
        StartupDecision.RETURN,
        StartupDecision.of("d", true, List.of(told(PeerStatus.NOT_LEADING, "a", "b", "c"))));
    assertEquals(
        StartupDecision.REMOVED,
        StartupDecision.of(
            "d",
            true,
            List.of(told(PeerStatus.NOT_LEADING, "a", "b", "d"), told(3, "a", "b", "c"))));
  }
}
