// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.jobs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.ArgumentMatchers.same;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import com.google.common.base.Throwables;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.hooks.Cluster;
import org.apache.zeppelin.clustering.hooks.TestHooks;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobLife.Cause;
import org.apache.zeppelin.clustering.jobs.JobLife.Phase;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.JobRunner;
import org.apache.zeppelin.clustering.jobs.Outcome;
import org.apache.zeppelin.clustering.jobs.RunCode;
import org.apache.zeppelin.clustering.jobs.TestJob;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.notes.saves.RequestContext;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.zeppelin.interpreters.CurrentParagraph;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNote;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalCopies;
import org.apache.zeppelin.clustering.zeppelin.release.StoredJobs;
import org.apache.zeppelin.display.AngularObjectRegistry;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterFactory;
import org.apache.zeppelin.interpreter.InterpreterGroup;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.LazyOpenInterpreter;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.apache.zeppelin.user.Credentials;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;

/** Zeppelin's own paragraphs. The test takes the part of the hooks. */
public class JobsTest {
  @Rule public final TestHooks hooks = new TestHooks();

  private final JobServer server = mock(JobServer.class);
  private final RemoteInterpreter interpreter = mock(RemoteInterpreter.class, RETURNS_DEEP_STUBS);
  private final InterpreterFactory factory = mock(InterpreterFactory.class);
  private final List<String> executed = new CopyOnWriteArrayList<>();
  private final CurrentParagraph current = spy(new CurrentParagraph(noteId -> null));
  private final AngularObjectRegistry variables = new AngularObjectRegistry("group", null);
  private JobQueues queues = new JobQueues(false);
  private Jobs jobs = new Jobs(server, queues, current);

  /** A job of another note, behind which the jobs wait until {@link #runAll}. */
  private TestJob ahead;

  private Note note = new Note();
  private final RequestContexts contexts = new RequestContexts(null, null, null, null);

  @Before
  public void prepare() throws Exception {
    when(server.clusterId()).thenReturn("cluster");
    when(server.owns(any())).thenReturn(true);
    when(server.keeps(any())).thenReturn(true);
    when(server.mayRun(any(), any())).thenReturn(true);
    when(server.denial("ann")).thenReturn("user ann may no longer run this note");
    when(server.enter(any(), any())).thenReturn(() -> {});
    when(server.withPresentRoles(any())).then(call -> new AuthenticationInfo(call.getArgument(0)));
    ManagedInterpreterGroup group = mock(ManagedInterpreterGroup.class);
    InterpreterSetting setting = mock(InterpreterSetting.class);
    when(group.getId()).thenReturn("group");
    when(group.values()).thenReturn(List.of(List.of(interpreter)));
    when(group.getInterpreterSetting()).thenReturn(setting);
    when(group.getAngularObjectRegistry()).thenReturn(variables);
    when(setting.getStatus()).thenReturn(InterpreterSetting.Status.READY);
    when(setting.isUserAuthorized(any())).thenReturn(true);
    when(factory.getInterpreter(any(), any())).thenReturn(interpreter);
    when(interpreter.getInterpreterGroup()).thenReturn(group);
    when(interpreter.getClassName()).thenReturn("Shell");
    when(interpreter.getSessionId()).thenReturn("session");
    when(interpreter.getFormType()).thenReturn(Interpreter.FormType.SIMPLE);
    when(interpreter.interpret(any(), any()))
        .then(
            call -> {
              InterpreterContext context = call.getArgument(1);
              jobs.current().orElseThrow().send();
              executed.add(context.getAuthenticationInfo().getUser() + " " + call.getArgument(0));
              return new InterpreterResult(InterpreterResult.Code.SUCCESS);
            });
    block();
    connect();
    note.addParagraph(new Paragraph("p", note, null));
    note.addParagraph(new Paragraph("q", note, null));
  }

  private void connect() {
    note.setInterpreterFactory(factory);
    note.setCredentials(mock(Credentials.class));
  }

  private void start(String user, String id, String text, Map<String, Object> values)
      throws IOException {
    start(user, id, text, values, false);
    contexts.end();
  }

  private void start(
      String user, String id, String text, Map<String, Object> values, boolean blocking)
      throws IOException {
    RequestContext request = contexts.begin();
    Closeable end = jobs.requests(request, id, text, values, null, new AuthenticationInfo(user));
    note.getParagraph(id).setText(text);
    request.saveBegins(new ZeppelinNote(note)).run();
    jobs.execute(request, note.getParagraph(id), null, blocking);
    end.close();
  }

