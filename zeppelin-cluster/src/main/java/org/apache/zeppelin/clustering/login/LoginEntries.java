// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;

/**
 * Reads and writes one table of this package, such as the logins or the API tokens. A key is the id
 * of a row.
 *
 * <p>A login that ended on another server is accepted for a limited time ({@link
 * Settings#LOGIN_STALE_MAX_MS}). A login is refused only after a read of the latest committed
 * state. Without a majority, nothing is accepted or refused.
 *
 * <p>Thread safe. Every method but {@link #known}, {@link #allKnown} and {@link #touch} can block,
 * and fails with {@link MetadataException} if there is no majority.
 */
final class LoginEntries<V> {

  /** Key of no entry. It is read only to get a read point. */
  private static final String NOTHING = "nothing";

  /**
   * How many requests may wait at the same time for a majority that has long been silent. If all
   * waited, the pages of some hundred users would occupy all threads of the web server.
   */
  static final int PATIENT = 50;

  private static final long IMPATIENT_MILLIS = 200;

  private final Table<V> table;
  private final UnaryOperator<Row<V>> upgrade;
  private final Metadata metadata;
  private final RetryingWriter retryingWriter;
  private final Config settings;
  private final Freshness freshness;
  private final Semaphore patient;
  private final PendingWrites<V> own;

  /**
   * @param upgrade converts a row that an earlier release has written
   * @param retryingWriter commits logouts, and retries until there is a majority
   * @param nanoTicker monotonic clock in nanoseconds
   */
  LoginEntries(
      Table<V> table,
      UnaryOperator<Row<V>> upgrade,
      Metadata metadata,
      RetryingWriter retryingWriter,
      Config settings,
      LongSupplier nanoTicker) {
    this.table = table;
    this.upgrade = upgrade;
    this.own = new PendingWrites<>(table);
    this.metadata = metadata;
    this.retryingWriter = retryingWriter;
    this.settings = settings;
    this.freshness = new Freshness(() -> metadata.row(table, NOTHING), nanoTicker);
    this.patient = new Semaphore(PATIENT);
  }

  /** For a further table. Both share their read points, and the limit of waiting requests. */
  LoginEntries(Table<V> table, LoginEntries<?> other) {
    this.table = table;
    this.upgrade = UnaryOperator.identity();
    this.own = new PendingWrites<>(table);
    this.metadata = other.metadata;
    this.retryingWriter = other.retryingWriter;
    this.settings = other.settings;
    this.freshness = other.freshness;
    this.patient = other.patient;
  }

  /**
   * Returns the entry, to decide whether a login is accepted.
   *
   * @param waitMillis longest time to wait for a majority
   */
  Optional<Row<V>> read(String key, long waitMillis) {
    awaitFresh(settings.get(Settings.LOGIN_STALE_MAX_MS), waitMillis);
    MetadataView view = metadata.local();
    if (own.isRemoved(key, view)) {
      return Optional.empty();
    }
    Optional<Row<V>> known = own.over(key, view).map(upgrade);
    return known.isPresent() ? known : latest(key);
  }

  /** Returns the latest committed entry, even if this server is about to delete it. */
  Optional<Row<V>> latest(String key) {
    awaitFresh(0);
    return metadata.local().row(table, key).map(upgrade);
  }

  /**
   * Returns the entry as far as this server has applied the log. Not for decisions about a user's
   * request.
   */
  Optional<Row<V>> known(String key) {
    return own.over(key, metadata.local()).map(upgrade);
  }

  /** Returns the entries as far as this server has applied the log. */
  List<Row<V>> allKnown() {
    return metadata.local().rows(table).stream().map(upgrade).collect(Collectors.toList());
  }

  /** Returns the state as far as this server has applied the log. */
  MetadataView knownState() {
    return metadata.local();
  }

  /** Returns the latest committed entries. */
  List<Row<V>> allLatest() {
    awaitFresh(0);
    return allKnown();
  }

  /** Returns the log index up to which entries are committed. */
  long index() {
    awaitFresh(0);
    return metadata.local().index();
  }

  /**
   * Writes the entry unless it was changed since {@code version}. Without {@link Metadata#update},
   * because this server uses the entry before it has applied it.
   *
   * @param version 0 if there is no entry yet
   * @return false if the entry was changed
   */
  boolean compareAndSet(String key, long version, V value) {
    return await(commit(key, version, value)).getCode() == ResultCode.OK;
  }

