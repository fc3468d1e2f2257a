// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.scheduler.JobListener;
import org.apache.zeppelin.scheduler.RemoteScheduler;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/**
 * Zeppelin polls the process for the status of a run while another thread waits for the result.
 * Without the hooks, a late answer RUNNING can replace the final status.
 */
public class SchedulerHooksTest {

  private static final long LIMIT_SECONDS = 60;

  private final RemoteInterpreter interpreter = mock(RemoteInterpreter.class);
  private final ExecutorService runs = Executors.newSingleThreadExecutor();
  private final RemoteScheduler scheduler = new RemoteScheduler("test", runs, interpreter);
  private final List<String> events = new CopyOnWriteArrayList<>();
  private Class<?> runner;
  private Class<?> poller;
  private ClassReloadingStrategy reloading;
  private PresentCluster present;

  @Before
  public void weave() throws Exception {
    when(interpreter.isOpened()).thenReturn(true);
    when(interpreter.getProperty(anyString(), anyString())).thenAnswer(call -> call.getArgument(1));
    runner = Class.forName(RemoteScheduler.class.getName() + "$JobRunner");
    ByteBuddyAgent.install();
    reloading = ClassReloadingStrategy.fromInstalledAgent();
    poller = Class.forName(RemoteScheduler.class.getName() + "$JobStatusPoller");
    weave(runner);
    weave(poller);
    present = new PresentCluster(mock(Cluster.class, RETURNS_DEEP_STUBS));
  }

  private void weave(Class<?> type) {
    ClassFileLocator files = ClassFileLocator.ForClassLoader.of(type.getClassLoader());
    new Weaving(files)
        .apply(new ByteBuddy().redefine(type, files), TypeDescription.ForLoadedType.of(type))
        .make()
        .load(type.getClassLoader(), reloading);
  }

  @After
  public void reset() throws Exception {
    runs.shutdownNow();
    present.close();
    reloading.reset(runner, poller);
  }

  /** Runs the job and waits until it and the thread that polls its status have ended. */
  private void run(Job<?> job) throws InterruptedException {
    job.setStatus(Job.Status.PENDING);
    scheduler.runJobInScheduler(job);
    runs.shutdown();
    assertTrue(runs.awaitTermination(LIMIT_SECONDS, TimeUnit.SECONDS));
  }

  private static void await(CountDownLatch latch) {
    try {
      assertTrue(latch.await(LIMIT_SECONDS, TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Waits until the thread is blocked by a lock, or the event was recorded. */
  private void awaitBlocked(Thread thread, String event) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
    while (thread.getState() != Thread.State.BLOCKED && !events.contains(event)) {
      assertTrue(event, end - System.nanoTime() > 0);
      Thread.onSpinWait();
    }
  }

  @Test
  public void lateRunningStatusDoesNotReplaceFinished() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    CountDownLatch finished = new CountDownLatch(1);
    Thread[] polling = {null};
    when(interpreter.getStatus(anyString()))
        .thenAnswer(
            call -> {
              polling[0] = Thread.currentThread();
              asked.countDown();
              await(finished);
              return "RUNNING";
            });
    Job<?> job =
        new TestJob(
            () -> await(asked),
            status -> {
              if (status == Job.Status.FINISHED) {
                finished.countDown();
                awaitBlocked(polling[0], "RUNNING");
              }
            });
    run(job);
    assertEquals(Job.Status.FINISHED, job.getStatus());
    assertEquals(List.of("PENDING", "FINISHED"), events);
  }

  @Test
  public void finishedIsReportedAfterRunning() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    Thread[] run = {null};
    when(interpreter.getStatus(anyString())).thenReturn("RUNNING");
    Job<?> job =
        new TestJob(
            () -> {
              run[0] = Thread.currentThread();
              await(running);
            },
            status -> {
              if (status == Job.Status.RUNNING) {
                running.countDown();
                awaitBlocked(run[0], "FINISHED");
              }
            });
    run(job);
    assertEquals(List.of("PENDING", "RUNNING", "FINISHED"), events);
  }

  @Test
  public void schedulerDoesNotWaitForTheEndOfARun() throws Exception {
    CountDownLatch submitted = new CountDownLatch(1);
    when(interpreter.getStatus(anyString())).thenReturn("RUNNING");
    Job<?> job = new TestJob(() -> await(submitted), status -> {});
    job.setStatus(Job.Status.PENDING);
    scheduler.runJobInScheduler(job);
    assertEquals(Job.Status.RUNNING, job.getStatus());
    submitted.countDown();
  }

  @Test
  public void lateRunningStatusDoesNotStartTheNextRun() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    CountDownLatch queuedAgain = new CountDownLatch(1);
    when(interpreter.getStatus(anyString()))
        .thenAnswer(
            call -> {
              asked.countDown();
              await(queuedAgain);
              return "RUNNING";
            });
    Job<?> job = new TestJob(() -> await(asked), status -> {});
    job.setStatus(Job.Status.PENDING);
    scheduler.runJobInScheduler(job);

    job.setStatus(Job.Status.PENDING);
    queuedAgain.countDown();
    runs.shutdown();

    assertTrue(runs.awaitTermination(LIMIT_SECONDS, TimeUnit.SECONDS));
    assertEquals(List.of("PENDING", "FINISHED", "PENDING"), events);
  }

