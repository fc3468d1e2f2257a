// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.Outcome;
import org.apache.zeppelin.clustering.jobs.RunCode;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.zeppelin.interpreters.AngularVariables;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.release.StoredJobs;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Continues the jobs and the run of a note whose former owner was lost. A plain Zeppelin and
 * earlier releases record no jobs. Their running paragraphs are continued, because a process keeps
 * the result until it is requested; those that have waited end with the reason.
 */
@TouchesZeppelin("go on with what ran in a note whose owner was lost")
public final class Recovery {

  private static final Logger LOGGER = LoggerFactory.getLogger(Recovery.class);

  private final Jobs jobs;
  private final Consumer<Note> startPromised;
  private final Notebook notebook;
  private final ZeppelinRelease zeppelin;
  private final AngularVariables variables;
  private final Function<String, Optional<String>> clientSessions;
  private final Predicate<String> takenOver;
  private final RunCoordinator runs;

  /**
   * @param clientSessions returns the client session that runs its statements in a note
   * @param takenOver whether another server may have owned a note since this server last did
   * @param startPromised starts a run that a former owner has saved in the note, but not committed
   */
  public Recovery(
      Jobs jobs,
      Notebook notebook,
      ZeppelinRelease zeppelin,
      AngularVariables variables,
      Function<String, Optional<String>> clientSessions,
      Predicate<String> takenOver,
      RunCoordinator runs,
      Consumer<Note> startPromised) {
    this.jobs = jobs;
    this.startPromised = startPromised;
    this.notebook = notebook;
    this.zeppelin = zeppelin;
    this.variables = variables;
    this.clientSessions = clientSessions;
    this.takenOver = takenOver;
    this.runs = runs;
  }

  /** The result of a paragraph that was stored as PENDING, until its note is recovered. */
  private static final class Waited extends InterpreterResult {
    /**
     * @param stored not null if the paragraph was showing why it waits, or is of an older Zeppelin
     */
    Waited(InterpreterResult stored) {
      super(stored == null ? Code.ERROR : stored.code());

      if (stored != null && stored.message() != null) {
        stored.message().forEach(this::add);
      }
    }
  }

  /**
   * Call this before Zeppelin resets the paragraphs of a note that is read for a recovery.
   *
   * @return restores what the recovery and {@link ParagraphUsers} need
   */
  public static Runnable remember(Note note) {
    List<Runnable> steps = new ArrayList<>();
    for (int i = 0; i < note.getParagraphCount(); i++) {
      Paragraph paragraph = note.getParagraph(i);
      String user = paragraph.getUser();
      if (paragraph.getStatus() == Job.Status.PENDING) {
        steps.add(() -> paragraph.setResult(new Waited(paragraph.getReturn())));
      }
      if (paragraph.getStatus() == Job.Status.RUNNING && user != null) {
        // The user selects the process and the session.
        steps.add(() -> paragraph.setAuthenticationInfo(new AuthenticationInfo(user)));
      } else if (user != null) {
        steps.add(() -> paragraph.setAuthenticationInfo(new ParagraphUsers.Unchecked(user)));
      }
    }
    return () -> steps.forEach(Runnable::run);
  }

  /** True if the paragraph of a note that was read for a recovery needs one. */
  static boolean isUnfinished(Paragraph paragraph) {
    return paragraph.getStatus() == Job.Status.RUNNING || paragraph.getReturn() instanceof Waited;
  }

  /** Completes a note that was just read, before any request can change it, and returns it. */
  Note read(String noteId, Note note) {
    showRecords(noteId, note);
    runs.presentId(noteId)
        .map(runId -> jobs.addRun(note, runId, new RunCode()))
        .ifPresent(RunCode::committed);
    for (RunCode code : StoredJobs.of(note).map(JobList::runs).orElse(Map.of()).values()) {
      for (int i = 0; i < note.getParagraphCount(); i++) {
        code.add(note.getParagraph(i).getId(), Jobs.codeOf(note.getParagraph(i)));
      }
    }
    return note;
  }

