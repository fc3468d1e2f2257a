// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.zeppelin.interpreters.AngularVariables;
import org.apache.zeppelin.clustering.zeppelin.interpreters.CurrentParagraph;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ParagraphSends;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinIdle;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterNotFoundException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Continues the runs of a note whose former owner was lost. It uses Zeppelin's own recovery: an
 * interpreter process keeps the result of a run until it is requested. If the process is lost too,
 * the paragraph ends with an error that states the reason. So does a paragraph that has waited in
 * the former owner's queue.
 */
@TouchesZeppelin("go on with what ran in a note whose owner was lost")
public final class Recovery {

  private static final Logger LOGGER = LoggerFactory.getLogger(Recovery.class);
  private static final String RUN_AGAIN = " Run the paragraph again.";
  private static final String LOST = "The run was lost";
  private static final String SERVER_LOST = "The server that ran this paragraph was lost";

  private static final String WAITED =
      "The server on which this paragraph waited was lost. The paragraph has not run, unless it was"
          + " just being started. Check its effects, then run it again.";

  private final InterpreterCluster cluster;
  private final Notebook notebook;
  private final ZeppelinRelease zeppelin;
  private final CurrentParagraph current;
  private final AngularVariables variables;
  private final Function<String, Set<String>> roles;
  private final Function<String, Optional<String>> clientSessions;
  private final Supplier<Optional<NotebookServer>> listener;
  private final Predicate<String> takenOver;
  private final RunCoordinator runs;

  /**
   * @param roles returns the current roles of a user, as a new set
   * @param clientSessions returns the client session that runs its statements in a note
   * @param listener saves and shows the output and status of a run
   * @param takenOver whether another server may have owned a note since this server last did
   */
  public Recovery(
      InterpreterCluster cluster,
      Notebook notebook,
      ZeppelinRelease zeppelin,
      CurrentParagraph current,
      AngularVariables variables,
      Function<String, Set<String>> roles,
      Function<String, Optional<String>> clientSessions,
      Supplier<Optional<NotebookServer>> listener,
      Predicate<String> takenOver,
      RunCoordinator runs) {
    this.cluster = cluster;
    this.notebook = notebook;
    this.zeppelin = zeppelin;
    this.current = current;
    this.variables = variables;
    this.roles = roles;
    this.clientSessions = clientSessions;
    this.listener = listener;
    this.takenOver = takenOver;
    this.runs = runs;
  }

  /** The result of a paragraph that was stored as PENDING, until its note is recovered. */
  private static final class Waited extends InterpreterResult {
    /** Not null if the paragraph was showing why it waits, or is of an older Zeppelin. */
    private final transient InterpreterResult stored;

    Waited(InterpreterResult stored) {
      super(stored == null ? Code.ERROR : stored.code());
      this.stored = stored;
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
                && !runs.recovers(noteId, paragraph.getId())) {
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
          variables.restore(note, takenOver.test(noteId));
          runs.resume(noteId);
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
    return false;
  }

  /** True if the cluster or the note records a run of the whole note. */
  boolean hasRun(Note note) {
    return runs.isRunning(note.getId()) || note.isRunning() || note.isIsolatedMode();
  }

  /** True while this server executes a run of the whole note, also between its paragraphs. */
  boolean drives(String noteId) {
    return runs.drives(noteId);
  }

  private void waited(String noteId, Paragraph paragraph) {
    Waited waited = (Waited) paragraph.getReturn();
    if (runs.hasAhead(noteId, paragraph.getId())) {
      paragraph.setResult(waited.stored);
    } else {
      LOGGER.warn("Waiting paragraph not run paragraph={} note={}", paragraph.getId(), noteId);
      InterpreterResult result =
          new InterpreterResult(InterpreterResult.Code.ERROR, waited.message());
      result.add(InterpreterResult.Type.TEXT, WAITED);
      end(paragraph, result, Job.Status.ABORT);
    }
  }

  private void recover(String noteId, Paragraph paragraph) {
    Optional<String> user = Optional.ofNullable(paragraph.getUser());
    user.ifPresent(
        name ->
            paragraph.setAuthenticationInfo(new AuthenticationInfo(name, roles.apply(name), "")));
    continueRun(noteId, paragraph);
    synchronized (paragraph) {
      // Zeppelin has queued it, and a silent process cannot report that it runs. A later owner
      // would not continue a paragraph that is saved as PENDING.
      if (paragraph.getStatus() == Job.Status.PENDING
          && Optional.ofNullable(
                  ZeppelinIdle.groupOf(paragraph, clientSessions.apply(noteId).orElse(null)))
              .flatMap(cluster.processes()::running)
              .filter(ProcessEntry::isSilent)
              .isPresent()) {
        paragraph.setStatus(Job.Status.RUNNING);
      }
    }
  }

