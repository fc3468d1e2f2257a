// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anySet;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.apache.zeppelin.clustering.zeppelin.access.CodeAuthors;
import org.apache.zeppelin.clustering.zeppelin.browsers.BrowserMessage;
import org.apache.zeppelin.clustering.zeppelin.browsers.Subscriptions;
import org.apache.zeppelin.clustering.zeppelin.runs.RunRights;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.socket.NotebookSocket;
import org.junit.Before;
import org.junit.Test;

/** Ann owns the note, its schedule runs as Bob, and Eve has changed its code. All three view it. */
public class StoppedSchedulesTest {

  private static final List<String> VIEWERS = List.of("ann", "bob", "eve");
  private static final List<String> REMOVED = List.of("ann: ", "bob: ");
  private static final String STOPPED =
      "The schedule of this note is stopped, because eve has changed paragraph 1";

  private final ManualReconciler tasks = new ManualReconciler();
  private final Note note = new Note();
  private final List<String> sent = new ArrayList<>();
  private final RunRights rights = mock(RunRights.class);
  private StoppedSchedules schedules;

  @Before
  public void change() {
    note.setPath("/nightly");
    note.getConfig().putAll(Map.of("cron", "0 0 2 * * ?", "cronExecutingUser", "bob"));
    Paragraph paragraph = new Paragraph("p", note, null);
    note.addParagraph(paragraph);
    Runnable end = CodeAuthors.edits(note, "eve", false, true);
    paragraph.setText("%sh date");
    end.run();

    QuartzJobs jobs = mock(QuartzJobs.class);
    when(jobs.expressions())
        .then(
            call ->
                ScheduleUser.hasSchedule(note.getConfig()) ? Map.of(note.getId(), "") : Map.of());
    when(rights.isNamed(note.getId(), Set.of("ann"))).thenReturn(true);
    Subscriptions pages = mock(Subscriptions.class);
    doAnswer(call -> send(VIEWERS, call.getArgument(1))).when(pages).tell(anyString(), any());
    doAnswer(call -> send(List.of("bob"), call.getArgument(2)))
        .when(pages)
        .tell(any(), anySet(), any());
    schedules =
        new StoppedSchedules(tasks.reconciler, jobs, id -> Optional.of(note), rights, pages);
    schedules.start();
    assertEquals(List.of("ann: " + STOPPED, "bob: " + STOPPED), round());
  }

  private Void send(List<String> users, Function<Set<String>, Optional<String>> message) {
    for (String user : users) {
      message
          .apply(Set.of(user))
          .flatMap(BrowserMessage::parse)
          .flatMap(parsed -> parsed.data("notice"))
          .ifPresent(notice -> sent.add(user + ": " + notice.split("\\.", -1)[0]));
    }
    return null;
  }

  private List<String> round() {
    sent.clear();
    tasks.pass(2_000);
    return sent;
  }

  @Test
  public void theNoticeIsRepeatedOnlyForAPageThatOpensTheNote() {
    assertEquals(List.of(), round());
    schedules.opened(mock(NotebookSocket.class));
    assertEquals(List.of("bob: " + STOPPED), round());
    assertEquals(List.of(), round());
  }

  @Test
  public void theNoticeFollowsTheRights() {
    when(rights.isNamed(note.getId(), Set.of("ann"))).thenReturn(false);
    assertEquals(List.of("ann: "), round());
    when(rights.isNamed(note.getId(), Set.of("ann"))).thenReturn(true);
    assertEquals(List.of("ann: " + STOPPED), round());
    assertEquals(List.of(), round());
  }

  @Test
  public void aConfirmationRemovesTheNotice() {
    CodeAuthors.confirm(note, "bob", () -> false);
    assertEquals(REMOVED, round());
    assertEquals(List.of(), round());
  }

  @Test
  public void theRemovalOfTheScheduleRemovesTheNotice() {
    ScheduleUser.removeSchedule(note.getConfig());
    assertEquals(REMOVED, round());
  }
}
