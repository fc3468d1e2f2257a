// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.release.NoteConnections;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.junit.Before;
import org.junit.Test;

/** A user views a note and has lost the right to read it. */
public class SubscriptionsTest {
  private static final String NOTICE = "You cannot read this note any more";

  private final ConnectionManager connections = new ConnectionManager(null);
  private final NotebookSocket socket = mock(NotebookSocket.class);

  /** What other threads do between the check of the right and the end of the subscription. */
  private final Queue<Runnable> meanwhile = new ArrayDeque<>();

  private boolean directoryAnswers = true;
  private Subscriptions subscriptions;

  @Before
  public void view() {
    NoteRights rights = mock(NoteRights.class);
    when(rights.allows(any(), eq("allowed"), any())).thenReturn(true);
    NotebookServer server = mock(NotebookServer.class);
    when(server.getConnectionManager()).thenReturn(connections);
    subscriptions =
        new Subscriptions(
            rights,
            Set::of,
            user -> Optional.of(Set.of(user)).filter(any -> directoryAnswers),
            noteId -> {
              Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run);
              return true;
            },
            () -> Optional.of(server));
    subscriptions.spoke(socket, "ann");
    connections.addNoteConnection("revoked", socket);
  }

  @Test
  public void twoChecksAtOnceSendOneNotice() throws IOException {
    meanwhile.add(subscriptions::checkAll);

    subscriptions.check("revoked");

    verify(socket, times(1)).send(contains(NOTICE));
    assertEquals(List.of(), NoteConnections.of(connections, "revoked"));
  }

  @Test
  public void unknownRolesEndOnlyASubscriptionThatNeedsThemAndSayWhy() throws IOException {
    directoryAnswers = false;
    subscriptions.checkAll();
    verify(socket).send(contains("Cannot read the roles of user ann"));
    assertEquals(List.of(), NoteConnections.of(connections, "revoked"));

    connections.addNoteConnection("allowed", socket);
    subscriptions.checkAll();
    assertEquals(List.of(socket), NoteConnections.of(connections, "allowed"));
  }

  @Test
  public void aPageThatHasOpenedAnotherNoteMeanwhileKeepsIt() throws IOException {
    meanwhile.add(() -> connections.addNoteConnection("allowed", socket));

    subscriptions.checkAll();

    verify(socket, never()).send(contains(NOTICE));
    assertEquals(List.of(socket), NoteConnections.of(connections, "allowed"));
  }
}