  /** Returns when a REST call waits for its job of p. Its request ends after the action. */
  private Future<Void> call(String user, String text, Callable<Void> atResult) throws Exception {
    int before = Jobs.of(note.getParagraph("p")).size();
    FutureTask<Void> call =
        new FutureTask<>(
            () -> {
              try {
                start(user, "p", text, null, true);
                return atResult.call();
              } finally {
                contexts.end();
              }
            });
    new Thread(call).start();
    Await.until(
        "the start",
        () ->
            Jobs.of(note.getParagraph("p")).stream()
                .skip(before)
                .anyMatch(job -> job.phase() == (before == 0 ? Phase.QUEUED : Phase.WAITING)));
    return call;
  }

  private static String failureOf(Future<Void> call) {
    return assertThrows(ExecutionException.class, call::get).getCause().getMessage();
  }

  private void block() {
    ahead = TestJob.started(queues, TestJob.record("ahead", "other", "group", "session"));
  }

  /** Returns the result of the first paragraph after all jobs. */
  private String runAll() throws Exception {
    ahead.answer(Answer.SUCCESS);
    Await.until("all jobs have ended", () -> jobs.listOf(note).all().isEmpty());
    ahead.outcome();
    block();
    return String.valueOf(note.getParagraph("p").getReturn());
  }

  private ParagraphJob jobOfP() {
    return (ParagraphJob) queues.of(Jobs.of(note.getParagraph("p")).get(0)).orElseThrow();
  }

  private void changeOwner() throws IOException {
    String file = StoredJobs.storedText(note).orElseThrow();
    note = Note.fromJson(note.getId(), file);
    connect();
    PersonalCopies.restore(note, file);
    StoredJobs.restore(note, file);
    queues = new JobQueues(false);
    block();
    jobs = new Jobs(server, queues, current);
    jobs.read(note.getId(), note);
    jobs.resume(note, () -> false);
  }

  @Test
  public void theNextOwnerReportsTheFailedJobOfACalledNote() throws Exception {
    doReturn(new InterpreterResult(InterpreterResult.Code.ERROR))
        .when(interpreter)
        .interpret(eq("wrong"), any());
    Map.of("p", "right", "q", "wrong")
        .forEach(
            (id, text) -> {
              note.getParagraph(id).setText(text);
              note.getParagraph(id).setAuthenticationInfo(new AuthenticationInfo("ann"));
            });
    JobRecord.NoteCall call = new JobRecord.NoteCall("bob", Optional.of(Run.Trigger.SCHEDULE));
    jobs.call(List.of(note.getParagraph("p"), note.getParagraph("q")), "caller", Optional.of(call));
    changeOwner();
    List<JobRecord> failed = new CopyOnWriteArrayList<>();
    jobs.onFailure((noteId, job) -> failed.add(job));
    runAll();

    assertEquals(1, failed.size());
    assertEquals("q", failed.get(0).paragraphId());
    JobRecord.NoteCall stored = failed.get(0).noteCall().orElseThrow();
    assertEquals(call.runId(), stored.runId());
    assertEquals(call.origin(), stored.origin());
  }

  @Test
  public void onlyAJobThatCannotBeSentCountsAgainstTheHealth() throws Exception {
    Operations.Attempt send = mock(Operations.Attempt.class);
    when(server.countSend(any(), any())).thenReturn(send);
    doReturn(Optional.of(mock(RunningProcess.class))).when(current).process();
    doThrow(new InterpreterException("No connection"))
        .doAnswer(
            call -> {
              jobs.current().orElseThrow().send();
              return new InterpreterResult(InterpreterResult.Code.ERROR, "A mistake in the code");
            })
        .when(interpreter)
        .interpret(any(), any());

    start("ann", "p", "${wrong:form}", null);
    assertTrue(runAll().contains("Could not recognize dynamic form"));
    start("ann", "p", "first", null);
    start("ann", "q", "second", null);
    runAll();

    verify(send).failed(InterpreterException.class.getName() + ": No connection");
    verify(send).succeeded();
    verifyNoMoreInteractions(send);
  }

