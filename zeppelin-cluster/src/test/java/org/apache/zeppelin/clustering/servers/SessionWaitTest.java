// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.junit.Before;
import org.junit.Test;

/** Server A's lease ended long ago. Each reading of the clock advances it by one second. */
public class SessionWaitTest {

  private static final String A = "a:6000";
  private static final String B = "b:6000";
  private static final String C = "c:6000";

  private final Metadata metadata = mock(Metadata.class);
  private final ServerSession session = mock(ServerSession.class);
  private final SessionWait waiting =
      new SessionWait(metadata, A, session, () -> TimeUnit.SECONDS.toNanos(++this.seconds));
  private long seconds;
  private long renewedAtSeconds = 2;

  @Before
  public void lapse() {
    when(session.state())
        .thenAnswer(call -> isRenewed() ? ServerLease.State.OPEN : ServerLease.State.LAPSED);
    when(session.usable())
        .thenAnswer(call -> isRenewed() ? Optional.of("session") : Optional.empty());
  }

  private boolean isRenewed() {
    return seconds >= renewedAtSeconds;
  }

  private void see(Optional<String> leader, String... missing) {
    Membership members = Membership.of(List.of(A, B, C), List.of());
    when(metadata.status())
        .thenReturn(new MetadataStatus(leader, 2, false, members, List.of(missing), List.of()));
  }

  @Test
  public void waitsUntilANewLeaderRenewsTheLease() {
    see(Optional.of(B), C);
    assertEquals("session", waiting.require());
    seconds = 0;
    assertEquals("session", waiting.require(0));
  }

  @Test
  public void failsIfTheLeaderDoesNotRenewTheLeaseInTime() {
    see(Optional.of(B), C);
    renewedAtSeconds = 10;
    assertThrows(MetadataUnavailableException.class, waiting::require);
  }

  @Test
  public void failsAtOnceWithoutALeader() {
    see(Optional.empty());
    assertThrows(MetadataUnavailableException.class, waiting::require);
  }

  @Test
  public void failsAtOnceIfTheLeaderIsUnreachable() {
    see(Optional.of(C), C);
    assertThrows(MetadataUnavailableException.class, waiting::require);
  }

  @Test
  public void failsAtOnceAsLeaderWithoutAMajority() {
    see(Optional.of(A), B, C);
    assertThrows(MetadataUnavailableException.class, waiting::require);
  }

  @Test
  public void failsAtOnceAfterAFailedHeartbeat() {
    see(Optional.of(B));
    when(session.problem()).thenReturn(Optional.of("the server was removed"));
    assertThrows(MetadataUnavailableException.class, waiting::require);
  }

  @Test
  public void aNewRequestWaitsForTheSessionAfterAPause() {
    see(Optional.of(B));
    when(session.problem()).thenReturn(Optional.of("its session has ended"));
    when(session.isReopening()).thenAnswer(call -> !isRenewed());
    assertEquals("session", waiting.require(0));
  }
}
