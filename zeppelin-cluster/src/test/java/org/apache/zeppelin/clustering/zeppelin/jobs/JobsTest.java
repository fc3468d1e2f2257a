// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.jobs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.RunCode;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalCopies;
import org.apache.zeppelin.clustering.zeppelin.release.StoredJobs;
import org.apache.zeppelin.display.AngularObjectRegistry;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterFactory;
import org.apache.zeppelin.interpreter.InterpreterGroup;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.scheduler.Scheduler;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.apache.zeppelin.user.Credentials;
import org.junit.Before;
import org.junit.Test;

/** Zeppelin's own paragraphs. The test takes the part of the hooks and of the scheduler. */
public class JobsTest {

  private final JobServer server = mock(JobServer.class);
  private final RemoteInterpreter interpreter = mock(RemoteInterpreter.class, RETURNS_DEEP_STUBS);
  private final InterpreterFactory factory = mock(InterpreterFactory.class);
  private final BlockingQueue<Paragraph> queue = new LinkedBlockingQueue<>();
  private final List<String> executed = new ArrayList<>();
  private Jobs jobs = new Jobs(server);
  private Note note = new Note();

  @Before
  public void prepare() throws Exception {
    when(server.clusterId()).thenReturn("cluster");
    when(server.owns(any())).thenReturn(true);
    when(server.keeps(any())).thenReturn(true);
    when(server.mayRun(any(), any())).thenReturn(true);
    when(server.enter(any(), any())).thenReturn(() -> {});
    when(server.withPresentRoles(any())).then(call -> new AuthenticationInfo(call.getArgument(0)));
    ManagedInterpreterGroup group = mock(ManagedInterpreterGroup.class);
    InterpreterSetting setting = mock(InterpreterSetting.class);
    when(group.getId()).thenReturn("group");
    when(group.values()).thenReturn(List.of(List.of(interpreter)));
    when(group.getInterpreterSetting()).thenReturn(setting);
    when(group.getAngularObjectRegistry()).thenReturn(new AngularObjectRegistry("group", null));
    when(setting.getStatus()).thenReturn(InterpreterSetting.Status.READY);
    when(setting.isUserAuthorized(any())).thenReturn(true);
    when(factory.getInterpreter(any(), any())).thenReturn(interpreter);
    when(interpreter.getInterpreterGroup()).thenReturn(group);
    when(interpreter.getClassName()).thenReturn("Shell");
    when(interpreter.getFormType()).thenReturn(Interpreter.FormType.SIMPLE);
    when(interpreter.interpret(any(), any()))
        .then(
            call -> {
              InterpreterContext context = call.getArgument(1);
              executed.add(context.getAuthenticationInfo().getUser() + " " + call.getArgument(0));
              return new InterpreterResult(InterpreterResult.Code.SUCCESS);
            });
    Scheduler scheduler = interpreter.getScheduler();
    doAnswer(call -> queue.add(call.getArgument(0))).when(scheduler).submit(any());
    connect();
    note.addParagraph(new Paragraph("p", note, null));
    note.addParagraph(new Paragraph("q", note, null));
  }

  private void connect() {
    note.setInterpreterFactory(factory);
    note.setCredentials(mock(Credentials.class));
  }

  private void start(String user, String id, String text, Map<String, Object> values) {
    Runnable end = jobs.requests(id, text, values, null, new AuthenticationInfo(user));
    note.getParagraph(id).setText(text);
    jobs.record(note);
    jobs.execute(note.getParagraph(id), null, false);
    end.run();
  }

  /** Returns the result of the next job in the queue. */
  private String runNext() throws Throwable {
    Paragraph shown = queue.poll(1, TimeUnit.MINUTES);
    shown.setResult(jobs.returned(jobs.begin(shown).orElseThrow().run()));
    String result = String.valueOf(shown.getReturn());
    Runnable after = jobs.completes(shown, Job.Status.FINISHED);
    shown.setStatus(Job.Status.FINISHED);
    after.run();
    return result;
  }

  private void changeOwner(boolean trusted) throws IOException {
    String file = StoredJobs.storedText(note).orElseThrow();
    note = Note.fromJson(note.getId(), file);
    connect();
    PersonalCopies.restore(note, file);
    StoredJobs.restore(note, file);
    queue.clear();
    jobs = new Jobs(server);
    jobs.read(note.getId(), note, job -> trusted);
    jobs.resume(note, () -> false);
  }

  @Test
  public void textWithAConflictRunsOnlyAfterItsCorrection() throws Throwable {
    // As the script of a page saves it.
    note.getParagraph("p")
        .setConfig(
            Map.of("clusterConflict", "7.1mjtapj.6no64c 3.1o74sbe.1n7lz4m+3.1nx56mf.dnoie7"));
    start("ann", "p", "x=1\nx=2", null);
    assertTrue(runNext().contains("two versions"));
    start("ann", "p", "y\nx=1\nx=23\nz", null);
    assertTrue(runNext().contains("two versions"));
    start("ann", "p", "x=2", null);
    runNext();
    assertEquals(List.of("ann x=2"), executed);
  }