  private Optional<String> refusalOfPForAnn() {
    Paragraph paragraph = note.getParagraph("p");
    return jobs.unconfirmed(paragraph, Jobs.codeOf(paragraph), "ann", true);
  }

  @Test
  public void aValueThatTheJobOfAnUnnamedUserLeavesNeedsAConfirmation() throws Exception {
    Paragraph paragraph = note.getParagraph("p");
    // A run of the whole note lends its parameters to the paragraph, and takes them back.
    paragraph.settings.setParams(Map.of("file", "of-bob"));
    start("bob", "p", "rm ${file=old}", null);
    paragraph.settings.setParams(Map.of());
    runAll();

    assertEquals(Map.of("file", "of-bob"), paragraph.settings.getParams());
    assertTrue(refusalOfPForAnn().orElse("").contains("bob has changed a form of paragraph 1"));
  }

  @Test
  public void aValueThatTheJobOfAnUnnamedUserOnlyUsesNeedsNoConfirmation() throws Exception {
    note.getParagraph("p").settings.setParams(Map.of("file", "of-ann"));
    start("bob", "p", "rm ${file=old}", null);
    runAll();

    assertEquals(List.of("bob rm of-ann"), executed);
    assertEquals(Optional.empty(), refusalOfPForAnn());
  }

  @Test
  public void whatCodePrintsDoesNotCountAgainstTheHealth() throws Exception {
    Operations.Attempt send = mock(Operations.Attempt.class);
    when(server.countSend(any(), any())).thenReturn(send);
    doReturn(Optional.of(mock(RunningProcess.class))).when(current).process();
    doAnswer(
            call -> {
              jobs.current().orElseThrow().send();
              return new InterpreterResult(
                  InterpreterResult.Code.ERROR,
                  "private\n\tat " + LazyOpenInterpreter.class.getName() + ".open(");
            })
        .when(interpreter)
        .interpret(any(), any());
    start("ann", "p", "code", null);
    runAll();
    verify(send).succeeded();
    verifyNoMoreInteractions(send);
  }

  @Test
  public void aVariableThatZeppelinCannotFillInDoesNotCountAgainstTheHealth() throws Exception {
    Operations.Attempt send = mock(Operations.Attempt.class);
    when(server.countSend(any(), any())).thenReturn(send);
    doReturn(Optional.of(mock(RunningProcess.class))).when(current).process();
    variables.add("price", "${private}", note.getId(), null);
    start("ann", "p", "${price}", null);
    assertTrue(runAll().contains("No group with name {private}"));
    verifyNoMoreInteractions(send);
  }

  @Test
  public void anInterpreterThatDoesNotOpenCountsUnlessItsUserHasConfiguredIt() throws Exception {
    Operations.Attempt send = mock(Operations.Attempt.class);
    when(server.countSend(any(), any())).thenReturn(send);
    doReturn(Optional.of(mock(RunningProcess.class))).when(current).process();
    Interpreter broken = mock(Interpreter.class);
    doThrow(new InterpreterException("No python")).when(broken).open();
    Exception failure =
        assertThrows(InterpreterException.class, new LazyOpenInterpreter(broken)::open);
    doAnswer(
            call -> {
              jobs.current().orElseThrow().send();
              current.failsToOpen(failure.toString());
              return new InterpreterResult(
                  InterpreterResult.Code.ERROR, Throwables.getStackTraceAsString(failure));
            })
        .when(interpreter)
        .interpret(any(), any());

    start("ann", "p", "first", null);
    runAll();
    when(server.hasConf(any())).thenReturn(true);
    start("ann", "p", "second", null);
    runAll();

    verify(send).failed(failure.toString());
    verifyNoMoreInteractions(send);
  }

  @Test
  public void aPageInPersonalisedModeGetsTheReasonOfARefusal() throws Exception {
    note.setPersonalizedMode(true);
    Paragraph sent = note.getParagraph("p").getUserParagraph("ann").getUserParagraph("ann");
    start("ann", "p", "code", null);
    when(server.mayRun(any(), any())).thenReturn(false);
    runAll();
    assertTrue(String.valueOf(sent.getReturn()).contains("may no longer run"));
  }

