// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.junit.Before;
import org.junit.Test;

/** When a note that this server does not own leaves its memory. */
public class UnownedNotesTest {

  private static final String NOTE = "note";

  private final Metadata metadata = mock(Metadata.class);
  private final MetadataView view = mock(MetadataView.class, RETURNS_DEEP_STUBS);
  private final LocalNotes notes = mock(LocalNotes.class);
  private final UnownedNotes unowned =
      new UnownedNotes(metadata, notes, new NoteClaims(Optional::empty));

  @Before
  public void beginRead() {
    when(metadata.local()).thenReturn(view);
    when(view.has(Schema.NOTE_STORE)).thenReturn(true);
    when(view.has(Schema.PATHS, NOTE)).thenReturn(true);
    when(view.notes().path(NOTE)).thenReturn(Optional.of("/a"));
    when(notes.listed(NOTE)).thenReturn(true);
    when(notes.readUnowned(NOTE)).thenReturn(true);
    assertTrue(unowned.load(NOTE));
  }

  @Test
  public void aNoteStaysUntilItsLastReadEnds() {
    assertTrue(unowned.load(NOTE));
    unowned.endRead(NOTE);
    assertTrue(unowned.forget(NOTE));
    verify(notes, never()).forget(NOTE);
    unowned.endRead(NOTE);
    unowned.forget(NOTE);
    verify(notes).forget(NOTE);
  }

  @Test
  public void otherNotesDisplaceANoteOnlyAfterItsRead() {
    unowned.endRead(NOTE);
    assertTrue(unowned.load(NOTE));
    loadOthers();
    verify(notes, never()).forget(NOTE);
    unowned.endRead(NOTE);
    loadOthers();
    verify(notes).forget(NOTE);
  }

  @Test
  public void aLargeNoteLeavesAfterItsLastRead() {
    when(notes.bytes(NOTE)).thenReturn(100L << 20);
    assertTrue(unowned.load(NOTE));
    unowned.endRead(NOTE);
    verify(notes, never()).forget(NOTE);
    unowned.endRead(NOTE);
    verify(notes).forget(NOTE);
  }

  private void loadOthers() {
    for (int i = 0; i < 30; i++) {
      unowned.load("other" + i);
    }
  }

  @Test
  public void aSecondReadDoesNotReplaceAnUnchangedNote() {
    assertTrue(unowned.load(NOTE));
    verify(notes).readUnowned(NOTE);
  }

  @Test
  public void anOutdatedNoteIsNeitherIndexedNorShared() {
    when(view.version(Schema.CONTENTS, NOTE)).thenReturn(7L);
    assertFalse(unowned.forget(NOTE));
    assertTrue(unowned.load(NOTE));
    when(view.version(Schema.OPENED_NOTES, NOTE)).thenReturn(8L);
    assertTrue(unowned.load(NOTE));
    when(view.notes().path(NOTE)).thenReturn(Optional.of("/b"));
    assertTrue(unowned.load(NOTE));
    verify(notes, times(4)).readUnowned(NOTE);
  }
}
