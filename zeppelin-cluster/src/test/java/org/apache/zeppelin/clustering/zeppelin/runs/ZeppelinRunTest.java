// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.zeppelin.runs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.gson.Gson;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.jobs.Outcome;
import org.apache.zeppelin.clustering.jobs.RunCode;
import org.apache.zeppelin.clustering.runs.Run;
import org.apache.zeppelin.clustering.runs.RunDriver;
import org.apache.zeppelin.clustering.runs.Step;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.jobs.ParagraphJob;
import org.apache.zeppelin.clustering.zeppelin.notes.Recovery;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Test;

/** How a continued run treats the paragraph of its lost owner, and which errors it records. */
public class ZeppelinRunTest {
  private static final String MARK = "job:7:owner 1/group";

  /** Returns what the next owner does about the sent paragraph. */
  private static String recovery(String mark, boolean personal, Job.Status stored, String run)
      throws IOException {
    return recovery(mark, personal, stored, run, Optional.empty());
  }

  private static String recovery(
      String mark, boolean personal, Job.Status stored, String run, Optional<String> formerStart)
      throws IOException {
    ZeppelinRuns runs = mock(ZeppelinRuns.class);
    Note note = new Note();
    ZeppelinRun continued = personalRun(runs, note);
    note.setPersonalizedMode(personal);
    note.getParagraph("p").setStatusWithoutNotification(stored);
    Date started =
        Date.from(
            LocalDateTime.parse("2026-05-04T10:00:00").atZone(ZoneId.systemDefault()).toInstant());
    note.getParagraph("p").setDateStarted(started);
    note.getParagraph("p").setDateFinished(started);
    List<String> done = new ArrayList<>();
    ParagraphJob job = mock(ParagraphJob.class, RETURNS_DEEP_STUBS);
    when(job.shown()).thenReturn(note.getParagraph("p"));
    JobList list = new JobList("");
    list.addRun("r", new Gson().fromJson(run, RunCode.class));
    Jobs jobs = mock(Jobs.class, call -> done.add(call.getMethod().getName()) ? job : null);
    doReturn(list).when(jobs).listOf(note);
    Recovery recovery = mock(Recovery.class);
    doAnswer(call -> done.add("unknown")).when(recovery).fail(any(), contains("not known"));
    when(runs.jobs()).thenReturn(jobs);
    when(runs.recovery()).thenReturn(recovery);
    when(runs.owns(any())).thenReturn(true);
    RunDriver control = mock(RunDriver.class);
    when(control.givesUp()).thenReturn(true);
    when(control.formerStart()).thenReturn(formerStart);
    continued.begin();

    return Step.DONE.equals(continued.recover("p", mark, control))
        ? "done" + done
        : done.toString();
  }

  @Test
  public void theNextOwnerReadsTheOutcomeOfAStepOrContinuesItsJob() throws IOException {
    Job.Status finished = Job.Status.FINISHED;
    assertEquals("done[]", recovery(MARK, false, finished, "{'outcomes':{'p':'FINISHED'}}"));
    assertEquals("[]", recovery(MARK, false, Job.Status.ABORT, "{'outcomes':{'p':'NOT_BEGUN'}}"));
    // The status can be that of an earlier run.
    assertEquals("[continued]", recovery(MARK, false, finished, "{}"));
    assertEquals("[continued]", recovery(MARK, true, finished, "{}"));
    assertEquals("%conf", "[step]", recovery("none", false, Job.Status.RUNNING, "{}"));
  }

  @Test
  public void aResultThatRelease020HasSavedIsKept() throws IOException {
    Optional<String> same = Optional.of("2026-05-04 10:00:00.000");
    Optional<String> later = Optional.of("2026-05-04 10:00:00.001");
    assertEquals("done[]", recovery(MARK, false, Job.Status.FINISHED, "{}", same));
    assertEquals("done[]", recovery(null, false, Job.Status.FINISHED, "{}", same));
    assertEquals("[continued]", recovery(MARK, false, Job.Status.FINISHED, "{}", later));
    assertEquals("[continued]", recovery(MARK, false, Job.Status.RUNNING, "{}", same));
  }

  @Test
  public void aStepWithoutAnIdIsContinuedOnlyIfItWasSavedAsRunningForAllUsers() throws IOException {
    assertEquals("[continued]", recovery(null, false, Job.Status.RUNNING, "{}"));
    assertEquals("[unknown]", recovery(null, false, Job.Status.FINISHED, "{}"));
    assertEquals("[unknown]", recovery(null, true, Job.Status.RUNNING, "{}"));
  }

