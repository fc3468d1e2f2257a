// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.jobs;

import com.google.common.base.Strings;
import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.zeppelin.clustering.hooks.BrokenHeader;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.jobs.JobLife;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.JobRunner;
import org.apache.zeppelin.clustering.jobs.Outcome;
import org.apache.zeppelin.clustering.login.LockOuts;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.zeppelin.access.CodeAuthors;
import org.apache.zeppelin.clustering.zeppelin.interpreters.CurrentParagraph;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ParagraphSends;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinGroups;
import org.apache.zeppelin.clustering.zeppelin.pages.Conflicts;
import org.apache.zeppelin.clustering.zeppelin.release.SharedParagraphs;
import org.apache.zeppelin.display.Input;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterNotFoundException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.eclipse.jetty.http.BadMessageException;
import org.eclipse.jetty.http.HttpStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of a job that concerns Zeppelin: its paragraph and its interpreter. Thread-safe. */
@TouchesZeppelin("execute the code that was started")
public final class ParagraphJob extends JobRunner {
  /** The start of the error of a job whose process has ended. */
  public static final String LOST = "The run was lost";

  private static final Logger LOGGER = LoggerFactory.getLogger(ParagraphJob.class);
  private static final long CHECK_MILLIS = 100;
  private static final String DOUBT =
      "It may have run: check its effects. Run the paragraph again if they are missing.";
  private static final String DROPPED =
      "The paragraph was not run: its interpreter was stopped while it waited. Run it again.";
  private static final String NOT_BEGUN =
      "The paragraph was not run: it was cancelled before its code began.";
  private static final String TOO_LATE =
      "The cancel came too late: the paragraph has run to its end.";
  private static final String IGNORED =
      "The paragraph was cancelled, but has reported no error. It may have run to its end.";

  /** Limited, because a process can forget the status of a job if a clone has the same id. */
  private static final int ARRIVAL_CHECKS = 20;

  /** Zeppelin puts forms, variables and credentials into the code after it has the process. */
  private static final List<String> FILLING_IN =
      List.of(
          "at " + Input.class.getName() + ".",
          ".extractVariablesFromAngularRegistry(",
          ".replaceCredentials(");

  private final Jobs jobs;
  private final JobServer server;
  private final CurrentParagraph current;
  private final AwaitedResults results;
  private final Paragraph shown;
  private final Note note;
  private final AuthenticationInfo user;

  private final AtomicInteger arrivalChecks = new AtomicInteger();
  private final Object progress = new Object();

  /** Guarded by {@link #progress}. */
  private boolean hasBegun;

  /** Null if a commit before the code, that of a run, brings the credentials. */
  private volatile CompletableFuture<Long> credentials;

  /** The interpreter of a job that has to wait for another one; otherwise null. */
  private volatile Interpreter awaited;

  private volatile StartedParagraph started;

  /** Null until an attempt has ended. */
  private volatile InterpreterResult result;

  /** Why the job got into no queue. */
  private volatile Throwable failure;

  /** The status that the end of the job has replaced. */
  private volatile Job.Status previousStatus;

  /** True if the job was cancelled while the paragraph had another, whose result it keeps. */
  private volatile boolean withdrawn;

  /** The result for a REST call that waits; null if the job has none. */
  private volatile InterpreterResult lastResult;

  /** True if the end here is not the outcome, because the next owner continues the job. */
  private volatile boolean left;

  /** The epoch of the process in which the job's run has its variables; 0 if there is none. */
  private volatile long usedEpoch;

  ParagraphJob(Jobs jobs, JobLife life, Paragraph shown, AuthenticationInfo user) {
    super(jobs.queues, jobs.listOf(shown.getNote()), life, shown.getNote().getId());
    this.jobs = jobs;
    this.server = jobs.server();
    this.current = jobs.current;
    this.results = jobs.results();
    this.shown = shown;
    this.note = shown.getNote();
    this.user = user;
    if (life.isContinued() && shown.isRunning() && isFirst()) {
      life.wasSavedAsRunning();
    }
    Code code = life.record().code();
    Conflicts.objection(code.text(), code.config(shown.getConfig())).ifPresent(life::forbid);
    BrokenHeader.objection(record().code().text()).ifPresent(life::forbid);
  }

