// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Test;

public class NoteClaimerTest {

  private static final String NOTE = "n";

  private final Metadata metadata = mock(Metadata.class);
  private final Servers servers =
      when(mock(Servers.class).operations()).thenReturn(new Operations(() -> 0)).getMock();
  private final LocalNotes notes = mock(LocalNotes.class);
  private final NoteClaims claims = new NoteClaims(servers::session);
  private final List<String> sessions = new ArrayList<>();

  private NoteClaimer claimer() {
    StorageFence fence = new StorageFence(metadata);
    NoteWriter writer = new NoteWriter(claims, fence, (session, reason) -> {}, 0, System::nanoTime);
    RetryingWriter retryingWriter = (key, commands) -> metadata.commit(commands);
    return new NoteClaimer(
        metadata,
        servers,
        notes,
        fence,
        claims,
        writer,
        new NoteReleaser(metadata, notes, claims, writer, retryingWriter),
        Runnable::run);
  }

  /** Answers like the metadata after the session "former" has ended. */
  private CompletableFuture<Result> commit(List<Command> commands) {
    String session = commands.get(0).getRequireSession().getId();
    sessions.add(session);
    if (sessions.size() > 3) {
      return CompletableFuture.failedFuture(
          new MetadataException("too many attempts to claim the note"));
    }
    ResultCode code = session.equals("former") ? ResultCode.NO_SESSION : ResultCode.OK;
    return CompletableFuture.completedFuture(new Result(code, sessions.size()));
  }

  /** The note may run paragraphs, and reading it again would end them. */
  @Test
  public void anOpenNoteIsNotReadAgainWhenTheLeaseIsRenewed() throws IOException {
    EntryValue owner = EntryValue.note(new NoteEntry("s", "session"));
    when(servers.id()).thenReturn("s");
    when(servers.session()).thenReturn(Optional.empty());
    when(servers.requireSession()).thenReturn("session");
    claims.put(NOTE, new NoteClaims.Claim("session", 4));

    Entry own = new Entry(Keys.note(NOTE), owner, 4, 4, 4);
    assertEquals(Optional.empty(), claimer().claim(NOTE, Optional.of(own)));
    verify(metadata, never()).commit(any());
    verify(notes, never()).reload(any());
  }

  @Test
  public void aClaimUnderAnEndedSessionIsRetriedUnderTheNextOne() throws IOException {
    when(metadata.local()).thenReturn(MetadataState.empty());
    when(metadata.applied(anyLong()))
        .thenReturn(CompletableFuture.completedFuture(MetadataState.empty()));
    when(metadata.commit(any())).thenAnswer(call -> commit(call.getArgument(0)));
    when(servers.id()).thenReturn("s");
    when(notes.listed(NOTE)).thenReturn(true);
    when(servers.requireSession()).thenReturn("former", "next");
    when(servers.session()).thenReturn(Optional.of("next"));

    assertEquals(Optional.empty(), claimer().claim(NOTE, Optional.empty()));
    assertEquals(List.of("former", "next"), sessions);
    assertEquals(List.of(NOTE), claims.notes());
  }
}
