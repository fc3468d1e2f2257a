// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;

import java.util.Date;
import java.util.List;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.junit.Test;

/** Which changes of a note after a save need another one. */
public class NoteStateTest {

  private final Note note = new Note();
  private final Paragraph paragraph = new Paragraph(note, null);

  @Test
  public void eachChangeOfTheContentChangesTheState() {
    List<Runnable> changes =
        List.of(
            () -> note.addParagraph(paragraph),
            () -> paragraph.setTitle("Aa"),
            () -> paragraph.setTitle("BB"),
            () -> paragraph.getConfig().put("colWidth", 6),
            () -> paragraph.settings.getParams().put("a", "b"),
            () -> paragraph.setResult(new InterpreterResult(InterpreterResult.Code.SUCCESS, "a")),
            () -> paragraph.setStatusWithoutNotification(Job.Status.PENDING),
            () -> paragraph.setDateFinished(new Date(1)),
            () -> paragraph.setDateFinished(new Date(2)),
            () -> note.getConfig().put("cron", "0 0 0 * * ?"),
            () -> note.getNoteParams().put("a", "b"));
    for (Runnable change : changes) {
      Object before = NoteState.of(note);
      assertEquals(before, NoteState.of(note));
      change.run();
      assertNotEquals(before, NoteState.of(note));
    }
  }

  @Test
  public void theStartOfARunAndAMoveChangeNothing() {
    note.addParagraph(paragraph);
    note.setPath("/one/name");
    Object before = NoteState.of(note);
    paragraph.setStatusWithoutNotification(Job.Status.RUNNING);
    paragraph.setDateStarted(new Date(1));
    note.setPath("/other/name");
    assertEquals(before, NoteState.of(note));
  }
}
