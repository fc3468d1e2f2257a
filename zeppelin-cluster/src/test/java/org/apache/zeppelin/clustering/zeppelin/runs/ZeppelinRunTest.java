// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.zeppelin.runs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.same;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.jobs.Outcome;
import org.apache.zeppelin.clustering.runs.LocalRun.Arrival;
import org.apache.zeppelin.clustering.runs.Run;
import org.apache.zeppelin.clustering.runs.RunControl;
import org.apache.zeppelin.clustering.runs.Step;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.jobs.ParagraphJob;
import org.apache.zeppelin.clustering.zeppelin.notes.Recovery;
import org.apache.zeppelin.interpreter.ConfInterpreter;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Test;

/** How a continued run treats the paragraph of its lost owner, and which errors it records. */
public class ZeppelinRunTest {

  /** Otherwise the run would fail, because the paragraph seems to have run meanwhile. */
  @Test
  public void aConfParagraphThatWasSavedAsRunningCanBeSentAgain() {

    ZeppelinRuns runs = mock(ZeppelinRuns.class);

    Note note = mock(Note.class);
    Paragraph paragraph = new Paragraph("p", note, null);
    paragraph.setStatusWithoutNotification(Job.Status.RUNNING);
    when(note.getParagraph("p")).thenReturn(paragraph);
    ZeppelinRun run =
        new ZeppelinRun(runs, note, null, null, new RunSetup(RunSetup.Mode.NOTE), false);

    assertEquals(Arrival.NEVER, run.arrival("p", "none"));
    assertEquals(Job.Status.ABORT, paragraph.getStatus());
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
    RunControl control = mock(RunControl.class);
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

    new ZeppelinRun(
            runs,
            note,
            Run.builder("r", "n").build(),
            new AuthenticationInfo("ann"),
            new RunSetup(RunSetup.Mode.PAGE),
            false)
        .recover("p", mock(RunControl.class));

    assertEquals(List.of(true), savedWithLease);
  }

  private static ZeppelinRun personalRun(ZeppelinRuns runs, Note note) {
    note.addParagraph(new Paragraph("p", note, null));
    note.setPersonalizedMode(true);
    Jobs jobs = mock(Jobs.class, RETURNS_DEEP_STUBS);
    when(runs.jobs()).thenReturn(jobs);
    return new ZeppelinRun(
        runs,
        note,
        Run.builder("r", "n").build(),
        new AuthenticationInfo("ann"),
        new RunSetup(RunSetup.Mode.PAGE),
        false);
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
  public void aPersonalRunIsRecoveredOnlyIfItsProcessConfirmsTheJob() {
    Recovery recovery = mock(Recovery.class);
    ZeppelinRuns runs = mock(ZeppelinRuns.class);

    when(runs.recovery()).thenReturn(recovery);
    Note note = new Note();
    ZeppelinRun run = personalRun(runs, note);
    Paragraph own = note.getParagraph("p").getUserParagraph("ann");
    own.setStatusWithoutNotification(Job.Status.FINISHED);

    assertEquals(Arrival.UNKNOWN, run.arrival("p", "mark"));
    assertNotEquals(Step.DONE, run.recover("p", null));
    verify(recovery).fail(same(own), any());
    verifyNoInteractions(runs.jobs());

    assertEquals(Arrival.ARRIVED, run.arrival("p", "job:7:owner 1/group"));
    ParagraphJob job = runs.jobs().continued(same(own), any(), any(), any(), any(), anyLong());
    when(job.shown()).thenReturn(own);
    RunControl control = mock(RunControl.class);
    when(control.left()).thenReturn(true);
    run.recover("p", control);
    verify(job).start();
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

  @Test
  public void confIsAppliedAgainOnlyIfItWasLostAndThenWithAWarning() throws Exception {
    for (int losses : List.of(0, 1)) {
      Note note = mock(Note.class);
      Paragraph first = spy(new Paragraph("conf", note, null));
      first.setText("%sh.conf target edited");
      ConfInterpreter conf = mock(ConfInterpreter.class, RETURNS_DEEP_STUBS);
      doReturn(conf).when(first).getBindedInterpreter();
      Paragraph second = new Paragraph("p", note, null);
      when(note.getParagraph("conf")).thenReturn(first);
      when(note.getParagraph("p")).thenReturn(second);
      ParagraphJob job = mock(ParagraphJob.class, RETURNS_DEEP_STUBS);
      doReturn(second).when(job).shown();
      when(job.awaitEnd(anyLong())).thenReturn(true);
      when(job.life().outcome()).thenReturn(Optional.of(Outcome.WITHDRAWN));
      Jobs jobs = mock(Jobs.class);
      when(jobs.step(any(), any(), any(), anyBoolean())).thenReturn(job);
      ZeppelinRuns runs = mock(ZeppelinRuns.class);
      when(runs.jobs()).thenReturn(jobs);
      when(runs.owns(any())).thenReturn(true);
      when(runs.mayRun(any(), any(AuthenticationInfo.class))).thenReturn(true);
      when(runs.lacksConf(any())).thenReturn(losses > 0);
      ZeppelinRun run =
          new ZeppelinRun(
              runs,
              note,
              null,
              new AuthenticationInfo("ann"),
              new RunSetup(RunSetup.Mode.PAGE),
              false);
      List.of("conf", "p").forEach(run::add);
      run.continues(null);
      RunControl control = mock(RunControl.class);

      run.execute("p", control);

      verify(conf, times(losses)).interpret("target edited", null);
      verify(control, times(losses)).warn(contains("%conf"));
    }
  }
}
