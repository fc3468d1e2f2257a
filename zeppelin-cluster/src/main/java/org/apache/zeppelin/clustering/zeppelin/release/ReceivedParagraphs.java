// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.helium.Application;
import org.apache.zeppelin.helium.ApplicationContext;
import org.apache.zeppelin.helium.ApplicationException;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.LazyOpenInterpreter;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterServer.InterpretJob;
import org.apache.zeppelin.resource.ResourceSet;
import org.apache.zeppelin.scheduler.AbstractScheduler;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.scheduler.JobListener;
import org.apache.zeppelin.scheduler.Scheduler;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Lets an interpreter process know each job by its id: it accepts the id once, and answers for it
 * with the status, the progress, the result, or a cancel. Zeppelin knows only paragraphs, whose ids
 * the clones of a note share.
 *
 * <p>This class runs in the interpreter process, as a Helium application. The first release that
 * loads it into a process stays in effect there.
 */
@TouchesZeppelin(ProcessServer.RECEIVED)
public final class ReceivedParagraphs extends Application {

  /**
   * The local property with the {@link #id} of a job. A request for the result can give it in place
   * of the paragraph's id. Interpreters do not see it. The id of this application begins with it.
   */
  public static final String RUN_ID = "zeppelin.cluster.run";

  /** What a server asks about a job, in a request for its result. */
  public enum Question {
    /** Refuse the job if it has not arrived yet. */
    LAST_CALL("last call for "),
    /** Cancel the job, also if it has yet to arrive. */
    CANCEL("cancel of "),
    /** A success if the process has the job. Its text says why the interpreter has not opened. */
    ARRIVAL("arrival of "),
    RESULT("");

    private final String prefix;

    Question(String prefix) {
      this.prefix = prefix;
    }

    /** Returns what the request has in place of the paragraph's id. */
    public String about(String id) {
      return prefix + id;
    }

    static Question of(String request) {
      return Stream.of(values()).filter(each -> request.startsWith(each.prefix)).findFirst().get();
    }
  }

  /**
   * What a process says about a job. Zeppelin's calls carry only text, so a reply travels as its
   * name or its sentence. Neither may change, because processes outlive an upgrade.
   */
  public enum Reply {
    /**
     * To the loading of this class. The process accepts each id once, also in requests for status
     * and progress.
     */
    TELLS_STATE,
    /** The job has arrived before. */
    REPEATED("The process has received this run before"),
    /** To a last call: the job will never run. */
    TOO_LATE("The run has not arrived, and will be refused"),
    /** The job was cancelled, and its code will never run. */
    DROPPED("The job was cancelled before it began"),
    /** To a cancel: the code has ended without it. Any other success confirms the cancel. */
    ENDED,
    /** Zeppelin's own reply if the process does not have the job, or no longer has it. */
    UNKNOWN("Job is finished, unable to recover it");

    private final String text;

    Reply() {
      this.text = name();
    }

    Reply(String text) {
      this.text = text;
    }

    public boolean is(String message) {
      return text.equals(message);
    }

    /** Zeppelin puts the class of an exception before its message. */
    public boolean ends(String error) {
      return error != null && error.endsWith(text);
    }
  }

  private final String answer;

  public ReceivedParagraphs(ApplicationContext context) throws InvocationTargetException {
    super(context);
    answer = record().apply(context.getApplicationInstanceId(), context.getParagraphId());
  }

  /**
   * @param sender without spaces
   * @param number rises with each job of the sender, from 1
   */
  public static String id(String sender, long number) {
    return sender + " " + number;
  }

  /** The record may be of another release's jar, so only an interface of the JDK is used. */
  @SuppressWarnings("unchecked")
  private static BinaryOperator<String> record() throws InvocationTargetException {
    Thread server = ProcessServer.find();
    synchronized (server.getClass()) {
      AbortableConnects.install(ProcessServer.CLIENT.call(server));
      Object jobs = ProcessServer.JOBS.read(server);
      if (!Proxy.isProxyClass(jobs.getClass())) {
        Jobs known = new Jobs((Map<Object, Object>) jobs, new CheckedEvents(server));
        jobs =
            Proxy.newProxyInstance(
                Jobs.class.getClassLoader(), new Class<?>[] {ConcurrentMap.class}, known);
        ProcessServer.JOBS.write(server, jobs);
        ProcessServer.PROGRESS.write(server, new Progress(known));
      }
      return (BinaryOperator<String>) Proxy.getInvocationHandler(jobs);
    }
  }

  /**
   * Stands between one job and its interpreter, and replaces Zeppelin's listener, on whose monitor
   * the calls wait for the job. Zeppelin would execute a job that was cancelled in the queue, or
   * while its interpreter opens.
   */
  @SuppressWarnings({"rawtypes", "unchecked"}) // The interface is generic only in some releases.
  private static final class Gate extends LazyOpenInterpreter implements JobListener {
    private final String id;
    private final LazyOpenInterpreter interpreter;

