// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.Map;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.release.NoteLoads;
import org.apache.zeppelin.clustering.zeppelin.release.UnloadableNoteException;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.junit.Test;

/** What follows when a note cannot be loaded. */
public class FailedLoadsTest {

  @Test
  public void theRunsOfANoteGoOnAfterItsLoadHasMetAFullHeap() throws IOException {
    NoteManager known = mock(NoteManager.class);
    when(known.getNotesInfo()).thenReturn(Map.of("n", "/n"));
    ZeppelinRelease zeppelin = mock(ZeppelinRelease.class);
    Recovery recovery = mock(Recovery.class);
    ZeppelinNotes notes =
        new ZeppelinNotes(
            known,
            null,
            null,
            zeppelin,
            null,
            null,
            mock(ZeppelinTree.class),
            new ThreadFlag(),
            recovery,
            null);
    when(zeppelin.withNote(any(), any(), anyBoolean(), any()))
        .thenThrow(new OutOfMemoryError("of the test"))
        .thenAnswer(
            call -> {
              notes.requireLoadable("n");
              return null;
            });

    notes.reload("n");
    UnloadableNoteException refusal =
        assertThrows(UnloadableNoteException.class, () -> notes.requireLoadable("n"));
    assertFalse(refusal.isLasting());
    assertTrue(refusal.getMessage(), refusal.getMessage().contains("raise -Xmx"));
    notes.retryLoad("n");

    notes.requireLoadable("n");
    verify(recovery).recover("n");
  }

  @Test
  public void theErrorOfADamagedNoteLacksItsText() {
    IOException error =
        assertThrows(
            UnloadableNoteException.class,
            () -> NoteLoads.load("n", 0, () -> Note.fromJson("n", "{\"name\":\"secret\",")));
    assertFalse(Throwables.getStackTraceAsString(error).contains("secret"));
  }
}
