// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.ScheduleEntry;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.servers.Servers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records since when each note has fired by its present schedule. Without this time, {@link
 * UnwatchedFirings} could not tell an outage from a time in which the note had another schedule, or
 * was in the trash. Only the leader writes, and only after a change. Thread-safe.
 */
final class ActiveSchedules implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(ActiveSchedules.class);

  static final long CHECK_MILLIS = 1_000;
  private static final int CHECKS_PER_READ = 60;
  private static final int COMMANDS_PER_REQUEST = 1_000;

  private final Metadata metadata;
  private final Servers servers;
  private final LocalCron local;
  private final Task task;

  /**
   * The check that has found a schedule only in its stored note, by note. Only the task uses it.
   */
  private final Map<String, Long> spared = new HashMap<>();

  private long checks;

  ActiveSchedules(Metadata metadata, Servers servers, LocalCron local) {
    this.metadata = metadata;
    this.servers = servers;
    this.local = local;
    this.task = servers.reconciler().action("active-schedules", this::record);
  }

  void start() {
    task.every(CHECK_MILLIS);
  }

  /** True if the entry describes this schedule. */
  static boolean describes(ScheduleEntry entry, String cron, String zone) {
    return entry.getCron().equalsIgnoreCase(cron) && entry.getZone().equals(zone);
  }

  private void record() {
    checks++;
    MetadataView view = metadata.local();
    if (!metadata.status().leading() || servers.session().isEmpty()) {
      return;
    }
    Optional<Map<String, String>> active = local.activeSchedules();
    if (active.isPresent()) {
      // The next check handles a conflict, and the changes that exceed a request.
      putChanged(view, active.get());
      removeEnded(view, active.get());
    }
  }

  /** After a start, the scheduler gets the schedules one by one, so the stored note decides. */
  private void removeEnded(MetadataView view, Map<String, String> active) {
    Map<String, Long> absent = view.versions(Schema.ACTIVE_SCHEDULES);
    absent.keySet().removeAll(active.keySet());
    spared.keySet().retainAll(absent.keySet());
    spared.values().removeIf(check -> checks - check >= CHECKS_PER_READ);
    List<Command> commands = new ArrayList<>();
    absent.forEach(
        (noteId, version) -> {
          if (spared.containsKey(noteId) || commands.size() == COMMANDS_PER_REQUEST) {
            return;
          }
          if (local.hasStoredSchedule(noteId)) {
            spared.put(noteId, checks);
          } else {
            commands.add(Schema.ACTIVE_SCHEDULES.remove(noteId, version));
          }
        });
    commit(commands);
  }

  private void putChanged(MetadataView view, Map<String, String> active) {
    String zone = servers.scheduleZone().present().getID();
    long now = servers.scheduleClock().estimate();
    List<String> changed = new ArrayList<>();
    List<Command> commands = new ArrayList<>();
    active.forEach(
        (noteId, cron) -> {
          Optional<Row<ScheduleEntry>> row = view.row(Schema.ACTIVE_SCHEDULES, noteId);
          boolean current =
              row.map(Row::value)
                  .filter(entry -> describes(entry, cron, zone))
                  // A time in the future comes from clocks that were ahead.
                  .filter(entry -> entry.getSinceMillis() <= now + FiringChange.LATE_MILLIS)
                  .isPresent();
          if (!current && commands.size() < COMMANDS_PER_REQUEST) {
            ScheduleEntry entry = new ScheduleEntry(cron, zone, now);
            commands.add(Schema.ACTIVE_SCHEDULES.set(noteId, Row.versionOf(row), entry));
            changed.add(noteId);
          }
        });
    if (commit(commands)) {
      changed.forEach(noteId -> LOGGER.info("Schedule is active note={} zone={}", noteId, zone));
    }
  }

  private boolean commit(List<Command> commands) {
    return commands.isEmpty()
        || Blocking.await(metadata.commit(commands)).getCode() == ResultCode.OK;
  }

  @Override
  public void close() {
    task.close();
  }
}
