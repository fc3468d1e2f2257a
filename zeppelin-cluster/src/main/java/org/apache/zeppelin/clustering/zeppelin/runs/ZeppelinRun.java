// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.zeppelin.runs;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.Variables;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.jobs.JobLife;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.Outcome;
import org.apache.zeppelin.clustering.jobs.RunCode;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;
import org.apache.zeppelin.clustering.runs.ErrorLine;
import org.apache.zeppelin.clustering.runs.LocalRun;
import org.apache.zeppelin.clustering.runs.RunDriver;
import org.apache.zeppelin.clustering.runs.RunLimits;
import org.apache.zeppelin.clustering.runs.Step;
import org.apache.zeppelin.clustering.zeppelin.access.CodeAuthors;
import org.apache.zeppelin.clustering.zeppelin.access.ParagraphName;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.jobs.ParagraphJob;
import org.apache.zeppelin.clustering.zeppelin.release.SharedParagraphs;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterResultMessage;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the paragraphs of one run so that users see the same as with Zeppelin's own loops. */
@TouchesZeppelin("run a whole note paragraph by paragraph")
public final class ZeppelinRun implements LocalRun {
  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinRun.class);

  /** A local property of any paragraph of a scheduled note. */
  private static final String RESTARTS = "cronRestarts";

  private static final Step CANCELLED = new Step(Step.Kind.ABORTED, "The paragraph was cancelled");

  private static final String PERSONAL_ERROR =
      "The error is not recorded in personalised mode. The user of the run sees it in the note";

  private static final String UNKNOWN =
      "The server that ran this note was lost, and it is not known whether this paragraph has run."
          + " Check its effects, then run the note again.";

  /** The mark of a {@code %conf} paragraph. Its only effect is set again by each owner anyway. */
  private static final String NO_PROCESS = "none";

  /** The mark of a job in the entry of its run: epoch, id and interpreter group. */
  private static final Pattern JOB = Pattern.compile("job:(\\d+):([^/]+)/(.+)", Pattern.DOTALL);

  private static final long CHECK_MILLIS = 100;
  private static final long SAVE_RETRY_MILLIS = 1_000;

  private final ZeppelinRuns runs;
  private final Note note;
  private final Run run;
  private final AuthenticationInfo user;
  private final RunSetup setup;
  private final boolean isolated;

  private final Set<String> paragraphIds = new LinkedHashSet<>();

  private final Map<String, PageParagraph> page = new HashMap<>();

  /** Takes back the browser's content of each paragraph that the run has not reached. */
  private final Map<String, List<Runnable>> unreached = new HashMap<>();

  /** The code of each step on this server. {@link #code} drops it at the end of the step. */
  private final Map<String, Code> executedCode = new HashMap<>();

  /** The result that each step has left in its paragraph; null if it has left none. */
  private final Map<String, InterpreterResult> results = new HashMap<>();

  private final boolean wasPersonalised;

  private RunSetup.Parameters parameters = new RunSetup.Parameters(Map.of());
  private RunCode code = new RunCode();

  private boolean continued;

  /** Why this server cannot continue the run; null if it can. */
  private String obstacle;

  private boolean begun;

  /** True if the run ends without the result of its last paragraph. */
  private volatile boolean gaveUp;

  ZeppelinRun(
      ZeppelinRuns runs,
      Note note,
      Run run,
      AuthenticationInfo user,
      RunSetup setup,
      boolean isolated) {
    this.runs = runs;
    this.note = note;
    this.run = run;
    this.user = user;
    this.setup = setup;
    this.isolated = isolated;
    this.wasPersonalised = note.isPersonalizedMode();
  }

  void add(String paragraphId) {
    paragraphIds.add(paragraphId);
    Optional.ofNullable(note.getParagraph(paragraphId))
        .ifPresent(
            paragraph -> code.add(paragraphId, Jobs.codeFor(paragraph, nameOfUser(paragraph))));
  }

  void add(String paragraphId, PageParagraph content) {
    Optional.ofNullable(note.getParagraph(paragraphId))
        .ifPresent(paragraph -> code.add(paragraphId, content.codeFor(shown(paragraph))));
    add(paragraphId);
    page.put(paragraphId, content);
  }

  /** Call this after {@link #add}, for a run that the users of its paragraphs have not started. */
  void requireConfirmed() throws IOException {
    for (String paragraphId : paragraphIds) {
      Paragraph paragraph = note.getParagraph(paragraphId);
      if (paragraph == null) {
        // The run fails when it gets there.
        continue;
      }
      Optional<String> refusal =
          runs.jobs().unconfirmed(paragraph, codeOf(paragraph), nameOfUser(paragraph), true);
      if (refusal.isPresent()) {
        throw new IOException(refusal.get());
      }
    }
  }

  void use(RunSetup.Parameters values) {
    parameters = values;
  }

  /**
   * Prepares a run that has begun on another server.
   *
   * @param reason why no further paragraph may run; null if there is none
   */
  void continues(String reason) {
    continued = true;
    obstacle = reason;
    paragraphs(Iterables.limit(paragraphIds, run.position())).stream()
        .filter(done -> !codeOf(done).isDisabled(done.getConfig()))
        .forEach(this::takeResult);
  }

  /** Prepares a run that a previous owner has promised to a page. */
  void promised(RunCode saved) {
    code = saved;
    saved.requested().forEach(this::add);
  }

  /** Pages must know the values, or they would take them for the change of a colleague. */
  private void setValues(Paragraph paragraph, Map<String, Object> values) {
    Map<String, Object> previous = paragraph.settings.getParams();
    paragraph.settings.setParams(values);
    if (!previous.equals(values) && !note.isPersonalizedMode() && !lost()) {
      runs.showToScripts(paragraph);
    }
  }

  @Override
  public RunPlan plan() throws IOException {
    // In personalised mode, Zeppelin looks for the error in the wrong copy of the paragraph.
    boolean goesOn = setup.mode == RunSetup.Mode.CALL || isPersonal();
    return new RunPlan(
        List.copyOf(paragraphIds),
        goesOn,
        restarts(),
        timeoutMillis(),
        ZeppelinRuns.GSON.toJson(setup));
  }

  /** Returns null if the note sets no time limit. */
  Long timeoutMillis() throws IOException {
    for (Paragraph paragraph : ZeppelinRuns.paragraphs(note)) {
      String value = propertiesOf(paragraph).get(RunLimits.NOTE_TIMEOUT);
      if (value != null && value.matches("[0-9]{1,9}")) {
        return TimeUnit.SECONDS.toMillis(Long.parseLong(value));
      } else if (value != null) {
        throw new IOException(
            RunLimits.NOTE_TIMEOUT
                + " in "
                + ParagraphName.of(paragraph)
                + " must be a whole number of seconds, or 0 for no limit");
      }
    }
    return null;
  }

  /** The local properties in the text of the start. */
  private Map<String, String> propertiesOf(Paragraph paragraph) {
    Paragraph copy = new Paragraph(paragraph);
    copy.setText(codeOf(paragraph).text());
    return copy.getLocalProperties();
  }

  private int restarts() {
    if (run.trigger() != Run.Trigger.SCHEDULE) {
      return 0;
    }
    for (Paragraph paragraph : ZeppelinRuns.paragraphs(note)) {
      String value = propertiesOf(paragraph).get(RESTARTS);
      if (value != null && value.matches("[0-9]{1,2}")) {
        return Integer.parseInt(value);
      } else if (value != null) {
        LOGGER.warn("{} ignored, it must be a number from 0 to 99 note={}", RESTARTS, note.getId());
      }
    }
    return 0;
  }

  private boolean isPersonal() {
    return setup.mode == RunSetup.Mode.PAGE && note.isPersonalizedMode();
  }

  @Override
  public String isolation() {
    return isolated ? setup.startTime : "";
  }

  @Override
  public String parameterWarning(boolean succeeded) {
    return UnknownParameters.warning(note, parameters.given.keySet(), succeeded);
  }

  @Override
  public Map<String, String> parameters() {
    return parameters.given.isEmpty() || hasPersonalValues()
        ? Map.of()
        : formValues().recorded(parameters.given);
  }

  @Override
  public Map<String, Object> givenParameters() {
    return parameters.given;
  }

  private boolean hasPersonalValues() {
    return wasPersonalised || note.isPersonalizedMode();
  }

  private FormValues formValues() {
    FormValues values = new FormValues(note);
    paragraphs(paragraphIds).forEach(paragraph -> values.add(paragraph, inputOf(paragraph)));
    return values;
  }

  /** Leaves out the paragraphs that were removed. */
  private List<Paragraph> paragraphs(Iterable<String> ids) {
    List<Paragraph> found = new ArrayList<>();
    ids.forEach(id -> Optional.ofNullable(note.getParagraph(id)).ifPresent(found::add));
    return found;
  }

  /** As {@link #codeOf}, also after the step of the paragraph. */
  private Code inputOf(Paragraph paragraph) {
    return Objects.requireNonNullElseGet(
        executedCode.get(paragraph.getId()), () -> codeOf(paragraph));
  }

  private void takeResult(Paragraph paragraph) {
    results.put(paragraph.getId(), paragraph.getReturn());
  }

  /** The version of a personalised note shows neither values nor results of a user. */
  @SuppressWarnings("ReferenceEquality") // Another run can have an equal result.
  private UnaryOperator<byte[]> version() {
    if (hasPersonalValues()) {
      return UnaryOperator.identity();
    }
    FormValues forms = formValues();
    RunVersion version = new RunVersion();
    for (Paragraph paragraph : paragraphs(paragraphIds)) {
      String id = paragraph.getId();
      Code input = inputOf(paragraph);
      Map<String, Object> values = input.values();
      values.keySet().removeIf(name -> !parameters.given.isEmpty() && !forms.shows(id, name));
      // A user can have run the paragraph since its step.
      boolean own = results.containsKey(id) && results.get(id) == paragraph.getReturn();
      version.add(id, input.text(), values, own);
      version.setNoteValues(input.noteValues(note.getNoteParams()));
    }
    return version;
  }

  @Override
  public synchronized void begin() {
    if (begun) {
      return;
    }
    code = runs.jobs().addRun(note, run.id(), code);
    code.committed();
    synchronized (note.getInfo()) {
      if (setup.mode == RunSetup.Mode.NOTE) {
        note.setIsolatedMode(isolated);
        note.setStartTime(setup.startTime);
      }
      if (setup.mode != RunSetup.Mode.CALL) {
        note.setRunning(true);
      }
    }
    begun = true;
  }

  /** Takes the rest of what the run needs, and saves it. Call this before the run is committed. */
  ZeppelinRun takeStart() throws IOException {
    // The processes of an isolated run have no variables yet.
    if (!isolated) {
      ZeppelinRuns.paragraphs(note)
          .forEach(each -> runs.jobs().takeVariables(code, each, userOf(each)));
    }
    // The next owner reads unchanged code from the note, which can lack the last typed keys.
    if (!runs.flush(note)) {
      throw new IOException(
          "The run was not started: the last changes of the note cannot be saved. Try again later");
    }
    return this;
  }

  /** Saves the browser's request with its texts. Call this before the run is committed. */
  void savePage() throws IOException {
    confirmPage();
    page.forEach(
        (id, content) -> {
          Paragraph paragraph = note.getParagraph(id);
          if (paragraph != null) {
            changed(paragraph).forEach(each -> applyForNow(id, content, each));
          }
        });
    code.request(user.getUser(), List.copyOf(paragraphIds));
    runs.jobs().addRun(note, run.id(), code);
    runs.save(note, user);
  }

  /** Confirms the paragraphs that the page shows, and with all of them also their order. */
  private void confirmPage() {
    boolean showsAll = true;
    for (Paragraph paragraph : ZeppelinRuns.paragraphs(note)) {
      if (page.containsKey(paragraph.getId())) {
        runs.jobs().confirm(paragraph, codeOf(paragraph), user);
      } else {
        showsAll = false;
      }
    }
    if (showsAll) {
      CodeAuthors.confirmOrder(
          note, user.getUser(), () -> runs.rights().isNamed(note.getId(), user));
    }
  }

  private void applyForNow(String id, PageParagraph content, Paragraph paragraph) {
    if (!content.isIn(paragraph)) {
      unreached.computeIfAbsent(id, any -> new ArrayList<>()).add(content.applyForNow(paragraph));
    }
  }

  /** Zeppelin changes only the paragraphs that a run reaches. */
  void takeBackPage() {
    runs.jobs().listOf(note).removeRun(run.id());
    if (!unreached.isEmpty()) {
      // Somebody can have confirmed the texts of the page since the start.
      Runnable end =
          CodeAuthors.edits(note, user.getUser(), runs.rights().isNamed(note.getId(), user), false);
      try {
        unreached.values().forEach(changes -> changes.forEach(Runnable::run));
      } finally {
        end.run();
      }
      unreached.clear();
    }
    // The stored note can also have code, parameters or processes of the run.
    runs.changed(note);
  }

  @Override
  public boolean lost() {
    return note.isRemoved() || runs.hasLost(note.getId());
  }

  @Override
  public Step execute(String paragraphId, RunDriver control) {
    Paragraph paragraph = note.getParagraph(paragraphId);
    if (paragraph == null) {
      return new Step(Step.Kind.REFUSED, Run.NO_PARAGRAPH + paragraphId + " any more");
    }
    Optional<Outcome> saved = code.outcomeOf(paragraphId);
    if (saved.isPresent()) {
      return step(saved.get(), shown(paragraph));
    }
    if (setup.mode == RunSetup.Mode.NOTE && codeOf(paragraph).isDisabled(paragraph.getConfig())) {
      return Step.DONE;
    }
    Optional<String> refusal = awaitRefusal(paragraphId, control);
    if (control.left()) {
      return Step.DONE;
    }
    if (refusal.isPresent()) {
      report(paragraphId, refusal.get());
      return new Step(Step.Kind.REFUSED, refusal.get());
    }
    unreached.remove(paragraphId);
    Paragraph executed = prepare(paragraph);
    AuthenticationInfo actor = userOf(paragraph);
    boolean permitted = setup.permitted && setup.mode != RunSetup.Mode.CALL;
    return new Execution(
            runs.jobs().step(code, executed, codeOf(executed), actor, permitted), control)
        .await();
  }

  private Code codeOf(Paragraph paragraph) {
    return code.of(paragraph.getId())
        .orElseGet(() -> Jobs.codeOf(paragraph))
        .withValues(parameters.given);
  }

  /**
   * Without a lease, this server cannot read permissions, and denies every right. Another server
   * may also have the run by now.
   *
   * @return false if the run has left this server
   */
  private boolean awaitLease(RunDriver control) {
    while (!runs.owns(note.getId())) {
      if (control.left()) {
        return false;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(CHECK_MILLIS));
    }
    return true;
  }

  private Optional<String> awaitRefusal(String paragraphId, RunDriver control) {
    Optional<String> refusal;
    do {
      if (!awaitLease(control)) {
        return Optional.of("The run has left this server.");
      }
      refusal = refusal(paragraphId);
    } while (refusal.isPresent() && !runs.owns(note.getId()));
    return refusal;
  }

  private Optional<String> refusal(String paragraphId) {
    if (obstacle != null) {
      return Optional.of(
          "The run was not continued on another server: " + obstacle + ". Run the note again.");
    }
    boolean checks = setup.permitted && (continued || setup.mode != RunSetup.Mode.CALL);
    Optional<AuthenticationInfo> actor =
        Optional.ofNullable(setup.users.get(paragraphId))
            .filter(name -> continued && setup.runners.contains(name))
            .map(runs.rights()::withPresentRoles);
    return Stream.concat(checks ? Stream.of(user) : Stream.empty(), actor.stream())
        .filter(checked -> !runs.rights().mayRun(note.getId(), checked))
        .map(AuthenticationInfo::getUser)
        .map(name -> "The run has stopped, because " + runs.rights().denial(name) + ".")
        .findFirst();
  }

  /** The object that shows the paragraph's job. */
  private Paragraph shown(Paragraph paragraph) {
    return isPersonal() ? paragraph.getUserParagraph(user.getUser()) : paragraph;
  }

  /** The objects that get the content of a page and the user of the run. */
  private List<Paragraph> changed(Paragraph paragraph) {
    return isPersonal() && !runs.rights().changesOnlyOwnCopies(note.getId(), user)
        ? List.of(shown(paragraph), paragraph)
        : List.of(shown(paragraph));
  }

  /** The name in {@link #userOf}, without a lookup of roles. */
  private String nameOfUser(Paragraph paragraph) {
    if (setup.mode != RunSetup.Mode.CALL) {
      return run.user();
    }
    return continued
        ? setup.users.getOrDefault(paragraph.getId(), run.user())
        : paragraph.getUser();
  }

  private InterpreterResult resultOf(Paragraph paragraph) {
    return SharedParagraphs.forUser(paragraph, nameOfUser(paragraph)).getReturn();
  }

  private AuthenticationInfo userOf(Paragraph paragraph) {
    if (setup.mode != RunSetup.Mode.CALL) {
      return user;
    }
    return continued
        ? runs.rights()
            .withPresentRoles(setup.users.getOrDefault(paragraph.getId(), user.getUser()))
        : paragraph.getAuthenticationInfo();
  }

  /** Sets date and user as Zeppelin does, but keeps later edits. Returns {@link #shown}. */
  private Paragraph prepare(Paragraph paragraph) {
    executedCode.put(paragraph.getId(), codeOf(shown(paragraph)));
    AuthenticationInfo actor = userOf(paragraph);
    for (Paragraph each : changed(paragraph)) {
      Optional.ofNullable(page.get(each.getId()))
          .filter(sent -> sent.isIn(each))
          .ifPresent(sent -> sent.applyTo(each));
      each.setAuthenticationInfo(actor);
    }
    return shown(paragraph);
  }

  @Override
  public Step recover(String paragraphId, String mark, RunDriver control) {
    Paragraph paragraph = note.getParagraph(paragraphId);

    if (paragraph == null || NO_PROCESS.equals(mark) || hasEnd(paragraph)) {
      return execute(paragraphId, control);
    }
    Matcher sent = JOB.matcher(Objects.toString(mark, ""));
    boolean known = sent.matches();
    if (!known && (isPersonal() || !paragraph.isRunning())) {
      // As for any job without an id: the process finds only the paragraph's latest one.
      report(paragraphId, UNKNOWN);
      return new Step(Step.Kind.LOST, UNKNOWN);
    }
    Paragraph executed = prepare(paragraph);
    Optional<String> refusal = awaitRefusal(paragraphId, control);
    ParagraphJob job =
        runs.jobs()
            .continued(
                code,
                executed,
                codeOf(executed),
                userOf(paragraph),
                known ? sent.group(2) : "",
                known ? sent.group(3) : null,
                known ? Long.parseLong(sent.group(1)) : JobRecord.ANY_PROCESS);
    refusal.ifPresent(job.life()::forbid);
    return new Execution(job, control).await();
  }

  /** The step of a finished job also depends on its result, which a waiting job has removed. */
  private boolean hasEnd(Paragraph paragraph) {
    return code.outcomeOf(paragraph.getId())
        .filter(outcome -> outcome != Outcome.FINISHED || Jobs.of(shown(paragraph)).isEmpty())
        .isPresent();
  }

  private Step step(Outcome outcome, Paragraph paragraph) {
    takeResult(paragraph);
    switch (outcome) {
      case FINISHED:
        // Zeppelin also calls a killed shell finished, and code that breaks off within a statement.
        InterpreterResult result = resultOf(paragraph);
        return result != null && result.code() == InterpreterResult.Code.INCOMPLETE
            ? new Step(
                Step.Kind.ERROR, "The paragraph did not reach its end: " + recordedError(paragraph))
            : Step.DONE;
      case FAILED:
        return new Step(Step.Kind.ERROR, recordedError(paragraph));
      case LOST:
        return new Step(Step.Kind.LOST, Iterables.getLast(texts(paragraph)));
      case DROPPED:
      case STOPPED:
        return runs.isStopping()
            ? new Step(Step.Kind.LOST, "The run was lost: its server has stopped")
            : new Step(
                Step.Kind.ERROR,
                "The paragraph was aborted, because its interpreter was stopped or restarted");
      default:
        return CANCELLED;
    }
  }

  /** All readers of the note see this text, so it must not quote a personal result. */
  @SuppressWarnings("ReferenceEquality") // A user's copy is equal to the shared paragraph.
  String recordedError(Paragraph paragraph) {
    Paragraph shared = note.getParagraph(paragraph.getId());
    // The mode may have been switched off while the user's copy ran.
    boolean personal = note.isPersonalizedMode() || (shared != null && shared != paragraph);
    return personal && run.trigger() != Run.Trigger.SCHEDULE
        ? PERSONAL_ERROR
        : ErrorLine.of(texts(paragraph));
  }

  /**
   * The texts of a failed paragraph; at least one, without passwords. A plot can follow the error.
   */
  private List<String> texts(Paragraph paragraph) {
    InterpreterResult result = resultOf(paragraph);
    List<InterpreterResultMessage> parts = result == null ? List.of() : result.message();
    List<String> texts = new ArrayList<>();
    for (InterpreterResultMessage part : parts) {
      String text = part.getData();
      if (part.getType() != InterpreterResult.Type.IMG && text != null && !text.isBlank()) {
        texts.add(text);
      }
    }
    texts.removeIf(ProcessEnds::isReason);
    if (texts.isEmpty()) {
      texts.add(Objects.toString(paragraph.getErrorMessage(), "The paragraph has failed"));
    }
    texts.replaceAll(formValues()::withoutPasswords);
    return texts;
  }

  @Override
  public void report(String paragraphId, String error) {
    Paragraph paragraph = note.getParagraph(paragraphId);
    if (paragraph != null) {
      runs.recovery().fail(shown(paragraph), error);
      takeResult(paragraph);
    }
  }

  @Override
  public void conclude(Run ended, RunDriver control) {
    // Otherwise a previous driver has done this.
    if (begun) {
      runs.recovery().showEnd(note, ended, List.copyOf(paragraphIds), code);
      if (awaitSaved(control)) {
        keepVersion(ended, control);
      }
    }
  }

  /** A full disk must not keep the run from its end. A lost lease is worth another attempt. */
  private void keepVersion(Run ended, RunDriver control) {
    do {
      try {
        runs.keepVersion(ended, version()).ifPresent(control::kept);
        return;
      } catch (IOException | RuntimeException e) {
        LOGGER.warn("Version of a run not kept {} reason={}", ended, e.getMessage());
      }
    } while (!runs.owns(note.getId()) && awaitLease(control));
  }

  /**
   * Without its results, the next owner would show those of an earlier run as this one's.
   *
   * @return false if the run was cancelled, or has left this server, before the save
   */
  private boolean awaitSaved(RunDriver control) {
    while (!awaitLease(control) || !runs.flush(note)) {
      if (control.cancelled() || control.left()) {
        return false;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(SAVE_RETRY_MILLIS));
    }
    return true;
  }

  @Override
  public void stopProcesses() {
    if (gaveUp) {
      // A process cannot be stopped before it has started, and would then outlive the run.
      while (runs.isStarting(note.getId(), setup.startTime)) {
        if (lost() || Thread.currentThread().isInterrupted()) {
          return;
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(CHECK_MILLIS));
      }
      // Zeppelin would first close the interpreters, which can wait for the paragraph.
      runs.stopProcesses(note.getId(), setup.startTime);
    }
    // Also for a run whose outcome another server has committed.
    note.setIsolatedMode(true);
    note.setStartTime(setup.startTime);
    try {
      for (InterpreterSetting setting : note.getUsedInterpreterSettings()) {
        setting.closeInterpreters(note.getExecutionContext());
      }
    } catch (RuntimeException e) {
      LOGGER.warn("Interpreters of a run not closed {}", run, e);
    }
    ZeppelinRuns.paragraphs(note).forEach(paragraph -> paragraph.setInterpreter(null));
    // This server's Zeppelin knows only the processes that it has used itself.
    runs.stopProcesses(note.getId(), setup.startTime);
  }

  @Override
  public void end(boolean ended) {
    if (!ended) {
      return;
    }
    takeBackPage();
    if (setup.mode == RunSetup.Mode.NOTE) {
      note.setIsolatedMode(false);
      note.clearStartTime();
    }
    if (setup.mode != RunSetup.Mode.CALL) {
      // A schedule can have its next attempt.
      note.setRunning(
          runs.coordinator()
              .presentId(note.getId())
              .filter(id -> !id.equals(run.id()))
              .isPresent());
    }
  }

  /** The job of one paragraph. Zeppelin's thread for the job calls it too. */
  public final class Execution {

    final ParagraphJob job;
    private final Paragraph paragraph;
    private final RunDriver control;

    private Execution(ParagraphJob job, RunDriver control) {
      this.job = job;
      this.paragraph = job.shown();
      this.control = control;
      job.record().setWatched(run.trigger() == Run.Trigger.BROWSER);
      job.runHasUsed(control.usedEpoch(job.record().group()));
    }

    @SuppressWarnings("ReferenceEquality") // A reloaded note is equal.
    boolean isIn(Note other) {
      return note == other;
    }

    /**
     * True if a cancel of these jobs ends the run. The next owner must learn that from its entry.
     */
    boolean endsWith(List<JobLife> cancelled) {
      return cancelled.contains(job.life()) && setup.mode != RunSetup.Mode.CALL && !isPersonal();
    }

    /** True unless a previous owner has sent the paragraph, and has committed that. */
    public boolean commits() {
      return !job.life().isContinued();
    }

    public void warn(String text) {
      control.warn(text);
    }

    /** See {@link RunDriver#sends}. Returns the log index of the commit, if there is one. */
    public OptionalLong sends(Variables variables) throws InterpreterException {
      if (!commits()) {
        control.continues(variables).ifPresent(job.life()::forbid);
        return OptionalLong.empty();
      }
      try {
        control.sends(variables, markOf(variables == null ? null : variables.process()));
        return OptionalLong.of(control.version());
      } catch (IOException e) {
        // Health must not take this for a failure of the interpreter.
        job.life().forbid(e.getMessage());
        cancelWithRun();
        throw new InterpreterException(e.getMessage(), e);
      }
    }

    /** Null if the process takes no ids. */
    private String markOf(RunningProcess process) {
      return process == null
          ? NO_PROCESS
          : job.record()
              .idInProcess()
              .map(id -> "job:" + process.epoch() + ":" + id + "/" + process.interpreterGroupId())
              .orElse(null);
    }

    private void cancelWithRun() {
      if (control.cancelled() && !job.life().isCancelled()) {
        job.cancel(JobLife.Cause.USER);
      }
    }

    private Step await() {
      Map<String, Object> previous = paragraph.settings.getParams();
      boolean whole = setup.mode == RunSetup.Mode.NOTE;
      boolean passed = whole && job.interpreter().isEmpty();
      if (whole) {
        // As in Zeppelin, such a run does not wait for the paragraphs of other notes.
        job.life().skipQueue();
        code.lend(paragraph.getId(), () -> ownValues(previous));
      }
      if (!parameters.given.isEmpty()) {
        paragraph.settings.setParams(parameters.given);
      }
      runs.executions().put(note.getId(), this);

      job.hold();
      try {
        return awaitJob(passed);
      } catch (InterruptedException e) {
        // The run then leaves this server.
        Thread.currentThread().interrupt();
        return Step.DONE;
      } finally {
        // Without its execution, the job would be sent without a commit.
        job.life().forbid("The paragraph was not run: its run has ended or left this server.");
        runs.executions().remove(note.getId(), this);
        if (whole) {
          setValues(paragraph, ownValues(previous));
          code.giveBack(paragraph.getId());
        }
        takeResult(paragraph);
        job.release();
      }
    }

    /** The form values without those of the run, but with any that a user has chosen meanwhile. */
    private Map<String, Object> ownValues(Map<String, Object> previous) {
      Map<String, Object> ofRun =
          job.started() == null ? parameters.given : job.started().settings.getParams();
      return Code.join(ofRun, previous, paragraph.settings.getParams());
    }

    /** Returns before the end of the job if the run leaves or gives up. */
    private Step awaitJob(boolean passed) throws InterruptedException {
      cancelWithRun();
      job.start();
      while (!job.awaitEnd(CHECK_MILLIS)) {
        if (control.left()) {
          return Step.DONE;
        }
        cancelWithRun();
        if (control.givesUp()) {
          gaveUp = true;
          return new Step(Step.Kind.ABORTED, "");
        }
      }
      if (!awaitSaved(control)) {
        return CANCELLED;
      }
      Outcome outcome = job.life().outcome().orElseThrow();
      if (job.life().isCancelledByUser()
          && outcome != Outcome.LOST
          && endsWith(List.of(job.life()))) {
        // Also if the cancel came too late for this paragraph.
        return CANCELLED;
      }
      return passed
          ? new Step(Step.Kind.PASSED, recordedError(paragraph))
          : step(outcome, paragraph);
    }
  }
}
