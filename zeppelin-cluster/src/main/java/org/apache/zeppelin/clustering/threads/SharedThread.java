// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs short tasks one after another on one thread, which is cheaper than waking a thread for each.
 * If a task blocks, the waiting ones get their own threads after a moment. So tasks can overlap,
 * and none depends on another. Tasks must not throw. Thread-safe.
 */
public final class SharedThread implements Executor {

  private final Executor threads;
  private final Executor later;

  /** The tasks that the shared thread has yet to run; null if there is no such thread. */
  private Queue<Runnable> waiting;

  private boolean checkScheduled;

  /**
   * @param threads starts each task at once, on another thread
   * @param later runs a task after the longest time that one may wait for another
   */
  public SharedThread(Executor threads, Executor later) {
    this.threads = threads;
    this.later = later;
  }

  @Override
  public synchronized void execute(Runnable task) {
    if (waiting == null) {
      Queue<Runnable> own = new ArrayDeque<>();
      threads.execute(() -> work(task, own));
      waiting = own;
    } else {
      scheduleCheck();
      waiting.add(task);
    }
  }

  private void scheduleCheck() {
    if (!checkScheduled) {
      later.execute(this::check);
      checkScheduled = true;
    }
  }

  private void work(Runnable first, Queue<Runnable> own) {
    for (Runnable task = first; task != null; task = next(own)) {
      task.run();
    }
  }

  @SuppressWarnings("ReferenceEquality") // The queue identifies its thread.
  private synchronized Runnable next(Queue<Runnable> own) {
    if (own.isEmpty() && waiting == own) {
      waiting = null;
    }
    return own.poll();
  }

  private synchronized void check() {
    checkScheduled = false;
    if (waiting == null) {
      return;
    }
    try {
      while (!waiting.isEmpty()) {
        threads.execute(waiting.element());
        waiting.remove();
      }
      // The next task does not wait for the present one either.
      waiting = null;
    } catch (RejectedExecutionException closed) {
      // The shared thread runs the rest.
    } catch (Error noThread) {
      scheduleCheck();
    }
  }
}
