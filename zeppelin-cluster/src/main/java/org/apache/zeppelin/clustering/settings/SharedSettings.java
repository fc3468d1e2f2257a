// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.settings;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.LogProgress;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.SessionListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps interpreter settings and repositories the same on every server. A change is committed
 * first. Then every server applies it in log order, including the one that received the request. So
 * no server has a change that is not committed.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Thread-safe.
 */
public final class SharedSettings implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(SharedSettings.class);
  private static final long RECHECK_MILLIS = 1_000;

  private final Metadata metadata;
  private final Servers servers;
  private final LocalSettings local;
  private final Report report;
  private final long waitMillis;
  private final LogProgress progress;
  private final Object following = new Object();
  private final Map<SettingKey, SettingState> followed = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> compared = new CompletableFuture<>();
  private final Task comparison;
  private final Map<SettingKey, Optional<String>> restored = new ConcurrentHashMap<>();
  private boolean live;
  private Watch watch;

  /** Receives the conflicts of this server's settings with the cluster. */
  public interface Report {

    /**
     * Called at each start, before the settings of the cluster are applied.
     *
     * @param subjects by key, the names of the changed settings of this server that will be
     *     replaced
     */
    void conflicts(Map<SettingKey, String> subjects) throws IOException;
  }

  /**
   * @param waitMillis how long a user waits at most until this server has applied the change
   * @param nanoTicker monotonic nanoseconds
   */
  public SharedSettings(
      Metadata metadata,
      Servers servers,
      LocalSettings local,
      Report report,
      long waitMillis,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    this.local = local;
    this.report = report;
    this.waitMillis = waitMillis;
    this.progress = new LogProgress(nanoTicker);
    String name = local.tables().contains(Schema.HELIUM) ? "helium" : "settings";
    this.comparison =
        servers.reconciler().action(name, this::compare).backOff(RECHECK_MILLIS, RECHECK_MILLIS);
  }

  /**
   * Adds settings of a backup, which replace only defaults. Call this before {@link #start}.
   *
   * @param settings by key; empty for a removed one. Keys of other tables are ignored
   */
  public void restore(Map<SettingKey, Optional<String>> settings) {
    restored.putAll(settings);
    restored.keySet().removeIf(key -> !local.tables().contains(key.table()));
  }

  /**
   * Starts to follow the log. Compares the settings with the cluster whenever a session is opened.
   */
  public void start() {
    watch = metadata.watch(new Follower());
    servers.addListener(
        new SessionListener() {
          @Override
          public void onSessionOpened(String session) {
            compareAgain();
          }
        });
    // The listener is not called for a session that is already open.
    servers.session().ifPresent(session -> compareAgain());
  }

  /**
   * Retries changes that this server could not apply, and commits settings that only this server
   * has.
   */
  public void compareAgain() {
    comparison.wake();
  }

  private void compare() throws IOException {
    if (!compared.isDone()) {
      replaceDefaults();
    }
    Map<SettingKey, String> mine = catchUp();
    while (!mine.isEmpty()) {
      for (Map.Entry<SettingKey, String> each : mine.entrySet()) {
        contribute(each.getKey(), each.getValue());
      }
      mine = catchUp();
    }
    compared.complete(null);
  }

  /**
   * Commits the settings that were changed on this server, unless they were changed in the cluster
   * too. So an untouched default never wins, in whatever order the servers start.
   */
  private void replaceDefaults() throws IOException {
    synchronized (following) {
      restored.forEach(this::commitRestored);
      Map<SettingKey, String> conflicts = new HashMap<>();
      for (Map.Entry<SettingKey, String> mine : local.all().entrySet()) {
        SettingKey key = mine.getKey();
        if (!local.isUntouched(mine.getValue()) && !replaceDefault(key, mine.getValue())) {
          conflicts.put(key, key.subject());
        }
      }
      report.conflicts(conflicts);
    }
  }

  /** Runs at each start, so it replaces only the first value of an entry. */
  private void commitRestored(SettingKey key, Optional<String> json) {
    metadata.update(
        key.table(),
        Blocking.await(metadata.row(key.table(), key.id())),
        entry ->
            entry.isEmpty()
                    || entry
                        .filter(it -> it.version() == it.epoch())
                        .flatMap(SharedSettings::json)
                        .filter(local::isUntouched)
                        .isPresent()
                ? write(key, entry, json)
                : List.of());
  }

  /** Returns false if the cluster keeps another value. */
  private boolean replaceDefault(SettingKey key, String json) {
    AtomicBoolean conflict = new AtomicBoolean();
    OptionalLong added =
        metadata.update(
            key.table(),
            Blocking.await(metadata.row(key.table(), key.id())),
            entry -> {
              Optional<String> present = entry.flatMap(SharedSettings::json);
              if (entry.isPresent() && local.has(key, present)) {
                return List.of();
              }
              conflict.set(entry.isPresent() && present.filter(local::isUntouched).isEmpty());
              return conflict.get() ? List.of() : write(key, entry, Optional.of(json));
            });
    if (added.isPresent()) {
      LOGGER.info("Setting of this server added to the cluster key={}", key);
    }
    return !conflict.get();
  }

  /** Applies the committed settings, and returns those that only this server has. */
  private Map<SettingKey, String> catchUp() {
    synchronized (following) {
      // Changes that arrive meanwhile wait for the lock. Their versions show whether they are new.
      for (Table<SettingEntry> table : local.tables()) {
        Blocking.await(metadata.rows(table)).forEach(row -> follow(table, row));
      }
      live = true;
      Map<SettingKey, String> mine = new HashMap<>(local.all());
      mine.keySet().removeAll(followed.keySet());
      return mine;
    }
  }

  /**
   * Commits a setting that only this server has. If several servers have it, the first one wins. A
   * removed setting still has an entry, so it does not come back.
   */
  private void contribute(SettingKey key, String json) {
    OptionalLong added =
        metadata.update(
            key.table(),
            metadata.local().row(key.table(), key.id()),
            entry -> entry.isPresent() ? List.of() : write(key, entry, Optional.of(json)));
    if (added.isPresent()) {
      LOGGER.info("Setting of this server added to the cluster key={}", key);
    }
  }

  /**
   * Commits a user's change and waits until this server has applied it.
   *
   * @param json the new state; null to remove the setting
   * @return the version of the change; empty if there was nothing to do
   * @throws IOException if the change was refused, or if it was committed but not applied on this
   *     server
   */
  public OptionalLong change(SettingChange change, SettingKey key, String json) throws IOException {
    try {
      servers.requireSession(waitMillis);
      awaitCompared();
      OptionalLong version = commit(change, key, Optional.ofNullable(json));
      if (version.isPresent()) {
        awaitDone(key, version.getAsLong());
      }
      return version;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while " + key.subject() + " was changed", e);
    } catch (MetadataException e) {
      throw new IOException(key.subject() + " cannot be changed now: " + e.getMessage(), e);
    }
  }

  private void awaitCompared() throws IOException, InterruptedException {
    try {
      compared.get(waitMillis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {

      throw new IOException(
          "This server has not loaded the interpreter settings of the cluster yet. Try again", e);
    }
  }

  private OptionalLong commit(SettingChange change, SettingKey key, Optional<String> json)
      throws IOException {
    SettingState shown = followed.getOrDefault(key, SettingState.NOTHING);
    return metadata.update(
        key.table(),
        metadata.local().row(key.table(), key.id()),
        entry ->
            change.isNeeded(key.subject(), shown, SettingState.of(entry))
                ? write(key, entry, json)
                : List.of());
  }

  private List<Command> write(
      SettingKey key, Optional<Row<SettingEntry>> entry, Optional<String> json) {
    return List.of(
        EntryCommands.requireSession(servers.requireSession()),
        key.table()
            .set(key.id(), Row.versionOf(entry), new SettingEntry().setJson(json.orElse(null))));
  }

  private void awaitDone(SettingKey key, long version) throws IOException, InterruptedException {
    Operations.Attempt attempt =
        servers.operations().begin(Operations.Kind.SETTING, key.toString());
    Optional<String> failure =
        progress.await(version, waitMillis)
            ? followed
                .getOrDefault(key, SettingState.NOTHING)
                .failure()
                .map(it -> "on this server: " + it)
            : Optional.of("yet on this server");
    Optional<String> sentence =
        failure.map(it -> key.subject() + " was changed in the cluster, but not " + it);
    attempt.ended(sentence);
    if (sentence.isPresent()) {
      throw new IOException(sentence.get());
    }
  }

  /**
   * Returns the version of the setting on this server; 0 if there is none.
   *
   * @param index first waits until this server has applied the log up to this index; 0 to not wait
   * @throws IOException if this server does not reach the index in time
   */
  public long version(SettingKey key, long index) throws IOException {
    try {
      awaitCompared();
      if (!progress.await(index, waitMillis)) {
        throw new IOException("This server has not applied the latest settings of the cluster yet");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while waiting for the settings of the cluster", e);
    }
    return followed.getOrDefault(key, SettingState.NOTHING).version();
  }

  /** Empty if the setting was removed. */
  private static Optional<String> json(Row<SettingEntry> entry) {
    return Optional.ofNullable(entry.value().getJson());
  }

  /** Applies the entry to this server, unless this was done before. The caller holds the lock. */
  private void follow(Table<SettingEntry> table, Row<SettingEntry> entry) {
    SettingKey key = new SettingKey(table, entry.id());
    SettingState before = followed.get(key);
    if (before != null && before.version() >= entry.version() && before.failure().isEmpty()) {
      return;
    }
    Optional<String> json = json(entry);
    String failure = "";
    try {
      // At first, an equal setting from this server's file need not be applied. Later, every change
      // is applied, even one with the same content.
      if (before != null || !local.has(key, json)) {
        local.apply(key, json, entry.version());
      }
    } catch (IOException | RuntimeException | Error e) {
      failure = e.getMessage() == null ? e.toString() : e.getMessage();
      LOGGER.warn("Cannot apply a change of the cluster: {}", key.subject(), e);
    }
    followed.put(key, new SettingState(entry.version(), json.isPresent(), failure));
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
    }
    comparison.close();
  }

  /** Applies the changes in log order. */
  private final class Follower implements MetadataListener {
    private final List<Table<SettingEntry>> tables = local.tables();

    @Override
    public void changed(RowChange change) {
      for (Table<SettingEntry> table : tables) {
        if (change.isIn(table)) {
          synchronized (following) {
            // Before the first comparison, old log entries may be replayed. Only the latest state
            // counts.
            if (live) {
              change.after(table).ifPresent(row -> follow(table, row));
            }
          }
        }
      }
    }

    @Override
    public void completed(long index) {
      progress.reached(index);
    }
  }
}
