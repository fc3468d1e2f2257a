// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.jobs;

import com.google.common.base.Strings;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.jobs.JobLife;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.JobRunner;
import org.apache.zeppelin.clustering.jobs.RunCode;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.saves.LoadedNote;
import org.apache.zeppelin.clustering.notes.saves.RequestContext;
import org.apache.zeppelin.clustering.notes.saves.Requester;
import org.apache.zeppelin.clustering.zeppelin.access.CodeAuthors;
import org.apache.zeppelin.clustering.zeppelin.interpreters.CurrentParagraph;
import org.apache.zeppelin.clustering.zeppelin.interpreters.DisplayOnly;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalOutput;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs;
import org.apache.zeppelin.clustering.zeppelin.release.SharedParagraphs;
import org.apache.zeppelin.clustering.zeppelin.release.StoredJobs;
import org.apache.zeppelin.display.AngularObject;
import org.apache.zeppelin.display.AngularObjectRegistry;
import org.apache.zeppelin.interpreter.ConfInterpreter;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterGroup;
import org.apache.zeppelin.interpreter.InterpreterNotFoundException;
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
 * REST calls and client sessions pass {@link #requests}, the save of the note and {@link #execute}.
 * Thread-safe.
 */
@TouchesZeppelin("execute the code that was started")
public final class Jobs {

  /** For a job whose record does not show whether a previous owner has sent it. */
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

  /** A cancel is saved, and is repeated. Its request waits for the process only so long. */
  private static final long CANCEL_MILLIS = 5_000;

  /** The name in a form, for which Zeppelin takes an angular variable if there is one. */
  private static final Pattern FORM = Pattern.compile("[$][{]\\s*([^=}\\s]+)");

  private final JobServer server;
  final JobQueues queues;
  final CurrentParagraph current;
  private final AwaitedResults results;
  private final String sender = UUID.randomUUID().toString();
  private final AtomicLong count = new AtomicLong();
  private volatile BiConsumer<String, JobRecord> failures = (noteId, job) -> {};

  /** The start in one request. Only the thread of the request uses it. */
  private final class Request implements RequestContext.Start {
    private Function<Note, ParagraphJob> create;

    /** From the save until the job is started. */
    private ParagraphJob recorded;

    /** The job whose result a REST call reads from the paragraph. */
    private ParagraphJob awaited;

    @Override
    public void record(LoadedNote note) {
      Function<Note, ParagraphJob> once = create;
      create = null;
      if (once != null) {
        recorded = once.apply((Note) note.identity());
      }
    }

    private ParagraphJob take(boolean blocking) {
      ParagraphJob job = recorded;
      recorded = null;
      if (job != null && blocking) {
        job.hold();
        awaited = job;
      }
      return job;
    }

    private void executed(RequestContext context) throws IOException {
      create = null;
      if (recorded != null) {
        // Its save has failed, which Zeppelin has made the result.
        recorded.release();
        server.changed(recorded.shown().getNote());
      } else if (awaited != null) {
        awaited.requireOwnResult();
        if (awaited.list().isSaved()) {
          context.afterSave(RequestContext.AfterSave.NOTHING);
        }
      }
    }

    @Override
    public void answered() {
      if (awaited != null) {
        awaited.release();
      }
    }
  }

  public Jobs(JobServer server, JobQueues queues, CurrentParagraph current) {
    this.server = server;
    this.queues = queues;
    this.current = current;
    this.results = new AwaitedResults(server);
  }

  /** Sets the listener for jobs that fail or are aborted by no user. It must not block. */
  public void onFailure(BiConsumer<String, JobRecord> listener) {
    failures = listener;
  }

  void failed(String noteId, JobRecord job) {
    failures.accept(noteId, job);
  }

  public AwaitedResults results() {
    return results;
  }

  public JobServer server() {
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

  /** The present content of a paragraph; in personalised mode, with the user's form values. */
  public static Code codeFor(Paragraph paragraph, String user) {
    Code code = codeOf(paragraph);
    return SharedParagraphs.is(paragraph)
        ? code.withValues(SharedParagraphs.forUser(paragraph, user).settings.getParams())
        : code;
  }

  /** The text, with the present form values and settings of the paragraph. */
  public static Code codeOf(Paragraph paragraph, String text) {
    Note note = paragraph.getNote();
    return new Code(text, paragraph.settings.getParams(), note.getNoteParams())
        .withSettings(note.getDefaultInterpreterGroup(), paragraph.getConfig());
  }

  /** Returns the code that the run has from now on: the given one, unless it had some. */
  public RunCode addRun(Note note, String runId, RunCode code) {
    RunCode kept = listOf(note).addRun(runId, code);
    queues.addRun(note.getId(), kept);
    return kept;
  }

  /**
   * Called with the arguments of a request. The paragraph is no source for them: another request
   * can change it at any time.
   *
   * @param session the interpreter group of a client session; null or empty for other requests
   * @return must be closed when Zeppelin has started the paragraph, or has waited for it; fails if
   *     the paragraph then lacks the outcome of a blocking job
   */
  public Closeable requests(
      RequestContext context,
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
          confirm(shared, code, user);
          JobLife life = describe(shown, code, user, session, true);
          life.record().setWatched(isFromPage(context));
          context.callId().ifPresent(life.record()::awaitedBy);
          return saved(new ParagraphJob(this, life, shown, user));
        };
    context.starts(request);
    return () -> request.executed(context);
  }

  private static boolean isFromPage(RequestContext context) {
    return context.requester().filter(Requester::isFromPage).isPresent();
  }

  /** Replaces {@code Paragraph.execute}. Returns false if a blocking job has not finished. */
  public boolean execute(
      RequestContext context, Paragraph paragraph, String session, boolean blocking) {
    ParagraphJob job = context.start().map(start -> ((Request) start).take(blocking)).orElse(null);
    if (job == null) {
      job = called(paragraph, session);
      job.record().setWatched(isFromPage(context));
      refusalOfCall(job).ifPresent(job.life()::forbid);
      save(List.of(job));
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

  /**
   * Starts paragraphs of one note for {@code z.run}. Each begins after the end of the one before.
   *
   * @param caller the id of the paragraph that makes the call; it can be in another note
   * @param wholeNote empty unless the call is a {@code z.runNote}
   * @throws IOException if the jobs are not saved, or their code is not confirmed
   */
  public void call(
      List<Paragraph> paragraphs, String caller, Optional<JobRecord.NoteCall> wholeNote)
      throws IOException {
    List<ParagraphJob> jobs =
        paragraphs.stream().map(each -> called(each, null)).collect(Collectors.toList());
    // A user who watches the caller sees the other paragraphs of its note, too.
    boolean watched =
        listOf(paragraphs.get(0).getNote()).all().stream()
            .filter(JobLife::wasSent)
            .map(JobLife::record)
            .anyMatch(sent -> sent.paragraphId().equals(caller) && sent.isWatched());
    for (ParagraphJob job : jobs) {
      job.record().setWatched(watched);
      Optional<String> refusal = refusalOfCall(job);
      if (refusal.isPresent()) {
        throw new IOException(refusal.get());
      }
      wholeNote.ifPresent(job.record()::belongsTo);
    }
    jobs.forEach(job -> job.record().follow(jobs.get(0).record()));
    Optional<String> failure = save(jobs);
    jobs.forEach(ParagraphJob::start);
    if (failure.isPresent()) {
      throw new IOException("The paragraphs may not run: " + failure.get());
    }
  }

  /** A user who starts a paragraph confirms its code. The caller must save the note. */
  public void confirm(Paragraph shared, Code code, AuthenticationInfo user) {
    String noteId = shared.getNote().getId();
    CodeAuthors.confirm(shared, code, user.getUser(), () -> server.isNamed(noteId, user));
  }

  /** See {@link CodeAuthors#refusal}. */
  public Optional<String> unconfirmed(
      Paragraph paragraph, Code code, String user, boolean wholeNote) {
    String noteId = paragraph.getNote().getId();
    Predicate<String> named = author -> server.isNamed(noteId, new AuthenticationInfo(author));
    return CodeAuthors.refusal(paragraph, code, user, wholeNote, named);
  }

  private Optional<String> refusalOfCall(ParagraphJob job) {
    return unconfirmed(job.shown(), job.record().code(), job.record().user(), false);
  }

  /** As in Zeppelin, the paragraph runs as its last user. */
  private ParagraphJob called(Paragraph paragraph, String session) {
    AuthenticationInfo user = paragraph.getAuthenticationInfo();
    boolean permitted = server.mayRun(paragraph.getNote().getId(), user);
    return new ParagraphJob(
        this,
        describe(paragraph, codeFor(paragraph, nameOf(user)), user, session, permitted),
        paragraph,
        user);
  }

  /** Adds and saves jobs. Returns the reason of a failure, which they then get as their result. */
  private Optional<String> save(List<ParagraphJob> jobs) {
    jobs.forEach(this::saved);
    try {
      server.save(jobs.get(0).shown().getNote());
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      jobs.forEach(job -> job.life().forbid("The paragraph was not run: " + e.getMessage()));
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Adds a job that a run records. The caller must start it. */
  public ParagraphJob step(
      RunCode run, Paragraph shown, Code code, AuthenticationInfo user, boolean permitted) {
    return addStep(run, describe(shown, code, user, null, permitted), shown, user);
  }

  private ParagraphJob addStep(
      RunCode run, JobLife life, Paragraph shown, AuthenticationInfo user) {
    ParagraphJob job = new ParagraphJob(this, life, shown, user);
    queues.add(job);
    job.list().addStep(life, run);
    return job;
  }

  /**
   * Adds a job that a previous owner has sent without a record in the note. The caller must start
   * it.
   *
   * @param id empty to ask for the paragraph's latest job in the process
   * @param group null to let Zeppelin choose it
   */
  public ParagraphJob continued(
      RunCode run,
      Paragraph shown,
      Code code,
      AuthenticationInfo user,
      String id,
      String group,
      long epoch) {
    JobRecord record = new JobRecord(id, shown.getId(), nameOf(user), isPersonal(shown), code);
    JobRecord present = describe(shown, code, user, group, false).record();
    record.describe(JobRecord.Kind.CODE, present.group(), present.session(), false);
    record.bind(epoch, !id.isEmpty());
    return addStep(run, new JobLife(record), shown, user);
  }

  private JobLife describe(
      Paragraph shown, Code code, AuthenticationInfo user, String group, boolean permitted) {
    long number = count.getAndIncrement();
    String kind = shown.getNote().isPersonalizedMode() ? PersonalOutput.JOB : "";
    String id =
        ReceivedParagraphs.id(
            kind + sender + "-" + number / IDS_PER_SENDER, number % IDS_PER_SENDER + 1);
    JobRecord record = new JobRecord(id, shown.getId(), nameOf(user), isPersonal(shown), code);
    JobLife job = new JobLife(record);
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

    } catch (InterpreterNotFoundException | RuntimeException e) {
      // The job fails in the same way when it is queued, unless the interpreter is added meanwhile.
      job.forbid("The paragraph was not run: " + e.getMessage());
    }
    return job;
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
  static boolean isPersonal(Paragraph shown) {
    Paragraph shared = shown.getNote().getParagraph(shown.getId());
    return shared != null && shared != shown;
  }

  private ParagraphJob saved(ParagraphJob job) {
    JobLife life = job.life();
    // Spares the job a second save.
    Optional.ofNullable(life.record().group())
        .filter(any -> life.obstacle().isEmpty())
        .flatMap(server::processWithIds)
        .ifPresent(epoch -> life.record().bind(epoch, true));
    life.record().changeCode(withVariables(job.shown(), life.record().code(), job::interpreter));
    job.readCredentials();
    queues.add(job);
    job.list().add(life);
    return job;
  }

  /** Gives a step of a run that starts the present values of its angular variables. */
  public void takeVariables(RunCode run, Paragraph shown, AuthenticationInfo user) {
    run.of(shown.getId())
        .map(
            code ->
                withVariables(
                    shown, code, () -> StartedParagraph.interpreter(shown, code, user, null)))
        .ifPresent(change -> run.change(shown.getId(), change));
  }

  /** Returns what adds the present values of the angular variables that take the place of forms. */
  private static UnaryOperator<Code> withVariables(
      Paragraph shown, Code code, Supplier<Optional<Interpreter>> interpreter) {
    Matcher form = FORM.matcher(Strings.nullToEmpty(code.text()));
    InterpreterGroup group =
        form.find() ? interpreter.get().map(Interpreter::getInterpreterGroup).orElse(null) : null;
    AngularObjectRegistry registry = group == null ? null : group.getAngularObjectRegistry();
    if (registry == null) {
      return UnaryOperator.identity();
    }
    Map<String, String> values = new HashMap<>();
    do {
      for (String scope : Arrays.asList(null, shown.getId())) {
        AngularObject<?> variable = registry.get(form.group(1), shown.getNote().getId(), scope);
        if (variable != null && variable.get() != null) {
          values.put(form.group(1), variable.get().toString());
        }
      }
    } while (form.find());
    return started -> started.withVariables(group.getId(), values);
  }

  /** Checks the jobs of a note that was just read, before any request can change it. */
  public void read(String noteId, Note note) {
    Optional<JobList> stored = StoredJobs.of(note);
    if (stored.filter(list -> origin(noteId).equals(list.origin())).isEmpty()) {
      StoredJobs.discard(note);
      return;
    }
    JobList list = stored.get();
    for (JobLife job : list.all()) {
      Paragraph shown = paragraphOf(note, job.record());
      if (shown == null) {
        list.remove(job);
        continue;
      }
      boolean runs = list.isShown(job) && shown.isRunning() && !job.record().isPersonal();
      // Without an id, a process finds only the paragraph's latest job, of any user.
      if (job.isContinued() && job.record().idInProcess().isEmpty() && !runs) {
        job.giveUp(WAITED);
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
   * Starts the jobs of the note's previous owner. They are ahead of all that were added since, but
   * behind the one that its run has sent.
   *
   * @param hasRun true while this server continues a run of the note
   */
  public void resume(Note note, BooleanSupplier hasRun) {
    JobList list = listOf(note);
    for (int i = 0; i < STEP_CHECKS && list.lacksStep() && hasRun.getAsBoolean(); i++) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
    List<ParagraphJob> resumed = new ArrayList<>();
    for (JobLife life : list.takeInherited()) {
      Paragraph shown = paragraphOf(note, life.record());
      if (shown == null) {
        list.remove(life);
      } else {
        life.record().awaitedBy().ifPresent(callId -> results.expect(list, callId));
        resumed.add(new ParagraphJob(this, life, shown, userOf(life.record())));
      }
    }
    for (ParagraphJob job : resumed) {
      LOGGER.info("Continue job {}", job);
      queues.add(job);
      job.readCredentials();
      job.start();
    }
    queues.advance(list);
  }

  private AuthenticationInfo userOf(JobRecord record) {
    try {
      return server.withPresentRoles(record.user());
    } catch (RuntimeException e) {
      LOGGER.warn("Job continues without roles user={}", record.user(), e);
      return new AuthenticationInfo(record.user());
    }
  }

  /** The jobs that the paragraph shows or is going to show. */
  @SuppressWarnings("ReferenceEquality") // A user's copy is equal to the shared paragraph.
  public static List<JobLife> of(Paragraph paragraph) {
    return StoredJobs.of(paragraph.getNote()).map(JobList::all).orElse(List.of()).stream()
        .filter(job -> job.record().paragraphId().equals(paragraph.getId()))
        .filter(job -> paragraphOf(paragraph.getNote(), job.record()) == paragraph)
        .collect(Collectors.toList());
  }

  /** See {@link JobQueues#running}. */
  public Optional<JobRecord> running(String noteId, String paragraphId, AuthenticationInfo user) {
    return queues.running(noteId, paragraphId, nameOf(user));
  }

  /** The job that the calling thread executes. */
  public Optional<ParagraphJob> current() {
    return current.job().map(ParagraphJob.class::cast);
  }

  /**
   * Cancels all jobs of the paragraph for a user, also for the next owner of the note.
   *
   * @param cancelRun commits the cancel of the run that ends with these jobs, if any
   * @throws IOException if that is not saved; this server stops the code all the same
   */
  public void cancel(Paragraph paragraph, OwnerAction cancelRun) throws IOException {
    Note note = paragraph.getNote();
    JobList list = listOf(note);
    List<JobLife> jobs = of(paragraph);
    queues.cancel(list, jobs);
    cancelRun.run();
    if (!jobs.isEmpty() && !list.isSaved() && !note.isRemoved()) {
      server.save(note);
    }
    try {
      for (JobLife job : jobs) {
        if (!server.isSilent(job.record().group())) {
          JobRunner.awaitCancel(job, CANCEL_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