  /** A step that a previous owner has sent is not in the list yet, and will be first. */
  private boolean isFirst() {
    return list().isShown(life()) || !list().all().contains(life());
  }

  /** Call this before the start. The run goes on in that process, even if its home has changed. */
  public void runHasUsed(long epoch) {
    usedEpoch = epoch;
  }

  public Paragraph shown() {
    return shown;
  }

  /** The paragraph with the started code; null before the job's turn. */
  public Paragraph started() {
    return started;
  }

  private StartedParagraph copy() {
    return new StartedParagraph(shown, record().code(), user, record().group());
  }

  /** Empty if there is none, which the job reports as its result. */
  public Optional<Interpreter> interpreter() {
    return StartedParagraph.interpreter(shown, record().code(), user, record().group());
  }

  /** Begins the read that the code needs, so that it takes no time beside the save. */
  void readCredentials() {
    if (record().kind() == JobRecord.Kind.CODE && record().user() != null) {
      credentials = server.credentialsIndex(record().user());
    }
  }

  /** The log index from which this server has the credentials as of the start. Blocks. */
  public OptionalLong credentialsIndex() {
    try {
      return credentials == null
          ? OptionalLong.empty()
          : OptionalLong.of(Blocking.await(credentials));
    } catch (MetadataException e) {
      return OptionalLong.empty();
    }
  }

  @Override
  public void start() {
    Optional.ofNullable(server.listener()).ifPresent(shown::setListener);
    Optional<Interpreter> interpreter;
    try {
      interpreter = interpreter();
      if (list().isShown(life())) {
        interpreter.ifPresent(this::showPending);
      }
    } finally {
      super.start();
    }
    awaited = interpreter.orElse(null);
  }

  private void showPending(Interpreter interpreter) {
    shown.mergeConfig(Jobs.defaultConfig(interpreter));
    shown.setAuthenticationInfo(user);
    if (!life().isContinued() || !shown.isRunning()) {
      server.keepRoom(shown);
      shown.setResult(null);
      shown.cleanOutputBuffer();
      shown.cleanRuntimeInfos();
    } else if (server.isSilent(record().group())) {
      // The process cannot report that it runs.
      return;
    }
    shown.setStatus(Job.Status.PENDING);
  }

  /** Does what Zeppelin's {@code Paragraph.execute} does. */
  @Override
  protected void admit() {
    try {
      // The end of a session ends its queue, and so it does the jobs that wait before that.
      if (!life().isContinued() && awaited != null && ZeppelinGroups.hasDropped(awaited)) {
        abandon();
        return;
      }
      StartedParagraph code = copy();
      code.getBindedInterpreter();
      Runnable leave = server.enter(code, record().group());
      try {
        submit(code.getBindedInterpreter());
      } finally {
        leave.run();
      }
    } catch (InterpreterNotFoundException e) {
      String name = Strings.nullToEmpty(copy().getIntpText());
      fail(
          name.isBlank()
              ? "The note has no default interpreter. Choose one in its interpreter binding"
              : "Interpreter " + name + " not found",
          e);
    } catch (RuntimeException | Error e) {
      fail("Unexpected exception: " + Throwables.getStackTraceAsString(e), e);
    }
  }

  private void fail(String text, Throwable cause) {
    result = error(text);
    failure = cause;
    finish(Answer.ERROR);
  }

  private void submit(Interpreter interpreter) {
    shown.setInterpreter(interpreter);
    if (!life().isContinued() || !shown.getStatus().isPending()) {
      showPending(interpreter);
    }
    if (record().kind() == JobRecord.Kind.NOTHING) {
      finish(Answer.SUCCESS);
      return;
    }
    if (record().epoch() == JobRecord.ANY_PROCESS) {
      markOpened(interpreter);
    }
    enqueue();
  }

  /**
   * The process has this session, although the metadata may not list it. Zeppelin's {@code recover}
   * marks all sessions, so other notes would use interpreters that the process does not have.
   */
  private static void markOpened(Interpreter own) {
    own.getInterpreterGroup().values().stream()
        .filter(session -> session.contains(own))
        .flatMap(List::stream)
        .filter(RemoteInterpreter.class::isInstance)
        .forEach(interpreter -> ((RemoteInterpreter) interpreter).setOpened(true));
  }

