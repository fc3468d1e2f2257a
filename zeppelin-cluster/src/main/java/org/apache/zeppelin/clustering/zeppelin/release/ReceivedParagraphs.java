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
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.LazyOpenInterpreter;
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
 * <p>This class runs in the interpreter process. It stands for Zeppelin's map of jobs, into which
 * each job is put before it is submitted. Thread-safe.
 */
@TouchesZeppelin(ProcessServer.RECEIVED)
public final class ReceivedParagraphs implements InvocationHandler {

  /**
   * The local property with the {@link #id} of a job. A request for the result can give it in place
   * of the paragraph's id. Interpreters do not see it.
   */
  public static final String RUN_ID = "zeppelin.cluster.run";

  /**
   * What a process says to Zeppelin's call {@code interpret} in place of a result. The sentences
   * never change, because processes outlive an upgrade.
   */
  public enum Reply {
    /** The job has arrived before. */
    REPEATED("The process has received this run before"),
    /** The job was cancelled, and its code will never run. */
    DROPPED("The job was cancelled before it began"),
    /** Zeppelin's own reply if the process does not have the job, or no longer has it. */
    UNKNOWN("Job is finished, unable to recover it");

    private final String text;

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

  private final Map<Object, Object> byParagraph;
  private final CheckedEvents events;

  /** The numbers of each sender's runs. The request of a closed connection can arrive late. */
  private final Map<String, BitSet> accepted = new HashMap<>();

  private final Map<String, WeakReference<Object>> byRun = new HashMap<>();

  /** Runs whose cancel has found no job. It has its own connection, and can overtake them. */
  private final Set<String> cancelled = new HashSet<>();

  /** Personal copies and clones share the id of a paragraph, but each needs its last result. */
  private final Map<Object, Map<String, Object>> kept = new HashMap<>();

  private ReceivedParagraphs(Map<Object, Object> byParagraph, CheckedEvents events) {
    this.events = events;
    this.byParagraph = byParagraph;
  }

  /**
   * @param sender without spaces
   * @param number rises with each job of the sender, from 1
   */
  public static String id(String sender, long number) {
    return sender + " " + number;
  }

  /** Returns the one instance of the process, which the first call creates. */
  @SuppressWarnings("unchecked") // The type of Zeppelin's field.
  static synchronized ReceivedParagraphs install(Thread server) throws InvocationTargetException {
    Object jobs = ProcessServer.JOBS.read(server);
    if (Proxy.isProxyClass(jobs.getClass())) {
      return (ReceivedParagraphs) Proxy.getInvocationHandler(jobs);
    }
    AbortableConnects.install(ProcessServer.CLIENT.call(server));
    ReceivedParagraphs known =
        new ReceivedParagraphs((Map<Object, Object>) jobs, new CheckedEvents(server));
    ProcessServer.JOBS.write(
        server,
        Proxy.newProxyInstance(
            ReceivedParagraphs.class.getClassLoader(),
            new Class<?>[] {ConcurrentMap.class},
            known));
    ProcessServer.PROGRESS.write(server, new Progress(known));
    return known;
  }

  @Override
  public synchronized Object invoke(Object proxy, Method method, Object[] arguments)
      throws Throwable {
    if (method.getName().equals("put")) {
      receive(arguments[1]);
    } else if (method.getName().equals("remove")) {
      kept.remove(arguments[0]);
    } else if (method.getName().equals("get") && byRun.containsKey(arguments[0])) {
      return find(arguments[0]);
    }
    try {
      return method.invoke(byParagraph, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  /** Returns null if the job has not arrived, or is forgotten. */
  synchronized Job<?> find(Object run) {
    return byRun.containsKey(run) ? (Job<?>) byRun.get(run).get() : null;
  }

  /** Empty unless the interpreter of the job has failed to open. */
  String openFailure(String run) {
    Job<?> job = find(run);
    return job == null ? "" : ((Gate) job.getListener()).openFailure;
  }

  /** Returns false if the code has ended without any cancel. */
  synchronized boolean cancel(String run) {
    Job<?> job = find(run);
    if (job == null && (cancelled.contains(run) || !isAccepted(run))) {
      cancelled.add(run);
      return true;
    }
    return job != null && ((Gate) job.getListener()).cancelJob(job);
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
    return new IllegalStateException(reply.text);
  }

  /** True once for each run. */
  synchronized boolean accept(String run) {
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

    /** Empty unless the interpreter has failed to open. */
    private volatile String openFailure = "";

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

    private final transient ReceivedParagraphs jobs;

    Progress(ReceivedParagraphs jobs) {
      this.jobs = jobs;
    }

    @Override
    public Integer get(Object id) {
      Job<?> job = jobs.find(id);
      return job == null ? super.get(id) : ((Gate) job.getListener()).progressOf(job);
    }
  }
}
