// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.HistoryCutEntry;
import org.apache.zeppelin.clustering.storage.transfer.BackupReport;
import org.apache.zeppelin.clustering.web.Statement.Level;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Tells administrators about backups, the history, the plain files and the Git mirror. Pure
 * functions.
 */
final class BackupHealth {

  private BackupHealth() {}

  /**
   * @param names of the servers of the cluster, by id
   */
  static Statement of(BackupReport report, Map<String, String> names, long nowMillis) {
    Optional<Duration> age = report.age(nowMillis);
    if (names.containsKey(report.server())) {
      return schedule(
          names.get(report.server()), age, report.interval(), report.failure(), report.directory());
    }
    return Statement.of(
        Level.WARNING,
        title(report.server(), age),
        "That server is no longer in the cluster, and no other server writes backups.",
        "Set zeppelin.cluster.backup.dir on another server, and restart it.");
  }

  private static String title(String server, Optional<Duration> age) {
    return age.map(
            time -> "The last good backup of " + server + " is " + Words.time(time) + " old.")
        .orElse(server + " has no good backup yet.");
  }

  /**
   * @param age of the last good backup; empty if there is none
   * @param failure of the last attempt; empty if there was none
   */
  static Statement schedule(
      String server, Optional<Duration> age, Duration interval, String failure, String directory) {
    String title = title(server, age);
    String place = directory.isEmpty() ? "" : " Directory: " + directory;
    if (failure.isEmpty() && age.orElse(Duration.ZERO).compareTo(interval.multipliedBy(2)) <= 0) {
      return Statement.of(
          age.isPresent() ? Level.OK : Level.INFO,
          title,
          "Time between backups: " + Words.time(interval) + "." + place);
    }
    return Statement.of(
        Level.WARNING,
        title,
        (failure.isEmpty() ? "The next backup is overdue." : failure + ".") + place,
        "Read the log of " + server + ". For another directory, set zeppelin.cluster.backup.dir.");
  }

  static Statement historyCut(HistoryCutEntry what) {
    return Statement.of(
        Level.WARNING,
        "History was deleted within the last day, because the disks were full.",
        deleted(what),
        "Free disk space in zeppelin.cluster.dir. The log of the leader names the notes, and"
            + " earlier backups still have their history.");
  }

  static String deleted(HistoryCutEntry what) {
    return "A majority of the disks refused saves, so the cluster deleted "
        + what.getDeleted()
        + ".";
  }

  /** Only a notice, because an administrator's own job can call the command {@code backup}. */
  static Statement none() {
    return Statement.of(
        Level.INFO,
        "No server writes regular backups.",
        "Without a backup, nothing undoes a mistake that reaches all servers.",
        "Set zeppelin.cluster.backup.interval.ms on a server, and restart it. Or let a job of your"
            + " own call 'zeppelin-cluster backup'.");
  }

  static Statement notYet() {
    return Statement.of(
        Level.INFO,
        "There is no daily backup yet.",
        "A server writes its first one an hour after its start.",
        "To have them on another disk, set zeppelin.cluster.backup.dir.");
  }

  static Statement plainCopy(String server, String problem) {
    return Statement.of(
        Level.WARNING,
        "The plain files of the notes on " + server + " are not complete.",
        "Users do not notice this. The first error is " + problem + ".",
        "Check zeppelin.cluster.notes.copy.dir and the log of " + server + ".");
  }

  /**
   * @param delay empty before the first push
   * @param server name of the server that made the last attempt
   * @param failure of the last attempt; empty if there was none
   */
  static Statement mirror(Optional<Duration> delay, String server, String failure) {
    String title =
        delay
            .map(time -> "The Git mirror was up to date " + Words.time(time) + " ago.")
            .orElse("The Git mirror is not complete yet.");
    return failure.isEmpty()
        ? Statement.of(
            delay.isPresent() ? Level.OK : Level.INFO,
            title,
            (delay.isPresent() ? server + " pushes. " : "")
                + "Readers of the remote see all notes, also private ones.")
        : Statement.of(
            Level.WARNING,
            title,
            "The last attempt has failed on " + server + ". " + failure + ".",
            "Check the remote, and the settings zeppelin.cluster.mirror.* on " + server + ".");
  }
}
