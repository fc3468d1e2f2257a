// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of the scheduled backups of one server. It is in the metadata, so that every server can
 * show it, also while that server is down. Immutable.
 */
public final class BackupReport {

  private static final Logger LOG = LoggerFactory.getLogger(BackupReport.class);

  /**
   * The entries lock nothing: their two texts are the times with the directory, and the failure.
   * Every format can store them, and former releases do not read them.
   */
  private static final String PREFIX = Keys.LOCK_PREFIX + "backup/";

  private static final int FAILURE_CHARS = 1_000;

  private final String server;
  private final long goodMillis;
  private final long intervalMillis;
  private final String failure;
  private final String directory;

  /**
   * @param goodMillis end of the last backup that was finished and verified; 0 if there is none
   * @param failure see {@link #failure}
   */
  public BackupReport(
      String server, long goodMillis, long intervalMillis, String failure, String directory) {
    this.directory = directory;
    this.server = server;
    this.goodMillis = goodMillis;
    this.intervalMillis = intervalMillis;
    // In whole code points: half of one would change in the metadata, and be committed for ever.
    int[] start = failure.codePoints().limit(FAILURE_CHARS).toArray();
    this.failure = new String(start, 0, start.length);
  }

  /**
   * Commits the report of this server if it has changed. After a failure, the next call tries
   * again.
   *
   * @param report empty if this server has no schedule
   * @return true if the metadata had the report already
   */
  public static boolean publish(Metadata metadata, Optional<BackupReport> report) {
    String key = PREFIX + metadata.serverId();
    Optional<EntryValue> value = report.map(BackupReport::value);
    Optional<Entry> present = metadata.local().get(key);
    if (value.equals(present.map(Entry::getValue))) {
      return true;
    }
    long version = EntryCommands.version(present);
    List<Command> commands = new ArrayList<>();
    commands.add(
        value.isEmpty()
            ? EntryCommands.remove(key, version)
            : EntryCommands.set(key, version, value.get()));
    if (value.isPresent()) {
      // This server continues the backups of removed servers.
      Collection<String> servers = metadata.status().servers();
      all(metadata.local()).stream()
          .filter(each -> !servers.contains(each.server) && !key.equals(PREFIX + each.server))
          .filter(each -> each.goodMillis <= report.get().goodMillis)
          .forEach(each -> commands.add(EntryCommands.remove(PREFIX + each.server)));
    }
    try {
      Blocking.await(metadata.commit(commands));
    } catch (MetadataException e) {
      LOG.debug("State of the backups not published", e);
    }
    return false;
  }

  private EntryValue value() {
    return EntryValue.lock(
        new LockEntry(goodMillis + " " + intervalMillis + " " + directory, failure));
  }

  private static List<BackupReport> all(MetadataView view) {
    List<BackupReport> reports = new ArrayList<>();
    for (Entry entry : view.list(PREFIX)) {
      LockEntry texts = entry.getValue().getLock();
      String[] times = texts.getOwner().split(" ", 3);
      reports.add(
          new BackupReport(
              entry.getKey().substring(PREFIX.length()),
              Long.parseLong(times[0]),
              Long.parseLong(times[1]),
              texts.getOwnerSession(),
              times.length > 2 ? times[2] : ""));
    }
    return reports;
  }

  /**
   * The reports of the servers that have a schedule. If none has one, those of removed servers: the
   * backups must not end unnoticed with the server that wrote them.
   *
   * @param servers ids of the servers of the cluster
   */
  public static List<BackupReport> of(MetadataView view, Collection<String> servers) {
    List<BackupReport> all = all(view);
    List<BackupReport> present =
        all.stream().filter(report -> servers.contains(report.server)).collect(Collectors.toList());
    return present.isEmpty() ? all : present;
  }

  /** The age of the newest good backup of these; empty if there is none. */
  public static Optional<Duration> newest(List<BackupReport> reports, long nowMillis) {
    return reports.stream()
        .flatMap(report -> report.age(nowMillis).stream())
        .min(Comparator.naturalOrder());
  }

  public String server() {
    return server;
  }

  /** Time since the last good backup; empty if there is none. */
  public Optional<Duration> age(long nowMillis) {
    return goodMillis == 0
        ? Optional.empty()
        : Optional.of(Duration.ofMillis(Math.max(0, nowMillis - goodMillis)));
  }

  /** On the server that writes the backups; empty if release 0.2.0 has made this report. */
  public String directory() {
    return directory;
  }

  public Duration interval() {
    return Duration.ofMillis(intervalMillis);
  }

  /** What was wrong with the last attempt, as a sentence without a period; empty if nothing. */
  public String failure() {
    return failure;
  }
}
