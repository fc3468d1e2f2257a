// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs tasks one at a time and in order, on threads of another executor. */
final class SequentialExecutor implements Executor {

  private static final Logger LOGGER = LoggerFactory.getLogger(SequentialExecutor.class);

  private final Executor threads;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private boolean running;

  SequentialExecutor(Executor threads) {
    this.threads = threads;
  }

  @Override
  public synchronized void execute(Runnable work) {
    waiting.add(work);
    if (!running) {
      running = true;
      try {
        threads.execute(this::run);
      } catch (RejectedExecutionException e) {
        LOGGER.debug("Server is stopping, task dropped");
      } catch (Error e) {
        // The JVM could not create a thread. The task stays in the queue, and runs before the next
        // one.
        running = false;
        throw e;
      }
    }
  }

  private synchronized Runnable next() {
    Runnable work = waiting.poll();
    running = work != null;
    return work;
  }

  private void run() {
    for (Runnable work = next(); work != null; work = next()) {
      try {
        work.run();
      } catch (RuntimeException | Error e) {
        LOGGER.error("Task failed, continuing with the next one", e);
      }
    }
  }
}
