// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcessListener;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores which paragraph the current thread runs, and in which process. If the start of a process
 * has to wait, the paragraph can show the reason.
 */
@TouchesZeppelin("show in the paragraph why a start waits")
public final class CurrentParagraph {

  private static final Logger LOGGER = LoggerFactory.getLogger(CurrentParagraph.class);

  /** How often a run can begin, if each time its process ends before it receives the run. */
  private static final int MOST_BEGINS = 3;

  private final ThreadLocal<Paragraph> running = new ThreadLocal<>();
  private final ThreadLocal<RunningProcess> process = new ThreadLocal<>();
  private final ThreadLocal<ParagraphSends.Attempts> attempts = new ThreadLocal<>();
  private final ThreadLocal<JobRecord> job = new ThreadLocal<>();

  /** How often the run has begun; null when a process may have received it. */
  private final ThreadLocal<Integer> unsentBegins = new ThreadLocal<>();

  /** The runs that have begun again. The scheduler of their next interpreter has no such job. */
  private final Map<Thread, BegunAgain> begunAgain = new ConcurrentHashMap<>();

  private final Function<String, RemoteInterpreterProcessListener> listener;

  /** A run with its session. While it waits for a process, its paragraph has no interpreter. */
  private static final class BegunAgain {
    private final Paragraph paragraph;
    private final String interpreterGroupId;
    private final String sessionId;

    BegunAgain(Paragraph paragraph, String interpreterGroupId, String sessionId) {
      this.paragraph = paragraph;
      this.interpreterGroupId = interpreterGroupId;
      this.sessionId = sessionId;
    }
  }

  /**
   * @param listener shows the output of the note with the given id in browsers; null unless this
   *     server has the note
   */
  public CurrentParagraph(Function<String, RemoteInterpreterProcessListener> listener) {
    this.listener = listener;
  }

  public void begin(Paragraph paragraph, JobRecord record) {
    job.set(record);
    running.set(paragraph);
    unsentBegins.set(1);
    if (recovering()) {
      // The former server has sent the run.
      unsentBegins.remove();
    }
  }

  /** Empty if the calling thread runs no paragraph. */
  Optional<JobRecord> job() {
    return Optional.ofNullable(job.get());
  }

  public void end() {
    job.remove();
    running.remove();
    process.remove();
    attempts.remove();
    unsentBegins.remove();

    begunAgain.remove(Thread.currentThread());
  }

  /** Sets the process that the calling thread's run needs, before the run is sent to it. */
  void needs(RunningProcess used) {
    if (running.get() != null) {
      process.set(used);
    }
  }

  /** The process that the run needs; empty if it has none yet, or may have received the run. */
  Optional<RunningProcess> processOfUnsentRun() {
    return unsentBegins.get() == null || hasStopped() ? Optional.empty() : process();
  }

  /** True if a user or the end of a session has stopped the run. It may have been started again. */
  boolean hasStopped() {
    return cancelled() || running.get().isTerminated();
  }

  /**
   * Begins the run again after it was not sent.
   *
   * @param sessionId the session of its interpreter
   * @return false if it was cancelled meanwhile, or if it has begun too often
   */
  boolean beginAgain(String sessionId) {
    int begins = unsentBegins.get();
    unsentBegins.set(begins + 1);
    boolean again = begins < MOST_BEGINS && !hasStopped();
    if (again) {
      begunAgain.put(
          Thread.currentThread(),
          new BegunAgain(running.get(), process.get().interpreterGroupId(), sessionId));
    }
    process.remove();
    return again;
  }

  /** The runs of all threads that have begun again and belong to one of the sessions. */
  List<Paragraph> begunAgainIn(String interpreterGroupId, Set<String> sessionIds) {
    return begunAgain.values().stream()
        .filter(run -> run.interpreterGroupId.equals(interpreterGroupId))
        .filter(run -> sessionIds.contains(run.sessionId))
        .map(run -> run.paragraph)
        .collect(Collectors.toList());
  }

  /** True if no process can have received the run of the calling thread. */
  boolean isUnsent() {
    return unsentBegins.get() != null;
  }

  /** Called before the calling thread sends a request to a process. */
  public void sends() {
    Integer begins = unsentBegins.get();
    unsentBegins.remove();
    if (begins != null && begins > 1) {
      // Zeppelin requests the status of the run from the process that has ended.
      Paragraph paragraph = running.get();
      synchronized (paragraph) {
        if (paragraph.getStatus() == Job.Status.PENDING) {
          paragraph.setStatus(Job.Status.RUNNING);
        }
      }
    }
  }