  /** Like {@link #compareAndSet}, but does not wait for the result and ignores errors. */
  void touch(String key, long version, V value) {
    commit(key, version, value);
  }

  private CompletableFuture<Result> commit(String key, long version, V value) {
    return metadata
        .commit(List.of(table.set(key, version, value)))
        .thenApply(
            result -> {
              if (result.getCode() == ResultCode.OK) {
                own.wrote(table.committed(key, value, result.getIndex()), metadata.local());
              } else if (result.getCode() != ResultCode.CONFLICT) {
                throw new MetadataException("The login was not saved: " + result.getMessage());
              }
              return result;
            });
  }

  /**
   * Gives the entry another key, unless it was changed. Returns when this server has applied it.
   */
  void move(Row<V> entry, String key) {
    List<Command> commands = new ArrayList<>(deletion(entry.id(), entry.version()));
    commands.add(table.put(key, entry.value()));
    Result result = await(metadata.commit(commands));
    if (result.getCode() != ResultCode.OK && result.getCode() != ResultCode.CONFLICT) {
      throw new MetadataException("The login was not saved: " + result.getMessage());
    }
    awaitFresh(0);
  }

  /** Deletes the entry unless it was changed since {@code version}. */
  void removeUnchanged(String key, long version) {
    await(metadata.commit(deletion(key, version)));
  }

  /**
   * Deletes the entry. This server does not use it from now on, even if this method fails. The
   * deletion is then retried until there is a majority.
   *
   * @param that selects the values to delete; the entry may have been replaced meanwhile
   */
  void remove(String key, Predicate<V> that) {
    Optional<Row<V>> entry = known(key).or(() -> latest(key));
    if (entry.filter(e -> that.test(e.value())).isPresent()) {
      own.removing(key);
      await(removal(key, entry.get().version(), that));
    }
  }

  /** Deletes the entries like {@link #remove}, even if they are changed meanwhile. */
  void removeAll(List<Row<V>> doomed) {
    List<CompletableFuture<Void>> removals = new ArrayList<>();
    for (Row<V> entry : doomed) {
      own.removing(entry.id());
      removals.add(removal(entry.id(), entry.version(), value -> true));
    }
    await(CompletableFuture.allOf(removals.toArray(new CompletableFuture<?>[0])));
  }

  /** Continues after its caller has stopped waiting. */
  private CompletableFuture<Void> removal(String key, long version, Predicate<V> that) {
    return retryingWriter
        .commit(table + " " + key, deletion(key, version))
        .thenCompose(
            result -> {
              Optional<Row<V>> current = table.conflict(result).map(upgrade);
              if (result.getCode() == ResultCode.CONFLICT
                  && current.map(Row::value).filter(that).isPresent()) {
                // Another server changed the login. It is deleted anyway.
                return removal(key, current.get().version(), that);
              }
              own.removed(key, result.getIndex(), metadata.local());
              return CompletableFuture.completedFuture(null);
            });
  }

  private List<Command> deletion(String key, long version) {
    return List.of(table.remove(key, version));
  }

  /** Waits until this server's copy has everything that was committed {@code millis} ago. */
  private void awaitFresh(long millis) {
    awaitFresh(millis, settings.get(Fixed.USER_WAIT_MS));
  }

  private void awaitFresh(long millis, long waitMillis) {
    CompletableFuture<Void> fresh = freshness.within(TimeUnit.MILLISECONDS.toNanos(millis));
    if (patient.tryAcquire()) {
      try {
        await(fresh, waitMillis);
      } finally {
        patient.release();
      }
    } else {
      // In a crowd, a working majority can need more than a moment.
      long left = waitMillis - TimeUnit.NANOSECONDS.toMillis(freshness.silenceNanos());
      await(fresh, Math.max(left, Math.min(IMPATIENT_MILLIS, waitMillis)));
    }
  }

  private <T> T await(CompletableFuture<T> future) {
    return await(future, settings.get(Fixed.USER_WAIT_MS));
  }

  private static <T> T await(CompletableFuture<T> future, long waitMillis) {
    try {
      return future.get(waitMillis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new MetadataUnavailableException(
          "Logins cannot be checked: this server does not reach a majority of the servers. They"
              + " work again when the connection returns",
          List.of(),
          e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof MetadataException
          ? (MetadataException) e.getCause()
          : new MetadataException("The metadata failed: " + e.getCause(), e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MetadataException("Interrupted while waiting for the other servers", e);
    }
  }
}
