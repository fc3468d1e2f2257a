// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.Members;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.junit.Test;

public class MemberControlTest {

  private final Metadata metadata = mock(Metadata.class);
  private final Members members = mock(Members.class);
  private final Servers servers = mock(Servers.class);
  private final MemberControl control =
      new MemberControl(metadata, members, servers, (server, voters) -> true);

  private static ServerView server(String id, ServerState state, int runs) {
    ServerView server = mock(ServerView.class);
    when(server.id()).thenReturn(id);
    when(server.state()).thenReturn(state);
    when(server.runs()).thenReturn(runs);
    return server;
  }

  /** The run of a note can go on after the note has moved to another server. */
  @Test
  public void aDrainedServerIsRemovedWhenNothingRunsOnIt() {
    Membership rest = mock(Membership.class);
    when(rest.voters()).thenReturn(List.of("other"));
    when(rest.majority()).thenReturn(1);
    Membership all = mock(Membership.class);
    when(all.contains("drained")).thenReturn(true);
    when(all.without(anyString(), any(), anyInt())).thenReturn(rest);
    when(members.present()).thenReturn(all);
    when(metadata.rows(any())).thenReturn(CompletableFuture.completedFuture(List.of()));
    ServerView other = server("other", ServerState.ONLINE, 0);
    ServerView busy = server("drained", ServerState.DRAINING, 1);
    when(servers.list()).thenReturn(List.of(other, busy));
    String message =
        assertThrows(ServerChangeException.class, () -> control.remove("drained")).getMessage();
    assertTrue(message, message.contains("1 running paragraph"));
    verify(members, never()).remove(any());
    ServerView empty = server("drained", ServerState.DRAINING, 0);
    when(servers.list()).thenReturn(List.of(other, empty));
    control.remove("drained");
    verify(members).remove("drained");
  }
}
