// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.junit.Test;

/** What the next owner makes of the paragraphs in a stored note. */
public class RecoveryTest {

  @Test
  public void aParagraphThatWasStoredAsPendingKeepsItsResult() {
    Note note = mock(Note.class);
    Paragraph paragraph = new Paragraph("p", note, null);
    InterpreterResult stored = new InterpreterResult(InterpreterResult.Code.SUCCESS);
    stored.add(InterpreterResult.Type.TABLE, "a\tb");
    paragraph.setResult(stored);
    paragraph.setStatusWithoutNotification(Job.Status.PENDING);
    when(note.getParagraphCount()).thenReturn(1);
    when(note.getParagraph(0)).thenReturn(paragraph);

    Recovery.remember(note).run();

    assertTrue(Recovery.isUnfinished(paragraph));
    assertEquals(stored.toJson(), paragraph.getReturn().toJson());
  }
}
