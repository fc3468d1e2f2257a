// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.zeppelin.runs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import com.google.gson.Gson;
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
import org.apache.zeppelin.clustering.jobs.RunCode;
import org.apache.zeppelin.clustering.metadata.records.Run;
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
import org.junit.Before;
import org.junit.Test;

/** How a run treats a lost owner and a lapsed lease, and which errors it records. */
public class ZeppelinRunTest {
  private static final String MARK = "job:7:owner 1/group";

  private final RunRights rights = mock(RunRights.class);
  private final ZeppelinRuns runs =
      when(mock(ZeppelinRuns.class).rights()).thenReturn(rights).getMock();
  private final Recovery recovery = mock(Recovery.class);
  private final RunDriver control = mock(RunDriver.class);
  private final Note note = mock(Note.class);
  private final Paragraph paragraph = failed();
  private final ParagraphJob job = mock(ParagraphJob.class, RETURNS_DEEP_STUBS);
  private final Jobs jobs = mock(Jobs.class, call -> job);
  private final AuthenticationInfo user = new AuthenticationInfo("ann");
  private final RunSetup setup = new RunSetup(RunSetup.Mode.PAGE);

  /** A server whose lease has lapsed cannot read permissions, and denies every right. */
  private boolean leased;

  @Before
  public void prepare() {
    when(note.getId()).thenReturn("n");
    when(runs.flush(any())).thenReturn(true);
    when(note.getParagraph("p")).thenReturn(paragraph);
    when(job.shown()).thenReturn(paragraph);
    when(runs.jobs()).thenReturn(jobs);
    when(runs.recovery()).thenReturn(recovery);
    when(runs.owns("n")).thenAnswer(call -> leased);
    when(rights.mayRun("n", user)).thenAnswer(call -> leased);
    when(control.left())
        .thenAnswer(
            call -> {
              leased = true;
              return false;
            });
  }

