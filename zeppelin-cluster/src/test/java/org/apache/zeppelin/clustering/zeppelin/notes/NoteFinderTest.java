// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.junit.Before;
import org.junit.Test;

public class NoteFinderTest {

  private static final NoteInfo FIRST = new NoteInfo("first", "/first");
  private static final NoteInfo SECOND = new NoteInfo("second", "/second");

  private final ZeppelinRelease zeppelin = mock(ZeppelinRelease.class);
  private final NoteManager notes = mock(NoteManager.class);
  private final NotebookRepo storage = mock(NotebookRepo.class);
  private final AtomicBoolean upToDate = new AtomicBoolean();
  private final NoteFinder finder =
      new NoteFinder(zeppelin, upToDate::get, () -> {}, System::nanoTime, 5);

  @Before
  public void nothingIsKnown() {
    when(notes.getNotesInfo()).thenReturn(Map.of("known", "/known"));
  }

  @Test
  public void noteInTheStorageIsAdded() throws Exception {
    when(storage.list(any())).thenReturn(Map.of("first", FIRST));
    finder.find(notes, storage, "first");
    verify(zeppelin).add(notes, FIRST);
  }

  @Test
  public void storageIsNotListedForKnownNotes() throws Exception {
    finder.find(notes, storage, "known");
    finder.find(notes, storage, null);
    verify(storage, never()).list(any());
  }

  /** Otherwise, emptying the trash would take a second for each note, with the tree locked. */
  @Test
  public void storageIsNotListedWhileTheThreadChangesTheTree() throws Exception {
    upToDate.set(true);
    finder.find(notes, storage, "first");
    verify(storage, never()).list(any());
  }

  @Test
  public void storageIsNotListedIfTheNoteWasAddedDuringThePause() throws Exception {
    when(notes.getNotesInfo())
        .thenReturn(Map.of())
        .thenReturn(Map.of())
        .thenReturn(Map.of("first", "/first"));
    finder.find(notes, storage, "first");
    verify(storage, never()).list(any());
  }

  /** For a removed note with many paragraphs, Zeppelin's search asks for each of them. */
  @Test
  public void storageIsListedOnceForAMissingNote() throws Exception {
    when(storage.list(any())).thenReturn(Map.of());
    finder.find(notes, storage, "gone");
    finder.find(notes, storage, "gone");
    verify(storage, times(1)).list(any());
  }

  @Test
  public void noteWhoseFileIsAboutToBeDeletedIsNotAdded() throws Exception {
    when(storage.list(any())).thenReturn(Map.of("first", FIRST));
    finder.removing(List.of("first"));
    finder.find(notes, storage, "first");
    verify(zeppelin, never()).add(notes, FIRST);
  }

  @Test
  public void noteRemovedAfterTheLastListingIsNotAdded() throws Exception {
    when(storage.list(any()))
        .thenReturn(Map.of("first", FIRST, "second", SECOND))
        .thenReturn(Map.of("second", SECOND));
    finder.find(notes, storage, "second");
    finder.find(notes, storage, "first");
    verify(zeppelin, never()).add(notes, FIRST);
  }
}
