// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.HomeWaits;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.WaitListener;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobRunner;
import org.apache.zeppelin.clustering.zeppelin.release.OutputListeners;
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
 * Finds the job of the calling thread, because Zeppelin passes no context to its hooks. If the job
 * has to wait for a process, its paragraph can show the reason.
 */
@TouchesZeppelin("show in the paragraph why a start waits")
public final class CurrentParagraph {

  private static final Logger LOGGER = LoggerFactory.getLogger(CurrentParagraph.class);

  private final ThreadLocal<Attempt> current = new ThreadLocal<>();
  private final ThreadLocal<Paragraph> completing = new ThreadLocal<>();
  private final Function<String, RemoteInterpreterProcessListener> listener;

  /** What one thread has learnt in one attempt to execute a job. */
  public static final class Attempt {
    final JobRunner job;
    private final Paragraph paragraph;
    private RunningProcess process;

    /** The cause of an error that is not one of the code. */
    private Answer failure = Answer.ERROR;

    private Optional<String> openFailure = Optional.empty();

    /** Empty if a user watches the job. */
    Optional<HomeWaits.Wait> home = Optional.empty();

    private Attempt(JobRunner job, Paragraph paragraph) {
      this.job = job;
      this.paragraph = paragraph;
    }

    public Answer failure() {
      return failure;
    }

    /** True if the job was not sent because of its home, and must wait for it again. */
    public boolean hasMissedHome() {
      return home.filter(HomeWaits.Wait::hasMissed).isPresent();
    }

    /** Why the interpreter has not opened, according to its process. No code has run then. */
    public Optional<String> openFailure() {
      return openFailure;
    }
  }

  /**
   * @param listener shows the output of the note with the given id in browsers; null unless this
   *     server has the note
   */
  public CurrentParagraph(Function<String, RemoteInterpreterProcessListener> listener) {
    this.listener = listener;
  }

  /** Begins an attempt on the calling thread. {@link #end} must follow. */
  public Attempt begin(JobRunner job, Paragraph shown) {
    current.set(new Attempt(job, shown));
    return current.get();
  }

  public void end() {
    current.remove();
  }

  /** Begins a completion on the calling thread, and returns the action that ends it. */
  public Runnable completes(Paragraph typed) {
    completing.set(typed);
    return completing::remove;
  }

  /** The paragraph for which the calling thread needs a process, to run or to complete its code. */
  Optional<Paragraph> needingProcess() {
    return Optional.ofNullable(running()).or(() -> Optional.ofNullable(completing.get()));
  }

  Optional<Attempt> attempt() {
    return Optional.ofNullable(current.get());
  }

  /** Empty unless the calling thread's job may use a process only at its home. */
  Optional<HomeWaits.Wait> home() {
    return attempt().flatMap(attempt -> attempt.home).filter(HomeWaits.Wait::needsHome);
  }

  /** Empty if the calling thread runs no paragraph. */
  public Optional<JobRunner> job() {
    return attempt().map(attempt -> attempt.job);
  }

  /** Sets the process that the job needs, before it is sent there. */
  void needs(RunningProcess used) {
    attempt().ifPresent(attempt -> attempt.process = used);
  }

  /** The process of the job. It may have ended since. */
  public Optional<RunningProcess> process() {
    return attempt().map(attempt -> attempt.process);
  }

  /** Declares what the error means that the attempt is about to return. */
  public void fails(Answer failure) {
    attempt().ifPresent(attempt -> attempt.failure = failure);
  }

  /** See {@link Attempt#openFailure}. */
  public void failsToOpen(String cause) {
    attempt().ifPresent(attempt -> attempt.openFailure = Optional.of(cause));
  }

  /** True if the job must not wait for a process any longer. */
  boolean hasStopped() {
    return job().filter(job -> job.life().hasStopped()).isPresent();
  }

  /** The paragraph that the calling thread runs; null if there is none. */
  public Paragraph running() {
    return attempt().map(attempt -> attempt.paragraph).orElse(null);
  }

  /** The running paragraph's note; empty when the thread runs no paragraph. */
  public Optional<Note> note() {
    return Optional.ofNullable(running()).map(Paragraph::getNote);
  }

  /** Id of the running paragraph's note; empty when the thread runs no paragraph. */
  String noteId() {
    return note().map(Note::getId).orElse("");
  }

  /** True while the thread continues a run whose server was lost. */
  public boolean recovering() {
    return job().filter(job -> job.life().isContinued()).isPresent();
  }

  /**
   * Creates a notice for the paragraph that the calling thread runs, if any. Any thread may use it.
   */
  Notice notice() {
    return new Notice(attempt());
  }

  /** Shows the reasons in the calling thread's paragraph. Any thread may use it. */
  WaitListener waitListener() {
    Optional<JobRunner> job = job();
    return WaitListener.of(
        notice()::show, () -> job.filter(it -> it.life().isCancelled()).isPresent());
  }

  /** Text that a paragraph shows in place of its output while it waits for its process. */
  final class Notice {
    private final Optional<Attempt> attempt;
    private volatile boolean shown;

    private Notice(Optional<Attempt> attempt) {
      this.attempt = attempt;
    }

    /** An empty line removes the text. */
    void show(String line) {
      if (line.isEmpty()) {
        remove();
        return;
      }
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
            OutputListeners.update(
                output,
                p.getNote().getId(),
                p.getId(),
                0,
                InterpreterResult.Type.TEXT,
                line + "\n");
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

    /** Neither fails the job, nor changes its result or a note that was loaded again. */
    private void send(BiConsumer<RemoteInterpreterProcessListener, Paragraph> step) {
      try {
        attempt
            .filter(each -> each.job.life().outcome().isEmpty())
            .map(each -> each.paragraph)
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
