// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.thrift.TException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.BoundedMap;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterContext;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResult;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResultMessage;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;
import org.apache.zeppelin.scheduler.Job;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a paragraph so that it runs once and gets its own result, however often the connection
 * breaks. Thread-safe.
 *
 * <p>A run has an id. Its process accepts each id once, and finds the job by it ({@link
 * ReceivedParagraphs}). Without an id, a process knows only the paragraph's latest job, which may
 * be of an earlier run.
 */
@TouchesZeppelin("run a paragraph once if the connection to its process breaks")
public final class ParagraphSends {
  /** Answer of a process that does not have the run, or no longer has it. */
  public static final String UNKNOWN_RUN = "Job is finished, unable to recover it";

  /** The start of the error of a run whose result is unknown. */
  public static final String BROKEN = "The connection to the interpreter process broke";

  private static final String UNKNOWN_RESULT =
      BROKEN
          + ", and the result of this run is unknown. Check the paragraph's effects, then run it again.";

  private static final String CANCELLED = "The run was cancelled before its process received it";
  private static final String DROPPED =
      "The paragraph was not run: it was cancelled in the queue of its interpreter process.";
  private static final String NO_RESULT =
      "The interpreter process has answered without a result. The paragraph may have run, or may"
          + " still run: check its effects.";
  private static final String STILL_QUEUED =
      "The paragraph was cancelled in the queue of an interpreter process that may still run it."
          + " Restart the interpreter to prevent that, and check the paragraph's effects.";

  private static final Logger LOGGER = LoggerFactory.getLogger(ParagraphSends.class);
  private static final int REMEMBERED_PROCESSES = 10_000;

  /** The local property with which Zeppelin asks a process for a job that it has already. */
  static final String RECOVER = "isRecover";

  /** Prepares a process for ids. */
  public interface Preparation {
    /** False if the process must get no ids. */
    boolean refusesRepeats(Client client) throws TException;
  }

  /** Checks that this server may still run the paragraph of the calling thread. */
  public interface Permission {
    void require() throws InterpreterException;
  }

  /** What the attempts of one run have done. Used by its thread only. */
  static final class Attempts {
    private boolean preparationBroke;
    private boolean sent;
  }

  private final CurrentParagraph current;
  private final Preparation preparation;
  private final Permission permission;

  /** Whether each process takes ids. A forgotten one is asked again. */
  private final Map<ProcessRef, Boolean> prepared =
      Collections.synchronizedMap(BoundedMap.lru(REMEMBERED_PROCESSES));

  public ParagraphSends(CurrentParagraph current, Preparation preparation, Permission permission) {
    this.current = current;
    this.preparation = preparation;
    this.permission = permission;
  }

  /**
   * Makes one attempt, and waits for the end of the run.
   *
   * @throws TException if the connection breaks; the same thread may then call again
   */
  public RemoteInterpreterResult interpret(
      Client client,
      String sessionId,
      String className,
      String code,
      RemoteInterpreterContext context)
      throws TException {
    Request request = new Request(client, sessionId, className, code, context);
    Optional<Attempts> tracked = current.attempts();
    if (tracked.isEmpty() || current.job().isEmpty()) {
      return request.run(Optional.empty());
    }
    boolean first = !tracked.get().sent;
    tracked.get().sent = true;
    RemoteInterpreterResult answer = attempt(request, current.job().get(), first);
    // Zeppelin would show neither answer, and call it a success unless this server has cancelled
    // the job. A cancel by the id of the paragraph can also come from a clone of the note.
    if (says(answer, InterpreterResult.Code.KEEP_PREVIOUS_RESULT, ReceivedParagraphs.DROPPED)) {
      return request.error(DROPPED);
    }
    return hasNoResult(answer) ? request.error(isCancelled() ? STILL_QUEUED : NO_RESULT) : answer;
  }

