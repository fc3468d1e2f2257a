// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.zeppelin.release.NoteLoads;
import org.apache.zeppelin.notebook.Note;
import org.junit.Test;

/** When an import may replace a note without reading it. */
public class FileFactsTest {

  private static boolean isUnloadable(Error failure, boolean scheduled) throws IOException {
    OwnNotebookRepo storage = mock(OwnNotebookRepo.class);
    when(storage.parse(any(), any())).thenReturn(new Note());
    when(storage.mayBeScheduled("n")).thenReturn(scheduled);
    when(storage.get(any(), any(), any()))
        .thenAnswer(
            call ->
                NoteLoads.load(
                    "n",
                    0,
                    () -> {
                      throw failure;
                    }));
    NoteText file = new NoteText("{\"paragraphs\":[]}");
    return new FileFacts(mock(MetadataView.class), null, storage, null, file, 0, "ann")
        .isUnloadable("n");
  }

  @Test
  public void aFullHeapCostsNoNoteItsSchedule() throws IOException {
    Error full = new OutOfMemoryError("of the test");
    assertTrue(isUnloadable(full, false));
    IOException refusal = assertThrows(IOException.class, () -> isUnloadable(full, true));
    assertTrue(refusal.getMessage(), refusal.getMessage().contains("would lose its schedule"));
  }

  @Test
  public void aDamagedNoteCanBeReplacedWhateverItHas() throws IOException {
    assertTrue(isUnloadable(new StackOverflowError("of the test"), true));
  }
}
