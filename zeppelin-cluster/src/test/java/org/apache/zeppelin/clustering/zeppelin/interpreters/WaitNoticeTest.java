// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;
import static org.mockito.Mockito.mock;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.jobs.TestJob;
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
  private final Note note = new Note();
  private final Paragraph shared = new Paragraph("run", note, null);
  private boolean owned = true;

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
    assertNull(shared.getReturn());
  }

  @Test
  public void aPersonalRunShowsItInItsOwnCopy() {
    messages(true, notice -> notice.show("Waiting"));
    assertEquals("%text former", String.valueOf(shared.getReturn()));
    assertEquals("%text Waiting\n", String.valueOf(shared.getUserParagraph("ann").getReturn()));
  }

  @Test
  public void aFormerOwnerShowsNothing() {
    owned = false;
    assertEquals(List.of(), messages(false, notice -> notice.show("Waiting")));
    assertEquals("%text former", String.valueOf(shared.getReturn()));
  }

  /** Each with its receiver, and with the status of its paragraph or else its operation. */
  private List<String> messages(boolean personalised, Consumer<CurrentParagraph.Notice> use) {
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
    note.setId("note");
    note.addParagraph(shared);
    note.setPersonalizedMode(personalised);
    shared.setResult(new InterpreterResult(InterpreterResult.Code.SUCCESS, "former"));
    Paragraph run = personalised ? shared.getUserParagraph("ann") : shared;
    run.setAuthenticationInfo(new AuthenticationInfo("ann"));
    run.setStatusWithoutNotification(Job.Status.RUNNING);

    CurrentParagraph current = new CurrentParagraph(noteId -> owned ? server : null);
    current.begin(
        new TestJob(new JobQueues(false), new JobList(""), TestJob.record("id", "run", "", "")),
        run);
    use.accept(current.notice());

    return sent;
  }
}