  @Test
  public void aBrokenHeaderFailsOnlyItsOwnJobOnAnyOwner() throws Exception {
    Cluster cluster = mock(Cluster.class, RETURNS_DEEP_STUBS);
    when(cluster.runs().fillIn(any(), any(), any())).then(call -> call.getArgument(1));
    hooks.weave(Paragraph.class);
    hooks.call(cluster);
    for (boolean moves : List.of(false, true)) {
      executed.clear();
      start("ann", "p", "%python(a=1\ncode", null);
      start("ann", "q", "other", null);
      if (moves) {
        changeOwner();
      }
      assertTrue(runAll().contains("its header cannot be read"));
      assertEquals(Job.Status.ERROR, note.getParagraph("p").getStatus());
      assertEquals(List.of("ann other"), executed);
    }
  }

  @Test
  public void textWithAConflictRunsOnlyAfterItsCorrection() throws Throwable {
    // As the script of a page saves it.
    note.getParagraph("p")
        .setConfig(
            Map.of("clusterConflict", "7.1mjtapj.6no64c 3.1o74sbe.1n7lz4m+3.1nx56mf.dnoie7"));
    start("ann", "p", "x=1\nx=2", null);
    assertTrue(runAll().contains("two versions"));
    start("ann", "p", "y\nx=1\nx=23\nz", null);
    assertTrue(runAll().contains("two versions"));
    start("ann", "p", "x=2", null);
    runAll();
    assertEquals(List.of("ann x=2"), executed);
  }

  @Test
  public void aConflictOfTheStartHoldsOnTheNextOwner() throws Exception {
    note.getParagraph("p").setConfig(Map.of("clusterConflict", "7.1mjtapj.6no64c"));
    start("ann", "p", "x=1\nx=2", null);
    note.getParagraph("p").setConfig(Map.of());
    changeOwner();
    assertTrue(runAll().contains("two versions"));
    assertEquals(List.of(), executed);
  }

  @Test
  public void anErrorOnTheWayToTheQueueEndsOnlyThatJob() throws Exception {
    when(server.enter(any(), any()))
        .thenThrow(new OutOfMemoryError("planted"))
        .thenReturn(() -> {});
    start("ann", "p", "first", null);
    start("ann", "q", "second", null);
    assertTrue(runAll().contains("planted"));
    assertEquals(List.of("ann second"), executed);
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
        changeOwner();
      }
      runAll();

