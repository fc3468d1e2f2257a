// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Map;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.junit.Test;

/** What the next owner makes of the paragraphs in a stored note. */
public class RecoveryTest {

  /**
   * Another thread can continue a run there. A closed interpreter would ignore its cancellation.
   */
  @Test
  public void aContinuedRunLeavesOtherSessionsAlone() throws Exception {
    RemoteInterpreter own = mock(RemoteInterpreter.class, RETURNS_DEEP_STUBS);
    RemoteInterpreter other = mock(RemoteInterpreter.class);
    when(own.getInterpreterGroup().values()).thenReturn(List.of(List.of(other), List.of(own)));
    when(own.getInterpreterGroup().getInterpreterSetting().getConfig(null)).thenReturn(Map.of());
    Paragraph paragraph = spy(new Paragraph("p", mock(Note.class), null));
    doReturn(own).when(paragraph).getBindedInterpreter();
    doReturn(false).when(paragraph).shouldSkipRunParagraph();

    Recovery.queue(paragraph);

    verifyNoInteractions(other);
    verify(own).setOpened(true);
    verify(own.getScheduler()).submit(paragraph);
    assertEquals(Map.of("isRecover", "true"), paragraph.getLocalProperties());
  }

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