  @Override
  protected Answer execute() {
    CurrentParagraph.Attempt attempt = current.begin(this, shown);
    try {
      result = null;
      beginProgress();
      InterpreterResult last;
      do {
        last = interpret();
      } while (attempt.hasMissedHome());
      result = last;
      if (result.code() == InterpreterResult.Code.ERROR && needsUnknownRoles()) {
        result = error("The paragraph has failed: " + UnknownRoles.reason(user.getUser()) + ".");
      }
      Answer answer = Answer.SUCCESS;
      if (result.code() == InterpreterResult.Code.ERROR) {
        answer = hasLostProcess() ? Answer.NO_PROCESS : attempt.failure();
      }
      countSend(answer, attempt.openFailure());
      return answer;
    } catch (Throwable e) {
      LOGGER.error("Job failed {}", this, e);
      result = error(Throwables.getStackTraceAsString(e));
      return Answer.ERROR;
    } finally {
      current.end();
    }
  }

  /** Zeppelin then says that the user has no permission for the interpreter. */
  private boolean needsUnknownRoles() {
    return user instanceof UnknownRoles
        && started.getInterpreter() != null
        && !((ManagedInterpreterGroup) started.getInterpreter().getInterpreterGroup())
            .getInterpreterSetting()
            .isUserAuthorized(user.getUsersAndRoles());
  }

  /** Leaves out cancels, refusals, wrong forms, and the start or the end of a process. */
  private void countSend(Answer answer, Optional<String> openFailure) {
    if (current.process().isEmpty() || (answer != Answer.SUCCESS && answer != Answer.ERROR)) {
      return;
    }
    String setting =
        ((ManagedInterpreterGroup) started.getInterpreter().getInterpreterGroup())
            .getInterpreterSetting()
            .getName();
    String where = started.getInterpreter().getClassName() + " " + current.process().get().host();
    if (life().wasSent() && openFailure.isEmpty()) {
      server.countSend(setting, where).succeeded();
    } else if (answer == Answer.ERROR
        && !server.hasConf(record().group())
        && !life().isCancelled()
        && life().obstacle().isEmpty()
        && server.owns(noteId())) {
      openFailure
          .or(this::failureToSend)
          .ifPresent(cause -> server.countSend(setting, where).failed(cause));
    }
  }

  /** The result of an unsent job is a stack trace of this server. Empty for a user's mistake. */
  private Optional<String> failureToSend() {
    String trace = result.toString();
    return FILLING_IN.stream().anyMatch(trace::contains)
        ? Optional.empty()
        : result.message().stream().flatMap(part -> part.getData().lines()).findFirst();
  }

  /** Zeppelin starts a thread each time, and ends only the last one. */
  private void beginProgress() {
    synchronized (progress) {
      if (!hasBegun && life().outcome().isEmpty()) {
        hasBegun = true;
        Date saved = shown.getDateStarted();
        shown.onJobStarted();
        if (life().hasBegun() && saved != null) {
          shown.setDateStarted(saved);
        }
      }
    }
  }

  private InterpreterResult interpret() throws Throwable {
    started = copy();
    if (!record().isWatched() && record().kind() == JobRecord.Kind.CODE) {
      server.awaitHome(
          this::interpreter,
          usedEpoch,
          () -> life().hasStopped() || life().obstacle().isPresent() || isLost());
    }
    // Both come before a process is started for the job.
    Optional<String> obstacle =
        life().isContinued()
            ? lossOfProcess().map(loss -> LOST + " with its server: " + loss + ". " + DOUBT)
            : refusal();
    if (obstacle.isPresent()) {
      LOGGER.warn("Job not sent {}: {}", this, obstacle.get());
      return error(obstacle.get());
    }
    interpreter().ifPresent(shown::setInterpreter);
    // As in Zeppelin.
    List.copyOf(shown.getUserParagraphMap().values()).forEach(own -> own.setText(shown.getText()));
    if (record().kind() == JobRecord.Kind.CONF) {
      showRunning();
    }
    InterpreterResult answer =
        Objects.requireNonNullElse(
            started.interpret(), new InterpreterResult(InterpreterResult.Code.SUCCESS));
    Map<String, Object> noteValues = started.changedNoteValues();
    Set<String> forms = started.changedForms();
    boolean confirmed =
        (noteValues.isEmpty() && forms.isEmpty()) || user == null || server.isNamed(noteId(), user);
    if (!confirmed) {
      CodeAuthors.setValues(shown.getNote(), noteValues.keySet(), user.getUser());
      CodeAuthors.setValues(shown.getNote(), shown.getId(), forms, user.getUser());
    }
    // An error, so that no caller takes a paragraph without its result for a success.
    answer = server.reserveRoom(shown, answer).map(ParagraphJob::error).orElse(answer);
    if (life().outcome().isEmpty()) {
      started.showEffects(answer);
      if (confirmed) {
        list().setNoteValues(noteValues);
      } else {
        list().setOwnNoteValues(life(), noteValues);
      }
    }
    if (life().isContinued() && !life().wasSent()) {
      answer.add(InterpreterResult.Type.TEXT, LOST + " with its server. " + DOUBT);
    }
    return answer;
  }

