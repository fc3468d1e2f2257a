// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * An executor that borrows threads from {@link Carriers} while it has tasks. Such a thread has the
 * lane's name, and the context class loader of the lane's first caller. Tasks start in order. They
 * may block, and must remove the thread-local values that they set. Thread-safe.
 *
 * <p>Only the queue of the superclass is in use. Its sizes and statistics have no meaning.
 */
class Lane extends ThreadPoolExecutor {

  final Carriers carriers;
  private final String name;
  private final int width;

  /**
   * The threads to interrupt. They have their own lock, which the timer never needs: the interrupt
   * of a thread in a file channel waits for the disk.
   */
  private final Set<Thread> borrowed = new HashSet<>();

  private volatile ClassLoader loader;

  // Guarded by this.
  private int workers;
  private boolean shut;

  /**
   * @param width how many tasks can run at a time
   */
  Lane(String name, int width) {
    this(name, width, Carriers.SHARED);
  }

  Lane(String name, int width, Carriers carriers) {
    super(0, width, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    this.name = name;
    this.width = width;
    this.carriers = carriers;
  }

  @Override
  public void execute(Runnable task) {
    if (add(task)) {
      try {
        carriers.start(this::work);
      } catch (OutOfMemoryError e) {
        getQueue().remove(task);
        leave();
        throw e;
      }
    }
  }

  /** For a thread of the carriers, which runs the task itself unless the lane is busy. */
  final void executeHere(Runnable task) {
    if (add(task)) {
      work();
    }
  }

  /** Call this for each new task. Rejects it after a shutdown. */
  final synchronized void admit() {
    if (shut) {
      throw new RejectedExecutionException(name + " is shut down");
    }
    if (loader == null) {
      loader = Thread.currentThread().getContextClassLoader();
    }
  }

  /** Returns true if the caller must provide a thread for {@link #work}. */
  private synchronized boolean add(Runnable task) {
    admit();
    getQueue().add(task);
    if (workers == width) {
      return false;
    }
    workers++;
    return true;
  }

  private void work() {
    Thread thread = Thread.currentThread();
    String spareName = thread.getName();
    ClassLoader spareLoader = thread.getContextClassLoader();
    try {
      synchronized (borrowed) {
        borrowed.add(thread);
      }
      thread.setName(name);
      thread.setContextClassLoader(loader);
      for (Runnable task = next(); task != null; task = next()) {
        try {
          task.run();
        } catch (Throwable e) {
          thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        }
      }
    } catch (OutOfMemoryError e) {
      // The next task starts another worker.
      leave();
      throw e;
    } finally {
      synchronized (borrowed) {
        borrowed.remove(thread);
      }
      Thread.interrupted();
      thread.setContextClassLoader(spareLoader);
      thread.setName(spareName);
    }
  }

  /** Returns null if no task waits. The caller is then no worker any more. */
  private synchronized Runnable next() {
    // An interrupt was meant for the previous task.
    Thread.interrupted();
    Runnable task = getQueue().poll();
    if (task == null) {
      leave();
    }
    return task;
  }

  private synchronized void leave() {
    workers--;
    notifyAll();
  }

  @Override
  public synchronized void shutdown() {
    shut = true;
    notifyAll();
  }

  @Override
  public List<Runnable> shutdownNow() {
    List<Runnable> left = new ArrayList<>();
    synchronized (this) {
      shutdown();
      getQueue().drainTo(left);
    }
    synchronized (borrowed) {
      borrowed.forEach(Thread::interrupt);
    }
    return left;
  }

  @Override
  public synchronized boolean isShutdown() {
    return shut;
  }

  @Override
  public synchronized boolean isTerminated() {
    return shut && workers == 0;
  }

  @Override
  public synchronized boolean awaitTermination(long time, TimeUnit unit)
      throws InterruptedException {
    long begin = System.nanoTime();
    while (!isTerminated()) {
      long left = unit.toNanos(time) - (System.nanoTime() - begin);
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return true;
  }
}
