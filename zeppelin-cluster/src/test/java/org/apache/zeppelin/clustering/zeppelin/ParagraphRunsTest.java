// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.TestJob;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.notes.saves.Requester;
import org.apache.zeppelin.clustering.zeppelin.browsers.ParagraphNotices;
import org.apache.zeppelin.clustering.zeppelin.cron.ScheduledNotes;
import org.apache.zeppelin.clustering.zeppelin.events.LostStarts;
import org.apache.zeppelin.clustering.zeppelin.interpreters.CurrentParagraph;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ParagraphSends;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinProcesses;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.jobs.ParagraphJob;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRun.Execution;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.warm.Warming;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterContext;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResult;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.apache.zeppelin.user.UserCredentials;
import org.apache.zeppelin.user.UsernamePassword;
import org.junit.Test;
import org.junit.function.ThrowingRunnable;

public class ParagraphRunsTest {

  private final CurrentParagraph paragraph = mock(CurrentParagraph.class);
  private final MemberInterpreters interpreters =
      mock(MemberInterpreters.class, RETURNS_DEEP_STUBS);
  private final ZeppelinRuns noteRuns = mock(ZeppelinRuns.class);
  private final ScheduledNotes cron = mock(ScheduledNotes.class);
  private final MemberAccess access = mock(MemberAccess.class, RETURNS_DEEP_STUBS);
  private final RequestContexts contexts = mock(RequestContexts.class, RETURNS_DEEP_STUBS);
  private final ParagraphNotices notices = mock(ParagraphNotices.class);
  private final Jobs jobs = mock(Jobs.class);
  private final ParagraphJob job = mock(ParagraphJob.class, RETURNS_DEEP_STUBS);
  private final Execution step = mock(Execution.class);
  private final InterpreterContext context = InterpreterContext.builder().build();
  private final ParagraphRuns runs =
      new ParagraphRuns(
          paragraph,
          new ParagraphSends(paragraph),
          jobs,
          interpreters,
          noteRuns,
          contexts,
          cron,
          mock(Warming.class),
          access,
          notices,
          null);

  private void begin() {
    when(jobs.current()).thenReturn(Optional.of(job));
    when(noteRuns.executionOf(job)).thenReturn(Optional.of(step));
  }

  private void assertRefused(String reason) throws Exception {
    for (ThrowingRunnable run :
        List.<ThrowingRunnable>of(() -> runs.reaches(null, context), () -> runs.configures(null))) {
      InterpreterException refusal = assertThrows(InterpreterException.class, run);
      assertTrue(refusal.getMessage(), refusal.getMessage().contains(reason));
    }
    // Otherwise the next owner would not run a firing of which nothing has run.
    verify(cron, never()).begins(any());
    verify(interpreters.provider(), never()).running(any(), any());
    verify(interpreters.conf(), never()).begins(any());
  }

  @Test
  public void theOwnerOfANoteSendsItsParagraphs() throws Exception {
    begin();
    runs.reaches(null, context);
    verify(job).requireOwner();
    verify(cron).begins(context);
    verify(interpreters.provider()).running(null, context);
  }

  @Test
  public void credentialsAreReadUnlessTheyAreUselessOrFollowWithACommit() {
    assertFalse("no paragraph", runs.needsNoCredentialsNow());
    begin();
    Paragraph running = job.started();
    Interpreter interpreter = mock(Interpreter.class);
    when(running.getLocalProperties()).thenReturn(Map.of());
    when(running.getInterpreter()).thenReturn(interpreter);
    when(interpreter.getClassName()).thenReturn("org.apache.zeppelin.markdown.Markdown");
    assertTrue(runs.needsNoCredentialsNow());
    when(interpreter.getClassName()).thenReturn("org.apache.zeppelin.jdbc.JDBCInterpreter");
    assertFalse(runs.needsNoCredentialsNow());

    when(step.commits()).thenReturn(true);
    assertTrue(runs.needsNoCredentialsNow());
    when(interpreter.getProperty("injectCredentials")).thenReturn("true");
    assertFalse("Zeppelin puts them into the code before the commit", runs.needsNoCredentialsNow());
  }

  /** With zeppelin.credentials.persist=false. */
  @Test
  public void aRunKeepsZeppelinsCredentialsIfTheyAreNotShared() throws Exception {
    begin();
    AuthenticationInfo user = new AuthenticationInfo("ann");
    UserCredentials own = new UserCredentials();
    user.setUserCredentials(own);
    when(step.sends(any())).thenReturn(OptionalLong.of(7));
    when(access.credentials()).thenReturn(null);
    runs.reaches(null, InterpreterContext.builder().setAuthenticationInfo(user).build());
    assertSame(own, user.getUserCredentials());
  }

  @Test
  public void aFormerOwnerDoesNotGoOnWithARunOfTheNote() throws Exception {
    begin();
    doThrow(new InterpreterException("owner: host2")).when(job).requireOwner();
    when(job.refusal()).thenReturn(Optional.of("owner: host2"));
    assertRefused("owner: host2");
  }