  @Test(timeout = 10_000)
  public void finalStatusOfTheLastRunDoesNotHideRunning() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    when(interpreter.getStatus(anyString())).thenReturn("FINISHED", "RUNNING");
    Consumer<Job.Status> listener =
        status -> {
          if (status == Job.Status.RUNNING) {
            running.countDown();
          }
        };

    run(new TestJob(() -> await(running), listener));

    assertEquals(List.of("PENDING", "RUNNING", "FINISHED"), events);
  }

  /** The scheduler of a whole note has the interpreter of the first paragraph. */
  @Test(timeout = 10_000)
  public void paragraphOfAnotherInterpreterIsShownAsRunning() throws Exception {
    when(interpreter.getStatus(anyString())).thenReturn("UNKNOWN");
    RemoteInterpreter own = mock(RemoteInterpreter.class);
    when(own.isOpened()).thenReturn(false, true);
    when(own.getStatus("p")).thenReturn("UNKNOWN", "FINISHED", "PENDING", "RUNNING");
    CountDownLatch running = new CountDownLatch(1);
    Paragraph paragraph =
        new Paragraph("p", mock(Note.class), null) {
          @Override
          protected InterpreterResult jobRun() {
            await(running);
            return new InterpreterResult(InterpreterResult.Code.SUCCESS);
          }

          @Override
          public void setStatus(Status status) {
            super.setStatus(status);
            events.add(status.name());
            if (status == Status.RUNNING) {
              running.countDown();
            }
          }
        };
    paragraph.setInterpreter(own);
    events.clear();

    run(paragraph);

    assertEquals(List.of("PENDING", "RUNNING", "FINISHED"), events);
  }

  @Test
  public void schedulerOfASessionWaitsForASignal() throws Exception {
    assertEquals(List.of("wait"), waitsOfScheduler());
  }

  @Test
  public void schedulerOfANoteWaitsForASignal() throws Exception {
    when(interpreter.getProperty(anyString(), anyString())).thenReturn("note");

    assertEquals(List.of("wait"), waitsOfScheduler());
  }

  private List<String> waitsOfScheduler() {
    when(interpreter.getStatus(anyString())).thenReturn("UNKNOWN");
    Thread scheduling = Thread.currentThread();
    List<String> waits = new CopyOnWriteArrayList<>();
    Job<?> job = new TestJob(() -> waits.add(pauseOf(scheduling)), status -> {});
    job.setStatus(Job.Status.PENDING);

    scheduler.runJobInScheduler(job);

    assertEquals(List.of("PENDING", "FINISHED"), events);
    return waits;
  }

  /** Waits until the thread pauses, and returns whether it is in "sleep" or in "wait". */
  private static String pauseOf(Thread thread) {
    while (!Thread.currentThread().isInterrupted()) {
      for (StackTraceElement frame : thread.getStackTrace()) {
        if (List.of("sleep", "wait").contains(frame.getMethodName())) {
          return frame.getMethodName();
        }
      }
    }
    return "";
  }

  @Test
  public void jobThatStartsIsNotTerminated() throws Exception {
    Job<?> job = new TestJob(() -> {}, status -> {});
    Job.Status pending = mock(Job.Status.class);
    when(pending.isPending()).thenReturn(true);
    when(pending.isRunning())
        .thenAnswer(
            call -> {
              job.setStatusWithoutNotification(Job.Status.RUNNING);
              return false;
            });
    job.setStatusWithoutNotification(pending);
    assertTrue("the race of Zeppelin", job.isTerminated());

    weave(Job.class);
    try {
      job.setStatusWithoutNotification(pending);
      assertFalse(job.isTerminated());
      job.setStatusWithoutNotification(Job.Status.FINISHED);
      assertTrue(job.isTerminated());
    } finally {
      reloading.reset(Job.class);
    }
  }

  /** Records each status after its listener has returned. */
  @SuppressWarnings("rawtypes")
  private final class TestJob extends Job<String> {
    private final Runnable work;

    private TestJob(Runnable work, Consumer<Job.Status> listener) {
      super("job", null);
      this.work = work;
      setListener(
          new JobListener() {
            @Override
            public void onProgressUpdate(Job job, int progress) {}

            @Override
            public void onStatusChange(Job job, Status before, Status after) {
              listener.accept(after);
              events.add(after.name());
            }
          });
    }

    @Override
    protected String jobRun() {
      work.run();
      return "";
    }

    @Override
    public String getReturn() {
      return "";
    }

    @Override
    public int progress() {
      return 0;
    }

    @Override
    public Map<String, Object> info() {
      return Map.of();
    }

    @Override
    protected boolean jobAbort() {
      return true;
    }

    @Override
    public void setResult(String result) {}
  }
}
