// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.reconcile;

import com.google.common.math.LongMath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One kind of background work of the {@link Reconciler}. Set its options when you create it, and
 * add its triggers when its owner starts.
 *
 * <p>A <em>round</em> wakes all {@link #keys} that are due. In a task without keys, it runs the
 * step. Thread-safe; only {@link #finish} and {@link #awaitEnd} block.
 */
public final class Task implements AutoCloseable {

  /** The time between the rounds of {@link #onLog} while the log stands still. */
  public static final long IDLE_MILLIS = 60_000;

  private static final Logger LOGGER = LoggerFactory.getLogger(Task.class);
  private static final long END_MILLIS = 5_000;
  private static final long LENGTHY_MILLIS = TimeUnit.HOURS.toMillis(6);

  /** A round waits in the queue like a key. */
  private static final String ROUND = "\0";

  private final Reconciler reconciler;
  private final String name;
  private final Reconciler.Step step;
  private final WorkQueue queue = new WorkQueue();
  private final List<Thread> working = new ArrayList<>();
  private final List<Watch> watches = new CopyOnWriteArrayList<>();

  /** The keys whose last step has failed, with the type of the logged failure. */
  private final Map<String, Class<?>> failing = new ConcurrentHashMap<>();

  private volatile Supplier<? extends Collection<String>> dueKeys;
  private volatile LogTrigger log;
  private volatile long hangsMillis = Operations.STEP_HANGS_MILLIS;
  private int parallel = 1;
  private long firstPauseMillis = 500;
  private long longestPauseMillis = 15_000;
  private long periodMillis = WorkQueue.NEVER;
  private boolean interrupts = true;

  /** True from the request for a thread until that thread begins. */
  private boolean requested;

  private Future<?> alarm;
  private long alarmDue = WorkQueue.NEVER;
  private volatile boolean closed;

  Task(Reconciler reconciler, String name, Reconciler.Step step) {
    this.reconciler = reconciler;
    this.name = name;
    this.step = step;
  }

  /** Option: lists the keys that are due in a round. It may block or fail, like a step. */
  public Task keys(Supplier<? extends Collection<String>> due) {
    dueKeys = due;
    return this;
  }

  /** Option: works on so many keys at the same time. By default, the steps follow each other. */
  public synchronized Task parallel(int keys) {
    parallel = keys;
    return this;
  }

  /** Option: the pause before a retry doubles between these limits; by default 0.5 s and 15 s. */
  public synchronized Task backOff(long firstMillis, long longestMillis) {
    firstPauseMillis = firstMillis;
    longestPauseMillis = longestMillis;
    return this;
  }

  /** Option: health names a step that has not ended after this time; by default 5 minutes. */
  public Task hangsAfter(long millis) {
    hangsMillis = millis;
    return this;
  }

  /** Option: a step can work through all notes, so it counts as hanging only after 6 hours. */
  public Task lengthy() {
    return hangsAfter(LENGTHY_MILLIS);
  }

  /** Option: {@link #close} lets a step end, because an interrupt would close its files. */
  public synchronized Task uninterrupted() {
    interrupts = false;
    return this;
  }

  /** Trigger: a round after this time, and as long after the end of each. */
  public synchronized Task every(long millis) {
    periodMillis = millis;
    wakeAfter(millis);
    return this;
  }

  /** Trigger: the id of each present row, and of each row that changes. */
  public Task onRows(Table<?> table) {
    watch(table, false).start().rows(table).forEach(row -> wake(row.id()));
    return this;
  }

  /** Trigger: the id of each row that is created from now on. */
  public Task onNewRows(Table<?> table) {
    watch(table, true);
    return this;
  }

  private Watch watch(Table<?> table, boolean onlyNew) {
    Watch watch =
        reconciler.metadata.watch(
            new MetadataListener() {
              @Override
              public void changed(RowChange change) {
                if (!onlyNew || change.creates()) {
                  change.id(table).ifPresent(Task.this::wake);
                }
              }
            });
    watches.add(watch);
    return watch;
  }

  /**
   * Trigger: a round after the log has advanced, also by a save. All changes within the pause share
   * that round. The first round and each retry come after the same pause.
   */
  public Task onLog(long pauseMillis) {
    log = new LogTrigger(reconciler.metadata, () -> wakeAfter(pauseMillis));
    backOff(pauseMillis, pauseMillis).every(IDLE_MILLIS).wakeAfter(pauseMillis);
    return this;
  }

  /** Asks for a round. */
  public void wake() {
    wakeAfter(ROUND, 0);
  }

  /** Asks for a step that begins after this call. A key in its back-off keeps waiting. */
  public void wake(String key) {
    wakeAfter(key, 0);
  }

  /** Asks for a round after this time. An earlier round replaces it. */
  public void wakeAfter(long millis) {
    wakeAfter(ROUND, millis);
  }

  /** Asks for a step after this time. An earlier step for the key replaces it. */
  public synchronized void wakeAfter(String key, long millis) {
    if (!closed) {
      queue.wake(key, LongMath.saturatedAdd(reconciler.nowMillis(), millis));
      dispatch();
    }
  }

  synchronized void retryNow() {
    queue.endBackOff(reconciler.nowMillis());
    dispatch();
  }

  synchronized void check() {
    queue.repair();
    ring();
  }

  private synchronized void ring() {
    alarmDue = WorkQueue.NEVER;
    dispatch();
  }

  /** Requests a thread for the next key, or sets the alarm for it. The caller holds the lock. */
  private void dispatch() {
    if (closed || requested || working.size() >= parallel) {
      return;
    }
    long due = queue.nextDue();
    long wait = due - reconciler.nowMillis();
    try {
      if (wait <= 0) {
        reconciler.threads.execute(this::work);
        requested = true;
      } else if (due < alarmDue) {
        if (alarm != null) {
          alarm.cancel(false);
        }
        alarm = reconciler.timer.schedule(this::ring, wait, TimeUnit.MILLISECONDS);
        alarmDue = due;
      }
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      // The server stops, or the periodic check of the reconciler repeats this.
    }
  }

  private void work() {
    Thread thread = Thread.currentThread();
    String idleName = thread.getName();
    try {
      enter(thread);
      thread.setName("cluster-" + name);
      for (String key = take(); key != null; key = take()) {
        attempt(key);
      }
    } finally {
      leave(thread);
      thread.setName(idleName);
    }
  }

  private synchronized void enter(Thread thread) {
    requested = false;
    working.add(thread);
  }

  private synchronized String take() {
    // An interrupt that a step has left must not fail the next key.
    Thread.interrupted();
    String key = closed ? null : queue.take(reconciler.nowMillis());
    dispatch();
    return key;
  }

  private synchronized void leave(Thread thread) {
    working.remove(thread);
    notifyAll();
    dispatch();
  }

  private void attempt(String key) {
    boolean done = false;
    try {
      done = reconciler.health.watchStep(subject(key), hangsMillis, () -> run(key));
      if (failing.remove(key) != null) {
        reconciler.health.keyMended(subject(key));
        LOGGER.info("Background work resumed task=\"{}\"", subject(key));
      }
    } catch (Throwable e) {
      report(key, e);
    } finally {
      ended(key, done);
    }
  }

  private boolean run(String key) throws Exception {
    if (key.equals(ROUND) && log != null) {
      // Before the work, which may miss a change that arrives meanwhile.
      log.arm();
    }
    if (key.equals(ROUND) && dueKeys != null) {
      dueKeys.get().forEach(this::wake);
      return true;
    }
    return step.run(key);
  }

  private void report(String key, Throwable failure) {
    if (closed) {
      return;
    }
    boolean logged = failure.getClass().equals(failing.put(key, failure.getClass()));
    reconciler.health.keyFailed(subject(key), failure);
    if (logged) {
      LOGGER.debug("Background work failed again task=\"{}\"", subject(key), failure);
    } else if (failure instanceof MetadataException) {
      LOGGER.info(
          "Background work waits for the metadata task=\"{}\" reason={}",
          subject(key),
          failure.getMessage());
    } else {
      LOGGER.warn("Background work failed, retrying task=\"{}\"", subject(key), failure);
    }
  }

  private String subject(String key) {
    return key.equals(ROUND) ? name : name + " " + Words.printable(key);
  }

  private synchronized void ended(String key, boolean done) {
    long now = reconciler.nowMillis();
    long period = key.equals(ROUND) ? periodMillis : WorkQueue.NEVER;
    if (done) {
      queue.wake(key, LongMath.saturatedAdd(now, period));
      queue.done(key);
    } else {
      queue.retry(key, now, firstPauseMillis, Math.min(longestPauseMillis, period));
    }
  }

  /** Drops the waiting keys, and interrupts the steps that run. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      if (interrupts) {
        working.forEach(Thread::interrupt);
      }
    }
    watches.forEach(Watch::close);
    if (log != null) {
      log.disarm();
    }
    failing.keySet().forEach(key -> reconciler.health.keyMended(subject(key)));
    reconciler.remove(this);
  }

  /** Closes the task after a last attempt for its due and failed keys, or after 5 s. */
  public void finish() {
    retryNow();
    awaitEnd();
    close();
  }

  /** Waits up to 5 s until no step runs or is about to begin. Returns false after that time. */
  public synchronized boolean awaitEnd() {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(END_MILLIS);
    try {
      while (requested || !working.isEmpty()) {
        long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        if (left <= 0) {
          LOGGER.warn("Background work did not end task=\"{}\"", name);
          return false;
        }
        wait(left);
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