  /** Runs in a process which this server has not used. */
  private String resultIn(boolean hasJar, int failedStarts) throws Exception {
    JobRecord record = TestJob.record("owner 1", "p", "group of " + hasJar, "session");
    record.bind(1, hasJar);
    when(job.record()).thenReturn(record);
    LostStarts starts = interpreters.events().lostStarts();
    when(starts.count(any(), any())).thenReturn(5, 5 + failedStarts);
    Client client = mock(Client.class);
    if (!hasJar) {
      when(client.completion(any(), any(), any(), anyInt(), any()))
          .thenThrow(new InterpreterRPCException("not initialized"));
    }
    when(client.recv_interpret())
        .thenReturn(new RemoteInterpreterResult("SUCCESS", new ArrayList<>(), "", "", ""));
    return runs.interpret(client, "session", "Shell", "", new RemoteInterpreterContext())
        .getMsg()
        .toString();
  }

  @Test
  public void aDeadPythonIsReplacedOnlyAfterItsEndIsCommitted() throws Exception {
    when(paragraph.process()).thenReturn(Optional.of(mock(RunningProcess.class)));
    ZeppelinProcesses calls = interpreters.processes();
    when(calls.findDeadPython(any(), any(), any()))
        .thenReturn("The Python process of this interpreter has exited.");
    ProcessEnds ends = interpreters.ends();
    doThrow(new IOException("stopping"))
        .doNothing()
        .when(ends)
        .childEnded(any(), any(), any(), any());
    Client client = mock(Client.class);
    for (int replacements : List.of(0, 1)) {
      RemoteInterpreterResult answer = new RemoteInterpreterResult().setCode("ERROR");
      when(client.recv_interpret()).thenReturn(answer);
      runs.interpret(client, "session", "a.python.Python", "", new RemoteInterpreterContext());
      verify(calls, times(replacements)).replaceDeadPython(any(), any(), any());
      assertEquals(replacements == 1, answer.toString().contains("starts a new one"));
    }
  }

  @Test
  public void aLostStartIsShownUnlessTheProcessRaisesAnErrorForIt() throws Exception {
    begin();
    assertEquals("[]", resultIn(true, 1));
    assertTrue(resultIn(false, 1).contains("may not have started"));
    verify(step).warn(contains("may not have started"));
  }

  @Test
  public void theNextOwnerWarnsTheRunOfAnyCodeInAProcessWithoutTheJar() throws Exception {
    begin();
    when(job.life().isUnsent()).thenReturn(false);
    assertEquals("[]", resultIn(true, 0));
    verify(step, never()).warn(any());
    assertEquals("[]", resultIn(false, 0));
    verify(step).warn(contains("not reachable while"));
  }

  @Test
  public void theNoticeOfALostManagerWaitsForAPageAndIsShownOnce() throws Exception {
    begin();
    Note note = new Note();
    when(job.noteId()).thenReturn(note.getId());
    when(job.life().isUnsent()).thenReturn(true);
    when(paragraph.note()).thenReturn(Optional.of(note));
    when(paragraph.process()).thenReturn(Optional.of(mock(RunningProcess.class)));
    LostStarts starts = interpreters.events().lostStarts();
    when(starts.watchManager(any())).thenReturn(() -> false).thenReturn(() -> true);
    resultIn(false, 0);
    verify(step, never()).warn(any());
    assertEquals("[]", resultIn(false, 0));
    InterpreterResult success = new InterpreterResult(InterpreterResult.Code.SUCCESS);
    runs.answered(null, true, success, null);

    List<String> shown = new ArrayList<>();
    doAnswer(call -> call.<Supplier<Optional<String>>>getArgument(2).get().map(shown::add))
        .when(notices)
        .tell(any(), any(), any());
    runs.answered(null, true, success, null);
    runs.answered(null, true, success, null);
    assertEquals(1, shown.size());
    assertTrue(shown.get(0), shown.get(0).contains("not reachable while"));
  }

  @Test
  public void aProcessGetsTheUserWithoutTheTicket() {
    RemoteInterpreterContext context = new RemoteInterpreterContext();
    AuthenticationInfo user = new AuthenticationInfo("ann", Set.of("admin"), "a-ticket");
    user.setUserCredentials(new UserCredentials());
    user.getUserCredentials().putUsernamePassword("db", new UsernamePassword("scott", "tiger"));
    context.setAuthenticationInfo(user.toJson());
    runs.sends(context);
    AuthenticationInfo sent = AuthenticationInfo.fromJson(context.getAuthenticationInfo());
    assertEquals("ann", sent.getUser());
    assertEquals(Set.of("admin"), sent.getRoles());
    assertEquals("tiger", sent.getUserCredentials().getUsernamePassword("db").getPassword());
    assertNull(sent.getTicket());
  }

  @Test
  public void runWithoutAUserIsSentUnchanged() {
    RemoteInterpreterContext context = new RemoteInterpreterContext();
    context.setAuthenticationInfo("null");
    runs.sends(context);
    assertEquals("null", context.getAuthenticationInfo());
  }

  @Test
  public void cancelAllEndsOnlyTheRunOfTheAdmittedNote() {
    List<String> cancelled = new ArrayList<>();
    Requester ann = new Requester("note", Change.RUN, "ann", Set::of, Optional.empty(), true);
    when(contexts.current().requester()).thenReturn(Optional.of(ann));
    for (String note : List.of("other", "note")) {
      when(noteRuns.cancelOfPresent(note)).thenReturn(() -> cancelled.add(note));
      runs.cancelsAll(note);
    }
    assertEquals(List.of("note"), cancelled);
  }
}
