// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Test;

/** Tests what pages receive while a paragraph waits for its process. */
public class WaitNoticeTest {
  @Test
  public void aRepeatedNoticeLeavesTheFormsOfTheNoteAlone() {
    assertEquals(
        List.of("note PENDING", "note RUNNING"),
        messages(false, CurrentParagraph.Notice::broadcast));
  }

  @Test
  public void inPersonalisedModeOnlyTheUserOfTheRunReceivesIt() {
    assertEquals(
        List.of("ann PENDING", "ann RUNNING"), messages(true, CurrentParagraph.Notice::broadcast));
  }

  @Test
  public void theStartAndTheEndOfAWaitLeaveTheFormsAloneToo() {
    List<String> sent =
        messages(
            false,
            notice -> {
              notice.show("Waiting");
              notice.remove();
            });
    assertEquals(Set.of("note PENDING", "note RUNNING", "Waiting\n"), Set.copyOf(sent));
  }

  /** Each with its receiver, and with the status of its paragraph or else its operation. */
  private static List<String> messages(
      boolean personalised, Consumer<CurrentParagraph.Notice> use) {
    List<String> sent = new ArrayList<>();
    ConnectionManager pages =
        mock(
            ConnectionManager.class,
            call -> {
              Message message = call.getArgument(1);
              Paragraph shown = (Paragraph) message.get("paragraph");
              sent.add(
                  call.getArgument(0) + " " + (shown == null ? message.op : shown.getStatus()));
              return null;
            });
    NotebookServer server =
        new NotebookServer() {
          @Override
          public ConnectionManager getConnectionManager() {
            return pages;
          }

          @Override
          public void onOutputClear(String noteId, String paragraphId) {
            sent.add("the paragraph with the forms of its note");
          }

          @Override
          public void onOutputUpdated(
              String noteId,
              String paragraphId,
              int index,
              InterpreterResult.Type type,
              String text) {
            sent.add(text);
          }

          @Override
          public void checkpointOutput(String noteId, String paragraphId) {}
        };
    Note note = mock(Note.class);
    when(note.getId()).thenReturn("note");
    when(note.isPersonalizedMode()).thenReturn(personalised);
    Paragraph run = new Paragraph("run", note, null);
    run.setAuthenticationInfo(new AuthenticationInfo("ann"));
    run.setStatusWithoutNotification(Job.Status.RUNNING);

    use.accept(new CurrentParagraph(() -> server).notice(run));

    return sent;
  }
}