  /** Asks the process for the result of a paragraph that a former owner has sent. */
  public void continueRun(String noteId, Paragraph paragraph) {
    // Zeppelin sets the listener when a run starts, but not when it is recovered.
    listener.get().ifPresent(paragraph::setListener);
    // A client session has its own process, which the stored paragraph does not name.
    current.recoversIn(clientSessions.apply(noteId).orElse(null));
    try {
      String group = paragraph.getBindedInterpreter().getInterpreterGroup().getId();
      if (cluster.findExisting(group).isPresent()) {
        LOGGER.info("Continue run paragraph={} note={} group={}", paragraph.getId(), noteId, group);
        queue(paragraph);
      } else {
        lost(
            noteId,
            paragraph,
            cluster.losses().last(group).orElse("interpreter group " + group + " has no process"));
      }
    } catch (InterpreterException | IOException | RuntimeException e) {
      LOGGER.warn("Run not continued paragraph={} note={}", paragraph.getId(), noteId, e);
      lost(noteId, paragraph, e.getMessage() == null ? e.toString() : e.getMessage());
    } finally {
      current.recoversIn(null);
    }
  }

  /**
   * Not by Zeppelin's {@code recover}, which marks all sessions of the group as open. Other notes
   * would then use interpreters that the process does not have.
   */
  static void queue(Paragraph paragraph) throws InterpreterNotFoundException {
    Interpreter own = paragraph.getBindedInterpreter();
    ManagedInterpreterGroup group = (ManagedInterpreterGroup) own.getInterpreterGroup();
    group.values().stream()
        .filter(session -> session.contains(own))
        .flatMap(List::stream)
        .filter(RemoteInterpreter.class::isInstance)
        .forEach(interpreter -> ((RemoteInterpreter) interpreter).setOpened(true));
    paragraph.setInterpreter(own);
    paragraph.mergeConfig(group.getInterpreterSetting().getConfig(own.getClassName()));
    paragraph.setStatus(Job.Status.READY);
    paragraph.getLocalProperties().put(CurrentParagraph.RECOVER, "true");
    own.getScheduler().submit(paragraph);
  }

  private void lost(String noteId, Paragraph paragraph, String reason) {
    LOGGER.warn("Run lost paragraph={} note={}: {}", paragraph.getId(), noteId, reason);
    fail(paragraph, LOST + " with its server: " + reason + "." + RUN_AGAIN);
  }

  /** Saves and shows an error as the result of a paragraph that does not run. */
  public void fail(Paragraph paragraph, String text) {
    end(paragraph, new InterpreterResult(InterpreterResult.Code.ERROR, text), Job.Status.ERROR);
  }

  private void end(Paragraph paragraph, InterpreterResult result, Job.Status status) {
    listener.get().ifPresent(paragraph::setListener);
    paragraph.setReturn(result, null);
    // Without an end of the last run, the next one would not count as waiting.
    paragraph.setDateFinished(new Date());
    // Zeppelin saves and shows only a change of the status.
    paragraph.setStatusWithoutNotification(Job.Status.READY);
    paragraph.setStatus(status);
  }

  /** True if an error says that a paragraph was lost with its server or process. */
  public static boolean isLoss(String error) {
    String line = error.lines().findFirst().orElse("");
    return line.contains(LOST)
        || line.startsWith(SERVER_LOST)
        || line.startsWith(ParagraphSends.BROKEN);
  }

  /**
   * Returns the result to show when a run was lost with its process or could not be continued.
   *
   * @param result null when the call failed
   * @param failure null when the call succeeded
   * @return null when Zeppelin's own result must be shown
   */
  public InterpreterResult answered(
      RemoteInterpreter interpreter, InterpreterResult result, Throwable failure) {
    String group = interpreter.getInterpreterGroup().getId();
    if (failure != null) {
      return current
          .process()
          .flatMap(cluster.losses()::of)
          .map(reason -> ended(group, reason, failure))
          .orElse(null);
    }
    if (result.code() == InterpreterResult.Code.ERROR) {
      // A process that is being stopped still answers, but its error does not name the reason.
      Optional<String> reason = current.process().flatMap(cluster.processes()::endReason);
      if (reason.isPresent()) {
        return ended(group, reason.get(), null);
      }
    }
    boolean unknown =
        current.recovering()
            && result.code() == InterpreterResult.Code.ERROR
            && result.message().stream()
                .anyMatch(m -> ParagraphSends.UNKNOWN_RUN.equals(m.getData()));
    return unknown ? unknown(group) : null;
  }

  private static InterpreterResult ended(String group, String reason, Throwable failure) {
    LOGGER.warn("Run lost group={}: {}", group, reason, failure);
    return new InterpreterResult(
        InterpreterResult.Code.ERROR, LOST + ": " + reason + "." + RUN_AGAIN);
  }

  private static InterpreterResult unknown(String group) {
    return new InterpreterResult(
        InterpreterResult.Code.ERROR,
        SERVER_LOST
            + ", and the process of interpreter group "
            + group
            + " does not have the run: it did not arrive there, or its result was not fetched in"
            + " time."
            + RUN_AGAIN);
  }
}
