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
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.BackupState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of the scheduled backups of one server. It is in the metadata, so that every server can
 * show it, also while that server is down. Immutable.
 */
public final class BackupReport {

  private static final Logger LOG = LoggerFactory.getLogger(BackupReport.class);

  private static final int FAILURE_CHARS = 1_000;

  /** Follows the directory if no setting names it. */
  static final String DEFAULT = " (the default)";

  private final String server;
  private final BackupState state;

  /**
   * @param goodMillis end of the last backup that is verified and lacks nothing; 0 if there is none
   * @param failure see {@link #failure}
   */
  public BackupReport(
      String server, long goodMillis, long intervalMillis, String failure, String directory) {
    this(server, new BackupState(goodMillis, intervalMillis, directory, shortened(failure)));
  }

  private BackupReport(String server, BackupState state) {
    this.server = server;
    this.state = state;
  }

  /** In whole code points: half of one would change in the metadata, and be committed for ever. */
  private static String shortened(String failure) {
    int[] start = failure.codePoints().limit(FAILURE_CHARS).toArray();
    return new String(start, 0, start.length);
  }

  /**
   * Commits the report of this server if it has changed. After a failure, the next call tries
   * again.
   *
   * @param report empty if this server has no schedule
   * @return true if the metadata had the report already
   */
  public static boolean publish(Metadata metadata, Optional<BackupReport> report) {
    String self = metadata.serverId();
    Optional<BackupState> value = report.map(own -> own.state);
    Optional<Row<BackupState>> present = metadata.local().row(Schema.BACKUPS, self);
    if (value.equals(present.map(Row::value))) {
      return true;
    }
    long version = Row.versionOf(present);
    List<Command> commands = new ArrayList<>();
    commands.add(
        value.isEmpty()
            ? Schema.BACKUPS.remove(self, version)
            : Schema.BACKUPS.set(self, version, value.get()));
    if (value.isPresent()) {
      // This server continues the backups of removed servers.
      Collection<String> servers = metadata.status().servers();
      all(metadata.local()).stream()
          .filter(each -> !servers.contains(each.server) && !self.equals(each.server))
          .filter(each -> each.isDefault() || !report.get().isDefault())
          .filter(each -> each.state.goodMillis() <= value.get().goodMillis())
          .forEach(each -> commands.add(Schema.BACKUPS.remove(each.server)));
    }
    try {
      Blocking.await(metadata.commit(commands));
    } catch (MetadataException e) {
      LOG.debug("State of the backups not published", e);
    }
    return false;
  }

  private static List<BackupReport> all(MetadataView view) {
    return view.rows(Schema.BACKUPS).stream()
        .map(row -> new BackupReport(row.id(), row.value()))
        .collect(Collectors.toList());
  }

  /**
   * The reports of the servers that have a schedule. If none has one, those of removed servers: the
   * backups must not end unnoticed with the server that wrote them. Default backups count only if
   * there are no others, whose failure they would hide.
   *
   * @param servers ids of the servers of the cluster
   */
  public static List<BackupReport> of(MetadataView view, Collection<String> servers) {
    List<BackupReport> all = new ArrayList<>(all(view));
    if (!all.stream().allMatch(BackupReport::isDefault)) {
      all.removeIf(BackupReport::isDefault);
    }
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

  private boolean isDefault() {
    return directory().endsWith(DEFAULT);
  }

  public String server() {
    return server;
  }

  /** Time since the last good backup; empty if there is none. */
  public Optional<Duration> age(long nowMillis) {
    return state.goodMillis() == 0
        ? Optional.empty()
        : Optional.of(Duration.ofMillis(Math.max(0, nowMillis - state.goodMillis())));
  }

  /** On the server that writes the backups; empty if release 0.2.0 has made this report. */
  public String directory() {
    return state.directory();
  }

  public Duration interval() {
    return Duration.ofMillis(state.intervalMillis());
  }

  /** What was wrong with the last attempt, as a sentence without a period; empty if nothing. */
  public String failure() {
    return state.failure();
  }
}