  /** Gives a note that was just read the status that the records of its jobs and its run have. */
  Note showRecords(String noteId, Note note) {
    jobs.read(noteId, note);
    Optional<Run> run = runs.present(noteId);
    if (run.isEmpty()) {
      return note;
    }
    if (isShown(run.get())) {
      // Without a message to pages: this server may only read the note.
      note.getInfo().put("isRunning", true);
    }
    RunCode code = jobs.listOf(note).runs().getOrDefault(run.get().id(), new RunCode());
    Optional<String> sent = runs.openStep(noteId).filter(id -> code.outcomeOf(id).isEmpty());
    boolean personal = note.isPersonalizedMode() && run.get().trigger() == Run.Trigger.BROWSER;
    for (int i = 0; i < note.getParagraphCount(); i++) {
      Paragraph paragraph = note.getParagraph(i);
      if (sent.equals(Optional.of(paragraph.getId())) && !personal && !paragraph.isRunning()) {
        paragraph.setResult(null);
        paragraph.setStatusWithoutNotification(Job.Status.PENDING);
      } else if (paragraph.getReturn() instanceof Waited
          && runs.hasAhead(noteId, paragraph.getId())) {
        paragraph.setResult(null);
        paragraph.setStatusWithoutNotification(Job.Status.READY);
      }
    }
    return note;
  }

  /** As in Zeppelin, a {@code z.runNote} does not show its note as running. */
  private static boolean isShown(Run run) {
    return run.trigger() != Run.Trigger.PARAGRAPH;
  }

  /** Lets a note of this server follow the entry of a run that has no driver here. */
  public void showRun(Note note) {
    String noteId = note.getId();
    JobList list = jobs.listOf(note);
    list.runs()
        .forEach(
            (runId, code) -> {
              Optional<Run> ended =
                  runs.find(noteId, runId).filter(run -> run.outcome() != Run.Outcome.RUNNING);
              if (ended.isPresent() && !runs.isRunning(noteId)) {
                showEnd(note, ended.get(), paragraphIds(note), code);
                list.removeRun(runId);
                jobs.server().changed(note);
              }
            });
    // A driver that begins has the same lock.
    synchronized (note.getInfo()) {
      if (runs.present(noteId).filter(Recovery::isShown).isPresent()) {
        note.setRunning(true);
      } else if (note.isRunning() && !runs.drives(noteId)) {
        note.setIsolatedMode(false);
        note.clearStartTime();
        note.setRunning(false);
      }
    }
  }

  private static List<String> paragraphIds(Note note) {
    return IntStream.range(0, note.getParagraphCount())
        .mapToObj(i -> note.getParagraph(i).getId())
        .collect(Collectors.toList());
  }

  /**
   * Zeppelin's client sees only paragraphs, and those that a run has not reached keep their former
   * results. So a run that has ended between two of them says why in the next one.
   *
   * @param plan the ids of the run's paragraphs
   */
  public void showEnd(Note note, Run run, List<String> plan, RunCode code) {
    boolean polled = isShown(run) && run.trigger() != Run.Trigger.BROWSER;
    for (String id :
        Iterables.skip(
            plan, run.outcome() == Run.Outcome.SUCCEEDED ? plan.size() : run.position())) {
      Paragraph next = note.getParagraph(id);
      if (next == null
          || code.outcomeOf(id).equals(Optional.of(Outcome.FINISHED))
          || code.of(id).filter(started -> started.isDisabled(next.getConfig())).isPresent()) {
        continue;
      }
      // Without a job, such a status is that of a step that nobody has continued.
      boolean open = next.isRunning() || next.getStatus().isPending();
      if ((open || (polled && next.getStatus() == Job.Status.FINISHED))
          && Jobs.of(next).isEmpty()) {
        showFailure(next, run);
      }
      polled = false;
    }
  }

  private void showFailure(Paragraph paragraph, Run run) {
    boolean cancelled = run.outcome() == Run.Outcome.CANCELLED;
    String text =
        "The run has ended without a result of this paragraph. "
            + (cancelled ? "It was cancelled." : run.error());
    boolean personal = paragraph.getNote().isPersonalizedMode() && paragraph.isTerminated();
    end(
        personal ? paragraph.getUserParagraph(run.user()) : paragraph,
        new InterpreterResult(InterpreterResult.Code.ERROR, text),
        cancelled ? Job.Status.ABORT : Job.Status.ERROR);
  }

