// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.jobs;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.interpreters.JobCancel;
import org.apache.zeppelin.clustering.zeppelin.release.JobQueue;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterNotFoundException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The life of a job on one owner of its note: {@link #start}, {@link #enqueue} when its list allows
 * that, {@link #run} on the thread of Zeppelin's scheduler, and {@link #ends} with the last status
 * of the paragraph. Thread-safe.
 */
@TouchesZeppelin("execute the code that was started")
public final class ParagraphJob {

  /** The start of the error of a job whose process has ended. */
  public static final String LOST = "The run was lost";

  private static final Logger LOGGER = LoggerFactory.getLogger(ParagraphJob.class);
  private static final long CHECK_MILLIS = 100;
  private static final String DOUBT =
      "It may have run: check its effects. Run the paragraph again if they are missing.";
  private static final String DROPPED =
      "The paragraph was not run: its interpreter was stopped while it waited. Run it again.";

  private static final String TOO_LATE =
      "The paragraph had begun before its cancel arrived. Check its effects.";

  /** Limited, because a process can forget the status of a job if a clone has the same id. */
  private static final int ARRIVAL_CHECKS = 20;

  private final Jobs jobs;
  private final JobServer server;
  private final JobList list;
  private final JobRecord record;
  private final Paragraph shown;
  private final Note note;
  private final AuthenticationInfo user;
  private final AtomicBoolean begun = new AtomicBoolean();
  private final AtomicBoolean ending = new AtomicBoolean();
  private final CountDownLatch ended = new CountDownLatch(1);

  /** The job itself, and each caller that has yet to read the result from the paragraph. */
  private final AtomicInteger holders = new AtomicInteger(1);

  /** Null if a commit before the code, that of a run, brings the credentials. */
  private volatile CompletableFuture<Long> credentials;

  /** The interpreter of a job that has to wait for another one; otherwise null. */
  private volatile Interpreter awaited;

  /** Null before the start, and if the code names no interpreter. */
  private volatile String className;

  private volatile StartedParagraph started;
  private volatile boolean wasRunning;
  private volatile boolean stoppedByUser;
  private volatile boolean stoppedWhilePending;
  private volatile boolean returned;
  private volatile boolean withdrawn;
  private volatile boolean left;

  ParagraphJob(
      Jobs jobs, JobList list, JobRecord record, Paragraph shown, AuthenticationInfo user) {
    this.jobs = jobs;
    this.server = jobs.server();
    this.list = list;
    this.record = record;
    this.shown = shown;
    this.note = shown.getNote();
    this.user = user;
  }

  public JobRecord record() {
    return record;
  }

  public Paragraph shown() {
    return shown;
  }

  /** The paragraph with the started code; null before the job's turn. */
  public Paragraph started() {
    return started;
  }

  private StartedParagraph copy() {
    return new StartedParagraph(shown, record.code(), user, record.group());
  }

  /** Empty if there is none, which the job reports as its result. */
  public Optional<Interpreter> interpreter() {
    try {
      return Optional.ofNullable(copy().getBindedInterpreter());
    } catch (InterpreterNotFoundException | RuntimeException e) {
      return Optional.empty();
    }
  }

  /** Begins the read that the code needs, so that it takes no time beside the save. */
  void readCredentials() {
    if (record.kind() == JobRecord.Kind.CODE && record.user() != null) {
      credentials = server.credentialsIndex(record.user());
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

  /** Lets the job run in its turn. Call this when it is saved, or if it needs no save. */
  public void start() {
    wasRunning = record.isContinued() && list.isShown(record) && shown.isRunning();
    Optional.ofNullable(server.listener()).ifPresent(shown::setListener);
    Optional<Interpreter> interpreter = interpreter();
    className = interpreter.map(Interpreter::getClassName).orElse(null);
    try {
      if (list.isShown(record)) {
        interpreter.ifPresent(this::showPending);
      }
    } finally {
      list.accept(record);
      if (record.isCancelled()) {
        stoppedByUser();
      }
      jobs.advance(list);
    }
    awaited = interpreter.orElse(null);
  }

  private void showPending(Interpreter interpreter) {
    shown.mergeConfig(Jobs.defaultConfig(interpreter));
    shown.setAuthenticationInfo(user);
    if (!wasRunning) {
      shown.setResult(null);
      shown.cleanOutputBuffer();
      shown.cleanRuntimeInfos();
    }
    shown.setStatus(Job.Status.PENDING);
  }

  /** Does what Zeppelin's {@code Paragraph.execute} does. */
  void enqueue() {
    // Zeppelin keeps an abort that came too late for the paragraph's last job.
    JobQueue.setAborted(shown, false);
    try {
      if (!record.isContinued() && (record.isCancelled() || hasLostSession())) {
        shown.setResult(null);
        end(Job.Status.ABORT);
        return;
      }
      StartedParagraph code = copy();
      code.getBindedInterpreter();
      Runnable leave = server.enter(code, record.group());
      try {
        submit(code.getBindedInterpreter());
      } finally {
        leave.run();
      }
    } catch (InterpreterNotFoundException e) {
      shown.setReturn(error("Interpreter " + copy().getIntpText() + " not found"), e);
      end(Job.Status.ERROR);
    } catch (RuntimeException e) {
      shown.setReturn(error("Unexpected exception: " + Throwables.getStackTraceAsString(e)), e);
      end(Job.Status.ERROR);
    }
  }

  /** The end of a session aborts its queue, and so it does the jobs that wait before that. */
  private boolean hasLostSession() {
    return awaited != null
        && awaited.getInterpreterGroup().values().stream()
            .noneMatch(session -> session.contains(awaited));
  }

  private void submit(Interpreter interpreter) {
    shown.setInterpreter(interpreter);
    showPending(interpreter);
    if (record.kind() == JobRecord.Kind.NOTHING) {
      end(Job.Status.FINISHED);
      return;
    }
    if (record.isFor(JobRecord.ANY_PROCESS)) {
      markOpened(interpreter);
    }
    interpreter.getScheduler().submit(shown);
    if (wasRunning && server.isSilent(record.group())) {
      synchronized (shown) {
        // The process cannot report that it runs.
        if (shown.getStatus() == Job.Status.PENDING) {
          shown.setStatus(Job.Status.RUNNING);
        }
      }
    }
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

  /** True once, unless the job has ended in the queue. */
  boolean begin() {
    return !ending.get() && begun.compareAndSet(false, true);
  }

  boolean hasReturned() {
    return returned;
  }

  /** Makes one attempt in place of Zeppelin's {@code jobRun}, and returns its result. */
  public InterpreterResult run() throws Throwable {
    started = copy();
    if (record.isContinued()) {
      Optional<String> loss = lossOfProcess();
      if (loss.isPresent()) {
        LOGGER.warn("Job lost paragraph={} note={}: {}", shown.getId(), note.getId(), loss.get());
        return error(LOST + " with its server: " + loss.get() + ". " + DOUBT);
      }
    } else if (record.isCancelled()) {
      return null;
    } else {
      // Before a process is started for the job.
      Optional<String> refusal = refusal();
      if (refusal.isPresent()) {
        return error(refusal.get());
      }
    }
    interpreter().ifPresent(shown::setInterpreter);
    // As in Zeppelin.
    List.copyOf(shown.getUserParagraphMap().values()).forEach(own -> own.setText(shown.getText()));
    InterpreterResult result = started.interpret();
    if (!ending.get()) {
      started.showEffects(result);
      list.setNoteValues(started.changedNoteValues());
    }
    if (record.isContinued() && !record.isSent() && result != null) {
      result.add(InterpreterResult.Type.TEXT, LOST + " with its server. " + DOUBT);
    }
    return result;
  }

  private Optional<String> lossOfProcess() {
    awaitLease();
    try {
      return server.lossOfProcess(record);
    } catch (IOException | MetadataException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Returns false if this server has lost the note. */
  private boolean awaitLease() {
    while (!isLost() && !server.owns(note.getId())) {
      if (Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(CHECK_MILLIS));
    }
    return !isLost();
  }

  private boolean isLost() {
    return note.isRemoved() || !server.keeps(note.getId());
  }

  /** A former owner must neither begin a firing, nor direct the output to itself. */
  public void requireOwner() throws InterpreterException {
    if (!awaitLease()) {
      throw new InterpreterException(Jobs.LEFT);
    }
  }

  /** Why this server must not send the code. Waits through a lapse of the lease. */
  private Optional<String> refusal() {
    boolean allowed;
    do {
      if (!awaitLease()) {
        return Optional.of(Jobs.LEFT);
      }
      allowed = !record.wasPermitted() || server.mayRun(note.getId(), user);
    } while (!allowed && !server.owns(note.getId()));
    if (!allowed) {
      record.forbid(
          "The paragraph was not run: user " + record.user() + " may no longer run this note.");
    }
    return record.obstacle();
  }

  /** Call this immediately before the code takes effect. */
  public void requireAllowed() throws InterpreterException {
    Optional<String> refusal = refusal();
    if (refusal.isPresent()) {
      throw new InterpreterException(refusal.get());
    }
  }

  /** Call this before the first call to the process. Returns when the saved record names it. */
  public void reaches(long epoch, boolean takesIds) throws InterpreterException {
    started.showForms();
    if (!record.isContinued()) {
      list.bind(record, epoch, takesIds);
    } else if (!record.isFor(epoch)) {
      throw new InterpreterException("The interpreter process of the paragraph has ended");
    }
    try {
      if (record.kind() == JobRecord.Kind.CODE && !list.isSaved()) {
        server.save(note);
      }
    } catch (IOException e) {
      throw new InterpreterException("The paragraph was not sent: " + e.getMessage(), e);
    }
  }

  /** Call this after the last attempt. Returns the result that the paragraph gets. */
  InterpreterResult returned(InterpreterResult result) {
    synchronized (this) {
      returned = true;
    }
    if (isReplaced()) {
      return shown.getReturn();
    }
    if (record.isCancelled()) {
      JobQueue.setAborted(shown, true);
      if (result == null && !stoppedByUser) {
        return resultOfStop();
      }
    }
    if (stoppedWhilePending
        && record.isSent()
        && result != null
        && result.code() == InterpreterResult.Code.SUCCESS) {
      result.add(InterpreterResult.Type.TEXT, TOO_LATE);
    }
    return result;
  }

  /** True if the job was aborted without its answer, and the paragraph has the next one. */
  boolean isReplaced() {
    return !jobs.isLatest(this);
  }

  /** True while the status and the result of the paragraph are those of this job. */
  public boolean hasParagraph() {
    return jobs.of(shown).filter(this::equals).isPresent();
  }

  /** Cancels only this job. Can block in a call to the process. */
  public void cancel() {
    list.cancel(record);
    stoppedByUser();
    jobs.advance(list);
    if (hasParagraph() && !ending.get()) {
      shown.abort();
    }
  }

  public boolean isStoppedByUser() {
    return stoppedByUser;
  }

  /** Call this after the cancel of the record. */
  void stoppedByUser() {
    stoppedByUser = true;
    if (!wasRunning && shown.getStatus().isPending()) {
      stoppedWhilePending = true;
    }
    if (list.withdraw(record)) {
      withdrawn = true;
      ends(Job.Status.ABORT).run();
    }
    cancelIfContinued();
  }

  /**
   * A continued job cannot wait for its turn in Zeppelin's scheduler: the call ahead of it may wait
   * for this job's code. Does not block, because the cancel is not saved yet and a process can
   * hang.
   */
  void cancelIfContinued() {
    if (!record.isContinued() || record.isSent() || className == null) {
      return;
    }
    DaemonThreads.start(
        "cluster-job-cancel",
        () -> {
          try {
            server.cancel(record, new JobCancel(record.idInProcess(), record.session(), className));
          } catch (IOException | RuntimeException e) {
            LOGGER.warn("Job not cancelled paragraph={} note={}", shown.getId(), note.getId(), e);
          }
        });
  }

  /** True if the job was cancelled while the paragraph had another, whose result it keeps. */
  public boolean isWithdrawn() {
    return withdrawn;
  }

  boolean isEnding() {
    return ending.get();
  }

  /** Called before Zeppelin aborts the paragraph. Returns true if it must not. */
  boolean aborts() {
    if (list.cancel(record)) {
      if (!ending.get() && cancelsById()) {
        if (!ending.get()) {
          JobQueue.setAborted(shown, true);
        }
        return true;
      }
      if (stoppedWhilePending) {
        awaitArrival();
      }
      return ending.get();
    }
    if (!record.isContinued()) {
      // The process does not have the job, and would cancel another one instead.
      shown.setInterpreter(null);
    }
    // In its turn, the job asks the process whether there is something to cancel.
    return record.isContinued();
  }

  /** Calls the process only if Zeppelin's own cancel would. */
  private boolean cancelsById() {
    Interpreter target = shown.getInterpreter();
    if (!(target instanceof RemoteInterpreter) || !((RemoteInterpreter) target).isOpened()) {
      return false;
    }
    RemoteInterpreter remote = (RemoteInterpreter) target;
    JobCancel cancel =
        new JobCancel(record.idInProcess(), remote.getSessionId(), remote.getClassName());
    try {
      return Boolean.TRUE.equals(
          remote.getOrCreateInterpreterProcess().callRemoteFunction(cancel::send));
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** A cancel has its own connection. If it overtook the job, it would stop another one instead. */
  private void awaitArrival() {
    Interpreter target = shown.getInterpreter();
    for (int i = 0;
        i < ARRIVAL_CHECKS && target instanceof RemoteInterpreter && !ending.get();
        i++) {
      Job.Status status = Job.Status.valueOf(((RemoteInterpreter) target).getStatus(shown.getId()));
      if (status.isPending() || status.isRunning()) {
        return;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(CHECK_MILLIS));
    }
  }

  private void end(Job.Status status) {
    if (status == Job.Status.ABORT) {
      // Zeppelin saves and shows only a change of the status.
      shown.setStatusWithoutNotification(Job.Status.PENDING);
    }
    Runnable after = ends(status);
    try {
      shown.setStatus(status);
    } finally {
      after.run();
    }
  }

  /** Called before the paragraph gets its last status. Returns what must be run afterwards. */
  Runnable ends(Job.Status status) {
    if (!ending.compareAndSet(false, true)) {
      return () -> {};
    }
    if (status == Job.Status.ABORT && !stoppedByUser) {
      explainStopIfWaiting();
    }
    if (isLost() && !record.isSent()) {
      // Pages must not show this refusal: the next owner executes the job.
      shown.setListener(null);
    }
    list.end(record);
    return () -> {
      if (!list.isSaved()) {
        left =
            (status != Job.Status.FINISHED || !record.isSent())
                && (isLost() || !server.owns(note.getId()));
        server.changed(note);
      }
      release();
      ended.countDown();
    };
  }

  /** The lock keeps it from replacing an answer that arrives meanwhile. */
  private synchronized void explainStopIfWaiting() {
    // The status RUNNING can be that of a clone's paragraph, which has the same id.
    boolean unsent = record.kind() != JobRecord.Kind.CONF && !record.isSent();
    if (!returned && (!begun.get() || unsent || shown.getStatus().isPending())) {
      shown.setResult(resultOfStop());
    }
  }

  /** For a job without an answer, which the stop of its interpreter aborts. */
  private InterpreterResult resultOfStop() {
    boolean mayHaveRun = record.isContinued() || record.isSent();
    return error(mayHaveRun ? LOST + ": its interpreter was stopped. " + DOUBT : DROPPED);
  }

  /** Returns true when the paragraph has its last status, and Zeppelin has saved and shown it. */
  public boolean awaitEnd(long millis) throws InterruptedException {
    return ended.await(millis, TimeUnit.MILLISECONDS);
  }

  /**
   * True if the failure of the job here is not its outcome, because the next owner continues it.
   */
  boolean hasLeft() {
    return left || !ending.get();
  }

  boolean isSaved() {
    return list.isSaved();
  }

  /** Keeps later jobs off the paragraph until {@link #release}. Call this before the start. */
  public void hold() {
    holders.incrementAndGet();
  }

  public void release() {
    if (holders.decrementAndGet() == 0) {
      jobs.remove(list, this);
    }
  }

  private static InterpreterResult error(String text) {
    return new InterpreterResult(InterpreterResult.Code.ERROR, text);
  }
}
