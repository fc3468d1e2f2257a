// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job.Status;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.After;
import org.junit.Test;

public class NoteCleanupTest {

  private static final AuthenticationInfo ANN = new AuthenticationInfo("ann");

  private final NoteCleanup cleanup = new NoteCleanup();
  private final InterpreterSettingManager interpreters = mock(InterpreterSettingManager.class);

  @After
  public void close() {
    cleanup.close();
  }

  private static Paragraph paragraph(Status status) {
    Paragraph paragraph = mock(Paragraph.class);
    when(paragraph.getStatus()).thenReturn(status);
    when(paragraph.getUserParagraphMap()).thenReturn(Map.of());
    return paragraph;
  }

  private static Note note(Paragraph... paragraphs) {
    Note note = mock(Note.class);
    when(note.getParagraphCount()).thenReturn(paragraphs.length);
    for (int i = 0; i < paragraphs.length; i++) {
      when(note.getParagraph(i)).thenReturn(paragraphs[i]);
    }
    return note;
  }

  @Test
  public void runsAreCancelledAndNoInterpreterIsRestarted() throws Exception {
    Paragraph running = paragraph(Status.RUNNING);
    Paragraph waiting = paragraph(Status.PENDING);
    Paragraph finished = paragraph(Status.FINISHED);
    Note note = note(running, waiting, finished);
    assertTrue(cleanup.removed(interpreters, note, ANN));
    verify(interpreters, timeout(TimeUnit.MINUTES.toMillis(1))).onNoteRemove(note, ANN);
    verify(running).abort();
    verify(waiting).abort();
    verify(finished, never()).abort();
    for (Paragraph each : new Paragraph[] {running, waiting, finished}) {
      verify(each).setInterpreter(null);
    }
  }

  @Test
  public void zeppelinsMethodRunsOnceAndOnAnotherThread() throws Exception {
    CompletableFuture<Boolean> again = new CompletableFuture<>();
    CompletableFuture<String> thread = new CompletableFuture<>();
    Note note = note();
    // The hook in this method calls the cleanup again.
    doAnswer(
            call -> {
              thread.complete(Thread.currentThread().getName());
              again.complete(cleanup.removed(interpreters, note, ANN));
              return null;
            })
        .when(interpreters)
        .onNoteRemove(any(), any());
    assertTrue(cleanup.removed(interpreters, note, ANN));
    assertFalse(again.get());
    assertTrue(thread.get().startsWith("cluster-removed-notes"));
  }
}