      assertEquals(List.of("ann first 1 staging", "bob second 2", "eve third"), executed);
      assertEquals("half-ty", note.getParagraph("p").getText());
      assertEquals(Map.of("day", "3"), note.getParagraph("p").settings.getParams());
      assertEquals(Map.of("db", "production"), note.getNoteParams());
      assertEquals("nothing is left in the file", Optional.empty(), StoredJobs.storedText(note));
    }
  }

  @Test
  public void aBlockingCallerGetsItsOwnResultWhenThatIsSaved() throws Throwable {
    Future<Void> first =
        call(
            "ann",
            "first",
            () -> {
              assertEquals(Job.Status.FINISHED, note.getParagraph("p").getStatus());
              assertEquals(Phase.WAITING, Jobs.of(note.getParagraph("p")).get(1).phase());
              assertEquals(List.of("ann first"), executed);
              // Bob's client polls the paragraph meanwhile.
              Paragraph polled = new JobAnswers("bob").of(note).getParagraph("p");
              assertEquals(Job.Status.PENDING, polled.getStatus());
              assertNull(polled.getReturn());
              return null;
            });
    start("bob", "p", "second", null);

    ahead.answer(Answer.SUCCESS);
    first.get();
    runAll();
    assertEquals(List.of("ann first", "bob second"), executed);
  }

  @Test
  public void anAnswerHasAllFieldsOfItsNote() throws Exception {
    start("ann", "p", "first ${day=1}", null);
    runAll();
    start("ann", "p", "second", null);
    assertEquals(note.toJson(), new JobAnswers("ann").of(note).toJson());
  }

  @Test
  public void anInterpreterForARoleNamesTheDirectoryIfTheRolesAreUnknown() throws Throwable {
    InterpreterSetting setting = interpreter.getInterpreterGroup().getInterpreterSetting();
    when(setting.isUserAuthorized(any())).thenReturn(false);
    RequestContext request = contexts.begin();
    Closeable end = jobs.requests(request, "p", "code", null, null, new UnknownRoles("ann"));
    request.saveBegins(new ZeppelinNote(note)).run();
    jobs.execute(request, note.getParagraph("p"), null, false);
    end.close();
    contexts.end();

    String shown = runAll();
    assertTrue(shown, shown.contains("did not answer with the roles of user ann"));
    assertEquals(List.of(), executed);
  }

  @Test
  public void theRightIsCheckedInTheTurnOfTheJob() throws Throwable {
    start("ann", "p", "code", null);
    when(server.mayRun(any(), any())).thenReturn(false);

    assertTrue(runAll().contains("ann may no longer run"));
    assertEquals(List.of(), executed);
  }

  @Test
  public void aJobWaitsThroughALapseOfTheLease() throws Throwable {
    start("ann", "p", "code", null);
    when(server.owns(any())).thenReturn(true, false, false, true);
    when(server.mayRun(any(), any())).thenReturn(false, true);

    runAll();
    assertEquals(List.of("ann code"), executed);
  }

  @Test
  public void aFormerOwnerNeitherRunsAJobNorTellsItsCallerAnOutcome() throws Throwable {
    Future<Void> call = call("ann", "code", () -> null);
    when(server.keeps(any())).thenReturn(false);
    ahead.answer(Answer.SUCCESS);
    assertEquals("500: " + Jobs.LEFT, failureOf(call));
    assertEquals(List.of(), executed);
  }

  @Test
  public void aFormerOwnerTellsItsCallerNoSuccessThatItCannotSave() throws Throwable {
    doAnswer(
            call -> {
              jobs.current().orElseThrow().send();
              when(server.keeps(any())).thenReturn(false);
              return new InterpreterResult(InterpreterResult.Code.SUCCESS);
            })
        .when(interpreter)
        .interpret(any(), any());
    Future<Void> call = call("ann", "code", () -> null);
    ahead.answer(Answer.SUCCESS);
    assertEquals("500: " + Jobs.LEFT, failureOf(call));
  }

  /** The caller of the job has the text of the paragraph as its id. */
  private void startForCall(String text) throws IOException {
    RequestContext request = contexts.begin();
    request.callId(text);
    Closeable end = jobs.requests(request, "p", text, null, null, new AuthenticationInfo("ann"));
    request.saveBegins(new ZeppelinNote(note)).run();
    jobs.execute(request, note.getParagraph("p"), null, false);
    end.close();
    contexts.end();
  }

  @Test
  public void theNextOwnerGivesEachCallTheSavedResultOfItsOwnJob() throws Exception {
    InterpreterResult.Code error = InterpreterResult.Code.ERROR;
    doAnswer(call -> new InterpreterResult(error, call.<String>getArgument(0)))
        .when(interpreter)
        .interpret(any(), any());
    startForCall("first");
    startForCall("second");
    changeOwner();
    AwaitedResults results = jobs.results();
    assertEquals(AwaitedResults.NOT_YET, results.answer(note, "second").status());
    runAll();

    for (String call : List.of("first", "second")) {
      assertEquals(
          "{'status':'OK','body':{'code':'ERROR','msg':[{'type':'TEXT','data':'" + call + "'}]}}",
          results.answer(note, call).json().replace('"', '\''));
    }
    assertThrows(IOException.class, () -> results.answer(note, "never saved"));
    doThrow(new IOException("disk full")).when(server).save(note);
    assertThrows(IOException.class, () -> results.answer(note, "first"));
    when(server.keeps(any())).thenReturn(false);
    assertEquals(AwaitedResults.NOT_YET, results.answer(note, "first").status());
  }

  @Test
  public void aCallWhoseJobIsWithdrawnDoesNotWaitForEver() throws Exception {
    start("ann", "p", "stream", null);
    startForCall("second");
    changeOwner();
    queues.cancel(jobs.listOf(note), Jobs.of(note.getParagraph("p")).subList(1, 2));
    runAll();
    assertThrows(IOException.class, () -> jobs.results().answer(note, "second"));
  }

  /** This server may own the note again, after another one has changed it. */
  @Test
  public void anObsoleteCopyOfTheNoteRunsNothing() throws Throwable {
    start("ann", "p", "code", null);
    note.setRemoved(true);

    assertTrue(runAll().contains("loaded again"));
    assertEquals(List.of(), executed);
  }

  @Test
  public void aCancelEndsAllJobsOfItsParagraphAlsoIfNothingCanBeSaved() throws Exception {
    start("ann", "p", "stream", null);
    Future<Void> call = call("bob", "second", () -> null);
    doThrow(new IOException("disk full")).when(server).save(note);
    assertThrows(IOException.class, () -> jobs.cancel(note.getParagraph("p"), () -> {}));
    assertTrue(failureOf(call).contains("cancelled"));
    assertEquals(Job.Status.ABORT, note.getParagraph("p").getStatus());
    runAll();
    assertEquals(List.of(), executed);
  }

  /** Returns when the job is sent. Its process answers with a success when the test lets it. */
  private ParagraphJob sent(CountDownLatch answers) throws Exception {
    doAnswer(
            call -> {
              jobs.current().orElseThrow().send();
              answers.await();
              return new InterpreterResult(InterpreterResult.Code.SUCCESS, "late");
            })
        .when(interpreter)
        .interpret(eq("hangs"), any());
    start("ann", "p", "hangs", null);
    ahead.answer(Answer.SUCCESS);
    Await.until("the job is sent", jobOfP().life()::wasSent);
    return jobOfP();
  }

  @Test
  public void aStopOfTheInterpreterExplainsItselfWhereverTheJobWaits() throws Exception {
    Paragraph shown = note.getParagraph("p");
    start("ann", "p", "code", null);
    queues.close("group", Set.of("session"));
    assertTrue(String.valueOf(shown.getReturn()).contains("was not run"));

    CountDownLatch answers = new CountDownLatch(1);
    sent(answers).abandon();
    answers.countDown();
    assertTrue(String.valueOf(shown.getReturn()).contains("may have run"));
    assertEquals(Job.Status.ABORT, shown.getStatus());
  }

  @Test
  public void aCancelByTheIdOfTheParagraphDoesNotOvertakeItsJob() throws Exception {
    AtomicBoolean arrived = new AtomicBoolean();
    when(server.status(any(), any()))
        .then(call -> arrived.get() ? Job.Status.PENDING : Job.Status.UNKNOWN);
    RemoteInterpreterProcess process = interpreter.getOrCreateInterpreterProcess();
    doReturn(Cancel.WANTED).when(process).callRemoteFunction(any());
    CountDownLatch answers = new CountDownLatch(1);
    ParagraphJob job = sent(answers);
    job.cancel(Cause.USER);
    verify(process, timeout(60_000).atLeast(2)).callRemoteFunction(any());
    verify(interpreter, never()).cancel(any());
    arrived.set(true);
    JobRunner.awaitCancel(job.life(), 60_000);
    verify(interpreter).cancel(any());
    answers.countDown();
    assertTrue(runAll().contains("may have run to its end"));
    assertEquals(Job.Status.ABORT, job.shown().getStatus());
  }

  @Test
  public void aCancelThatComesTooLateSaysSoAndKeepsTheResult() throws Exception {
    RemoteInterpreterProcess process = interpreter.getOrCreateInterpreterProcess();
    doReturn(Cancel.MISSED).when(process).callRemoteFunction(any());
    CountDownLatch answers = new CountDownLatch(1);
    ParagraphJob job = sent(answers);
    jobs.cancel(job.shown(), () -> {});
    answers.countDown();
    String result = runAll();
    assertTrue(result, result.startsWith("%text late") && result.contains("came too late"));
    assertEquals(Job.Status.FINISHED, job.shown().getStatus());
    verify(interpreter, never()).cancel(any());
  }

  @Test
  public void aJobKeepsTheVariablesOfItsStartUnlessCodeSetsThem() throws Exception {
    variables.add("id", "of note", note.getId(), null, false);
    variables.add("id", "A", note.getId(), "p", false);
    variables.add("sum", 1, note.getId(), null, false);
    start("ann", "p", "${id} ${sum=0} ${day}", null);
    changeOwner();
    assertEquals(Map.of("id", "A", "sum", "1"), jobOfP().record().code().variables());
    queues.variableSet("group", note.getId(), "p"::equals, "sum", "2");
    queues.variableSet("group", note.getId(), "q"::equals, "id", "X");
    assertEquals(Map.of("id", "A", "sum", "2"), jobOfP().record().code().variables());
    queues.variableSet("group", note.getId(), "p"::equals, "sum", null);
    assertEquals(Map.of("id", "A"), jobOfP().record().code().variables());
  }

  @Test
  public void aCancelHoldsOnTheNextOwner() throws Throwable {
    when(server.processWithIds("group")).thenReturn(Optional.of(7L));
    start("ann", "p", "code", null);
    changeOwner();
    when(server.isSilent("group")).thenReturn(true);
    when(server.cancel(any())).thenReturn(Cancel.WANTED);
    jobs.cancel(note.getParagraph("p"), () -> {});
    verify(server).save(note);

    ParagraphJob former = jobOfP();
    changeOwner();
    verify(server, timeout(60_000).atLeastOnce()).cancel(same(jobOfP().record()));
    former.abandon();
    jobOfP().abandon();
  }

  /** The run's entry has the record of such a job, and its next driver adds it again. */
  private ParagraphJob step(String paragraphId, boolean sent) {
    RunCode run = jobs.listOf(note).addRun("run", new RunCode());
    Paragraph shown = note.getParagraph(paragraphId);
    Code code = Jobs.codeOf(shown, "step");
    AuthenticationInfo ann = new AuthenticationInfo("ann");
    ParagraphJob job =
        sent
            ? jobs.continued(run, shown, code, ann, "owner 1", "group", 7)
            : jobs.step(run, shown, code, ann, true);
    job.start();
    return job;
  }

  @Test
  public void theCancelOfASentStepHoldsOnTheNextOwner() throws Exception {
    when(server.isSilent("group")).thenReturn(true);
    when(server.cancel(any())).thenReturn(Cancel.WANTED);
    ParagraphJob former = step("p", true);
    jobs.cancel(former.shown(), () -> {});
    verify(server).save(note);

    changeOwner();
    ParagraphJob next = step("p", true);

    verify(server, timeout(60_000).atLeastOnce()).cancel(same(next.record()));
    assertFalse(step("q", false).life().isCancelled());
    former.abandon();
    next.abandon();
  }

  @Test
  public void theNextOwnerKnowsEachStepThatHasEndedSinceTheLastSentOne() throws Exception {
    note.addParagraph(new Paragraph("r", note, null));
    step("p", false);
    runAll();
    jobs.cancel(step("q", false).shown(), () -> {});
    step("r", false).life().forbid("The run has left this server");
    runAll();

    changeOwner();
    RunCode run = jobs.listOf(note).runs().get("run");
    assertEquals(Optional.of(Outcome.FINISHED), run.outcomeOf("p"));
    assertEquals(Optional.of(Outcome.WITHDRAWN), run.outcomeOf("q"));
    assertEquals(Optional.empty(), run.outcomeOf("r"));

    step("r", false);
    runAll();
    assertEquals("the entry has passed it", Optional.empty(), run.outcomeOf("p"));
  }

  /** Another thread can save the note at any moment. */
  @Test
  public void aParagraphHasItsLastStatusBeforeItsRecordEnds() throws Exception {
    start("ann", "p", "code", null);
    Set<Job.Status> withoutRecord = ConcurrentHashMap.newKeySet();
    when(server.listener())
        .then(
            call -> {
              if (jobs.listOf(note).toSave().isEmpty()) {
                withoutRecord.add(note.getParagraph("p").getStatus());
              }
              return null;
            });
    runAll();
    assertEquals(Set.of(Job.Status.FINISHED), withoutRecord);
  }

  @Test
  public void aJobWhoseProcessIsGoneRunsInNoOther() throws Throwable {
    when(server.processWithIds("group")).thenReturn(Optional.of(7L));
    start("ann", "p", "code", null);
    when(server.lossOfProcess(any())).thenReturn(Optional.of("its machine has rebooted"));
    changeOwner();

    assertTrue(runAll().contains("rebooted. It may have run"));
    assertEquals(List.of(), executed);
  }

  @Test
  public void aRestoredFileStartsNothing() throws Throwable {

    start("ann", "p", "code", null);
    when(server.clusterId()).thenReturn("restored");
    changeOwner();
    assertEquals(List.of(), Jobs.of(note.getParagraph("p")));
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
    changeOwner();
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
            new RunCode(),
            shown,
            Jobs.codeOf(shown),
            AuthenticationInfo.ANONYMOUS,
            "",
            null,
            JobRecord.ANY_PROCESS)
        .start();

    verifyNoInteractions(other);
    verify(own).setOpened(true);
    assertEquals(Phase.QUEUED, jobOfP().life().phase());
  }
}