  @Test
  public void jobsHaveTheCodeUserAndValuesOfTheirStartOnAnyOwner() throws Throwable {
    for (boolean moves : List.of(false, true)) {
      executed.clear();
      note.setNoteParams(Map.of("db", "staging"));
      start("ann", "p", "first ${day} $${db}", Map.of("day", "1"));
      start("bob", "p", "second ${day}", Map.of("day", "2"));
      start("eve", "q", "third", null);
      note.getParagraph("p").setText("half-ty");
      note.getParagraph("p").settings.setParams(Map.of("day", "3"));
      note.setNoteParams(Map.of("db", "production"));
      if (moves) {
        changeOwner(true);
      }
      for (int i = 0; i < 3; i++) {
        runNext();
      }

      assertEquals(List.of("ann first 1 staging", "bob second 2", "eve third"), executed);
      assertEquals("half-ty", note.getParagraph("p").getText());
      assertEquals(Map.of("day", "3"), note.getParagraph("p").settings.getParams());
      assertEquals(Map.of("db", "production"), note.getNoteParams());
      assertEquals("nothing is left in the file", Optional.empty(), StoredJobs.storedText(note));
    }
  }

  @Test
  public void aBlockingCallerGetsItsOwnResultWhenThatIsSaved() throws Throwable {
    Paragraph shown = note.getParagraph("p");
    Closeable answer = jobs.answers(() -> {});
    start("ann", "p", "first", null);
    CompletableFuture.runAsync(() -> start("bob", "p", "second", null)).join();
    ParagraphJob job = jobs.begin(queue.remove()).orElseThrow();
    jobs.returned(job.run());

    Runnable afterSave = jobs.completes(shown, Job.Status.FINISHED);
    assertFalse(job.awaitEnd(0));
    afterSave.run();
    assertTrue(job.awaitEnd(0) && job.hasParagraph());
    answer.close();
    runNext();
    assertEquals(List.of("ann first", "bob second"), executed);
  }

  @Test
  public void theRightIsCheckedInTheTurnOfTheJob() throws Throwable {
    start("ann", "p", "code", null);
    when(server.mayRun(any(), any())).thenReturn(false);

    assertTrue(runNext().contains("ann may no longer run"));
    assertEquals(List.of(), executed);
  }

  @Test
  public void aJobWaitsThroughALapseOfTheLease() throws Throwable {
    start("ann", "p", "code", null);
    when(server.owns(any())).thenReturn(true, false, false, true);
    when(server.mayRun(any(), any())).thenReturn(false, true);

    runNext();
    assertEquals(List.of("ann code"), executed);
  }

  @Test
  public void aFormerOwnerNeitherRunsAJobNorTellsItsCallerAnOutcome() throws Throwable {
    Closeable answer = jobs.answers(() -> {});
    start("ann", "p", "code", null);
    when(server.keeps(any())).thenReturn(false);

    runNext();
    assertEquals(List.of(), executed);
    assertEquals(Jobs.LEFT, assertThrows(IOException.class, answer::close).getMessage());
  }

  /** This server may own the note again, after another one has changed it. */
  @Test
  public void anObsoleteCopyOfTheNoteRunsNothing() throws Throwable {
    start("ann", "p", "code", null);
    note.setRemoved(true);

    assertTrue(runNext().contains("loaded again"));
    assertEquals(List.of(), executed);
  }

  @Test
  public void aCancelEndsAJobBehindAnotherAtOnceAlsoIfNothingCanBeSaved() throws Exception {
    start("ann", "p", "stream", null);
    Closeable answer = jobs.answers(() -> {});
    start("bob", "p", "second", null);
    doThrow(new IOException("disk full")).when(server).save(note);

    jobs.cancel(note.getParagraph("p"));

    assertTrue(assertThrows(IOException.class, answer::close).getMessage().contains("cancelled"));
    assertEquals(1, Jobs.recordsOf(note.getParagraph("p")).size());
  }

  @Test
  public void aLateAnswerLeavesTheResultOfTheNextJobAlone() throws Throwable {
    Paragraph shown = note.getParagraph("p");
    start("ann", "p", "hangs", null);
    ParagraphJob hung = jobs.begin(queue.remove()).orElseThrow();
    jobs.completes(shown, Job.Status.ABORT).run();
    start("ann", "p", "next", null);
    runNext();

    assertEquals(
        InterpreterResult.Code.SUCCESS,
        hung.returned(new InterpreterResult(InterpreterResult.Code.ERROR)).code());
  }

