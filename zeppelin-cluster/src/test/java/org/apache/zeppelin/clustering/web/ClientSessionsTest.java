// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyCollection;
import static org.mockito.ArgumentMatchers.anySet;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Call;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.ClientSessionEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

public class ClientSessionsTest {

  private static final String ID = "sample_1";
  private static final String NOTE = "2AAAAAAAA";

  private final InMemoryMetadata metadata = spy(new InMemoryMetadata(OldFormats.TREE));
  private final Permitted rights = mock(Permitted.class);
  private final ClientSessions.Zeppelin zeppelin = mock(ClientSessions.Zeppelin.class);
  private final ClientSessions sessions = new ClientSessions(metadata, rights, zeppelin);

  @Before
  public void oneSession() throws IOException {
    EntryValue session = EntryValue.clientSession(new ClientSessionEntry(NOTE, "sample"));
    metadata.apply(Commands.put(Keys.clientSession(ID), session));
    metadata.setOwners(NOTE, "ann");
    when(rights.allowed(any(), anyCollection(), anySet())).thenReturn(Set.of(NOTE));
  }

  @After
  public void close() {
    sessions.close();
  }

  private int delete(int answerOfZeppelin) {
    when(zeppelin.ask("ann", "DELETE", "notebook/" + NOTE, ""))
        .thenReturn(new Answer(answerOfZeppelin, "{}"));
    Asker asker = mock(Asker.class);
    when(asker.name()).thenReturn("ann");
    Call call = new Call("ann", "DELETE", "session/" + ID, new byte[0], null, null);
    return sessions.answer(call, asker).status();
  }

  @Test
  public void theEndOfASessionLeavesThePermissionsToTheTree() {
    assertEquals(200, delete(404));
    verify(metadata).commit(List.of(Commands.delete(Keys.clientSession(ID))));
  }

  @Test
  public void aSessionWithoutItsNoteCanBeStoppedButNotUsed() throws IOException {
    assertEquals(Optional.of(NOTE), sessions.noteOf(ID));
    metadata.apply(Commands.delete(Keys.permission(NOTE)));
    when(rights.allowed(any(), anyCollection(), anySet())).thenReturn(Set.of());
    assertEquals(Optional.empty(), sessions.noteOf(ID));
    assertEquals(200, delete(404));
  }

  @Test
  public void aSessionWhoseNoteIsNotRemovedKeepsItsPermissions() {
    assertEquals(503, delete(500));
    verify(metadata, never()).commit(any());
  }
}