  @Test
  public void pagesGetTheFormerValuesOfANoteThatWasSavedWithParameters() {
    ZeppelinRuns runs = mock(ZeppelinRuns.class);
    Note note = new Note();
    ZeppelinRun run = personalRun(runs, note);
    note.setPersonalizedMode(false);
    Paragraph paragraph = note.getParagraph("p");
    paragraph.settings.setParams(Map.of("day", "tue"));
    run.use(new RunSetup.Parameters(Map.of("day", "tue")));

    run.continues(null);

    assertEquals(Map.of(), paragraph.settings.getParams());
    verify(runs).showToScripts(paragraph);
  }

  @Test
  public void aRunThatGivesUpStopsAProcessThatWasStillStarting() {

    ZeppelinRuns runs = mock(ZeppelinRuns.class);

    AtomicInteger checksLeft = new AtomicInteger(2);
    when(runs.isStarting(any(), any())).then(call -> checksLeft.decrementAndGet() > 0);
    List<Integer> stops = new ArrayList<>();
    doAnswer(call -> stops.add(checksLeft.get())).when(runs).stopProcesses(any(), any());
    Note note = mock(Note.class);
    Paragraph paragraph = new Paragraph("p", note, null);
    when(note.getParagraph("p")).thenReturn(paragraph);
    ParagraphJob job = mock(ParagraphJob.class, RETURNS_DEEP_STUBS);
    when(job.shown()).thenReturn(paragraph);
    Jobs jobs = mock(Jobs.class, call -> job);
    when(runs.jobs()).thenReturn(jobs);
    when(runs.owns(any())).thenReturn(true);
    RunDriver control = mock(RunDriver.class);
    when(control.givesUp()).thenReturn(true);
    ZeppelinRun run =
        new ZeppelinRun(
            runs,
            note,
            null,
            new AuthenticationInfo("ann"),
            new RunSetup(RunSetup.Mode.PAGE),
            true);
    run.execute("p", control);
    run.stopProcesses();

    assertEquals(Integer.valueOf(0), stops.get(0));
  }

  @Test
  public void aPersonalErrorIsNotRecorded() {
    Note note = mock(Note.class);
    Paragraph shared = failed(note);
    when(note.getParagraph("p")).thenReturn(shared);
    assertEquals("KeyError: salary", run(note, Run.Trigger.BROWSER).recordedError(shared));
    assertFalse(run(note, Run.Trigger.BROWSER).recordedError(failed(note)).contains("salary"));

    when(note.isPersonalizedMode()).thenReturn(true);
    for (Run.Trigger trigger : Run.Trigger.values()) {
      String error = run(note, trigger).recordedError(shared);
      assertEquals(error, trigger == Run.Trigger.SCHEDULE, error.contains("salary"));
    }
  }

  @Test
  public void theExceptionIsRecordedBetweenOutputAndAPlot() {
    Note note = mock(Note.class);
    Paragraph paragraph = failed(note);
    paragraph.getReturn().add(InterpreterResult.Type.TEXT, "loading\nKeyError: 1");
    paragraph.getReturn().add(InterpreterResult.Type.IMG, "iVBOR");
    assertEquals("KeyError: 1", run(note, Run.Trigger.REST).recordedError(paragraph));
  }

  @Test
  public void theReasonForLostVariablesIsNotTheError() {
    Note note = mock(Note.class);
    Paragraph paragraph = failed(note);
    paragraph
        .getReturn()
        .add(
            InterpreterResult.Type.TEXT,
            "Interpreter python has started afresh, without its earlier variables. Its process"
                + " ended at 2026-03-01 03:03:04 CET: it was restarted.");
    assertEquals("KeyError: salary", run(note, Run.Trigger.REST).recordedError(paragraph));
  }

  @Test
  public void aParagraphSetsTheTimeLimitOfItsNote() throws IOException {
    Note note = mock(Note.class);
    Paragraph paragraph = new Paragraph("p", note, null);
    when(note.getParagraphCount()).thenReturn(1);
    when(note.getParagraph(0)).thenReturn(paragraph);
    ZeppelinRun run = run(note, Run.Trigger.REST);
    assertNull(run.timeoutMillis());
    paragraph.setText("%sh(runTimeoutSeconds=90) date");
    assertEquals(Long.valueOf(90_000), run.timeoutMillis());
    paragraph.setText("%sh(runTimeoutSeconds=1h) date");
    assertThrows(IOException.class, run::timeoutMillis);
  }