  @Test
  public void aStopOfTheInterpreterExplainsItselfWhereverTheJobWaits() throws Throwable {
    Paragraph shown = note.getParagraph("p");
    for (String place : List.of("queue", "thread", "beside a clone", "thread returns", "process")) {
      start("ann", "p", "code", null);
      ParagraphJob job = jobs.of(queue.remove()).orElseThrow();
      if (!place.equals("queue")) {
        jobs.begin(shown);
      }
      if (place.equals("beside a clone")) {
        shown.setStatus(Job.Status.RUNNING);
      }
      boolean sent = place.equals("process") && job.record().send();
      jobs.aborts(shown);
      if (place.equals("thread returns")) {
        shown.setResult(jobs.returned(job.run()));
      }
      jobs.completes(shown, Job.Status.ABORT).run();

      String result = place + ": " + shown.getReturn();
      assertTrue(result, result.contains(sent ? "may have run" : "was not run"));
    }
    assertEquals(List.of(), executed);
  }

  /** Returns a job that a user has cancelled on its way to the process. */
  private ParagraphJob cancelledOnItsWay() {
    start("ann", "p", "code", null);
    ParagraphJob job = jobs.begin(queue.remove()).orElseThrow();
    job.record().send();
    jobs.cancel(job.shown());
    return job;
  }

  @Test
  public void aCancelDoesNotOvertakeItsJob() {
    when(interpreter.getStatus("p")).thenReturn("UNKNOWN", "ABORT", "PENDING");
    assertFalse(jobs.aborts(cancelledOnItsWay().shown()));
    verify(interpreter, times(3)).getStatus("p");
  }

  @Test
  public void aCancelThatComesTooLateSaysSoAndHitsNoOtherJob() {
    Paragraph shown = cancelledOnItsWay().shown();
    InterpreterResult result = new InterpreterResult(InterpreterResult.Code.SUCCESS);
    when(interpreter.getStatus("p"))
        .then(
            call -> {
              jobs.returned(result);
              jobs.completes(shown, Job.Status.ABORT).run();
              return "UNKNOWN";
            });
    assertTrue(jobs.aborts(shown));
    assertTrue(result.toString(), result.toString().contains("had begun"));
  }

  @Test
  public void aCancelHoldsOnTheNextOwner() throws Throwable {
    when(server.processWithIds("group")).thenReturn(Optional.of(7L));
    start("ann", "p", "code", null);
    jobs.cancel(note.getParagraph("p"));
    verify(server).save(note);
    changeOwner(true);

    assertEquals(Job.Status.ABORT, note.getParagraph("p").getStatus());
    assertTrue(queue.isEmpty());
  }

  @Test
  public void aJobWhoseProcessIsGoneRunsInNoOther() throws Throwable {
    when(server.processWithIds("group")).thenReturn(Optional.of(7L));
    start("ann", "p", "code", null);
    when(server.lossOfProcess(any())).thenReturn(Optional.of("its machine has rebooted"));
    changeOwner(true);

    assertTrue(runNext().contains("rebooted. It may have run"));
    assertEquals(List.of(), executed);
  }

  @Test
  public void aRestoredFileStartsNothing() throws Throwable {
    start("ann", "p", "code", null);
    changeOwner(false);
    assertTrue(runNext().contains(Jobs.WAITED));

    start("ann", "p", "code", null);
    when(server.clusterId()).thenReturn("restored");
    changeOwner(true);
    assertTrue(queue.isEmpty());
    assertEquals(List.of(), executed);
  }

  @Test
  public void aRunStoresOnlyTheCodeThatWasEditedSinceItsStart() throws IOException {
    RunCode run = jobs.listOf(note).addRun("run", new RunCode());
    for (String id : List.of("p", "q")) {
      note.getParagraph(id).setText("started");
      run.add(id, Jobs.codeOf(note.getParagraph(id)));
    }
    assertEquals(note.toJson(), StoredJobs.storedText(note).orElseThrow());

    note.getParagraph("q").setText("half-ty");
    changeOwner(true);
    RunCode read = jobs.listOf(note).runs().get("run");
    assertEquals(Optional.empty(), read.of("p"));
    assertEquals(Optional.of("started"), read.of("q").map(Code::text));
  }

  /** Another thread can continue a job there. A closed interpreter would ignore its cancel. */
  @Test
  public void aJobWithoutARecordLeavesOtherSessionsAlone() {
    RemoteInterpreter own = mock(RemoteInterpreter.class);
    RemoteInterpreter other = mock(RemoteInterpreter.class);
    InterpreterGroup group = interpreter.getInterpreterGroup();
    when(group.values()).thenReturn(List.of(List.of(other), List.of(interpreter, own)));
    Paragraph shown = note.getParagraph("p");

    jobs.continued(
            shown,
            Jobs.codeOf(shown),
            AuthenticationInfo.ANONYMOUS,
            "",
            null,
            JobRecord.ANY_PROCESS)
        .start();

    verifyNoInteractions(other);
    verify(own).setOpened(true);
    assertEquals(1, queue.size());
  }
}