    /** The map in which Zeppelin's {@code getStatus} looks. */
    private final Map<String, Object> scheduled;

    /** What the code reports through its context. */
    private final Map<String, Integer> progress = new ConcurrentHashMap<>();

    private boolean begun;
    private boolean returned;
    private boolean cancelled;

    /** A second cancel beside the first could end the savepoint that Flink writes for it. */
    private Thread cancelling;

    /** Null unless the interpreter has failed to open. */
    private volatile String openFailure;

    Gate(String id, LazyOpenInterpreter interpreter) {
      super(interpreter);
      this.id = id;
      this.interpreter = interpreter;
      Scheduler scheduler = interpreter.getScheduler();
      this.scheduled =
          scheduler instanceof AbstractScheduler
              ? (Map<String, Object>) ProcessServer.SCHEDULED.read(scheduler)
              : new HashMap<>();
    }

    @Override
    public boolean isOpen() {
      return interpreter.isOpen();
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // A cancel must not wait for it.
    public void open() throws InterpreterException {
      try {
        interpreter.open();
      } catch (InterpreterException | RuntimeException | Error e) {
        openFailure = e.toString();
        throw e;
      }
    }

    @Override
    public InterpreterResult interpret(String code, InterpreterContext context)
        throws InterpreterException {
      if (isCancelled()) {
        // The output of precode.
        context.out.clear();
        return dropped();
      }
      try {
        return interpreter.interpret(code, context);
      } finally {
        synchronized (this) {
          returned = true;
        }
      }
    }

    private synchronized boolean isCancelled() {
      return cancelled;
    }

    private static InterpreterResult dropped() {
      return new InterpreterResult(InterpreterResult.Code.KEEP_PREVIOUS_RESULT, Reply.DROPPED.text);
    }

    /** Returns false if the code has ended without any cancel. */
    synchronized boolean cancelJob(Job job) {
      if (returned || job.getStatus().isCompleted()) {
        return cancelled;
      }
      cancelled = true;
      if (!begun) {
        job.setStatus(Job.Status.ABORT);
      } else if (cancelling == null || !cancelling.isAlive()) {
        // As in Zeppelin, the caller does not wait for the interpreter.
        cancelling = new Thread(() -> interrupt(job), "cluster-job-cancel");
        cancelling.start();
      }
      return true;
    }

    private void interrupt(Job job) {
      try {
        interpreter.cancel((InterpreterContext) ProcessServer.JOB_CONTEXT.read(job));
      } catch (InterpreterException e) {
        throw new IllegalStateException("Paragraph " + job.getId() + " was not cancelled", e);
      }
    }

    /** Returns null after an error, which Zeppelin then gets and reports itself. */
    Integer progressOf(Job job) {
      InterpreterContext context = (InterpreterContext) ProcessServer.JOB_CONTEXT.read(job);
      Integer reported = progress.get(context.getParagraphId());
      try {
        return reported == null ? interpreter.getProgress(context) : reported;
      } catch (InterpreterException e) {
        return null;
      }
    }

    @Override
    public void onProgressUpdate(Job job, int progress) {
      // Servers ask for the progress.
    }

    @Override
    public synchronized void onStatusChange(Job job, Job.Status before, Job.Status after) {
      notifyAll();
      if (after == Job.Status.RUNNING && job.isAborted()) {
        // The cancel has come just after the scheduler's check.
        job.setStatusWithoutNotification(Job.Status.ABORT);
        throw new CancellationException(Reply.DROPPED.text);
      }
      begun |= after == Job.Status.RUNNING;
      if (after == Job.Status.ABORT && !begun) {
        ProcessServer.ABORTED.write(job, true);
        job.setResult(dropped());
      }
      if (after == Job.Status.RUNNING || (after == Job.Status.PENDING && !cancelled)) {
        scheduled.put(id, job);
      } else {
        scheduled.remove(id);
      }
    }
  }

  /** Stands for Zeppelin's map of reported progress, in which each request looks first. */
  private static final class Progress extends ConcurrentHashMap<String, Integer> {
    private static final long serialVersionUID = 1;

    private final transient Jobs jobs;

    Progress(Jobs jobs) {
      this.jobs = jobs;
    }

    @Override
    public Integer get(Object id) {
      Job<?> job = jobs.find(id);
      return job == null ? super.get(id) : ((Gate) job.getListener()).progressOf(job);
    }
  }

  /** Stands for Zeppelin's map of jobs, into which each job is put before it is submitted. */
  private static final class Jobs implements InvocationHandler, BinaryOperator<String> {
    private final Map<Object, Object> byParagraph;
    private final CheckedEvents events;

    /** The numbers of each sender's runs. The request of a closed connection can arrive late. */
    private final Map<String, BitSet> accepted = new HashMap<>();

    private final Map<String, WeakReference<Object>> byRun = new HashMap<>();

    /** Runs whose cancel has found no job. It has its own connection, and can overtake them. */
    private final Set<String> cancelled = new HashSet<>();

