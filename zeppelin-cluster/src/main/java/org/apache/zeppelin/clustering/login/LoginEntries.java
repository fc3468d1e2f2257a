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
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;

/**
 * Reads and writes the metadata entries of logins.
 *
 * <p>A login that ended on another server is accepted for a limited time ({@link
 * Settings#LOGIN_STALE_MAX_MS}). A login is refused only after a read of the latest committed
 * state. Without a majority, nothing is accepted or refused.
 *
 * <p>Thread safe. Every method but {@link #known}, {@link #knownUnder} and {@link #touch} can
 * block, and fails with {@link MetadataException} if there is no majority.
 */
final class LoginEntries {

  /** Key of no entry. It is read only to get a read point. */
  private static final String NOTHING = "nothing";

  /**
   * How many requests may wait for a majority at the same time. If all waited, the pages of some
   * hundred users would occupy all threads of the web server.
   */
  static final int PATIENT = 50;

  private static final long IMPATIENT_MILLIS = 200;

  private final Metadata metadata;
  private final RetryingWriter retryingWriter;
  private final Config settings;
  private final Freshness freshness;
  private final Semaphore patient = new Semaphore(PATIENT);
  private final PendingWrites own = new PendingWrites();

  /**
   * @param retryingWriter commits logouts, and retries until there is a majority
   * @param nanoTicker monotonic clock in nanoseconds
   */
  LoginEntries(
      Metadata metadata, RetryingWriter retryingWriter, Config settings, LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.retryingWriter = retryingWriter;
    this.settings = settings;
    this.freshness = new Freshness(() -> metadata.get(NOTHING), nanoTicker);
  }

  /**
   * Returns the entry, to decide whether a login is accepted.
   *
   * @param waitMillis longest time to wait for a majority
   */
  Optional<Entry> read(String key, long waitMillis) {
    awaitFresh(settings.get(Settings.LOGIN_STALE_MAX_MS), waitMillis);
    MetadataView view = metadata.local();
    if (own.isRemoved(key, view)) {
      return Optional.empty();
    }
    Optional<Entry> known = own.over(key, view).map(FormerLogins::restored);
    return known.isPresent() ? known : latest(key);
  }

  /** Returns the latest committed entry, even if this server is about to delete it. */
  Optional<Entry> latest(String key) {
    awaitFresh(0);
    return metadata.local().get(key).map(FormerLogins::restored);
  }

  /**
   * Returns the entry as far as this server has applied the log. Not for decisions about a user's
   * request.
   */
  Optional<Entry> known(String key) {
    return own.over(key, metadata.local()).map(FormerLogins::restored);
  }

  /** Returns the entries as far as this server has applied the log. */
  List<Entry> knownUnder(String prefix) {
    return metadata.local().list(prefix).stream()
        .map(FormerLogins::restored)
        .collect(Collectors.toList());
  }

  /** Returns the state as far as this server has applied the log. */
  MetadataView knownState() {
    return metadata.local();
  }

  /** Returns the latest committed entries. */
  List<Entry> latestUnder(String prefix) {
    awaitFresh(0);
    return knownUnder(prefix);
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
  boolean compareAndSet(String key, long version, EntryValue value) {
    return await(commit(key, version, value)).getCode() == ResultCode.OK;
  }

  /** Like {@link #compareAndSet}, but does not wait for the result and ignores errors. */
  void touch(String key, long version, EntryValue value) {
    commit(key, version, value);
  }

  private CompletableFuture<Result> commit(String key, long version, EntryValue value) {
    return metadata
        .commit(List.of(EntryCommands.set(key, version, value)))
        .thenApply(
            result -> {
              if (result.getCode() == ResultCode.OK) {
                long index = result.getIndex();
                own.wrote(new Entry(key, value, index, index, 0), metadata.local());
              } else if (result.getCode() != ResultCode.CONFLICT) {
                throw new MetadataException("The login was not saved: " + result.getMessage());
              }
              return result;
            });
  }

  /**
   * Gives the entry another key, unless it was changed. Returns when this server has applied it.
   */
  void move(Entry entry, String key) {
    List<Command> commands = new ArrayList<>(deletion(entry.getKey(), entry.getVersion()));
    commands.add(Command.put(new PutCommand(key, entry.getValue())));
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
  void remove(String key, Predicate<EntryValue> that) {
    Optional<Entry> entry = known(key).or(() -> latest(key));
    if (entry.filter(e -> that.test(e.getValue())).isPresent()) {
      own.removing(key);
      await(removal(key, entry.get().getVersion(), that));
    }
  }

  /** Deletes the entries like {@link #remove}, even if they are changed meanwhile. */
  void removeAll(List<Entry> doomed) {
    List<CompletableFuture<Void>> removals = new ArrayList<>();
    for (Entry entry : doomed) {
      own.removing(entry.getKey());
      removals.add(removal(entry.getKey(), entry.getVersion(), value -> true));
    }
    await(CompletableFuture.allOf(removals.toArray(new CompletableFuture<?>[0])));
  }

  /** Continues after its caller has stopped waiting. */
  private CompletableFuture<Void> removal(String key, long version, Predicate<EntryValue> that) {
    return retryingWriter
        .commit(key, deletion(key, version))
        .thenCompose(
            result -> {
              Entry current = result.getCode() == ResultCode.CONFLICT ? result.getCurrent() : null;
              if (current != null && that.test(FormerLogins.restored(current).getValue())) {
                // Another server changed the login. It is deleted anyway.
                return removal(key, current.getVersion(), that);
              }
              own.removed(key, result.getIndex(), metadata.local());
              return CompletableFuture.completedFuture(null);
            });
  }

  private static List<Command> deletion(String key, long version) {
    return List.of(EntryCommands.remove(key, version));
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
      await(fresh, Math.min(IMPATIENT_MILLIS, waitMillis));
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
