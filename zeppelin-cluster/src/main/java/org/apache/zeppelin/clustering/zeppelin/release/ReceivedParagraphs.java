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
import java.util.concurrent.ConcurrentMap;
import java.util.function.BinaryOperator;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.BoundedMap;
import org.apache.zeppelin.helium.Application;
import org.apache.zeppelin.helium.ApplicationContext;
import org.apache.zeppelin.helium.ApplicationException;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterServer.InterpretJob;
import org.apache.zeppelin.resource.ResourceSet;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.scheduler.JobListener;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Lets an interpreter process say whether it has received a paragraph from a server that was lost.
 *
 * <p>This class runs in the interpreter process, as a Helium application. With the id of a sender
 * and no paragraph, it starts to record the paragraphs that carry a {@link #mark} of this sender.
 * With a mark as its id, it refuses all further paragraphs of the sender, and answers.
 *
 * <p>Once it is loaded, the process accepts each {@link #RUN_ID} once. Only servers of earlier
 * releases send marks.
 */
@TouchesZeppelin(ProcessServer.RECEIVED)
public final class ReceivedParagraphs extends Application {

  /** The local property that has the mark. Interpreters do not see it. */
  public static final String PROPERTY = "zeppelin.cluster.send";

  /** Answer: the job that the process has for the paragraph is the marked one. */
  public static final String RECEIVED = "The process has the paragraph of the lost server";

  /** Answer: the marked paragraph has not run, and never will. */
  public static final String NOT_RECEIVED = "The lost server has not sent the paragraph";

  /**
   * The local property with the id of a run, in the form of a {@link #mark}. A request for the
   * result can give it in place of the paragraph's id. Interpreters do not see it.
   */
  public static final String RUN_ID = "zeppelin.cluster.run";

  /** Answer to an id that starts with {@link #RUN_ID}. Earlier releases have no ids of runs. */
  public static final String KNOWS_RUN_IDS = "The process accepts each run once";

  /** The error for the id of a run that has arrived before. */
  public static final String REPEATED = "The process has received this run before";

  /** Before the id in a request for a result: refuse this run if it has not arrived yet. */
  public static final String LAST_CALL = "last call for ";

  /** The error that confirms such a refusal. Earlier releases just do not find the run. */
  public static final String TOO_LATE = "The run has not arrived, and will be refused";

  /** The message of a job that was cancelled in the queue, and will never run. */
  public static final String DROPPED = "The job was cancelled before it began";

  /**
   * Before the id in a request for a result: cancel this run, also if it has yet to arrive. The
   * answer is a success. Earlier releases just do not find the run.
   */
  public static final String CANCEL = "cancel of ";

  private static final int REMEMBERED_SENDERS = 10_000;

  /** Empty if there is none. */
  private final String answer;

  /**
   * @param context has the id of a sender, or a mark and its paragraph
   */
  public ReceivedParagraphs(ApplicationContext context) {
    super(context);
    answer = record().apply(context.getApplicationInstanceId(), context.getParagraphId());
  }

  /**
   * @param sender without spaces
   * @param number rises with each paragraph of the sender, from 1
   */
  public static String mark(String sender, long number) {
    return sender + " " + number;
  }

  /** The record may be of another release's jar, so only an interface of the JDK is used. */
  @SuppressWarnings("unchecked")
  private static BinaryOperator<String> record() {
    Thread server = ProcessServer.find();
    synchronized (server.getClass()) {
      Object jobs = ProcessServer.JOBS.read(server);
      if (!Proxy.isProxyClass(jobs.getClass())) {
        jobs =
            Proxy.newProxyInstance(
                Jobs.class.getClassLoader(),
                new Class<?>[] {ConcurrentMap.class},
                new Jobs((Map<Object, Object>) jobs));
        ProcessServer.JOBS.write(server, jobs);
      }
      return (BinaryOperator<String>) Proxy.getInvocationHandler(jobs);
    }
  }

  /**
   * Zeppelin cancels a queued job only by its status, and the scheduler would still execute it.
   * This replaces Zeppelin's listener, on whose monitor the calls wait for the job. A result with a
   * message tells the server that the job will never run.
   */
  @SuppressWarnings({"rawtypes", "unchecked"}) // The interface is generic only in some releases.
  private static final class StaysAborted implements JobListener {
    private boolean begun;

    /** A second cancel beside the first could end the savepoint that Flink writes for it. */
    private Thread cancelling;

    synchronized void cancel(Job job) {
      if (!begun) {
        job.setStatus(Job.Status.ABORT);
      } else if (job.isRunning() && (cancelling == null || !cancelling.isAlive())) {
        // As in Zeppelin, the caller does not wait for the interpreter.
        cancelling = new Thread(() -> interrupt(job), "cluster-job-cancel");
        cancelling.start();
      }
    }

    private static void interrupt(Job job) {
      try {
        ((Interpreter) ProcessServer.JOB_INTERPRETER.read(job))
            .cancel((InterpreterContext) ProcessServer.JOB_CONTEXT.read(job));
      } catch (InterpreterException e) {
        throw new IllegalStateException("Paragraph " + job.getId() + " was not cancelled", e);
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
        throw new CancellationException(DROPPED);
      }
      begun |= after == Job.Status.RUNNING;
      if (after == Job.Status.ABORT && !begun) {
        JobQueue.setAborted(job, true);
        job.setResult(new InterpreterResult(InterpreterResult.Code.KEEP_PREVIOUS_RESULT, DROPPED));
      }
    }
  }

  /** Stands for Zeppelin's map of jobs, into which each job is put before it is submitted. */
  private static final class Jobs implements InvocationHandler, BinaryOperator<String> {
    private final Map<Object, Object> byParagraph;

    /** The number and the job of the last paragraph of each sender. */
    private final Map<String, Map.Entry<Long, WeakReference<Object>>> last =
        BoundedMap.lru(REMEMBERED_SENDERS);

    private final Set<String> fenced = new HashSet<>();

    /** The numbers of each sender's runs. The request of a closed connection can arrive late. */
    private final Map<String, BitSet> accepted = new HashMap<>();

    private final Map<String, WeakReference<Object>> byRun = new HashMap<>();

    /** Runs whose cancel has found no job. It has its own connection, and can overtake them. */
    private final Set<String> cancelled = new HashSet<>();

    /** Personal copies and clones share the id of a paragraph, but each needs its last result. */
    private final Map<Object, Map<String, Object>> kept = new HashMap<>();

    private Jobs(Map<Object, Object> byParagraph) {
      this.byParagraph = byParagraph;
    }

    @Override
    public synchronized Object invoke(Object proxy, Method method, Object[] arguments)
        throws Throwable {
      if (method.getName().equals("put")) {
        receive(arguments[1]);
      } else if (method.getName().equals("remove")) {
        kept.remove(arguments[0]);
      } else if (method.getName().equals("get") && ((String) arguments[0]).startsWith(LAST_CALL)) {
        String run = ((String) arguments[0]).substring(LAST_CALL.length());
        if (accept(run)) {
          throw new IllegalStateException(TOO_LATE);
        }
        return byRun.containsKey(run) ? byRun.get(run).get() : null;
      } else if (method.getName().equals("get") && ((String) arguments[0]).startsWith(CANCEL)) {
        return cancel(((String) arguments[0]).substring(CANCEL.length()));
      } else if (method.getName().equals("get") && byRun.containsKey(arguments[0])) {
        return byRun.get(arguments[0]).get();
      }
      try {
        return method.invoke(byParagraph, arguments);
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }

    /** Returns a finished job, whose result Zeppelin sends as the answer. */
    private Object cancel(String run) {
      Job<?> job = byRun.containsKey(run) ? (Job<?>) byRun.get(run).get() : null;
      if (job == null) {
        cancelled.add(run);
      } else {
        ((StaysAborted) job.getListener()).cancel(job);
      }
      InterpretJob done = new InterpretJob(run, CANCEL + run, null, null, "", null);
      done.setResult(new InterpreterResult(InterpreterResult.Code.SUCCESS));
      done.setStatus(Job.Status.FINISHED);
      return done;
    }

    private void receive(Object job) {
      InterpreterContext context = (InterpreterContext) ProcessServer.JOB_CONTEXT.read(job);
      String mark = context.getLocalProperties().remove(PROPERTY);
      String run = context.getLocalProperties().remove(RUN_ID);
      if (run != null && !accept(run)) {
        throw new IllegalStateException(REPEATED);
      }
      if (cancelled.remove(run)) {
        throw new IllegalStateException(DROPPED);
      }
      if (mark != null) {
        recordMark(mark, job);
      }
      if (run != null) {
        ((Job<?>) job).setListener(new StaysAborted());
        byRun.values().removeIf(known -> known.get() == null);
        byRun.put(run, new WeakReference<>(job));
        AuthenticationInfo user = context.getAuthenticationInfo();
        kept.computeIfAbsent(context.getParagraphId(), any -> new HashMap<>())
            .put(context.getNoteId() + " " + (user == null ? "" : user.getUser()), job);
      }
    }

    /** True once for each run. */
    private boolean accept(String run) {
      String[] parts = run.split(" ", 2);
      BitSet numbers = accepted.computeIfAbsent(parts[0], any -> new BitSet());
      int number = Integer.parseInt(parts[1]);
      boolean first = !numbers.get(number);
      numbers.set(number);
      return first;
    }

    private void recordMark(String mark, Object job) {
      String[] parts = mark.split(" ", 2);
      if (fenced.contains(parts[0])) {
        throw new IllegalStateException("The paragraph was not run: another server has the run");
      }
      long number = Long.parseLong(parts[1]);
      if (last.containsKey(parts[0]) && last.get(parts[0]).getKey() < number) {
        last.put(parts[0], Map.entry(number, new WeakReference<>(job)));
      }
    }

    @Override
    public synchronized String apply(String id, String paragraphId) {
      if (id.startsWith(RUN_ID)) {
        return KNOWS_RUN_IDS;
      }
      if (paragraphId.isEmpty()) {
        last.putIfAbsent(id, Map.entry(0L, new WeakReference<>(null)));
        return "";
      }
      String[] parts = id.split(" ", 2);
      long number = Long.parseLong(parts[1]);
      fenced.add(parts[0]);
      Map.Entry<Long, WeakReference<Object>> received = last.get(parts[0]);
      if (received != null && received.getKey() < number) {
        return NOT_RECEIVED;
      }
      Object job = received == null ? null : received.getValue().get();
      if (job == null || received.getKey() != number) {
        return "";
      }
      // When Zeppelin forgets the result of an earlier run, it removes the later job.
      byParagraph.putIfAbsent(paragraphId, job);
      return byParagraph.get(paragraphId) == job ? RECEIVED : "";
    }
  }

  @Override
  public void run(ResourceSet resources) {
    // The constructor has done everything.
  }

  /** Only the message of this exception returns to the server. */
  @Override
  public void unload() throws ApplicationException {
    if (!answer.isEmpty()) {
      throw new ApplicationException(answer);
    }
  }
}