  @Test
  public void aRunSavesItsResultAfterALapseOfTheLeaseBeforeItMovesOn() throws Exception {
    ZeppelinRuns runs = mock(ZeppelinRuns.class);
    Note note = mock(Note.class);
    Paragraph paragraph = failed(note);
    when(note.getParagraph("p")).thenReturn(paragraph);
    ParagraphJob job = mock(ParagraphJob.class, RETURNS_DEEP_STUBS);
    when(job.shown()).thenReturn(paragraph);
    Jobs jobs = mock(Jobs.class, call -> job);
    when(runs.jobs()).thenReturn(jobs);
    when(job.life().outcome()).thenReturn(Optional.of(Outcome.FAILED));
    when(runs.executions()).thenReturn(new ConcurrentHashMap<>());
    when(note.getId()).thenReturn("n");
    AtomicInteger lapsedChecks = new AtomicInteger();
    when(runs.owns("n")).then(call -> lapsedChecks.getAndDecrement() <= 0);
    when(job.awaitEnd(anyLong()))
        .then(
            call -> {
              lapsedChecks.set(1);
              return true;
            });
    List<Boolean> savedWithLease = new ArrayList<>();
    doAnswer(call -> savedWithLease.add(lapsedChecks.get() < 0)).when(runs).flush(note);

    ofAnn(runs, note).recover("p", MARK, mock(RunDriver.class));

    assertEquals(List.of(true), savedWithLease);
  }

  private static ZeppelinRun personalRun(ZeppelinRuns runs, Note note) {
    note.addParagraph(new Paragraph("p", note, null));
    note.setPersonalizedMode(true);
    Jobs jobs = mock(Jobs.class, RETURNS_DEEP_STUBS);
    when(runs.jobs()).thenReturn(jobs);
    return ofAnn(runs, note);
  }

  private static Paragraph failed(Note note) {
    Paragraph paragraph = new Paragraph("p", note, null);
    paragraph.setResult(new InterpreterResult(InterpreterResult.Code.ERROR, "KeyError: salary"));
    return paragraph;
  }

  private static ZeppelinRun run(Note note, Run.Trigger trigger) {
    Run run = Run.builder("r", "n").trigger(trigger).build();
    return new ZeppelinRun(
        mock(ZeppelinRuns.class), note, run, null, new RunSetup(RunSetup.Mode.PAGE), false);
  }

  @Test
  public void aPersonalPageIsSavedInBothParagraphsAndTakenBackFromBoth() throws IOException {
    Note note = new Note();
    ZeppelinRun run = personalRun(mock(ZeppelinRuns.class), note);
    Paragraph shared = note.getParagraph("p");
    shared.setText("former");
    run.add("p", new PageParagraph(Map.of("paragraph", "sent")));

    run.savePage();
    assertEquals("sent", shared.getText());
    assertEquals("sent", shared.getUserParagraph("ann").getText());

    run.takeBackPage();
    assertEquals("former", shared.getText());
    assertEquals("former", shared.getUserParagraph("ann").getText());
  }

  @Test
  public void aStoppedRunTakesBackNoLaterRequest() throws IOException {
    List<Consumer<Paragraph>> requests =
        List.of(
            paragraph -> paragraph.setText(String.join("", "se", "nt")),
            paragraph -> paragraph.settings.setParams(new HashMap<>(Map.of("value", "sent"))),
            paragraph -> paragraph.mergeConfig(Map.of("lineNumbers", true)),
            paragraph -> paragraph.setTitle("later"));
    for (Consumer<Paragraph> request : requests) {
      Note note = new Note();
      ZeppelinRun run = personalRun(mock(ZeppelinRuns.class), note);
      Paragraph paragraph = note.getParagraph("p");
      paragraph.setText("former");
      run.add(
          "p", new PageParagraph(Map.of("paragraph", "sent", "params", Map.of("value", "sent"))));
      run.savePage();
      request.accept(paragraph);
      Map<String, Object> config = new HashMap<>(paragraph.getConfig());

      run.takeBackPage();
      assertEquals("sent", paragraph.getText());
      assertEquals(Map.of("value", "sent"), paragraph.settings.getParams());
      assertEquals(config, paragraph.getConfig());
    }
  }

  private static ZeppelinRun ofAnn(ZeppelinRuns runs, Note note) {
    Run run = Run.builder("r", "n").build();
    AuthenticationInfo ann = new AuthenticationInfo("ann");
    return new ZeppelinRun(runs, note, run, ann, new RunSetup(RunSetup.Mode.PAGE), false);
  }
}
