// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.apache.thrift.TException;
import org.apache.zeppelin.clustering.hooks.ClusterRuns;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.idle.RunGate;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.access.CredentialGateway;
import org.apache.zeppelin.clustering.zeppelin.browsers.ParagraphNotices;
import org.apache.zeppelin.clustering.zeppelin.interpreters.CurrentParagraph;
import org.apache.zeppelin.clustering.zeppelin.interpreters.DisplayOnly;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ParagraphSends;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinIdle;
import org.apache.zeppelin.clustering.zeppelin.notes.Recovery;
import org.apache.zeppelin.clustering.zeppelin.pages.PageRun;
import org.apache.zeppelin.clustering.zeppelin.release.DeadPython;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.display.AngularObject;
import org.apache.zeppelin.interpreter.ConfInterpreter;
import org.apache.zeppelin.interpreter.Constants;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterContext;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResult;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.service.ServiceCallback;
import org.apache.zeppelin.service.ServiceContext;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.apache.zeppelin.user.UserCredentials;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles the calls of the hooks on paragraph runs. */
@TouchesZeppelin("know which paragraph a thread runs")
final class ParagraphRuns implements ClusterRuns {

  private static final Logger LOGGER = LoggerFactory.getLogger(ParagraphRuns.class);
  private static final String NOT_RUN =
      "the paragraph was not run. Reload the page, then run the paragraph again";

  private final CurrentParagraph paragraph;
  private final ParagraphSends sends;
  private final ThreadFlag kept;
  private final Supplier<ClusterMember> member;

  /**
   * @param member waits until this server has joined the cluster
   */
  ParagraphRuns(CurrentParagraph paragraph, ThreadFlag kept, Supplier<ClusterMember> member) {
    this.paragraph = paragraph;
    this.sends =
        new ParagraphSends(
            paragraph,
            (process, client) ->
                member
                    .get()
                    .processCalls()
                    .refusesRepeats(process, client, paragraph.pageRun().isPresent()),
            this::requireOwner);
    this.kept = kept;
    this.member = member;
  }

  @Override
  public void runAll(
      Note note,
      AuthenticationInfo user,
      boolean blocking,
      boolean isolated,
      Map<String, Object> parameters)
      throws IOException {
    member.get().noteRuns().runAll(note, user, blocking, isolated, parameters);
  }

  @Override
  public Boolean runPage(
      String noteId,
      List<Map<String, Object>> paragraphs,
      ServiceContext context,
      ServiceCallback<Paragraph> callback)
      throws IOException {
    ZeppelinRuns runs = member.get().noteRuns();
    return runs.listed(noteId) && runs.mayRun(noteId, context.getUserAndRoles())
        ? runs.runPage(noteId, paragraphs, context, callback)
        : null;
  }

  @Override
  public boolean runCalled(String noteId, String caller) throws IOException {
    Optional<String> user = member.get().interpreters().events().runner();
    return member.get().noteRuns().runCalled(noteId, caller, user);
  }

