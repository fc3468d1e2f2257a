// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation.schedule;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

/**
 * Decides which simulated thread runs. Exactly one runs at a time. Each simulated operation, such
 * as a lock, a wait or an access to a file, is a step, after which another thread may continue. The
 * same seed always gives the same run.
 */
public final class Scheduler {

  private static final int PERCENT = 100;

  private final SplittableRandom random;
  private final int switchPercent;
  private final int stepNanos;
  private final List<Machine> machines = new ArrayList<>();
  private final List<Task> tasks = new ArrayList<>();
  private final List<Worker> workers = new ArrayList<>();
  private final Deque<Worker> idle = new ArrayDeque<>();
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final Monitors monitors = new Monitors(this);
  private final Disk disk = new Disk();
  private final Network network = new Network(this);
  private final Map<String, Long> counts = new TreeMap<>();
  private final CountDownLatch end = new CountDownLatch(1);
  private long nowNanos = 1_000_000_000_000L;
  private long steps;
  private long planned;
  private boolean inspecting;
  private volatile boolean over;
  private volatile Throwable failure;

  /**
   * @param switchPercent probability that another thread continues after a step
   * @param stepNanos longest duration of a step
   */
  public Scheduler(long seed, int switchPercent, int stepNanos) {
    this.random = new SplittableRandom(seed);
    this.switchPercent = switchPercent;
    this.stepNanos = stepNanos;
  }

  /** The scheduler of the calling thread, which must be a simulated one. */
  public static Scheduler current() {
    return Worker.current().scheduler;
  }

  /** The machine of the calling thread. */
  public static Machine here() {
    return Worker.current().task.machine;
  }

  public Machine machine(String name) {
    Machine machine = new Machine(this, name);
    machines.add(machine);
    return machine;
  }

  /**
   * Runs a simulation until {@code work} returns, and then ends all its threads.
   *
   * @param work runs on the first simulated thread
   * @return the first failure; null if there was none
   */
  public Throwable run(Machine machine, Runnable work) throws InterruptedException {
    Task first =
        new Task(
            machine,
            () -> {
              work.run();
              finish();
            });
    add(first);
    assign(first);
    end.await();
    List<Worker> all = new ArrayList<>(workers);
    all.forEach(Worker::giveTurn);
    for (Worker worker : all) {
      worker.join();
    }
    return failure;
  }

  private void finish() {
    over = true;
    end.countDown();
    throw new Killed();
  }

  void fail(Throwable reason) {
    if (!over) {
      failure = reason;
      over = true;
      end.countDown();
    }
  }

  boolean over() {
    return over;
  }

  /** Ends the simulation because a guarantee is broken. Does not return. */
  public void broken(String promise) {
    fail(new AssertionError(promise));
    throw new Killed();
  }

  public long nowNanos() {
    return nowNanos;
  }

  public long steps() {
    return steps;
  }

  public int random(int bound) {
    return random.nextInt(bound);
  }

  public long randomLong() {
    return random.nextLong();
  }

  Monitors monitors() {
    return monitors;
  }

  public Disk disk() {
    return disk;
  }

  public Network network() {
    return network;
  }

  Event event(long atNanos, Runnable action) {
    return new Event(atNanos, planned++, action);
  }

  /** Runs the action after the delay. The action must not block. */
  public void after(long delayNanos, Runnable action) {
    events.add(event(nowNanos + delayNanos, action));
  }

  void add(Task task) {
    tasks.add(task);
  }

  /** Runs a check that uses woven classes, without steps. It must not wait. */
  public void inspect(Runnable check) {
    inspecting = true;
    try {
      check.run();
    } finally {
      inspecting = false;
    }
  }

  /** Records that something has happened which a test wants to have covered. */
  public void count(String what) {
    if (!over) {
      counts.merge(what, 1L, Long::sum);
    }
  }

  public Map<String, Long> counts() {
    return Map.copyOf(counts);
  }

  /** Counts a step of the calling thread. Other threads may run before it continues. */
  public void step() {
    Worker worker = Worker.current();
    requireAlive(worker);
    if (inspecting) {
      return;
    }
    steps++;
    nowNanos += 1 + random.nextInt(stepNanos);
    if (random.nextInt(PERCENT) < switchPercent) {
      pass(worker);
    }
  }

  /**
   * Makes the calling thread wait for a condition.
   *
   * @param waitNanos longest wait, by the clock of its machine
   * @return false if the condition does not hold after that time
   */
  public boolean await(BooleanSupplier ready, long waitNanos) {
    Worker worker = Worker.current();
    requireAlive(worker);
    steps++;
    Task task = worker.task;
    task.ready = ready;
    long now = task.machine.nanos();
    task.deadlineNanos = waitNanos > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + waitNanos;
    pass(worker);
    task.ready = null;
    task.deadlineNanos = Long.MAX_VALUE;
    return ready.getAsBoolean();
  }

  void requireAlive(Worker worker) {
    if (over || worker.task.machine.crashed()) {
      throw new Killed();
    }
  }

  private void pass(Worker worker) {
    Task next = choose();
    if (next != worker.task) {
      assign(next);
      worker.awaitTurn();
    }
    requireAlive(worker);
  }

  /**
   * Called when the task of the worker has ended. Assigns another task, or null if the simulation
   * is over.
   */
  void ended(Worker worker) {
    Task done = worker.task;
    worker.task = null;
    if (over) {
      return;
    }
    tasks.remove(done);
    Task next = choose();
    if (next.worker == null) {
      next.worker = worker;
      worker.task = next;
      return;
    }
    idle.push(worker);
    assign(next);
    worker.awaitTurn();
  }

  private void assign(Task next) {
    if (next.worker == null) {
      Worker worker = idle.poll();
      if (worker == null) {
        worker = new Worker(this, workers.size());
        workers.add(worker);
        worker.start();
      }
      next.worker = worker;
      worker.task = next;
    }
    next.worker.giveTurn();
  }

  private Task choose() {
    while (true) {
      tick();
      int size = tasks.size();
      int first = size == 0 ? 0 : random.nextInt(size);
      for (int i = 0; i < size; i++) {
        Task task = tasks.get(first + i < size ? first + i : first + i - size);
        if (task.canRun()) {
          return task;
        }
      }
      advance();
    }
  }

  private void tick() {
    while (!events.isEmpty() && events.peek().atNanos <= nowNanos) {
      events.poll().action.run();
    }
    for (Machine machine : machines) {
      machine.tick();
    }
  }

  /** Sets the time to that of the next event, because no thread can continue before. */
  private void advance() {
    long next = events.isEmpty() ? Long.MAX_VALUE : events.peek().atNanos;
    for (Machine machine : machines) {
      next = Math.min(next, machine.nextTimerNanos());
    }
    for (Task task : tasks) {
      if (!task.machine.suspended()) {
        next = Math.min(next, task.machine.toSimulationNanos(task.deadlineNanos));
      }
    }
    if (next == Long.MAX_VALUE) {
      broken("All simulated threads wait without a timeout");
    }
    nowNanos = Math.max(nowNanos, next);
  }
}
