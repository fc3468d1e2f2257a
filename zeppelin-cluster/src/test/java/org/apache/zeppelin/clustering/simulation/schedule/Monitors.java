// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation.schedule;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;

/**
 * Simulates the monitors of objects for {@code synchronized}, {@code wait} and {@code notifyAll},
 * and the waits for a {@link Lock}.
 */
final class Monitors {

  /** On average, one of this many locks is a step. */
  private static final int STEPS = 8;

  private final Scheduler scheduler;
  private final Map<Object, Hold> held = new IdentityHashMap<>();
  private final Map<Object, List<Waiter>> waiting = new IdentityHashMap<>();
  private long unlocks;

  private static final class Hold {
    private final Task owner;
    private int count = 1;

    private Hold(Task owner) {
      this.owner = owner;
    }
  }

  private static final class Waiter {
    private boolean notified;
  }

  Monitors(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  void enter(Object monitor, Worker worker) {
    scheduler.requireAlive(worker);
    Hold hold = held.get(monitor);
    if (hold != null && hold.owner == worker.task) {
      hold.count++;
      return;
    }
    if (scheduler.random(STEPS) == 0) {
      scheduler.step();
    }
    while (held.containsKey(monitor)) {
      scheduler.await(() -> !held.containsKey(monitor), Long.MAX_VALUE);
    }
    held.put(monitor, new Hold(worker.task));
  }

  void exit(Object monitor, Worker worker) {
    if (scheduler.over()) {
      return;
    }
    Hold hold = held.get(monitor);
    if (hold != null && hold.owner == worker.task && --hold.count == 0) {
      held.remove(monitor);
    }
  }

  void await(Object monitor, Worker worker, long nanos) {
    scheduler.requireAlive(worker);
    Hold hold = held.remove(monitor);
    if (hold == null || hold.owner != worker.task) {
      throw new IllegalMonitorStateException();
    }
    Waiter waiter = new Waiter();
    waiting.computeIfAbsent(monitor, key -> new ArrayList<>()).add(waiter);
    try {
      scheduler.await(() -> waiter.notified, nanos);
    } finally {
      if (!scheduler.over()) {
        remove(monitor, waiter);
      }
    }
    while (held.containsKey(monitor)) {
      scheduler.await(() -> !held.containsKey(monitor), Long.MAX_VALUE);
    }
    held.put(monitor, hold);
  }

  private void remove(Object monitor, Waiter waiter) {
    List<Waiter> waiters = waiting.get(monitor);
    waiters.remove(waiter);
    if (waiters.isEmpty()) {
      waiting.remove(monitor);
    }
  }

  /** Takes the real lock, because a task keeps its thread. No lock is fair. */
  boolean lock(Lock lock, long nanos) {
    scheduler.step();
    Machine machine = Scheduler.here();
    long start = machine.nanos();
    while (!lock.tryLock()) {
      long seen = unlocks;
      long left = nanos - (machine.nanos() - start);
      if (left <= 0) {
        return false;
      }
      scheduler.await(() -> unlocks != seen, left);
    }
    return true;
  }

  void unlock(Lock lock) {
    lock.unlock();
    unlocks++;
  }

  void notifyAll(Object monitor) {
    waiting.getOrDefault(monitor, List.of()).forEach(waiter -> waiter.notified = true);
  }
}
