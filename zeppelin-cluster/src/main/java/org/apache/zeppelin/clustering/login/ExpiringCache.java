// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the results of lookups that may hang, such as those in a directory server.
 *
 * <p>A caller waits up to 2 s for a lookup. If there is no result by then, or if the lookup fails,
 * the caller gets the last result, for up to 5 min after it was read. Each key has one lookup at a
 * time, and each cache has a limited number of threads. Thread safe.
 */
public final class ExpiringCache<K, V> implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(ExpiringCache.class);

  static final int THREADS = 16;
  static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** For a caller that would fail without a result. */
  static final long PATIENT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * Callers do not wait while this number of lookups takes longer than {@link #WAIT_NANOS}.
   * Otherwise, a loop over all users would take minutes.
   */
  static final int MAX_OVERDUE = 4;

  /** After this time, a lookup is interrupted, so that a later caller can start another one. */
  static final long INTERRUPT_NANOS = TimeUnit.SECONDS.toNanos(30);

  static final long KEEP_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final String name;
  private final Function<K, V> function;
  private final V unknown;
  private final long maxAgeNanos;
  private final LongSupplier nanoTicker;
  private final ExecutorService threads;
  private final Map<K, Result<V>> results = new ConcurrentHashMap<>();
  private final Map<K, Lookup> lookups = new ConcurrentHashMap<>();

  /** A result, and whether it is within the maximum age. */
  static final class Found<V> {
    final V value;
    final boolean current;

    private Found(V value, boolean current) {
      this.value = value;
      this.current = current;
    }
  }

  private static final class Result<V> {
    /** Empty after a failure without a last result. */
    private final Optional<Found<V>> found;

    private final long freshUntil;
    private final long keptUntil;

    private Result(Optional<Found<V>> found, long freshUntil, long keptUntil) {
      this.found = found;
      this.freshUntil = freshUntil;
      this.keptUntil = keptUntil;
    }

    private Optional<Found<V>> outdated() {
      return found.map(last -> new Found<>(last.value, false));
    }

    private boolean isFresh(long now) {
      return now - freshUntil < 0 && isKept(now);
    }

    private boolean isKept(long now) {
      return now - keptUntil < 0;
    }
  }

  private final class Lookup extends FutureTask<V> {
    private final K key;
    private final long start = nanoTicker.getAsLong();

    private Lookup(K key) {
      super(() -> function.apply(key));
      this.key = key;
    }

    /** False for an interrupted lookup, because its thread may still be busy. */
    private boolean hasEnded() {
      return isDone() && !isCancelled();
    }

    private boolean takes(long nanos, long now) {
      return now - start >= nanos;
    }

    @Override
    public void run() {
      try {
        super.run();
      } finally {
        lookups.remove(key, this);
      }
    }

    @Override
    protected void set(V value) {
      // An interrupted lookup may return a wrong value.
      if (!isCancelled()) {
        // A lookup can take longer than the maximum age. The age begins with the result, otherwise
        // every call would start another lookup.
        long now = nanoTicker.getAsLong();
        long keepNanos = maxAgeNanos == 0 ? 0 : Math.max(maxAgeNanos, KEEP_NANOS);
        results.put(
            key,
            new Result<>(
                Optional.of(new Found<>(value, true)), now + maxAgeNanos, now + keepNanos));
      }
      super.set(value);
    }

    @Override
    protected void setException(Throwable failure) {
      if (!isCancelled()) {
        LOGGER.warn("Lookup failed, the last result is used lookup={} key={}", name, key, failure);
        long retryAt = nanoTicker.getAsLong() + maxAgeNanos;
        results.compute(
            key,
            (k, last) ->
                last == null
                    ? new Result<>(Optional.empty(), retryAt, retryAt)
                    : new Result<>(last.outdated(), retryAt, last.keptUntil));
      }
      super.setException(failure);
    }
  }

  /**
   * @param name of the threads
   * @param function makes a lookup; never returns null
   * @param unknown returned if there is neither a result nor a last one
   * @param maxAgeNanos how long a result is used without another lookup; 0 disables the cache, also
   *     for lookups that hang or fail
   * @param nanoTicker monotonic clock in nanoseconds
   */
  public ExpiringCache(
      String name, Function<K, V> function, V unknown, long maxAgeNanos, LongSupplier nanoTicker) {
    this.name = name;
    this.function = function;
    this.unknown = unknown;
    this.maxAgeNanos = maxAgeNanos;
    this.nanoTicker = nanoTicker;
    this.threads = DaemonThreads.pool(name, THREADS);
  }

  /** Returns the result for the key. A lookup that fails causes no exception. */
  public V get(K key) {
    return find(key, false).map(found -> found.value).orElse(unknown);
  }

  /** Lets the next caller look the key up again. The last result is kept. */
  void expire(K key) {
    long now = nanoTicker.getAsLong();
    results.computeIfPresent(key, (k, last) -> new Result<>(last.found, now, last.keptUntil));
  }

  /**
   * Returns empty if there is neither a result nor a last one.
   *
   * @param needed true to wait up to 10 s if there is no last result
   */
  Optional<Found<V>> find(K key, boolean needed) {
    long now = nanoTicker.getAsLong();
    Result<V> known = results.get(key);
    if (known != null && known.isFresh(now)) {
      return known.found;
    }
    results.values().removeIf(old -> !old.isKept(now));
    interruptHanging(now);
    boolean patient =
        lookups.values().stream()
                .filter(lookup -> !lookup.isCancelled() && lookup.takes(WAIT_NANOS, now))
                .count()
            < MAX_OVERDUE;
    try {
      Lookup lookup =
          lookups.compute(key, (k, last) -> last == null || last.hasEnded() ? start(k) : last);
      long usualNanos = patient ? WAIT_NANOS : 0;
      long limitNanos = needed && last(key, now).isEmpty() ? PATIENT_NANOS : usualNanos;
      long waitNanos = Math.max(0, limitNanos - Math.max(0, now - lookup.start));
      return Optional.of(new Found<>(lookup.get(waitNanos, TimeUnit.NANOSECONDS), true));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException
        | TimeoutException
        | CancellationException
        | RejectedExecutionException e) {
      LOGGER.debug("No result, the last one is used lookup={} key={}", name, key, e);
    }
    return last(key, now);
  }

  private Optional<Found<V>> last(K key, long now) {
    return Optional.ofNullable(results.get(key))
        .filter(last -> last.isKept(now))
        .flatMap(Result::outdated);
  }

  private Lookup start(K key) {
    Lookup lookup = new Lookup(key);
    threads.execute(lookup);
    return lookup;
  }

  private void interruptHanging(long now) {
    int interrupted = 0;
    for (Lookup lookup : lookups.values()) {
      if (lookup.takes(INTERRUPT_NANOS, now) && lookup.cancel(true)) {
        interrupted++;
      }
    }
    if (interrupted > 0) {
      LOGGER.warn(
          "Lookups interrupted, the last results are used lookup={} number={} after={}s",
          name,
          interrupted,
          TimeUnit.NANOSECONDS.toSeconds(INTERRUPT_NANOS));
    }
  }

  /** Interrupts all lookups. Later calls return the last results. */
  @Override
  public void close() {
    threads.shutdownNow();
  }
}