  /** Sets the process to which the calling thread sends its run. */
  public void reaches(RunningProcess used) {
    process.set(used);
    attempts.set(new ParagraphSends.Attempts());
  }

  /** The attempts to send the run; empty before it has a process, and after its answer. */
  Optional<ParagraphSends.Attempts> attempts() {
    return Optional.ofNullable(attempts.get());
  }

  /** Ends the attempts, after an answer of the process or a failure. */
  public void answered() {
    attempts.remove();
  }

  /** The process to which the run was sent. It may have ended since. */
  public Optional<RunningProcess> process() {
    return Optional.ofNullable(process.get());
  }

  /** Whether a user has cancelled the run of the calling thread. */
  boolean cancelled() {
    return Optional.ofNullable(running.get()).filter(Job::isAborted).isPresent();
  }

  /** The paragraph that the calling thread runs; null if there is none. */
  public Paragraph running() {
    return running.get();
  }

  /** The running paragraph's note; empty when the thread runs no paragraph. */
  public Optional<Note> note() {
    return Optional.ofNullable(running.get()).map(Paragraph::getNote);
  }

  /** Id of the running paragraph's note; empty when the thread runs no paragraph. */
  String noteId() {
    return note().map(Note::getId).orElse("");
  }

  /** True while the thread continues a run whose server was lost. */
  public boolean recovering() {
    return job().filter(JobRecord::isContinued).isPresent();
  }

  /**
   * Creates a notice for the paragraph that the calling thread runs, if any. Any thread may use it.
   */
  Notice notice() {
    return notice(running.get());
  }

  Notice notice(Paragraph paragraph) {
    return new Notice(Optional.ofNullable(paragraph));
  }

  /** Text that a paragraph shows in place of its output while it waits for its process. */
  final class Notice {
    private final Optional<Paragraph> paragraph;
    private volatile boolean shown;

    private Notice(Optional<Paragraph> paragraph) {
      this.paragraph = paragraph;
    }

    void show(String line) {
      shown = true;
      send(
          (output, p) -> {
            // The new web interface shows no live output, only a result that follows an empty one.
            clear(output, p);
            if (p.getNote().isPersonalizedMode()) {
              // The calls below would change the shared paragraph instead of the user's copy.
              p.setResult(
                  new InterpreterResult(
                      InterpreterResult.Code.SUCCESS, InterpreterResult.Type.TEXT, line + "\n"));
              return;
            }
            output.onOutputUpdated(
                p.getNote().getId(), p.getId(), 0, InterpreterResult.Type.TEXT, line + "\n");
            // Also for browsers that open the note, and REST calls, during the wait.
            output.checkpointOutput(p.getNote().getId(), p.getId());
          });
      broadcast();
    }

    /**
     * Sends the paragraph to its pages. The new web interface ignores results while it is RUNNING.
     */
    void broadcast() {
      send(
          (output, p) -> {
            ConnectionManager pages = ((NotebookServer) output).getConnectionManager();
            if (p.getStatus() == Job.Status.RUNNING) {
              Paragraph waiting = new Paragraph(p);
              waiting.setStatusWithoutNotification(Job.Status.PENDING);
              sendState(pages, p, waiting);
            }
            sendState(pages, p, p);
          });
    }

    private void clear(RemoteInterpreterProcessListener output, Paragraph run) {
      run.getNote().clearParagraphOutputFields(run);
      sendState(((NotebookServer) output).getConnectionManager(), run, run);
    }

    /** Zeppelin's own broadcast also resets the forms of the note, in which users may be typing. */
    private void sendState(ConnectionManager pages, Paragraph run, Paragraph state) {
      Message message = new Message(Message.OP.PARAGRAPH).put("paragraph", state);
      if (run.getNote().isPersonalizedMode()) {
        pages.multicastToUser(run.getUser(), message);
      } else {
        pages.broadcast(run.getNote().getId(), message);
      }
    }

    /** Removes the text after the wait. */
    void remove() {
      if (shown) {
        send(this::clear);
        broadcast();
      }
    }

    /** Neither fails the run, nor changes a note that was loaded again meanwhile. */
    private void send(BiConsumer<RemoteInterpreterProcessListener, Paragraph> step) {
      try {
        paragraph
            .filter(p -> !p.getNote().isRemoved())
            .ifPresent(
                p ->
                    Optional.ofNullable(listener.apply(p.getNote().getId()))
                        .ifPresent(output -> step.accept(output, p)));
      } catch (RuntimeException e) {
        LOGGER.info("Reason for waiting not shown in a paragraph: {}", e.toString());
      }
    }
  }
}
