// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.cache.CacheBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.thrift.TException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.JobLife;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobLife.Phase;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.JobRunner;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.zeppelin.release.ProcessRequest;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs.Reply;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterResult.Code;
import org.apache.zeppelin.interpreter.LazyOpenInterpreter;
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
 *
 * <p>Zeppelin itself sends a paragraph up to three times after a broken connection. Connections
 * that its own launcher opens have neither keep-alive nor a timeout.
 */
@TouchesZeppelin("run a paragraph once if the connection to its process breaks")
public final class ParagraphSends {
  private static final String UNKNOWN_RESULT =
      "The connection to the interpreter process broke, and the result of this run is unknown."
          + " Check the paragraph's effects, then run it again.";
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
  private static final String RECOVER = "isRecover";

  private final CurrentParagraph current;

  /** Whether each process takes ids. A forgotten one is asked again. */
  private final Map<ProcessRef, Boolean> takesIds =
      CacheBuilder.newBuilder()
          .maximumSize(REMEMBERED_PROCESSES)
          .<ProcessRef, Boolean>build()
          .asMap();

  public ParagraphSends(CurrentParagraph current) {
    this.current = current;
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
    Optional<JobRunner> job = current.job();
    if (job.isEmpty()) {
      return request.run(Optional.empty());
    }
    RemoteInterpreterResult answer = attempt(request, job.get());
    if (says(answer, Code.KEEP_PREVIOUS_RESULT, Reply.DROPPED)) {
      return request.fail(Answer.NOT_RUN, DROPPED);
    }
    if (mayNotHaveOpened(answer)) {
      job.get()
          .record()
          .idInProcess()
          .flatMap(request::openFailure)
          .ifPresent(current::failsToOpen);
    }
    // Zeppelin would call it a success. A cancel by the paragraph's id can also come from a clone.
    return hasNoResult(answer)
        ? request.fail(Answer.ERROR, job.get().life().isCancelled() ? STILL_QUEUED : NO_RESULT)
        : answer;
  }

  private RemoteInterpreterResult attempt(Request request, JobRunner job) throws TException {
    JobLife life = job.life();
    Optional<String> id = job.record().idInProcess();
    if (life.isUnsent()) {
      // The connection may have waited for a silent machine.
      Optional<String> refusal = job.refusal();
      if (refusal.isPresent() || !job.send()) {
        return request.fail(Answer.NOT_RUN, refusal.orElse(DROPPED));
      }
      return request.run(id);
    }
    if (life.wasSent()) {
      LOGGER.warn(
          "Connection to a running paragraph lost, asking its process for the result {}", job);
    } else {
      job.send();
    }
    RemoteInterpreterResult answer = request.result(id);
    if (isUnknown(answer) && id.isPresent()) {
      answer = sendAgain(request, job);
    }
    // Code can print the same sentence. The job cannot arrive any more, so the process can tell.
    boolean missing = isUnknown(answer) && (id.isEmpty() || !request.hasJob(id.get()));
    if (life.isContinued()) {
      return missing
          ? request.fail(
              Answer.LOST,
              "The server that ran this paragraph was lost, and the process of interpreter group "
                  + job.record().group()
                  + " does not have the run: it did not arrive there, or its result was not fetched in time."
                  + " Check its effects. Run the paragraph again.")
          : answer;
    }
    // Without an id, the answer can be that of the paragraph's last job.
    boolean unknown = missing || (id.isEmpty() && life.phase() != Phase.RUNNING);
    return unknown ? request.fail(Answer.LOST, UNKNOWN_RESULT) : answer;
  }

  /** The process does not have the job, but an earlier request can still be on its way. */
  private RemoteInterpreterResult sendAgain(Request request, JobRunner job) throws TException {
    Optional<String> id = job.record().idInProcess();
    Optional<String> refusal = job.refusal();
    if (job.life().isCancelled() || job.life().outcome().isPresent()) {
      return request.lastCall(id, DROPPED);
    }
    if (refusal.isPresent()) {
      // Without an obstacle, the next owner of the note needs the id.
      return job.life().obstacle().isPresent()
          ? request.lastCall(id, job.life().obstacle().get())
          : request.fail(Answer.LOST, refusal.get());
    }
    LOGGER.info("Send paragraph again {}", job);
    return request.run(id);
  }

  /** Empty until this server has {@linkplain #askForIds asked} the process. */
  public Optional<Boolean> takesIds(ProcessRef process) {
    return Optional.ofNullable(takesIds.get(process));
  }

  /**
   * Returns true if the calling thread's process takes ids.
   *
   * @throws TException if the connection breaks; the same thread may then call again
   */
  public boolean askForIds(Client client) throws TException {
    return askForIds(client, current.process().orElseThrow().ref());
  }

