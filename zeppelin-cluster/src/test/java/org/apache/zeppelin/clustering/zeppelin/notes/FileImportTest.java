// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import org.apache.zeppelin.notebook.Note;
import org.junit.Test;

/** The conversion of Jupyter notebooks. */
public class FileImportTest {

  @Test
  public void aJupyterNotebookAlwaysGivesTheSameNote() throws IOException {
    String file =
        "{'metadata':{},'nbformat':4,\"cells\":[{'cell_type':'markdown','source':['# Plan']},"
            + "{'cell_type':'code','source':'print(1)','outputs':"
            + "[{'output_type':'stream','name':'stdout','text':['1']}]}]}";
    String text = FileImport.converted(file);
    assertEquals(text, FileImport.converted("\uFEFF" + file));
    Note note = Note.fromJson("A", text);
    assertEquals("%md\n# Plan", note.getParagraph(0).getText().trim());
    assertEquals("%python\nprint(1)", note.getParagraph(1).getText().trim());
    assertEquals("1", note.getParagraph(1).getReturn().message().get(0).getData().trim());
    assertNotEquals(note.getParagraph(0).getId(), note.getParagraph(1).getId());
  }

  @Test
  public void aNoteIsNotConvertedAndADamagedNotebookIsRefused() {
    String note = "{'paragraphs':[{'text':\"cells\"}]}";
    assertEquals(note, FileImport.converted(note));
    assertThrows(IllegalArgumentException.class, () -> FileImport.converted("{\"cells\":7}"));
  }
}
