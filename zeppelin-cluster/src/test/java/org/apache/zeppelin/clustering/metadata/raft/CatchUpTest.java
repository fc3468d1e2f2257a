// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.junit.Test;

public class CatchUpTest {

  private final CatchUp catchUp = new CatchUp(10);

  private static PeerStatus leader(long committed) {
    return new PeerStatus(
        "a",
        Membership.of(List.of("a", "b", "c"), List.of()),
        3,
        committed,
        true,
        ClusterIdentity.NONE);
  }

  @Test
  public void aServerThatIsBehindWithoutProgressIsStuck() {
    assertFalse(catchUp.stuck(0, 5, leader(9)));
    assertFalse(catchUp.stuck(9, 5, leader(12)));
    assertTrue(catchUp.stuck(10, 5, leader(13)));
  }

  @Test
  public void aServerThatMakesProgressIsNotStuck() {
    assertFalse(catchUp.stuck(0, 5, leader(9)));
    assertFalse(catchUp.stuck(9, 6, leader(12)));
    assertFalse(catchUp.stuck(15, 6, leader(13)));
    assertTrue(catchUp.stuck(19, 6, leader(13)));
  }

  @Test
  public void aServerWithAllEntriesIsNotStuck() {
    assertFalse(catchUp.stuck(0, 5, leader(9)));
    assertFalse(catchUp.stuck(5, 9, leader(9)));
    assertFalse(catchUp.stuck(15, 9, leader(10)));
    assertTrue(catchUp.stuck(25, 9, leader(10)));
  }

  @Test
  public void aStuckServerIsReportedAgainAfterTheSameTime() {
    assertFalse(catchUp.stuck(0, -1, leader(9)));
    assertTrue(catchUp.stuck(10, -1, leader(9)));
    assertFalse(catchUp.stuck(19, -1, leader(9)));
    assertTrue(catchUp.stuck(20, -1, leader(9)));
  }

  @Test
  public void theStatusOfAFollowerIsIgnored() {
    PeerStatus follower =
        new PeerStatus(
            "b",
            Membership.of(List.of("a", "b"), List.of()),
            PeerStatus.NOT_LEADING,
            100,
            true,
            ClusterIdentity.NONE);
    assertFalse(catchUp.stuck(0, 5, follower));
    assertFalse(catchUp.stuck(20, 5, follower));
  }
}