  @Override
  public boolean aborts(Paragraph aborted) {
    try {
      return member.get().noteRuns().cancelsInstead(aborted);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  @Override
  public boolean isSilent(Paragraph asking) {
    return Optional.ofNullable(ZeppelinIdle.groupOf(asking, null))
        .flatMap(member.get().interpreters().cluster().processes()::running)
        .filter(ProcessEntry::isSilent)
        .isPresent();
  }

  @Override
  public Runnable submits(Paragraph submitted, String interpreterGroupId) {
    Runnable leave = enterGate(submitted, interpreterGroupId);
    Optional<Runnable> queued = member.get().pageTurns().submits(submitted);
    if (queued.isEmpty()) {
      leave.run();
      return null;
    }
    return () -> {
      queued.get().run();
      leave.run();
    };
  }

  private Runnable enterGate(Paragraph submitted, String interpreterGroupId) {
    if (interpreterGroupId == null) {
      member.get().interpreters().replacement().before(submitted);
    }
    String group = ZeppelinIdle.groupOf(submitted, interpreterGroupId);
    if (group == null) {
      return () -> {};
    }
    RunGate gate = member.get().interpreters().idle().gate();
    gate.enter(group);
    return () -> gate.leave(group);
  }

  @Override
  public void begins(Paragraph running) {
    paragraph.begin(running);
    member.get().pageTurns().takeRun(running).ifPresent(paragraph::startedBy);
    // In case the last paragraph of this thread has ended without a save.
    member.get().postponedSaves().forbid();
  }

  @Override
  public boolean ends(InterpreterResult result) {
    boolean again = false;
    try {
      again =
          result != null
              && result.code() == InterpreterResult.Code.ERROR
              && member.get().interpreters().unsent().canBeginAgain();
      return again;
    } finally {
      if (!again) {
        Paragraph running = paragraph.running();
        paragraph.end();
        member.get().noteRuns().returned(running);
      }
    }
  }

  @Override
  public boolean reaches(RemoteInterpreter interpreter, InterpreterContext context)
      throws InterpreterException {
    requireOwner();
    member.get().cron().begins(context);
    member.get().warming().runs(paragraph.running(), interpreter);
    boolean reached = member.get().interpreters().provider().running(interpreter, context);
    try {
      member.get().interpreters().effects().record(paragraph.running(), interpreter);
      member
          .get()
          .noteRuns()
          .sends(paragraph.running(), paragraph.process().orElse(null))
          .ifPresent(index -> setCredentials(interpreter, context.getAuthenticationInfo(), index));
      credentialsOfPage()
          .ifPresent(index -> setCredentials(interpreter, context.getAuthenticationInfo(), index));
    } catch (InterpreterException | RuntimeException e) {
      if (reached) {
        member.get().interpreters().provider().ran();
      }
      throw e;
    }
    return reached;
  }

  /**
   * True if Zeppelin needs no fresh credentials for the calling thread's paragraph: it cannot use
   * any, or it gets them in {@link #reaches}. The commit of its run, or the request of its page,
   * has then reached the leader.
   */
  boolean needsNoCredentialsNow() {
    Paragraph running = paragraph.running();
    Interpreter interpreter = running == null ? null : running.getInterpreter();
    if (interpreter == null) {
      return false;
    }
    String injects =
        running
            .getLocalProperties()
            .getOrDefault(
                Constants.INJECT_CREDENTIALS,
                interpreter.getProperty(Constants.INJECT_CREDENTIALS));
    return !Boolean.parseBoolean(injects)
        && (DisplayOnly.is(interpreter)
            || member.get().noteRuns().commitsFor(running)
            || credentialsOfPage().isPresent());
  }

  private OptionalLong credentialsOfPage() {
    return paragraph.pageRun().map(PageRun::credentialsIndex).orElse(OptionalLong.empty());
  }

  private void setCredentials(Interpreter interpreter, AuthenticationInfo user, long index) {
    CredentialGateway shared = member.get().access().credentials();
    if (user == null || shared == null || DisplayOnly.is(interpreter)) {
      return;
    }
    try {
      user.setUserCredentials(shared.at(user.getUser(), index));
    } catch (IOException e) {
      // As Zeppelin does.
      LOGGER.warn("Paragraph runs without credentials user={}", user.getUser(), e);
      user.setUserCredentials(new UserCredentials());
    }
  }

  /**
   * Checks that no other server may run the note. A run of the whole note can last longer than this
   * server owns the note. Zeppelin ends such a run at the first paragraph that fails.
   */
  private void requireOwner() throws InterpreterException {
    Optional<Note> note = paragraph.note();
    if (note.isEmpty()) {
      return;
    }
    String noteId = note.get().getId();
    try {
      if (note.get().isRemoved()) {
        throw new IOException(
            "The note was removed, or loaded again from the storage, during the run: " + NOT_RUN);
      }
      member.get().openNotes().owners().requireOwned(noteId, NOT_RUN);
    } catch (IOException e) {
      // This server cannot save the result of the paragraph.
      LOGGER.warn("Paragraph not run note={} reason=\"{}\"", noteId, e.getMessage());
      throw new InterpreterException(e.getMessage(), e);
    }
  }

  @Override
  public boolean keepsVariables(RemoteInterpreter interpreter, Client client) {
    return member.get().interpreters().provider().keepsVariables(interpreter, client);
  }

  @Override
  public void variableChanged(ManagedInterpreterGroup group, AngularObject<?> variable) {
    if (variable.isGlobal()) {
      member.get().interpreters().events().sendToOthers(group.getId(), variable);
    }
  }

  @Override
  public void sends(RemoteInterpreterContext context) {
    if (context.getAuthenticationInfo() != null) {
      context.setAuthenticationInfo(withoutTicket(context.getAuthenticationInfo()));
    }
    paragraph.sends();
    Optional.ofNullable(paragraph.running())
        .flatMap(running -> member.get().noteRuns().mark(running))
        .ifPresent(mark -> ParagraphSends.setProperty(context, ReceivedParagraphs.PROPERTY, mark));
  }

  @Override
  public RemoteInterpreterResult interpret(
      Client client,
      String sessionId,
      String className,
      String code,
      RemoteInterpreterContext context)
      throws TException {
    RemoteInterpreterResult answer = sends.interpret(client, sessionId, className, code, context);
    DeadPython.explain(
        className,
        answer,
        () -> member.get().processCalls().replaceDeadPython(client, sessionId, className));
    return answer;
  }

  /** Removes the user's ticket, because anyone who reads it can act as the user on every server. */
  @SuppressWarnings("deprecation")
  private static String withoutTicket(String authenticationInfo) {
    // Newer Gson versions deprecate this method, but the oldest Zeppelin's Gson has no other.
    JsonElement json = new JsonParser().parse(authenticationInfo);
    if (json.isJsonObject()) {
      json.getAsJsonObject().remove("ticket");
    }
    return json.toString();
  }

  @Override
  public InterpreterResult answered(
      RemoteInterpreter interpreter, boolean reached, InterpreterResult result, Throwable failure) {
    if (reached) {
      member.get().interpreters().provider().ran();
    }
    try {
      if (reached) {
        member.get().interpreters().effects().record(paragraph.running(), interpreter);
      }
      if (reached && result != null) {
        member.get().interpreters().effects().explain(paragraph.running(), interpreter, result);
        tellAboutProcess(result);
      }
      return member.get().recovery().answered(interpreter, result, failure);
    } finally {
      paragraph.answered();
    }
  }

  private void tellAboutProcess(InterpreterResult result) {
    if (paragraph.note().isEmpty() || paragraph.process().isEmpty()) {
      return;
    }
    String noteId = paragraph.note().get().getId();
    RunningProcess process = paragraph.process().get();
    ProcessEnds ends = member.get().interpreters().ends();
    ParagraphNotices notices = member.get().paragraphNotices();
    notices.tell(paragraph.running(), result, () -> ends.takeReason(process.ref(), noteId));
  }

  @Override
  public String groupOfRun() {
    return paragraph.recoveredGroup();
  }

  @Override
  public void configures(ConfInterpreter interpreter) throws InterpreterException {
    requireOwner();
    member.get().noteRuns().sends(paragraph.running(), null);
    try {
      member.get().interpreters().conf().begins(interpreter);
    } catch (IOException | MetadataException e) {
      throw new InterpreterException(e.getMessage(), e);
    }
  }

  @Override
  public InterpreterResult configured(ConfInterpreter interpreter) throws InterpreterException {
    try {
      return member.get().interpreters().conf().succeeded(interpreter).orElse(null);
    } catch (IOException | MetadataException e) {
      throw new InterpreterException(e.getMessage(), e);
    }
  }

  @Override
  public boolean noteRemoved(
      InterpreterSettingManager interpreters, Note note, AuthenticationInfo user) {
    return member.get().cleanup().removed(interpreters, note, user);
  }

  @Override
  public Runnable reads(Note note) {
    return kept.isSet() ? Recovery.remember(note) : null;
  }

  @Override
  public boolean keepsRunning() {
    return kept.isSet();
  }
}
