// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import java.util.Optional;
import java.util.OptionalLong;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;
import org.apache.zeppelin.clustering.metadata.wire.ScheduleEntry;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.servers.Servers;

/**
 * Finds the undecided firings from the time before this server had their schedule, as after an
 * outage of all servers. They are dropped like late ones, so they count as missed when the log
 * passes over them.
 *
 * <p>A server that has kept running may still run the last of them. If none has done so after a
 * minute, this class commits that they are too late: the next firing can be a month away.
 *
 * <p>Thread-safe.
 *
 * <p>An outage leaves no record for a schedule that was set in the second before it, or whose
 * expression or time zone changes meanwhile. A restored cluster has missed nothing.
 */
final class UnwatchedFirings implements AutoCloseable {

  private final Metadata metadata;
  private final Servers servers;
  private final LocalCron local;
  private final FiringClaims claims;
  private final Task task;

  UnwatchedFirings(Metadata metadata, Servers servers, LocalCron local, FiringClaims claims) {
    this.metadata = metadata;
    this.servers = servers;
    this.local = local;
    this.claims = claims;
    this.task = servers.reconciler().task("missed-firings", this::passOver);
  }

  /** As {@link CronCoordinator#onWatched}. */
  void find(String noteId, String cron, long untilMillis) {
    MetadataView view = metadata.local();
    String zone = servers.scheduleZone().present().getID();
    Optional<ScheduleEntry> schedule =
        view.value(Schema.ACTIVE_SCHEDULES, noteId)
            .filter(entry -> ActiveSchedules.describes(entry, cron, zone));
    if (schedule.isEmpty()) {
      return;
    }
    Optional<FiringEntry> entry = view.value(Schema.FIRINGS, noteId);
    long after =
        Math.max(schedule.get().getSinceMillis(), entry.map(FiringEntry::getLateMillis).orElse(0L));
    long until = untilMillis;
    for (int i = 0; i < FiringClaims.MOST_DROPPED; i++) {
      OptionalLong time = local.lastFiring(cron, after, until);
      if (time.isEmpty()) {
        return;
      }
      if (isOpen(entry, time.getAsLong())) {
        claims.dropped(noteId, time.getAsLong());
        task.wakeAfter(noteId, FiringChange.LATE_MILLIS);
      }
      until = time.getAsLong() - 1;
    }
  }

  private static boolean isOpen(Optional<FiringEntry> entry, long time) {
    return entry.isEmpty() || !FiringDecision.decided(entry.get(), time);
  }

  /** Returns true when the log has passed over all dropped firings, or has decided them. */
  private boolean passOver(String noteId) {
    MetadataView view = metadata.local();
    Optional<Row<FiringEntry>> row = view.row(Schema.FIRINGS, noteId);
    Optional<FiringEntry> entry = row.map(Row::value);
    Optional<Long> last =
        claims.droppedOf(noteId).stream().filter(time -> isOpen(entry, time)).max(Long::compare);
    if (last.isEmpty() || !local.present(noteId)) {
      return true;
    }
    Optional<String> session = servers.session();
    // A server ends its run by a compare-and-set, which a change by another server would fail.
    boolean taken = entry.map(FiringEntry::getRunnerSession).flatMap(view::session).isPresent();
    boolean late = last.get() <= servers.scheduleClock().estimate() - FiringChange.LATE_MILLIS;
    if (session.isPresent() && !taken && late) {
      FiringEntry changed = FiringChange.passOver(entry, last.get());
      Blocking.await(
          metadata.commit(
              FiringChange.commands(noteId, session.get(), Row.versionOf(row), changed)));
    }
    return false;
  }

  @Override
  public void close() {
    task.close();
  }
}
