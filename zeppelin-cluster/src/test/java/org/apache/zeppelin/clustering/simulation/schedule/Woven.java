// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation.schedule;

import java.security.SecureRandom;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/**
 * Replaces methods of the JDK in woven classes. Each method has the name of the replaced one. For
 * an instance method, the first argument is its object.
 */
public final class Woven {

  private Woven() {}

  /** Start of a {@code synchronized} block. */
  public static void enter(Object monitor) {
    Worker worker = Worker.current();
    worker.scheduler.monitors().enter(monitor, worker);
  }

  /** End of a {@code synchronized} block. */
  public static void exit(Object monitor) {
    Worker worker = Worker.current();
    worker.scheduler.monitors().exit(monitor, worker);
  }

  public static void wait(Object monitor) {
    Worker worker = Worker.current();
    worker.scheduler.monitors().await(monitor, worker, Long.MAX_VALUE);
  }

  public static void wait(Object monitor, long millis) {
    Worker worker = Worker.current();
    worker.scheduler.monitors().await(monitor, worker, TimeUnit.MILLISECONDS.toNanos(millis));
  }

  public static void notifyAll(Object monitor) {
    Scheduler.current().monitors().notifyAll(monitor);
  }

  public static void lock(Lock lock) {
    Scheduler.current().monitors().lock(lock, Long.MAX_VALUE);
  }

  public static boolean tryLock(Lock lock, long time, TimeUnit unit) {
    return Scheduler.current().monitors().lock(lock, unit.toNanos(time));
  }

  public static void unlock(Lock lock) {
    Scheduler.current().monitors().unlock(lock);
  }

  public static Object join(CompletableFuture<?> future) {
    Scheduler.current().await(future::isDone, Long.MAX_VALUE);
    return future.join();
  }

  public static Object get(Future<?> future) throws InterruptedException, ExecutionException {
    Scheduler.current().await(future::isDone, Long.MAX_VALUE);
    return future.get();
  }

  public static Object get(Future<?> future, long time, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!Scheduler.current().await(future::isDone, unit.toNanos(time))) {
      throw new TimeoutException();
    }
    return future.get();
  }

  public static boolean await(CountDownLatch latch, long time, TimeUnit unit) {
    return holds(() -> latch.getCount() == 0, time, unit);
  }

  public static boolean tryAcquire(Semaphore permits) {
    return permits.tryAcquire();
  }

  public static boolean tryAcquire(Semaphore permits, long time, TimeUnit unit) {
    return holds(() -> permits.availablePermits() > 0, time, unit) && permits.tryAcquire();
  }

  public static Object poll(BlockingQueue<?> queue, long time, TimeUnit unit) {
    return holds(() -> !queue.isEmpty(), time, unit) ? queue.poll() : null;
  }

  private static boolean holds(BooleanSupplier condition, long time, TimeUnit unit) {
    return condition.getAsBoolean() || Scheduler.current().await(condition, unit.toNanos(time));
  }

  public static void sleep(TimeUnit unit, long time) {
    Scheduler.current().await(() -> false, unit.toNanos(time));
  }

  public static void sleepUninterruptibly(long time, TimeUnit unit) {
    sleep(unit, time);
  }

  public static long nanoTime() {
    return Scheduler.here().nanos();
  }

  public static long currentTimeMillis() {
    return Scheduler.here().wallMillis();
  }

  public static UUID randomUUID() {
    Scheduler scheduler = Scheduler.current();
    return new UUID(scheduler.randomLong(), scheduler.randomLong());
  }

  /** The result is only the first argument of {@link #nextLong}. */
  public static ThreadLocalRandom current() {
    return ThreadLocalRandom.current();
  }

  public static long nextLong(SecureRandom random) {
    return Scheduler.current().randomLong();
  }

  public static long nextLong(ThreadLocalRandom random, long below) {
    return nextLong(random, 0, below);
  }

  public static long nextLong(ThreadLocalRandom random, long from, long below) {
    return from + Math.floorMod(Scheduler.current().randomLong(), below - from);
  }

  public static ScheduledExecutorService newSingleThreadScheduledExecutor(ThreadFactory factory) {
    return new Timer(1, factory);
  }

  public static ExecutorService newCachedThreadPool(ThreadFactory factory) {
    return new Pool(
        0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
  }

  /** The sets of the JDK's {@code Set.copyOf} have a different order in each JVM. */
  public static <T> Set<T> copyOf(Collection<T> elements) {
    return Collections.unmodifiableSet(new LinkedHashSet<>(elements));
  }

  public static <T> Collector<T, ?, Set<T>> toUnmodifiableSet() {
    return Collectors.collectingAndThen(Collectors.<T>toList(), Woven::copyOf);
  }

  public static Logger getLogger(Class<?> name) {
    return Boolean.getBoolean("simulation.log") ? Trace.logger(name) : NOPLogger.NOP_LOGGER;
  }
}
