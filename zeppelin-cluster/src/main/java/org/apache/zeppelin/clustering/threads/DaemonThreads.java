// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates named threads, and executors that use them. They do not keep the JVM running. */
public final class DaemonThreads {

  private static final Logger LOG = LoggerFactory.getLogger(DaemonThreads.class);
  private static final int KEEP_SECONDS = 3;
  private static final int END_SECONDS = 5;
  private static final long SHORTAGE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  static {
    // The first call links the method, which needs memory.
    LockSupport.parkNanos(0);
  }

  private DaemonThreads() {}

  private static Thread thread(Runnable work, String name) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Creates threads whose names have a number after this name. */
  public static ThreadFactory numbered(String name) {
    AtomicInteger count = new AtomicInteger();
    return work -> thread(work, name + "-" + count.incrementAndGet());
  }

  /** Runs the work on a new thread. */
  public static Thread start(String name, Runnable work) {
    Thread thread = thread(work, name);
    thread.start();
    return thread;
  }

  /** Inherits no thread-local values: Shiro's would give the login of one user to all tasks. */
  private static ThreadFactory detached(String name) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return work -> {
      Thread thread = new Thread(null, work, name, 0, false);
      thread.setDaemon(true);
      thread.setContextClassLoader(loader);
      return thread;
    };
  }

  /**
   * Returns an executor that runs one task at a time. It has its thread until it is shut down, so
   * it also works while the JVM cannot create one. A shutdown drops its delayed tasks.
   */
  public static ScheduledExecutorService scheduler(String name) {
    ScheduledThreadPoolExecutor executor = new Scheduler(name);
    ThreadFactory threads = detached(name);
    executor.setThreadFactory(
        work -> {
          Thread thread = threads.newThread(work);
          thread.setUncaughtExceptionHandler((ended, cause) -> replaceThread(executor, cause));
          return thread;
        });
    executor.setRemoveOnCancelPolicy(true);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    executor.prestartCoreThread();
    return executor;
  }

  /** How long the present task of each busy {@link #scheduler} of this JVM runs, by its name. */
  public static Map<String, Long> busyNanos() {
    return Scheduler.busyNanos();
  }

  /** A full heap ends the thread while it waits for a task, and prevents its replacement. */
  private static void replaceThread(ScheduledThreadPoolExecutor executor, Throwable cause) {
    while (true) {
      try {
        executor.prestartCoreThread();
        LOG.error("Thread ended and was replaced", cause);
        return;
      } catch (OutOfMemoryError e) {
        awaitMemory();
      }
    }
  }

  /** Pauses after an {@link OutOfMemoryError}. Needs no memory itself. */
  public static void awaitMemory() {
    LockSupport.parkNanos(SHORTAGE_NANOS);
  }

  /** Returns a {@link PatientPool} with up to this many threads and an unbounded queue. */
  public static ThreadPoolExecutor pool(String name, int threads) {
    return new PatientPool(threads, threads, new LinkedBlockingQueue<>(), detached(name));
  }

  /** Returns a {@link PatientPool} in which no task waits for another. */
  public static ExecutorService pool(String name) {
    return new PatientPool(0, Integer.MAX_VALUE, new SynchronousQueue<>(), detached(name));
  }

  /**
   * Returns an executor that starts a thread whenever all others are busy. If the JVM cannot create
   * one, the caller gets the error.
   */
  public static ExecutorService cached(String name) {
    return new ThreadPoolExecutor(
        0,
        Integer.MAX_VALUE,
        KEEP_SECONDS,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        numbered(name));
  }

  /**
   * As {@link #cached(String)}, for a limited number of threads. Rejects a task if all are busy, or
   * if the JVM cannot create another one.
   */
  public static ExecutorService cached(String name, int maxThreads) {
    return new ThreadPoolExecutor(
        0, maxThreads, KEEP_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), numbered(name)) {
      @Override
      public void execute(Runnable task) {
        try {
          super.execute(task);
        } catch (OutOfMemoryError e) {
          throw new RejectedExecutionException("No thread for a task", e);
        }
      }
    };
  }

  /**
   * Runs the task again and again until the executor is shut down. The JDK's own method stops
   * without a message when the task fails once.
   */
  public static void repeat(
      ScheduledExecutorService executor, Runnable task, long first, long delay, TimeUnit unit) {
    executor.scheduleWithFixedDelay(logged(task, unit.toMillis(delay)), first, delay, unit);
  }

  /** Runs the attempt at once, and again after each pause until it returns true. */
  public static void repeatUntil(
      ScheduledExecutorService executor, BooleanSupplier attempt, long pauseMillis) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    Runnable task =
        () -> {
          if (!done.isDone() && attempt.getAsBoolean()) {
            done.complete(null);
          }
        };
    Future<?> repeated =
        executor.scheduleWithFixedDelay(
            logged(task, pauseMillis), 0, pauseMillis, TimeUnit.MILLISECONDS);
    done.thenRun(() -> repeated.cancel(false));
  }

  private static Runnable logged(Runnable task, long pauseMillis) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        try {
          LOG.error("Periodic task failed, it runs again after={}ms", pauseMillis, e);
        } catch (OutOfMemoryError noRoom) {
          awaitMemory();
        }
      }
    };
  }

  /** Runs the task, unless the executor is shut down. */
  public static void offer(Executor executor, Runnable task) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      LOG.debug("Server is stopping, task dropped", e);
    }
  }

  /** Runs the task after a delay, unless the executor is shut down. */
  public static void offer(
      ScheduledExecutorService timer, Runnable task, long delay, TimeUnit unit) {
    offer(work -> timer.schedule(work, delay, unit), task);
  }

  /**
   * Does the work for all items at the same time, with a thread for each. Returns when all of it is
   * done. For calls that wait for others: none of them delays the rest.
   */
  public static <T> void forEach(String name, Collection<T> items, Consumer<T> work) {
    List<CompletableFuture<Void>> all = new ArrayList<>();
    for (T item : items) {
      all.add(CompletableFuture.runAsync(() -> work.accept(item), task -> start(name, task)));
    }
    CompletableFuture.allOf(all.toArray(new CompletableFuture<?>[0])).join();
  }

  /** Interrupts the threads of the executor, and waits up to 5 s for their end. */
  public static void end(ExecutorService executor) {
    executor.shutdownNow();
    await(executor);
  }

  /** Waits up to 5 s until the tasks of an executor that was shut down have ended. */
  public static void await(ExecutorService executor) {
    try {
      if (!executor.awaitTermination(END_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("Thread did not end after={}s", END_SECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
