// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives this server the schedules that it has not received as published changes: after its start, a
 * snapshot or an import. It reads only the notes that can have one.
 *
 * <p>The metadata list the notes with a schedule. The list is complete for all texts up to a log
 * index, whichever release or import has saved them; later texts are read.
 *
 * <p>Thread-safe.
 */
public final class StoredSchedules implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(StoredSchedules.class);

  /** The leader completes the list after so many log entries, which keeps a start short. */
  private static final long MAX_LAG = 2_000;

  private static final int COMMANDS_PER_REQUEST = 1_000;
  private static final long READY_MILLIS = 250;
  private static final long LAG_CHECK_MILLIS = 2_000;

  private final Metadata metadata;
  private final Notes notes;
  private final AtomicBoolean missed;
  private final Task listing;
  private final Task reading;

  /** The versions of the texts whose schedules this object has set, by note id. */
  private final Map<String, Long> scheduled = new HashMap<>();

  /** The notes and the scheduler of this server. */
  public interface Notes {

    /** The cron expression that a note has in the storage; null if it has none or was removed. */
    String read(String noteId) throws IOException;

    /** As {@link LocalCron#schedule}. */
    void schedule(String noteId, String cron);

    /** Ids of the notes that the scheduler has. */
    Set<String> scheduled();

    /** True while this server has a session and a scheduler. */
    boolean isReady();
  }

  public StoredSchedules(Metadata metadata, Reconciler reconciler, Notes notes) {
    this.metadata = metadata;
    this.notes = notes;
    this.missed = new AtomicBoolean(true);
    this.listing = reconciler.single("schedule-list", this::run).lengthy();
    this.reading = reconciler.task("schedule", noteId -> notes.isReady() && set(noteId));
  }

  public void start() {
    listing.every(LAG_CHECK_MILLIS).wake();
  }

  /** Reads the schedules that may have changed without a publication. Does not block. */
  public void missed() {
    missed.set(true);
    listing.wake();
  }

  /** Sets the stored schedule of a note. Does not block. */
  public void readAgain(String noteId) {
    reading.wake(noteId);
  }

  private synchronized boolean run() {
    if (!notes.isReady()) {
      listing.wakeAfter(READY_MILLIS);
      return true;
    }
    MetadataView view = metadata.local();
    if (missed.getAndSet(false)) {
      try {
        catchUp(view);
      } catch (RuntimeException | Error e) {
        missed.set(true);
        throw e;
      }
    } else if (view.index() - complete(view) > MAX_LAG && metadata.status().leading()) {
      // Sets no schedule: the owners of the notes have published them.
      updateList(view, this::hasSchedule);
    }
    return true;
  }

  private void catchUp(MetadataView view) {
    Set<String> noteIds = new LinkedHashSet<>(notes.scheduled());
    noteIds.addAll(view.versions(Schema.SCHEDULED_NOTES).keySet());
    noteIds.forEach(this::schedule);
    updateList(view, this::schedule);
  }

  /** Sets the stored schedule of a note. Returns false if the note certainly has none. */
  private boolean schedule(String noteId) {
    try {
      if (set(noteId)) {
        return scheduled.containsKey(noteId);
      }
    } catch (IOException | RuntimeException | Error e) {
      LOGGER.debug("Schedule of a note cannot be read note={}", noteId, e);
    }
    readAgain(noteId);
    return true;
  }

  /** Returns false if the note was saved meanwhile. */
  private synchronized boolean set(String noteId) throws IOException {
    long version = version(noteId);
    if (Long.valueOf(version).equals(scheduled.get(noteId))) {
      return true;
    }
    scheduled.remove(noteId);
    String cron = notes.read(noteId);
    // The owner saves a new schedule before it publishes it.
    if (version(noteId) != version) {
      return false;
    }
    notes.schedule(noteId, cron);
    if (version(noteId) != version) {
      // This may have replaced the published schedule.
      return false;
    }
    if (cron != null) {
      scheduled.put(noteId, version);
    }
    return true;
  }

  private boolean hasSchedule(String noteId) {
    try {
      return notes.read(noteId) != null;
    } catch (IOException | RuntimeException | Error e) {
      LOGGER.debug("Schedule of a note cannot be read note={}", noteId, e);
      return true;
    }
  }

  /**
   * Examines the texts that are newer than the list, and commits the result. A conflict means that
   * another server has done so.
   */
  private void updateList(MetadataView view, Predicate<String> hasSchedule) {
    Set<String> listed = view.versions(Schema.SCHEDULED_NOTES).keySet();
    Set<String> newer = newer(view, Schema.CONTENTS, complete(view));
    Set<String> found = newer.stream().filter(hasSchedule).collect(Collectors.toSet());
    if (newer.isEmpty() && view.index() - complete(view) <= MAX_LAG) {
      return;
    }
    long version = view.version(Schema.SCHEDULES_LISTED);
    // Only the request that sets the index removes notes: another server may count on them.
    List<Command> last =
        new ArrayList<>(List.of(Schema.SCHEDULES_LISTED.set(version, view.index())));
    listed.stream()
        .filter(id -> newer.contains(id) && !found.contains(id))
        .limit(COMMANDS_PER_REQUEST)
        .forEach(id -> last.add(Schema.SCHEDULED_NOTES.remove(id)));
    List<Command> additions =
        found.stream()
            .filter(id -> !listed.contains(id))
            .map(id -> Schema.SCHEDULED_NOTES.put(id, view.index()))
            .collect(Collectors.toList());
    try {
      if (Lists.partition(additions, COMMANDS_PER_REQUEST).stream().allMatch(this::commit)) {
        commit(last);
      }
    } catch (MetadataException e) {
      LOGGER.debug("List of scheduled notes not committed", e);
    }
  }

  private boolean commit(List<Command> commands) {
    Result result = Blocking.await(metadata.commit(commands));
    Blocking.await(metadata.applied(result.getIndex()));
    return result.getCode() == ResultCode.OK;
  }

  private static long complete(MetadataView view) {
    return view.value(Schema.SCHEDULES_LISTED).orElse(0L);
  }

  private static Set<String> newer(MetadataView view, Table<?> table, long index) {
    return view.versions(table).entrySet().stream()
        .filter(entry -> entry.getValue() > index)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private long version(String noteId) {
    return metadata.local().version(Schema.CONTENTS, noteId);
  }

  @Override
  public void close() {
    listing.close();
    reading.close();
  }
}
