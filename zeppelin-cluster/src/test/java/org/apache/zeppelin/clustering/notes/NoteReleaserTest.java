// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.junit.Test;

public class NoteReleaserTest {

  private final LocalNotes notes = mock(LocalNotes.class);
  private final NoteWriter writer = mock(NoteWriter.class);
  private final RetryingWriter retryingWriter = mock(RetryingWriter.class);
  private final NoteClaims claims = new NoteClaims(Optional::empty);
  private final NoteReleaser releaser =
      new NoteReleaser(mock(Metadata.class), notes, claims, writer, retryingWriter);

  /** A failed import can end after its repetition has begun. */
  @Test
  public void aFailedAdditionReleasesOnlyItsOwnClaim() {
    claims.put("n", new NoteClaims.Claim("session", 2));
    when(writer.end("n")).thenReturn(Optional.empty());
    releaser.releaseNew("n", 1);
    verifyNoInteractions(writer, retryingWriter);

    releaser.releaseNew("n", 2);
    verify(retryingWriter)
        .commit("release n", List.of(Schema.NOTE_CLAIMS.remove("n", 2), Schema.DRAFTS.remove("n")));
  }

  @Test
  public void aDrainKeepsANoteUntilItIsSavedAlsoAfterItsTimeLimit() throws Exception {
    when(notes.listed("n")).thenReturn(true);
    doThrow(new IOException("File name too long")).doNothing().when(notes).save("n");
    NoteOwners owners = when(mock(NoteOwners.class).owned()).thenReturn(List.of("n")).getMock();
    NoteMoves moves = new NoteMoves(owners, releaser, new NoteUses(() -> 0), notes, 100, () -> 0);
    assertEquals(List.of("n"), moves.giveAway(true));
    verify(writer, never()).end("n");
    assertEquals(List.of(), moves.giveAway(true));
    verify(writer).end("n");
  }

  /** Another server would otherwise be expected to open it. */
  @Test
  public void aNoteThatIsBeingWrittenIsNotReleasedWhileTheLeaseHasLapsed() {
    claims.put("n", new NoteClaims.Claim("session", 1));
    when(writer.end("n")).thenReturn(Optional.empty());
    assertThrows(IOException.class, () -> releaser.giveAway("n"));
  }
}
