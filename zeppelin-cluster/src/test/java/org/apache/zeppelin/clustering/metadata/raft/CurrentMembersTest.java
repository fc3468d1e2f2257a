// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.junit.Test;

public class CurrentMembersTest {

  private static final String A = "a:1";
  private static final String B = "b:1";
  private static final String C = "c:1";
  private static final String D = "d:1";

  private RaftConfiguration present;
  private final CurrentMembers membership =
      new CurrentMembers(TestConfig.server(A, B), () -> present);

  private static List<RaftPeer> peers(String... servers) {
    return Stream.of(servers).map(RaftOptions::peer).collect(Collectors.toList());
  }

  private static RaftConfiguration of(
      List<RaftPeer> voters, List<RaftPeer> former, List<RaftPeer> listeners) {
    RaftConfiguration configuration = mock(RaftConfiguration.class);
    when(configuration.getAllPeers(RaftPeerRole.FOLLOWER))
        .thenReturn(
            Stream.concat(voters.stream(), former.stream())
                .distinct()
                .collect(Collectors.toList()));
    when(configuration.getCurrentPeers(RaftPeerRole.FOLLOWER)).thenReturn(voters);
    when(configuration.getPreviousPeers(RaftPeerRole.FOLLOWER)).thenReturn(former);
    when(configuration.getAllPeers(RaftPeerRole.LISTENER)).thenReturn(listeners);
    return configuration;
  }

  @Test
  public void withoutALogTheMembersAreThoseInTheSettings() {
    assertEquals(
        Membership.of(List.of(A, B), List.of()).toString(), membership.members().toString());
    assertEquals(List.of(), membership.electorates());
    assertEquals(List.of(B), membership.others());
    assertEquals(-1, membership.index());
    assertEquals(B, membership.name(RaftOptions.peerId(B)));
  }

  @Test
  public void membersFollowTheConfigurationAndAreCached() {
    present = of(peers(A, B), List.of(), peers(C));
    Membership first = membership.members();
    assertEquals(List.of(A, B), first.voters());
    assertEquals(List.of(C), first.listeners());
    assertEquals(List.of(Set.of(A, B)), membership.electorates());
    assertEquals(List.of(B, C), membership.others());
    assertEquals(C, membership.name(RaftOptions.peerId(C)));
    assertSame(first, membership.members());
    present = of(peers(A, B, D), peers(A, B), peers(C));
    assertEquals(List.of(A, B, D), membership.members().voters());
    assertEquals(List.of(Set.of(A, B, D), Set.of(A, B)), membership.electorates());
    assertEquals(List.of(B, C, D), membership.others());
    assertEquals(D, membership.name(RaftOptions.peerId(D)));
  }

  @Test
  public void aRemovedServerAlsoAsksTheServersInItsSettings() {
    present = of(peers(A, C), List.of(), List.of());
    assertTrue(membership.belongs());
    assertEquals(List.of(C), membership.others());
    present = of(peers(C, D), List.of(), List.of());
    assertFalse(membership.belongs());
    assertEquals(List.of(B, C, D), membership.others());
  }

  @Test
  public void anUnknownPeerHasItsRatisIdAsName() {
    assertEquals("stranger", membership.name(RaftPeerId.valueOf("stranger")));
  }
}