  /**
   * Continues all runs of a note that this server has claimed, and restores its angular variables.
   *
   * @throws IOException when the note cannot be read
   */
  void recover(String noteId) throws IOException {
    zeppelin.withNote(
        notebook,
        noteId,
        note -> {
          boolean running = runs.isRunning(noteId);
          for (int i = 0; i < note.getParagraphCount(); i++) {
            Paragraph paragraph = note.getParagraph(i);
            if (paragraph.getStatus() == Job.Status.RUNNING
                && !runs.recovers(noteId, paragraph.getId())
                && Jobs.of(paragraph).isEmpty()
                && paragraph.getInterpreter() == null) {
              running = true;
              recover(noteId, paragraph);
            } else if (paragraph.getReturn() instanceof Waited) {
              waited(noteId, paragraph);
            }
          }
          if (!running && !runs.isRunning(noteId) && note.isIsolatedMode()) {
            // The former owner was lost between the end of a run and the next save.
            note.setIsolatedMode(false);
            note.clearStartTime();
          }
          // After the note was read: if that fails, the next claim is still a takeover.
          try {
            // The run may have ended since the note was saved or read.
            showRun(note);
            variables.restore(note, takenOver.test(noteId));
            startPromised.accept(note);
            runs.resume(noteId);
          } finally {
            jobs.resume(note, () -> runs.drives(noteId));
          }
          return null;
        });
  }

  /** True if the next owner must continue or end a run in a note that was read for a recovery. */
  static boolean isUnfinished(Note note) {
    for (int i = 0; i < note.getParagraphCount(); i++) {
      if (isUnfinished(note.getParagraph(i))) {
        return true;
      }
    }
    return StoredJobs.areOpen(note);
  }

  /** True if the cluster or the note records a run of the whole note. */
  boolean hasRun(Note note) {
    return runs.isRunning(note.getId()) || note.isRunning() || note.isIsolatedMode();
  }

  /** True if the cluster records a run of the whole note. */
  boolean hasRun(String noteId) {
    return runs.isRunning(noteId);
  }

  /** True while this server executes a run of the whole note, also between its paragraphs. */
  boolean drives(String noteId) {
    return runs.drives(noteId);
  }

  private void waited(String noteId, Paragraph paragraph) {
    Waited waited = (Waited) paragraph.getReturn();
    LOGGER.warn("Waiting paragraph not run paragraph={} note={}", paragraph.getId(), noteId);
    InterpreterResult result =
        new InterpreterResult(InterpreterResult.Code.ERROR, waited.message());
    result.add(InterpreterResult.Type.TEXT, Jobs.WAITED);
    end(paragraph, result, Job.Status.ABORT);
  }

  private void recover(String noteId, Paragraph paragraph) {
    LOGGER.info("Continue run paragraph={} note={}", paragraph.getId(), noteId);
    String name = Objects.toString(paragraph.getUser(), AuthenticationInfo.ANONYMOUS.getUser());
    AuthenticationInfo user = jobs.server().withPresentRoles(name);
    // A client session has its own process, which the stored paragraph does not name.
    String group = clientSessions.apply(noteId).orElse(null);
    jobs.continued(
            new RunCode(),
            paragraph,
            Jobs.codeOf(paragraph),
            user,
            "",
            group,
            JobRecord.ANY_PROCESS)
        .start();
  }

  /** Saves and shows an error as the result of a paragraph that does not run. */
  public void fail(Paragraph paragraph, String text) {
    end(paragraph, new InterpreterResult(InterpreterResult.Code.ERROR, text), Job.Status.ERROR);
  }

  private void end(Paragraph paragraph, InterpreterResult result, Job.Status status) {
    Optional.ofNullable(jobs.server().listener()).ifPresent(paragraph::setListener);
    paragraph.setReturn(result, null);

    paragraph.setDateFinished(new Date());
    // Zeppelin saves and shows only a change of the status.
    paragraph.setStatusWithoutNotification(Job.Status.READY);
    paragraph.setStatus(status);
  }
}
