// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.jobs;

import com.google.common.base.Strings;
import com.google.common.collect.MapMaker;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.interpreters.DisplayOnly;
import org.apache.zeppelin.clustering.zeppelin.pages.Conflicts;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs;
import org.apache.zeppelin.clustering.zeppelin.release.StoredJobs;
import org.apache.zeppelin.interpreter.ConfInterpreter;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterNotFoundException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a job for each start of a paragraph on this server, and finds it for the hooks. Pages,
 * REST calls and client sessions pass {@link #requests}, {@link #record} and {@link #execute}, as
 * Zeppelin takes the request, saves the note and queues the paragraph. Thread-safe.
 */
@TouchesZeppelin("execute the code that was started")
public final class Jobs {

  /** For a job whose record does not show whether a former owner has sent it. */
  public static final String WAITED =
      "The server on which this paragraph waited was lost. The paragraph has not run, unless it was"
          + " just being started. Check its effects, then run it again.";

  static final String LEFT =
      "The note has left this server, or was removed or loaded again. Another server may still run"
          + " the paragraph: check its status before you run it again.";

  private static final Logger LOGGER = LoggerFactory.getLogger(Jobs.class);

  /** A process keeps a bit for each number of a sender, up to the highest one. */
  private static final int IDS_PER_SENDER = 4_096;

  /** A run needs one commit to continue. After 10 s, the other jobs do not wait any longer. */
  private static final int STEP_CHECKS = 1_000;

  private final JobServer server;
  private final String sender = UUID.randomUUID().toString();
  private final AtomicLong count = new AtomicLong();
  private final Map<JobRecord, ParagraphJob> byRecord = new ConcurrentHashMap<>();

  /** The job that each paragraph shows. By identity, because copies of a paragraph are equal. */
  private final Map<Paragraph, ParagraphJob> byParagraph = new MapMaker().weakKeys().makeMap();

  /** The same, also after the end of the job. */
  private final Map<Paragraph, JobRecord> latest = new MapMaker().weakKeys().makeMap();

  private final ThreadLocal<Request> requests = new ThreadLocal<>();

  /** The jobs whose results a REST call of the thread returns; null without such a call. */
  private final ThreadLocal<List<ParagraphJob>> answers = new ThreadLocal<>();

  /** The job of a scheduler's thread, until that has set the last status. */
  private final ThreadLocal<ParagraphJob> running = new ThreadLocal<>();

  private static final class Request {
    private Function<Note, ParagraphJob> create;
    private ParagraphJob job;
  }

  public Jobs(JobServer server) {
    this.server = server;
  }

  JobServer server() {
    return server;
  }

  public JobList listOf(Note note) {
    return StoredJobs.of(note, origin(note.getId()));
  }

  private String origin(String noteId) {
    return server.clusterId() + " " + noteId;
  }

  /** The present content of a paragraph. */
  public static Code codeOf(Paragraph paragraph) {
    return codeOf(paragraph, paragraph.getText());
  }

  /** The text, with the present form values of the paragraph. */
  public static Code codeOf(Paragraph paragraph, String text) {
    return new Code(text, paragraph.settings.getParams(), paragraph.getNote().getNoteParams());
  }

  /**
   * Called with the arguments of a request. The paragraph is no source for them: another request
   * can change it at any time.
   *
   * @param session the interpreter group of a client session; null or empty for other requests
   * @return must be run at the end of the request
   */
  public Runnable requests(
      String paragraphId,
      String text,
      Map<String, Object> values,
      String session,
      AuthenticationInfo user) {
    Request request = new Request();
    request.create =
        note -> {
          Paragraph shared = note.getParagraph(paragraphId);
          Paragraph shown =
              note.isPersonalizedMode() ? shared.getUserParagraph(user.getUser()) : shared;
          Code code = codeOf(shown, text).withValues(values);
          return saved(shown, describe(shown, code, user, session, true), user);
        };
    requests.set(request);
    return () -> {
      requests.remove();
      if (request.job != null) {
        // Its save has failed, which Zeppelin has made the result.
        request.job.release();
        server.changed(request.job.shown().getNote());
      }
    };
  }

  /** Call this before each save. Adds the job that the calling thread's request starts, if any. */
  public void record(Note note) {
    Request request = requests.get();
    if (request != null && request.create != null) {
      Function<Note, ParagraphJob> create = request.create;
      request.create = null;
      request.job = create.apply(note);
    }
  }

  /** Replaces {@code Paragraph.execute}. Returns false if a blocking job has not finished. */
  public boolean execute(Paragraph paragraph, String session, boolean blocking) {
    ParagraphJob job;
    Request request = requests.get();
    if (request != null && request.job != null) {
      job = request.job;
      request.job = null;
    } else {
      job = called(paragraph, session);
    }
    if (answers.get() != null) {
      job.hold();
      answers.get().add(job);
    }
    job.start();
    try {
      return !blocking
          || (job.awaitEnd(Long.MAX_VALUE) && job.shown().getStatus() == Job.Status.FINISHED);
    } catch (InterruptedException e) {
      // The server is stopping, and the job goes on.
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** For {@code z.run}, which runs a paragraph as its last user, and does not save the note. */
  private ParagraphJob called(Paragraph paragraph, String session) {
    AuthenticationInfo user = paragraph.getAuthenticationInfo();
    boolean permitted = server.mayRun(paragraph.getNote().getId(), user);
    ParagraphJob job =
        saved(paragraph, describe(paragraph, codeOf(paragraph), user, session, permitted), user);
    try {
      server.save(paragraph.getNote());
    } catch (IOException | RuntimeException e) {
      job.record().forbid("The paragraph was not run: " + e.getMessage());
    }
    return job;
  }

  /**
   * Called before a REST call that reads its job's result from the paragraph.
   *
   * @param onSaved runs if that result is saved
   * @return must be closed afterwards; fails if the result is not the outcome of the job
   */
  public Closeable answers(Runnable onSaved) {
    List<ParagraphJob> awaited = new ArrayList<>();
    answers.set(awaited);
    return () -> {
      answers.remove();
      awaited.forEach(ParagraphJob::release);
      if (awaited.stream().anyMatch(ParagraphJob::isWithdrawn)) {
        throw new IOException("The run was cancelled before it began");
      }
      if (awaited.stream().anyMatch(ParagraphJob::hasLeft)) {
        throw new IOException(LEFT);
      }
      if (awaited.stream().anyMatch(ParagraphJob::isSaved)) {
        onSaved.run();
      }
    };
  }

  /** Adds a job that a run records. The caller must start it. */
  public ParagraphJob step(Paragraph shown, Code code, AuthenticationInfo user, boolean permitted) {
    return add(shown, describe(shown, code, user, null, permitted), user, false);
  }

  /**
   * Adds a job that a former owner has sent without a record in the note. The caller must start it.
   *
   * @param id empty to ask for the paragraph's latest job in the process
   * @param group null to let Zeppelin choose it
   */
  public ParagraphJob continued(
      Paragraph shown, Code code, AuthenticationInfo user, String id, String group, long epoch) {
    JobRecord record = new JobRecord(id, shown.getId(), nameOf(user), isPersonal(shown), code);
    JobRecord present = describe(shown, code, user, group, false);
    record.describe(JobRecord.Kind.CODE, present.group(), present.session(), false);
    record.bind(epoch, !id.isEmpty());
    record.inherit();
    return add(shown, record, user, false);
  }

  private JobRecord describe(
      Paragraph shown, Code code, AuthenticationInfo user, String group, boolean permitted) {
    long number = count.getAndIncrement();
    String id =
        ReceivedParagraphs.mark(
            sender + "-" + number / IDS_PER_SENDER, number % IDS_PER_SENDER + 1);
    JobRecord record = new JobRecord(id, shown.getId(), nameOf(user), isPersonal(shown), code);
    try {
      Paragraph started = new StartedParagraph(shown, code, user, Strings.emptyToNull(group));
      Interpreter interpreter = started.getBindedInterpreter();
      started.mergeConfig(defaultConfig(interpreter));
      record.describe(
          kindOf(started, interpreter),
          interpreter.getInterpreterGroup().getId(),
          interpreter instanceof RemoteInterpreter
              ? ((RemoteInterpreter) interpreter).getSessionId()
              : "",
          permitted);
      if (started.isEnabled()) {
        Conflicts.objection(started.getText(), shown.getConfig()).ifPresent(record::forbid);
      }
    } catch (InterpreterNotFoundException | RuntimeException e) {
      // The job fails in the same way when it is queued, unless the interpreter is added meanwhile.
      record.forbid("The paragraph was not run: " + e.getMessage());
    }
    return record;
  }

  private static JobRecord.Kind kindOf(Paragraph started, Interpreter interpreter) {
    if (started.shouldSkipRunParagraph() || !started.isEnabled()) {
      return JobRecord.Kind.NOTHING;
    }
    if (interpreter instanceof ConfInterpreter) {
      return JobRecord.Kind.CONF;
    }
    return DisplayOnly.is(interpreter) ? JobRecord.Kind.DISPLAY : JobRecord.Kind.CODE;
  }

  static Map<String, Object> defaultConfig(Interpreter interpreter) {
    return ((ManagedInterpreterGroup) interpreter.getInterpreterGroup())
        .getInterpreterSetting()
        .getConfig(interpreter.getClassName());
  }

  private static String nameOf(AuthenticationInfo user) {
    return user == null ? null : user.getUser();
  }

  @SuppressWarnings("ReferenceEquality") // A user's copy is equal to the shared paragraph.
  private static boolean isPersonal(Paragraph shown) {
    Paragraph shared = shown.getNote().getParagraph(shown.getId());
    return shared != null && shared != shown;
  }

  private ParagraphJob saved(Paragraph shown, JobRecord record, AuthenticationInfo user) {
    // Spares the job a second save.
    Optional.ofNullable(record.group())
        .flatMap(server::processWithIds)
        .ifPresent(epoch -> record.bind(epoch, true));
    ParagraphJob job = add(shown, record, user, true);
    job.readCredentials();
    return job;
  }

  private ParagraphJob add(
      Paragraph shown, JobRecord record, AuthenticationInfo user, boolean saved) {
    JobList list = listOf(shown.getNote());
    ParagraphJob job = new ParagraphJob(this, list, record, shown, user);
    byRecord.put(record, job);
    list.add(record, saved);
    return job;
  }

  /**
   * Checks the jobs of a note that was just read, before any request can change it.
   *
   * @param trusted false for a job that the file alone must not start
   */
  public void read(String noteId, Note note, Predicate<JobRecord> trusted) {
    Optional<JobList> stored = StoredJobs.of(note);
    if (stored.filter(list -> origin(noteId).equals(list.origin())).isEmpty()) {
      StoredJobs.discard(note);
      return;
    }
    JobList list = stored.get();
    for (JobRecord record : list.all()) {
      Paragraph shown = paragraphOf(note, record);
      if (shown == null) {
        list.remove(record);
        continue;
      }
      boolean runs = list.isShown(record) && shown.isRunning() && !record.isPersonal();
      // Without an id, a process finds only the paragraph's latest job, of any user.
      if (!trusted.test(record)
          || (record.isContinued() && record.idInProcess().isEmpty() && !runs)) {
        record.giveUp(WAITED);
      }
      if (!shown.isRunning()) {
        shown.setResult(null);
        shown.setStatusWithoutNotification(Job.Status.PENDING);
      }
    }
  }

  /** Returns null if the paragraph was removed. */
  private static Paragraph paragraphOf(Note note, JobRecord record) {
    Paragraph shared = note.getParagraph(record.paragraphId());
    return shared != null && record.isPersonal() ? shared.getUserParagraph(record.user()) : shared;
  }

  /**
   * Starts the jobs of the note's former owner. They are ahead of all that were added since, but
   * behind the one that its run has sent.
   *
   * @param hasRun true while this server continues a run of the note
   */
  public void resume(Note note, BooleanSupplier hasRun) {
    JobList list = listOf(note);
    for (int i = 0; i < STEP_CHECKS && list.lacksStep() && hasRun.getAsBoolean(); i++) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
    for (JobRecord record : list.takeInherited()) {
      Paragraph shown = paragraphOf(note, record);
      if (shown == null) {
        list.remove(record);
        continue;
      }
      LOGGER.info("Continue job paragraph={} note={}", record.paragraphId(), note.getId());
      ParagraphJob job = new ParagraphJob(this, list, record, shown, userOf(record));
      byRecord.put(record, job);
      job.readCredentials();
      job.start();
    }
    advance(list);
  }

  private AuthenticationInfo userOf(JobRecord record) {
    try {
      return server.withPresentRoles(record.user());
    } catch (RuntimeException e) {
      LOGGER.warn("Job continues without roles user={}", record.user(), e);
      return new AuthenticationInfo(record.user());
    }
  }

  /** Queues the jobs whose turn has come. */
  void advance(JobList list) {
    for (Optional<JobRecord> next = list.take(); next.isPresent(); next = list.take()) {
      ParagraphJob job = byRecord.get(next.get());
      byParagraph.put(job.shown(), job);
      latest.put(job.shown(), job.record());
      try {
        job.enqueue();
      } finally {
        list.queued(next.get());
      }
    }
  }

  void remove(JobList list, ParagraphJob job) {
    byParagraph.remove(job.shown(), job);
    byRecord.remove(job.record());
    list.remove(job.record());
    if (list.next().isPresent()) {
      // The caller can hold the lock of a paragraph or of an interpreter group.
      DaemonThreads.start("cluster-next-job", () -> advance(list));
    }
  }

  boolean isLatest(ParagraphJob job) {
    return job.record().equals(latest.get(job.shown()));
  }

  Optional<ParagraphJob> of(Paragraph paragraph) {
    return Optional.ofNullable(byParagraph.get(paragraph));
  }

  /** The records of the jobs that the paragraph shows or is going to show. */
  @SuppressWarnings("ReferenceEquality") // A user's copy is equal to the shared paragraph.
  public static List<JobRecord> recordsOf(Paragraph paragraph) {
    return StoredJobs.of(paragraph.getNote()).map(JobList::all).orElse(List.of()).stream()
        .filter(record -> paragraphOf(paragraph.getNote(), record) == paragraph)
        .collect(Collectors.toList());
  }

  /** True for the copy on which Zeppelin's own code executes a job. */
  public static boolean isStarted(Paragraph paragraph) {
    return paragraph instanceof StartedParagraph;
  }

  /** Gives the calling thread the paragraph's job. Empty if that has ended in the queue. */
  public Optional<ParagraphJob> begin(Paragraph paragraph) {
    Optional<ParagraphJob> job = of(paragraph).filter(ParagraphJob::begin);
    running.set(job.orElse(null));
    return job;
  }

  /** The job that the calling thread executes. */
  public Optional<ParagraphJob> current() {
    return Optional.ofNullable(running.get());
  }

  /** Call this after the last attempt. Returns the result that the paragraph gets. */
  public InterpreterResult returned(InterpreterResult result) {
    return running.get().returned(result);
  }

  /**
   * Called before a paragraph gets a final status. Others than the thread of a job end it only by
   * an abort: Zeppelin also sets a status when a later request for the paragraph fails.
   *
   * @return must be run afterwards; null if the status must not be set
   */
  @SuppressWarnings("ReferenceEquality") // A user's copy is equal to the shared paragraph.
  public Runnable completes(Paragraph paragraph, Job.Status status) {
    ParagraphJob own = running.get();
    if (own != null && own.shown() == paragraph && own.hasReturned()) {
      running.remove();
      return own.isReplaced() ? null : own.ends(status);
    }
    if (of(paragraph).isPresent()
        && isPersonal(paragraph)
        && of(paragraph.getNote().getParagraph(paragraph.getId()))
            .filter(ParagraphJob::isEnding)
            .isPresent()) {
      // Zeppelin copies the status of the shared paragraph to that of its user.
      return null;
    }
    return of(paragraph)
        .filter(job -> status == Job.Status.ABORT)
        .map(job -> job.ends(status))
        .orElse(() -> {});
  }

  /** Cancels all jobs of the paragraph for a user, also for the next owner of the note. */
  public void cancel(Paragraph paragraph) {
    JobList list = listOf(paragraph.getNote());
    List<JobRecord> records = recordsOf(paragraph);
    records.forEach(list::cancel);
    records.stream()
        .map(byRecord::get)
        .filter(Objects::nonNull)
        .forEach(ParagraphJob::stoppedByUser);
    try {
      if (!list.isSaved()) {
        server.save(paragraph.getNote());
      }
    } catch (IOException | RuntimeException e) {
      // The code must stop all the same. The request reports a failed save at its end.
      LOGGER.warn("Cancel not saved paragraph={}: {}", paragraph.getId(), e.toString());
    }
    advance(list);
  }

  /** Stops the code that former owners have sent for a note that a user has removed. */
  public void removed(Note note) {
    StoredJobs.of(note).map(JobList::all).orElse(List.of()).stream()
        .map(byRecord::get)
        .filter(Objects::nonNull)
        .forEach(ParagraphJob::cancelIfContinued);
  }

  /** Called before Zeppelin aborts a paragraph. Returns true if it must not. */
  public boolean aborts(Paragraph paragraph) {
    // A job that is not queued has no business with the interpreter of the last one.
    return of(paragraph).map(ParagraphJob::aborts).orElseGet(() -> !recordsOf(paragraph).isEmpty());
  }
}