  /** Returns what the next owner does about the sent paragraph. */
  private String recovery(String mark, boolean personal, Job.Status stored, String run)
      throws IOException {
    Note real = new Note();
    ZeppelinRun continued = personalRun(real);
    real.setPersonalizedMode(personal);
    real.getParagraph("p").setStatusWithoutNotification(stored);
    List<String> done = new ArrayList<>();
    when(job.shown()).thenReturn(real.getParagraph("p"));

    Jobs recording = mock(Jobs.class, call -> done.add(call.getMethod().getName()) ? job : null);
    doReturn(new Gson().fromJson(run, RunCode.class)).when(recording).addRun(any(), any(), any());
    doAnswer(call -> done.add("unknown")).when(recovery).fail(any(), contains("not known"));
    when(runs.jobs()).thenReturn(recording);
    when(runs.owns(any())).thenReturn(true);
    when(control.givesUp()).thenReturn(true);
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
  public void aStepWithoutAnIdIsContinuedOnlyIfItWasSavedAsRunningForAllUsers() throws IOException {
    assertEquals("[continued]", recovery(null, false, Job.Status.RUNNING, "{}"));
    assertEquals("[unknown]", recovery(null, false, Job.Status.FINISHED, "{}"));
    assertEquals("[unknown]", recovery(null, true, Job.Status.RUNNING, "{}"));
  }

  @Test
  public void aRunThatGivesUpStopsAProcessThatWasStillStarting() {

    AtomicInteger checksLeft = new AtomicInteger(2);
    when(runs.isStarting(any(), any())).then(call -> checksLeft.decrementAndGet() > 0);
    List<Integer> stops = new ArrayList<>();
    doAnswer(call -> stops.add(checksLeft.get())).when(runs).stopProcesses(any(), any());
    when(runs.owns(any())).thenReturn(true);
    when(control.givesUp()).thenReturn(true);
    ZeppelinRun run = new ZeppelinRun(runs, note, Run.builder("r", "n").build(), user, setup, true);
    run.execute("p", control);
    run.stopProcesses();

    assertEquals(Integer.valueOf(0), stops.get(0));
  }

  @Test
  public void aPersonalErrorIsNotRecorded() {
    assertEquals("KeyError: salary", run(note, Run.Trigger.BROWSER).recordedError(paragraph));
    assertFalse(run(note, Run.Trigger.BROWSER).recordedError(failed()).contains("salary"));

    when(note.isPersonalizedMode()).thenReturn(true);
    for (Run.Trigger trigger : Run.Trigger.values()) {
      String error = run(note, trigger).recordedError(paragraph);
      assertEquals(error, trigger == Run.Trigger.SCHEDULE, error.contains("salary"));
    }
  }

  @Test
  public void theExceptionIsRecordedBetweenOutputAndAPlot() {
    // Also of a paragraph that was removed during its run.
    when(note.getParagraph("p")).thenReturn(null);
    paragraph.getReturn().add(InterpreterResult.Type.TEXT, "loading\nKeyError: 1");
    paragraph.getReturn().add(InterpreterResult.Type.IMG, "iVBOR");
    assertEquals("KeyError: 1", run(note, Run.Trigger.REST).recordedError(paragraph));
  }

  @Test
  public void theReasonForLostVariablesIsNotTheError() {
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
    when(job.life().outcome()).thenReturn(Optional.of(Outcome.FAILED));
    when(runs.executions()).thenReturn(new ConcurrentHashMap<>());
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

    run(note, Run.Trigger.BROWSER).recover("p", MARK, control);

    assertEquals(List.of(true), savedWithLease);
  }

  @Test
  public void aRunMovesOnOnlyWhenItsResultIsSavedOrItIsCancelled() throws Exception {
    when(runs.flush(note)).thenReturn(false, true, false);
    executeWithRights();
    verify(runs, times(2)).flush(note);

    when(control.cancelled()).thenReturn(true);
    assertNotEquals(Step.DONE, run(note, Run.Trigger.REST).execute("p", control));
    verify(runs, times(3)).flush(note);
  }

  private ZeppelinRun personalRun(Note real) {
    real.addParagraph(new Paragraph("p", real, null));
    real.setPersonalizedMode(true);
    doReturn(mock(Jobs.class, RETURNS_DEEP_STUBS)).when(runs).jobs();
    return run(real, Run.Trigger.BROWSER);
  }

  private Paragraph failed() {
    Paragraph made = new Paragraph("p", note, null);
    made.setResult(new InterpreterResult(InterpreterResult.Code.ERROR, "KeyError: salary"));
    return made;
  }

  private ZeppelinRun run(Note of, Run.Trigger trigger) {
    Run run = Run.builder("r", "n").trigger(trigger).build();
    return new ZeppelinRun(runs, of, run, user, setup, false);
  }

  @Test
  public void aPersonalPageIsSavedInBothParagraphsAndTakenBackFromBoth() throws IOException {
    Note real = new Note();
    ZeppelinRun run = personalRun(real);
    Paragraph shared = real.getParagraph("p");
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
  public void aPersonalPageStaysInTheCopyOfAUserWhoMayNotChangeTheSharedParagraph()
      throws IOException {
    Note real = new Note();
    ZeppelinRun run = personalRun(real);
    Paragraph shared = real.getParagraph("p");
    shared.setText("former");
    shared.setAuthenticationInfo(new AuthenticationInfo("owner"));
    when(rights.changesOnlyOwnCopies(real.getId(), user)).thenReturn(true);
    when(runs.owns(any())).thenReturn(true);
    when(control.givesUp()).thenReturn(true);
    run.add("p", new PageParagraph(Map.of("paragraph", "sent")));

    run.savePage();
    when(runs.jobs()).thenReturn(jobs);
    run.execute("p", control);

    assertEquals("former", shared.getText());
    assertEquals("owner", shared.getUser());
    assertEquals("sent", shared.getUserParagraph("ann").getText());
  }

  @Test
  public void aStoppedRunTakesBackNoLaterRequest() throws IOException {
    List<Consumer<Paragraph>> requests =
        List.of(
            each -> each.setText(String.join("", "se", "nt")),
            each -> each.settings.setParams(new HashMap<>(Map.of("value", "sent"))),
            each -> each.mergeConfig(Map.of("lineNumbers", true)),
            each -> each.setTitle("later"));
    for (Consumer<Paragraph> request : requests) {
      Note real = new Note();
      ZeppelinRun run = personalRun(real);
      Paragraph shared = real.getParagraph("p");
      shared.setText("former");
      run.add(
          "p", new PageParagraph(Map.of("paragraph", "sent", "params", Map.of("value", "sent"))));
      run.savePage();
      request.accept(shared);
      Map<String, Object> config = new HashMap<>(shared.getConfig());

      run.takeBackPage();
      assertEquals("sent", shared.getText());
      assertEquals(Map.of("value", "sent"), shared.settings.getParams());
      assertEquals(config, shared.getConfig());
    }
  }

  private void executeWithRights() throws InterruptedException {
    when(job.awaitEnd(anyLong())).thenReturn(true);
    when(job.life().outcome()).thenReturn(Optional.of(Outcome.FINISHED));
    setup.permitted = true;
    run(note, Run.Trigger.BROWSER).execute("p", control);
  }

  @Test
  public void runGoesOnWhenTheLeaseIsRenewed() throws InterruptedException {
    executeWithRights();

    verifyNoInteractions(recovery);
    verify(job).start();
  }

  @Test
  public void rightIsCheckedAgainIfTheLeaseLapsesDuringTheCheck() throws InterruptedException {
    leased = true;
    when(rights.mayRun("n", user))
        .thenAnswer(
            call -> {
              leased = false;
              return false;
            })
        .thenAnswer(call -> leased);

    executeWithRights();

    verifyNoInteractions(recovery);
    verify(job).start();
  }

  @Test
  public void formerOwnerNeitherRunsNorFailsAParagraph() throws InterruptedException {
    doReturn(false, true).when(control).left();

    executeWithRights();

    verifyNoInteractions(recovery);
    verifyNoInteractions(jobs);
  }

  @Test
  public void ownerRefusesAUserWhoHasLostTheRight() throws InterruptedException {
    when(rights.mayRun("n", user)).thenReturn(false);
    when(rights.denial("ann")).thenReturn("user ann may no longer run this note");

    executeWithRights();

    verify(recovery).fail(any(), contains("ann may no longer run"));
    verifyNoInteractions(jobs);
  }
}