    /** Personal copies and clones share the id of a paragraph, but each needs its last result. */
    private final Map<Object, Map<String, Object>> kept = new HashMap<>();

    private Jobs(Map<Object, Object> byParagraph, CheckedEvents events) {
      this.events = events;
      this.byParagraph = byParagraph;
    }

    @Override
    public synchronized Object invoke(Object proxy, Method method, Object[] arguments)
        throws Throwable {
      if (method.getName().equals("put")) {
        receive(arguments[1]);
      } else if (method.getName().equals("remove")) {
        kept.remove(arguments[0]);
      } else if (method.getName().equals("get")) {
        return answer((String) arguments[0]);
      }
      try {
        return method.invoke(byParagraph, arguments);
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }

    /** Returns the job whose result Zeppelin sends; null if it is unknown. */
    private Object answer(String request) {
      Question question = Question.of(request);
      String run = request.substring(question.prefix.length());
      if (question == Question.CANCEL) {
        return cancel(run);
      }
      if (question == Question.ARRIVAL) {
        return arrival(run);
      }
      if (question == Question.LAST_CALL && accept(run)) {
        throw refusal(Reply.TOO_LATE);
      }
      return byRun.containsKey(run) ? find(run) : byParagraph.get(run);
    }

    synchronized Job<?> find(Object run) {
      return byRun.containsKey(run) ? (Job<?>) byRun.get(run).get() : null;
    }

    private Object arrival(String run) {
      Job<?> job = find(run);
      if (job == null) {
        return null;
      }
      String failure = ((Gate) job.getListener()).openFailure;
      InterpreterResult reply = new InterpreterResult(InterpreterResult.Code.SUCCESS);
      if (failure != null) {
        reply.add(InterpreterResult.Type.TEXT, failure);
      }
      return finished(run, Question.ARRIVAL, reply);
    }

    private Object cancel(String run) {
      Job<?> job = find(run);
      InterpreterResult reply = new InterpreterResult(InterpreterResult.Code.SUCCESS);
      if (job == null && (cancelled.contains(run) || !isAccepted(run))) {
        cancelled.add(run);
      } else if (job == null || !((Gate) job.getListener()).cancelJob(job)) {
        reply.add(InterpreterResult.Type.TEXT, Reply.ENDED.text);
      }
      return finished(run, Question.CANCEL, reply);
    }

    /** Returns a finished job that has the reply as its result. */
    private static Object finished(String run, Question question, InterpreterResult reply) {
      InterpretJob done = new InterpretJob(run, question.about(run), null, null, "", null);
      done.setResult(reply);
      done.setStatus(Job.Status.FINISHED);
      return done;
    }

    private void receive(Object job) {
      InterpreterContext context = (InterpreterContext) ProcessServer.JOB_CONTEXT.read(job);
      String run = context.getLocalProperties().remove(RUN_ID);
      if (run == null) {
        return;
      }
      if (!accept(run)) {
        throw refusal(Reply.REPEATED);
      }
      if (cancelled.contains(run)) {
        throw refusal(Reply.DROPPED);
      }
      Gate gate = new Gate(run, (LazyOpenInterpreter) ProcessServer.JOB_INTERPRETER.read(job));
      ProcessServer.JOB_INTERPRETER.write(job, gate);
      ProcessServer.CONTEXT_PROGRESS.write(context, gate.progress);
      context.setIntpEventClient(events);
      events.connect(context.getResourcePool());
      if (run.startsWith(PersonalOutput.JOB)) {
        PersonalOutput.install(events, context);
      }
      ((Job<?>) job).setListener(gate);
      byRun.values().removeIf(known -> known.get() == null);
      byRun.put(run, new WeakReference<>(job));
      AuthenticationInfo user = context.getAuthenticationInfo();
      kept.computeIfAbsent(context.getParagraphId(), any -> new HashMap<>())
          .put(context.getNoteId() + " " + (user == null ? "" : user.getUser()), job);
    }

    private static IllegalStateException refusal(Reply reply) {
      return ThrownAnswers.unlogged(new IllegalStateException(reply.text));
    }

    /** True once for each run. */
    private boolean accept(String run) {
      boolean first = !isAccepted(run);
      numbersOfSender(run).set(number(run));
      return first;
    }

    private boolean isAccepted(String run) {
      return numbersOfSender(run).get(number(run));
    }

    private BitSet numbersOfSender(String run) {
      return accepted.computeIfAbsent(run.split(" ", 2)[0], any -> new BitSet());
    }

    private static int number(String run) {
      return Integer.parseInt(run.split(" ", 2)[1]);
    }

    @Override
    public String apply(String id, String paragraphId) {
      return Reply.TELLS_STATE.text;
    }
  }

  @Override
  public void run(ResourceSet resources) {
    // The constructor has done everything.
  }

  /** Only the message of this exception returns to the server. */
  @Override
  public void unload() throws ApplicationException {
    throw ThrownAnswers.unlogged(new ApplicationException(answer));
  }
}