  private RemoteInterpreterResult attempt(Request request, JobRecord job, boolean first)
      throws TException {
    RemoteInterpreterContext context = request.context;
    Optional<String> id = job.idInProcess();
    if (first && !job.isContinued()) {
      // The connection may have waited for a silent machine.
      requirePermission();
      if (isCancelled() || !job.send()) {
        throw new InterpreterRPCException(CANCELLED);
      }
      RemoteInterpreterResult answer = request.run(id);
      return isUnknown(answer) ? request.error(UNKNOWN_RESULT) : answer;
    }
    if (!first) {
      LOGGER.warn(
          "Connection to a running paragraph lost, asking its process for the result paragraph={} note={}",
          context.getParagraphId(),
          context.getNoteId());
    } else if (!job.send()
        && !new JobCancel(id, request.sessionId, request.className).send(request.client)) {
      request.cancelIfThere();
    }
    RemoteInterpreterResult answer = request.result(id);
    if (isUnknown(answer) && id.isPresent()) {
      answer = sendAgain(request, job);
    }
    boolean unknown = isUnknown(answer) || (id.isEmpty() && !wasSeenRunning());
    return unknown && !job.isContinued() ? request.error(UNKNOWN_RESULT) : answer;
  }

  /** The process does not have the job, but an earlier request can still be on its way. */
  private RemoteInterpreterResult sendAgain(Request request, JobRecord job) throws TException {
    try {
      requirePermission();
    } catch (InterpreterRPCException e) {
      // Without an obstacle, the next owner of the note needs the id.
      return request.lastCall(job.idInProcess(), job.obstacle().orElseThrow(() -> e));
    }
    if (isCancelled()) {
      return request.lastCall(job.idInProcess(), CANCELLED);
    }
    LOGGER.info(
        "Send paragraph again paragraph={} note={}",
        request.context.getParagraphId(),
        request.context.getNoteId());
    return request.run(job.idInProcess());
  }

  /** Empty until this server has {@linkplain #prepare prepared} the process. */
  public Optional<Boolean> takesIds(ProcessRef process) {
    return Optional.ofNullable(prepared.get(process));
  }

  /**
   * Makes one attempt to prepare the calling thread's process. Returns true if it takes ids.
   *
   * @throws TException if the connection breaks; the same thread may then call again
   */
  public boolean prepare(Client client) throws TException {
    ProcessRef process = current.process().orElseThrow().ref();
    Attempts attempts = current.attempts().orElseThrow();
    try {
      Optional<Boolean> known = takesIds(process);
      boolean takes = known.isPresent() ? known.get() : preparation.refusesRepeats(client);
      prepared.put(process, takes);
      return takes;
    } catch (TException e) {
      if (attempts.preparationBroke) {
        // A process whose Java is too old for the module closes the connection each time.
        LOGGER.info("Runs get no ids process={}: {}", process, e.toString());
        prepared.putIfAbsent(process, false);
      }
      attempts.preparationBroke = true;
      throw e;
    }
  }

  /** Zeppelin makes no further attempt after this exception. */
  private void requirePermission() throws InterpreterRPCException {
    try {
      permission.require();
    } catch (InterpreterException e) {

      InterpreterRPCException refusal = new InterpreterRPCException(e.getMessage());
      refusal.initCause(e);
      throw refusal;
    }
  }

  private boolean isCancelled() {
    return current.cancelled() || current.job().orElseThrow().isCancelled();
  }

  private static boolean hasNoResult(RemoteInterpreterResult answer) {
    return InterpreterResult.Code.KEEP_PREVIOUS_RESULT.name().equals(answer.getCode())
        && answer.getMsgSize() == 0;
  }

  /** Zeppelin takes this status from the process. */
  private boolean wasSeenRunning() {
    return current.running() != null && current.running().getStatus() == Job.Status.RUNNING;
  }

  private static boolean isUnknown(RemoteInterpreterResult answer) {
    return says(answer, InterpreterResult.Code.ERROR, UNKNOWN_RUN);
  }

  private static boolean says(
      RemoteInterpreterResult answer, InterpreterResult.Code code, String text) {
    return code.name().equals(answer.getCode())
        && answer.getMsgSize() == 1
        && text.equals(answer.getMsg().get(0).getData());
  }