  private boolean askForIds(Client client, ProcessRef process) throws TException {
    Boolean known = takesIds.get(process);
    boolean takes = known == null ? ProcessRequest.isOpen(client) : known;
    takesIds.put(process, takes);
    return takes;
  }

  /** The status of a sent job. Without the module's jar, it can be that of a clone's paragraph. */
  public Job.Status status(Client client, String sessionId, JobRecord job) throws TException {
    if (job.idInProcess().isPresent()) {
      askForIds(client, new ProcessRef(job.group(), job.epoch()));
    }
    return Job.Status.valueOf(client.getStatus(sessionId, nameOf(job)));
  }

  /** What a request for the status or the progress of a sent job has as the paragraph's id. */
  public String nameOf(JobRecord job) {
    ProcessRef process = new ProcessRef(job.group(), job.epoch());
    return job.idInProcess()
        .filter(id -> takesIds.getOrDefault(process, false))
        .orElse(job.paragraphId());
  }

  /** True if the process only logs a failed {@code z.run}: it lacks the module's jar. */
  public boolean hidesLostStarts(Client client, JobRecord job) {
    ProcessRef process = new ProcessRef(job.group(), job.epoch());
    try {
      return job.idInProcess().isEmpty() || !askForIds(client, process);
    } catch (TException e) {
      return true;
    }
  }

  /**
   * Cancels one job. Zeppelin's own call names only the paragraph, whose id clones share.
   *
   * @return {@code WANTED}, without any effect, if the process lacks the module's jar
   */
  public static Cancel cancel(Client client, Optional<String> id) throws TException {
    if (id.isEmpty()) {
      return Cancel.WANTED;
    }
    return ProcessRequest.cancel(id.get())
        .send(client)
        .map(hit -> hit ? Cancel.DELIVERED : Cancel.MISSED)
        .orElse(Cancel.WANTED);
  }

  /** Only spares other errors a question to the process: code can print the same text. */
  private static boolean mayNotHaveOpened(RemoteInterpreterResult answer) {
    String frame = LazyOpenInterpreter.class.getName() + ".open(";
    return Code.ERROR.name().equals(answer.getCode())
        && answer.getMsgSize() == 1
        && String.valueOf(answer.getMsg().get(0).getData()).contains(frame);
  }

  private static boolean hasNoResult(RemoteInterpreterResult answer) {
    return Code.KEEP_PREVIOUS_RESULT.name().equals(answer.getCode()) && answer.getMsgSize() == 0;
  }

  private static boolean isUnknown(RemoteInterpreterResult answer) {
    return says(answer, Code.ERROR, Reply.UNKNOWN);
  }

  private static boolean says(RemoteInterpreterResult answer, Code code, Reply reply) {
    return code.name().equals(answer.getCode())
        && answer.getMsgSize() == 1
        && reply.is(answer.getMsg().get(0).getData());
  }

  /** The calls for one paragraph on one connection. */
  private final class Request {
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
      id.ifPresent(value -> run.putToLocalProperties(ReceivedParagraphs.RUN_ID, value));
      try {
        return finalAnswer(call(code, run), id);
      } catch (InterpreterRPCException e) {
        if (Reply.DROPPED.ends(e.getErrorMessage())) {
          return fail(Answer.NOT_RUN, DROPPED);
        }
        if (!Reply.REPEATED.ends(e.getErrorMessage())) {
          throw e;
        }
        return result(id);
      }
    }

    /** Fails with the reason if the process confirms that the job will never run. */
    RemoteInterpreterResult lastCall(Optional<String> id, String reason) throws TException {
      boolean tooLate = ProcessRequest.lastCall(id.orElseThrow()).send(client).orElse(false);
      return tooLate ? fail(Answer.NOT_RUN, reason) : result(id);
    }

    /** Also false if the process lacks the module's jar. */
    boolean hasJob(String id) throws TException {
      return ProcessRequest.hasJob(id).send(client).orElse(false);
    }

    /** Empty if the interpreter has opened, or the process cannot tell. */
    Optional<String> openFailure(String id) {
      try {
        return ProcessRequest.openFailure(id).send(client).flatMap(why -> why.lines().findFirst());
      } catch (TException e) {
        // The job has its result, and the next one shows the failure again.
        LOGGER.debug("Opening of an interpreter unknown paragraph={}", context.getParagraphId(), e);
        return Optional.empty();
      }
    }

    RemoteInterpreterResult fail(Answer meaning, String text) {
      current.fails(meaning);
      return new RemoteInterpreterResult(
          Code.ERROR.name(),
          new ArrayList<>(
              List.of(
                  new RemoteInterpreterResultMessage(InterpreterResult.Type.TEXT.name(), text))),
          context.getConfig(),
          context.getGui(),
          context.getNoteGui());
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
      question.putToLocalProperties(RECOVER, "true");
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
