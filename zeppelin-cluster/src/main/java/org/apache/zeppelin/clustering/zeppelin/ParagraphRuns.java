// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import com.google.common.cache.CacheBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.thrift.TException;
import org.apache.zeppelin.clustering.hooks.ClusterRuns;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.Variables;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobRecord.Kind;
import org.apache.zeppelin.clustering.jobs.JobRecord.NoteCall;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.notes.saves.RequestContext;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.notes.saves.Requester;
import org.apache.zeppelin.clustering.zeppelin.access.CredentialGateway;
import org.apache.zeppelin.clustering.zeppelin.browsers.ParagraphNotices;
import org.apache.zeppelin.clustering.zeppelin.cron.ScheduledNotes;
import org.apache.zeppelin.clustering.zeppelin.events.LostStarts;
import org.apache.zeppelin.clustering.zeppelin.interpreters.CurrentParagraph;
import org.apache.zeppelin.clustering.zeppelin.interpreters.DisplayOnly;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ParagraphSends;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinIdle;
import org.apache.zeppelin.clustering.zeppelin.jobs.JobAnswers;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.jobs.ParagraphJob;
import org.apache.zeppelin.clustering.zeppelin.jobs.StartedParagraph;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteCleanup;
import org.apache.zeppelin.clustering.zeppelin.release.DeadPython;
import org.apache.zeppelin.clustering.zeppelin.release.SharedParagraphs;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRun.Execution;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.warm.LocalEffects;
import org.apache.zeppelin.clustering.zeppelin.warm.Warming;
import org.apache.zeppelin.display.AngularObject;
import org.apache.zeppelin.interpreter.ConfInterpreter;
import org.apache.zeppelin.interpreter.Constants;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterResult.Code;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterContext;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResult;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResultMessage;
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
  private static final String LOST_START =
      "A z.run or z.runNote may not have started its paragraphs: it was refused, or a server was"
          + " not reachable. Check them before you try again";
  private static final String OUTAGE =
      "A server was not reachable while code of this note ran. If that code calls z.run or"
          + " z.runNote, check that those paragraphs have started";

  private final CurrentParagraph paragraph;
  private final ParagraphSends sends;
  private final Jobs jobs;
  private final MemberInterpreters interpreters;
  private final ZeppelinRuns runs;
  private final RequestContexts contexts;
  private final ScheduledNotes cron;
  private final Warming warming;
  private final MemberAccess access;
  private final ParagraphNotices notices;
  private final NoteCleanup cleanup;

  /** The notices of an outage that no page has shown yet, by note and user. */
  private final Map<String, String> untold =
      CacheBuilder.newBuilder().maximumSize(1_000).<String, String>build().asMap();

  ParagraphRuns(
      CurrentParagraph paragraph,
      ParagraphSends sends,
      Jobs jobs,
      MemberInterpreters interpreters,
      ZeppelinRuns runs,
      RequestContexts contexts,
      ScheduledNotes cron,
      Warming warming,
      MemberAccess access,
      ParagraphNotices notices,
      NoteCleanup cleanup) {
    this.paragraph = paragraph;
    this.sends = sends;
    this.jobs = jobs;
    this.interpreters = interpreters;
    this.runs = runs;
    this.contexts = contexts;
    this.cron = cron;
    this.warming = warming;
    this.access = access;
    this.notices = notices;
    this.cleanup = cleanup;
  }

  @Override
  public void runAll(
      Note note,
      AuthenticationInfo user,
      boolean blocking,
      boolean isolated,
      Map<String, Object> parameters)
      throws IOException {
    runs.runAll(note, user, blocking, isolated, parameters);
  }

  @Override
  public void startPage(String noteId, String paragraphs, ServiceContext context)
      throws IOException {
    if (noteId == null) {
      return;
    }
    // Zeppelin would go on in another thread, and find a note for which MessageGate has checked no
    // right.
    if (contexts.current().lacks(noteId) || !runs.listed(noteId)) {
      throw new IOException("No such note: " + noteId);
    }
    runs.startPage(noteId, paragraphs, context);
  }

  @Override
  public Boolean runPage(ServiceContext context, ServiceCallback<Paragraph> callback)
      throws IOException {
    return runs.runPage(context, callback);
  }

  @Override
  public boolean runCalled(String noteId, List<Integer> indices, List<String> ids, String caller)
      throws IOException {
    if (!runs.listed(noteId) || (!indices.isEmpty() && !ids.isEmpty())) {
      return false;
    }
    Note note = runs.note(noteId);
    List<Paragraph> called = new ArrayList<>();
    for (String id : ids) {
      called.add(
          Optional.ofNullable(note.getParagraph(id))
              .orElseThrow(() -> new IOException("Note " + noteId + " has no paragraph " + id)));
    }
    for (int index : indices) {
      if (index < 0 || index >= note.getParagraphCount()) {
        throw new IOException("Note " + noteId + " has no paragraph with the index " + index);
      }
      called.add(note.getParagraph(index));
    }
    Optional<NoteCall> wholeNote = Optional.empty();
    if (called.isEmpty()) {
      wholeNote = runs.runCalled(noteId, caller, interpreters.events().runner());
      if (wholeNote.isEmpty()) {
        return true;
      }
      called.addAll(ZeppelinRuns.paragraphs(note));
    }
    called.removeIf(each -> each.getId().equals(caller));
    if (!called.isEmpty()) {
      contexts.admitStarts(noteId, called.size());
      jobs.call(called, caller, wholeNote);
    }
    return true;
  }

  @Override
  public boolean aborts(Paragraph aborted) {
    Note note = aborted.getNote();
    RequestContext request = contexts.current();
    Optional<Requester> canceller = canceller(request, note.getId());
    // Zeppelin aborts the shared paragraph also in personalised mode.
    Paragraph target =
        canceller
            .map(login -> aborted.getUserParagraphMap().get(login.user()))
            .filter(own -> !Jobs.of(own).isEmpty())
            .orElse(aborted);
    boolean hasJobs = !Jobs.of(target).isEmpty();
    boolean endsRun = canceller.isPresent() && !note.isRemoved() && runs.endsWith(target);
    try {
      jobs.cancel(target, endsRun ? runs.cancelOfPresent(note.getId()) : () -> {});
    } catch (IOException | RuntimeException e) {
      // The other paragraphs of the request must stop all the same.
      LOGGER.warn("Cancel not saved paragraph={}: {}", target.getId(), e.toString());
      request.saveFailed(note.getId());
    }
    // Zeppelin would call the process of the last run, which may have ended or run other code.
    boolean isIdle = !target.getStatus().isPending() && !target.getStatus().isRunning();
    return hasJobs || endsRun || (canceller.isPresent() && isIdle);
  }

  @Override
  public void cancelsAll(String noteId) {
    RequestContext request = contexts.current();
    try {
      if (canceller(request, noteId).isPresent()) {
        runs.cancelOfPresent(noteId).run();
      }
    } catch (IOException e) {
      // The paragraphs must stop all the same.
      LOGGER.warn("Cancel not saved note={}: {}", noteId, e.toString());
      request.saveFailed(noteId);
    }
  }

  /** The user of the request, if it was admitted to run or cancel in this note. */
  private static Optional<Requester> canceller(RequestContext request, String noteId) {
    return request
        .requester()
        .filter(login -> login.change() == Change.RUN && login.noteId().equals(noteId));
  }

  @Override
  public boolean isSilent(Paragraph asking) {
    String group = ZeppelinIdle.groupOf(asking);
    return group != null && jobs.server().isSilent(group);
  }

  @Override
  public Runnable completes(Paragraph typed) {
    return paragraph.completes(typed);
  }

  @Override
  public Closeable requests(
      String paragraphId,
      String text,
      Map<String, Object> values,
      String session,
      AuthenticationInfo user) {
    return jobs.requests(contexts.current(), paragraphId, text, values, session, user);
  }

  @Override
  public boolean execute(Paragraph shown, String session, boolean blocking) {
    return jobs.execute(contexts.current(), shown, session, blocking);
  }

  @Override
  public boolean handlesStart() {
    return contexts.current().start().isPresent();
  }

  @Override
  public String fillIn(Paragraph started, String script, Set<String> forms) {
    return started instanceof StartedParagraph
        ? ((StartedParagraph) started).fillIn(script, forms)
        : script;
  }

  /** The paragraph with the code that the calling thread executes; null if there is none. */
  private Paragraph started() {
    return jobs.current().map(ParagraphJob::started).orElse(null);
  }

  @Override
  public boolean reaches(RemoteInterpreter interpreter, InterpreterContext context)
      throws InterpreterException {
    Optional<ParagraphJob> job = jobs.current();
    if (job.isPresent()) {
      job.get().requireOwner();
    }
    cron.begins(context);
    warming.runs(started(), interpreter);
    boolean reached = interpreters.provider().running(interpreter, context);
    try {
      recordEffects(interpreter);
      if (job.isPresent()) {
        RunningProcess process = paragraph.process().orElse(null);
        if (process != null) {
          bind(job.get(), interpreter, process);
        }
        OptionalLong committed =
            commitStep(process == null ? null : variablesOf(interpreter, process));
        (committed.isPresent() ? committed : job.get().credentialsIndex())
            .ifPresent(
                index -> setCredentials(interpreter, context.getAuthenticationInfo(), index));
      }
    } catch (InterpreterException | RuntimeException e) {
      if (reached) {
        interpreters.provider().ran();
      }
      throw e;
    }
    return reached;
  }

  /** Called before and after a paragraph. Before it, the local state may lack a new process. */
  private void recordEffects(RemoteInterpreter interpreter) {
    LocalEffects effects = interpreters.effects();
    effects.record(started(), interpreter);
    step().ifPresent(step -> effects.warning(started(), interpreter).ifPresent(step::warn));
  }

  private void bind(ParagraphJob job, RemoteInterpreter interpreter, RunningProcess process)
      throws InterpreterException {
    Optional<Boolean> known =
        paragraph.recovering() ? Optional.of(true) : sends.takesIds(process.ref());
    try {
      job.reaches(
          process.epoch(),
          known.isPresent()
              ? known.get()
              : interpreter.getOrCreateInterpreterProcess().callRemoteFunction(sends::askForIds));
    } catch (IOException e) {
      // A former owner may have sent it.
      String prefix = paragraph.recovering() ? "" : "The paragraph was not sent: ";
      throw new InterpreterException(prefix + e.getMessage(), e);
    }
  }

  /**
   * True if Zeppelin needs no fresh credentials for the calling thread's paragraph: it cannot use
   * any, or it gets them in {@link #reaches}. The commit of its run, or a read beside its save, has
   * then reached the leader.
   */
  boolean needsNoCredentialsNow() {
    Paragraph running = started();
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
            || step().filter(Execution::commits).isPresent()
            || jobs.current().orElseThrow().credentialsIndex().isPresent());
  }

  private void setCredentials(Interpreter interpreter, AuthenticationInfo user, long index) {
    CredentialGateway shared = access.credentials();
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

  /** Empty unless the calling thread's job belongs to a run. */
  private Optional<Execution> step() {
    return jobs.current().flatMap(runs::executionOf);
  }

  private Variables variablesOf(RemoteInterpreter interpreter, RunningProcess process) {
    return new Variables(
        process,
        interpreter.getSessionId(),
        DeadPython.languageOf(interpreter.getClassName()),
        DisplayOnly.is(interpreter),
        epoch -> interpreters.cluster().losses().recorded(process.interpreterGroupId(), epoch));
  }

  private OptionalLong commitStep(Variables variables) throws InterpreterException {
    Optional<Execution> step = step();
    return step.isPresent() ? step.get().sends(variables) : OptionalLong.empty();
  }

  @Override
  public Object answer(Object whole) {
    Object shown = whole instanceof Note ? SharedParagraphs.forReaders((Note) whole) : whole;
    return contexts
        .current()
        .requester()
        .map(login -> new JobAnswers(login.user()))
        .<Object>map(
            answers ->
                shown instanceof Note ? answers.of((Note) shown) : answers.of((Paragraph) shown))
        .orElse(shown);
  }

  @Override
  public void asksProgress(InterpreterContext context) {
    jobs.running(context.getNoteId(), context.getParagraphId(), context.getAuthenticationInfo())
        .map(sends::nameOf)
        .ifPresent(context::setParagraphId);
  }

  @Override
  public boolean keepsVariables(RemoteInterpreter interpreter, Client client) {
    return interpreters.provider().keepsVariables(interpreter, client);
  }

  @Override
  public void variableChanged(ManagedInterpreterGroup group, AngularObject<?> variable) {
    if (variable.isGlobal()) {
      interpreters.events().sendToOthers(group.getId(), variable);
    }
  }

  @Override
  public void sends(RemoteInterpreterContext context) {
    if (context.getAuthenticationInfo() != null) {
      context.setAuthenticationInfo(withoutTicket(context.getAuthenticationInfo()));
    }
  }

  @Override
  public RemoteInterpreterResult interpret(
      Client client,
      String sessionId,
      String className,
      String code,
      RemoteInterpreterContext context)
      throws TException {
    Consumer<RemoteInterpreterResult> warn = watchStarts(client);
    RemoteInterpreterResult answer = sends.interpret(client, sessionId, className, code, context);
    warn.accept(answer);
    replaceDeadPython(client, sessionId, className, answer);
    return answer;
  }

  /**
   * The run of another note can have had variables in the same Python. The end is committed before
   * a new Python exists, so that this run finds the record or the dead one, whatever crashes.
   */
  private void replaceDeadPython(
      Client client, String sessionId, String className, RemoteInterpreterResult answer) {
    Optional<String> end =
        DeadPython.endOf(
            className,
            answer,
            () -> interpreters.processes().findDeadPython(client, sessionId, className));
    if (end.isEmpty()) {
      return;
    }
    Optional<RunningProcess> process = paragraph.process();
    try {
      if (process.isPresent()) {
        ProcessEnds ends = interpreters.ends();
        ends.childEnded(
            process.get().ref(), sessionId, DeadPython.languageOf(className), end.get());
      }
      interpreters.processes().replaceDeadPython(client, sessionId, className);
      DeadPython.explain(answer, end.get());
    } catch (IOException e) {
      LOGGER.warn("End of Python not recorded, the next job retries process={}", process.get(), e);
    }
  }

  private Consumer<RemoteInterpreterResult> watchStarts(Client client) {
    ParagraphJob job = jobs.current().filter(own -> own.record().kind() == Kind.CODE).orElse(null);
    if (job == null) {
      return answer -> {};
    }
    LostStarts starts = interpreters.events().lostStarts();
    int failures = starts.count(job.noteId(), job.shown().getId());
    boolean resumed = !job.life().isUnsent();
    BooleanSupplier lostManager = paragraph.process().map(starts::watchManager).orElse(() -> false);
    return answer -> {
      boolean success = Code.SUCCESS.name().equals(answer.getCode());
      if (!success || !sends.hidesLostStarts(client, job.record())) {
        return;
      }
      if (starts.count(job.noteId(), job.shown().getId()) > failures) {
        answer.addToMsg(new RemoteInterpreterResultMessage("TEXT", LOST_START + "."));
        step().ifPresent(step -> step.warn(LOST_START));
      } else if (resumed || lostManager.getAsBoolean()) {
        // A call that reaches no server leaves no trace. Most code makes none, so its result stays.
        LOGGER.warn("Calls of a job to its server may be lost {}", job);
        untold.put(job.noteId() + " " + started().getUser(), OUTAGE + ".");
        step().ifPresent(step -> step.warn(OUTAGE));
      }
    };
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
      interpreters.provider().ran();
      recordEffects(interpreter);
      tellAboutProcess(interpreter, result);
    }
    Optional<String> loss = paragraph.process().flatMap(used -> lossOf(used, result, failure));
    if (loss.isEmpty()) {
      return null;
    }
    paragraph.fails(Answer.LOST);
    String group = interpreter.getInterpreterGroup().getId();
    LOGGER.warn("Run lost group={}: {}", group, loss.get(), failure);
    return new InterpreterResult(
        Code.ERROR, ParagraphJob.LOST + ": " + loss.get() + ". Run the paragraph again.");
  }

  /** The reason if the job was lost with its process. */
  private Optional<String> lossOf(
      RunningProcess process, InterpreterResult result, Throwable failure) {
    if (failure != null) {
      return interpreters.cluster().losses().of(process);
    }
    // A process that is being stopped still answers, but its error does not name the reason.
    return result.code() == Code.ERROR || result.code() == Code.INCOMPLETE
        ? interpreters.cluster().processes().endReason(process)
        : Optional.empty();
  }

  private void tellAboutProcess(RemoteInterpreter interpreter, InterpreterResult result) {
    if (result == null || paragraph.note().isEmpty() || paragraph.process().isEmpty()) {
      return;
    }
    String noteId = paragraph.note().get().getId();
    RunningProcess process = paragraph.process().get();
    ProcessEnds ends = interpreters.ends();
    LocalEffects effects = interpreters.effects();
    notices.tell(started(), result, () -> effects.explain(started(), interpreter, result));
    notices.tell(started(), result, () -> ends.takeReason(process.ref(), noteId));
    if (result.code() == Code.ERROR && !started().isAborted()) {
      InterpreterSetting setting = interpreter.getInterpreterGroup().getInterpreterSetting();
      String code = Objects.toString(started().getScriptText(), "");
      notices.tell(started(), result, () -> interpreters.closedPaths(process, setting, code));
    }
    if (result.code() == Code.SUCCESS) {
      String reader = noteId + " " + started().getUser();
      notices.tell(started(), result, () -> Optional.ofNullable(untold.remove(reader)));
    }
  }

  @Override
  public void configures(ConfInterpreter interpreter) throws InterpreterException {
    Optional<String> refusal = jobs.current().flatMap(ParagraphJob::refusal);
    if (refusal.isPresent()) {
      throw new InterpreterException(refusal.get());
    }
    commitStep(null);
    try {
      interpreters.conf().begins(interpreter);
    } catch (IOException | MetadataException e) {
      throw new InterpreterException(e.getMessage(), e);
    }
  }

  @Override
  public InterpreterResult configured(ConfInterpreter interpreter) throws InterpreterException {
    try {
      return interpreters.conf().succeeded(interpreter).orElse(null);
    } catch (IOException | MetadataException e) {
      throw new InterpreterException(e.getMessage(), e);
    }
  }

  @Override
  public boolean noteRemoved(
      InterpreterSettingManager interpreters, Note note, AuthenticationInfo user) {
    return cleanup.removed(interpreters, note, user);
  }
}