  /** Sets a local property of a request, which shares its map with the paragraph. */
  private static void setProperty(RemoteInterpreterContext context, String name, String value) {
    Map<String, String> properties = new HashMap<>(context.getLocalProperties());
    properties.put(name, value);
    context.setLocalProperties(properties);
  }

  /** The calls for one paragraph on one connection. */
  private static final class Request {
    private final Client client;
    private final String sessionId;
    private final String className;
    private final String code;
    private final RemoteInterpreterContext context;

    Request(
        Client client,
        String sessionId,
        String className,
        String code,
        RemoteInterpreterContext context) {
      this.client = client;
      this.sessionId = sessionId;
      this.className = className;
      this.code = code;
      this.context = context;
    }

    RemoteInterpreterResult run(Optional<String> id) throws TException {
      RemoteInterpreterContext run = context.deepCopy();
      id.ifPresent(value -> setProperty(run, ReceivedParagraphs.RUN_ID, value));
      try {
        return finalAnswer(call(code, run), id);
      } catch (InterpreterRPCException e) {
        if (String.valueOf(e.getErrorMessage()).contains(ReceivedParagraphs.DROPPED)) {
          return error(DROPPED);
        }
        if (!String.valueOf(e.getErrorMessage()).contains(ReceivedParagraphs.REPEATED)) {
          throw e;
        }
        return result(id);
      }
    }

    /** Fails with the reason if the process confirms that the job will never run. */
    RemoteInterpreterResult lastCall(Optional<String> id, String reason) throws TException {
      try {
        return result(id.map(ReceivedParagraphs.LAST_CALL::concat));
      } catch (InterpreterRPCException e) {
        throw String.valueOf(e.getErrorMessage()).contains(ReceivedParagraphs.TOO_LATE)
            ? e.setErrorMessage(reason)
            : e;
      }
    }

    RemoteInterpreterResult error(String text) {
      return new RemoteInterpreterResult(
          InterpreterResult.Code.ERROR.name(),
          new ArrayList<>(
              List.of(
                  new RemoteInterpreterResultMessage(InterpreterResult.Type.TEXT.name(), text))),
          context.getConfig(),
          context.getGui(),
          context.getNoteGui());
    }

    /** A process that does not have the job would cancel another one. */
    void cancelIfThere() throws TException {
      Job.Status status = Job.Status.valueOf(client.getStatus(sessionId, context.getParagraphId()));
      if (status.isPending() || status.isRunning()) {
        client.cancel(sessionId, className, context);
      }
    }

    /** Waits for the job that the process has already. */
    RemoteInterpreterResult result(Optional<String> id) throws TException {
      return finalAnswer(ask(id), id);
    }

    /**
     * The agent is not in a process, so its {@code Job.isTerminated} can be true for a job that is
     * starting. It then answers without a result. A job starts once, so the second answer is final.
     * For a job that was cancelled in the queue, it equals the first.
     */
    private RemoteInterpreterResult finalAnswer(RemoteInterpreterResult answer, Optional<String> id)
        throws TException {
      if (!hasNoResult(answer)) {
        return answer;
      }
      LOGGER.info(
          "Run answered without a result, asking its process again paragraph={} note={}",
          context.getParagraphId(),
          context.getNoteId());
      RemoteInterpreterResult second = ask(id);
      // With zeppelin.interpreter.result.cache=0, the process has forgotten the job.
      return isUnknown(second) ? answer : second;
    }

    private RemoteInterpreterResult ask(Optional<String> id) throws TException {
      RemoteInterpreterContext question = context.deepCopy();
      setProperty(question, RECOVER, "true");
      id.ifPresent(question::setParagraphId);
      return call("", question);
    }

    /** Not {@code client.interpret}, whose hook leads here. */
    private RemoteInterpreterResult call(String text, RemoteInterpreterContext sent)
        throws TException {
      client.send_interpret(sessionId, className, text, sent);
      return client.recv_interpret();
    }
  }
}