  private boolean hasLostProcess() {
    try {
      return life().isUnsent()
          && !life().hasStopped()
          && started.getInterpreter() != null
          && server.hasLostProcess(record(), started.getInterpreter());
    } catch (IOException | MetadataException e) {
      LOGGER.warn("State of process unknown, job not sent {}", this, e);
      return false;
    }
  }

  private Optional<String> lossOfProcess() {
    awaitLease();
    try {
      return server.lossOfProcess(record());
    } catch (IOException | MetadataException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Returns false if this server has lost the note. */
  private boolean awaitLease() {
    while (!isLost() && !server.owns(noteId())) {
      if (Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(CHECK_MILLIS));
    }
    return !isLost();
  }

  private boolean isLost() {
    return note.isRemoved() || !server.keeps(noteId());
  }

  /** A previous owner must neither begin a firing, nor direct the output to itself. */
  public void requireOwner() throws InterpreterException {
    if (!awaitLease()) {
      throw new InterpreterException(Jobs.LEFT);
    }
  }

  @Override
  public Optional<String> refusal() {
    boolean allowed;
    do {
      if (!awaitLease()) {
        return Optional.of(Jobs.LEFT);
      }
      allowed = !record().wasPermitted() || server.mayRun(noteId(), user);
    } while (!allowed && !server.owns(noteId()));
    if (!allowed) {
      life().forbid("The paragraph was not run: " + server.denial(record().user()) + ".");
    }
    if (server.isLockedOut(record().user())) {
      life().forbid("The paragraph was not run: " + LockOuts.reason(record().user()) + ".");
    }
    if (server.hasEndedSession(record().group())) {
      life()
          .forbid(
              "The statement was not run: the process of session "
                  + record().group()
                  + " has ended, and its variables are lost. Start a new session.");
    }
    return life().obstacle();
  }

  @Override
  public void reaches(long epoch, boolean takesIds) throws IOException {
    started.showForms();
    super.reaches(epoch, takesIds);
  }

  @Override
  protected void save() throws IOException {
    server.save(note);
  }

  /** The interpreter of a job that was sent. */
  private RemoteInterpreter remote() {
    return (RemoteInterpreter) started.getInterpreter();
  }

  @Override
  protected boolean isRunning() throws IOException {
    return server.status(record(), remote()).isRunning();
  }

  @Override
  protected Cancel cancelInProcess() throws IOException {
    Optional<String> id = record().idInProcess();
    if (!life().wasSent()) {
      // A continued job cannot wait for its turn: the job ahead of it may wait for this one's code.
      return id.isEmpty() ? Cancel.WANTED : server.cancel(record());
    }
    RemoteInterpreter used = remote();
    Cancel reply =
        used.getOrCreateInterpreterProcess()
            .callRemoteFunction(to -> ParagraphSends.cancel(to, id));
    if (reply != Cancel.WANTED || !isInProcess()) {
      return reply;
    }
    started.abort();
    return Cancel.DELIVERED;
  }

  /**
   * Zeppelin's own cancel would stop another job if it overtook this one, or came after its end.
   */
  private boolean isInProcess() throws IOException {
    if (result != null) {
      return false;
    }
    Job.Status status = server.status(record(), remote());
    return status.isPending()
        || status.isRunning()
        || arrivalChecks.incrementAndGet() > ARRIVAL_CHECKS;
  }

  @Override
  protected void showRunning() {
    shown.setStatus(Job.Status.RUNNING);
  }

  @Override
  protected void setResult(Outcome outcome) {
    withdrawn = !list().isShown(life());
    if (withdrawn) {
      server.releaseRoom(note, result);
      return;
    }
    InterpreterResult last = resultOf(outcome);
    lastResult = last;
    if (SharedParagraphs.is(shown) && record().user() != null) {
      // All readers of the note get the shared paragraph.
      Paragraph own = shown.getUserParagraph(record().user());
      if (Jobs.of(own).isEmpty()) {
        own.setResult(last);
        own.setStatusWithoutNotification(statusOf(outcome));
      }
      last = null;
    }
    shown.setReturn(last, failure);
    server.releaseRoom(note, result);
    shown.setErrorMessage(null);
    if (record().isPersonal()) {
      // Zeppelin sends pages a copy of the user's copy, which gets only results of code.
      shown.getUserParagraph(record().user()).setResult(shown.getReturn());
    }
    synchronized (progress) {
      if (hasBegun) {
        shown.onJobEnded();
      }
    }
    // Any save that lacks the record of the job must have its status.
    previousStatus = shown.getStatus();
    shown.setStatusWithoutNotification(statusOf(outcome));
  }

  private InterpreterResult resultOf(Outcome outcome) {
    InterpreterResult answer = result;
    switch (outcome) {
      case WITHDRAWN:
        return null;
      case NOT_BEGUN:
        return error(NOT_BEGUN);
      case DROPPED:
        return error(DROPPED);
      case INTERRUPTED:
      case STOPPED:
        return answer == null
            ? error(LOST + ": its interpreter was stopped. " + DOUBT)
            : withRemark(answer, IGNORED);
      default:
        return life().isCancelledByUser() && life().wasSent()
            ? withRemark(answer, TOO_LATE)
            : answer;
    }
  }

  private static InterpreterResult withRemark(InterpreterResult answer, String ofSuccess) {
    if (answer.code() == InterpreterResult.Code.SUCCESS) {
      answer.add(InterpreterResult.Type.TEXT, ofSuccess);
    }
    return answer;
  }

  @Override
  protected void showEnd(Outcome outcome) {
    Job.Status status = statusOf(outcome);
    // Pages must not show the refusal of a previous owner: the next one executes the job.
    boolean shows = !withdrawn && (life().wasSent() || !isLost());
    try {
      // Zeppelin shows no second failure to find the interpreter either.
      if (shows && (previousStatus != status || failure == null) && server.listener() != null) {
        server.listener().onStatusChange(shown, previousStatus, status);
      }
    } finally {
      if (!list().isSaved()) {
        boolean succeeded = outcome == Outcome.FINISHED && life().wasSent();
        left = isLost() || (!succeeded && !server.owns(noteId()));
        server.changed(note);
      }
      if (!withdrawn) {
        record().awaitedBy().ifPresent(callId -> results.ended(list(), callId, lastResult));
      }
      if (!left && !note.isRemoved() && isFailure(outcome)) {
        jobs.failed(noteId(), record());
      }
    }
  }

  /** As for the step of a run. A killed shell has finished, with the result INCOMPLETE. */
  private boolean isFailure(Outcome outcome) {
    return outcome == Outcome.FINISHED
        ? result != null && result.code() == InterpreterResult.Code.INCOMPLETE
        : !life().isCancelledByUser();
  }

  private static Job.Status statusOf(Outcome outcome) {
    if (outcome == Outcome.FINISHED) {
      return Job.Status.FINISHED;
    }
    return outcome == Outcome.FAILED || outcome == Outcome.LOST
        ? Job.Status.ERROR
        : Job.Status.ABORT;
  }

  /** Fails unless the paragraph has the outcome of this job, for a caller that has waited. */
  void requireOwnResult() throws IOException {
    if (withdrawn) {
      throw new IOException("The run was cancelled before it began");
    }
    if (left || life().outcome().isEmpty()) {
      // Zeppelin 0.10 makes no answer of an IOException, so no filter could ask the next owner.
      throw new BadMessageException(HttpStatus.INTERNAL_SERVER_ERROR_500, Jobs.LEFT);
    }
  }

  private static InterpreterResult error(String text) {
    return new InterpreterResult(InterpreterResult.Code.ERROR, text);
  }
}
