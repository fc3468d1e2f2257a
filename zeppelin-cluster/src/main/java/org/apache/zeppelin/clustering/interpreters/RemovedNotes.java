// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.cache.CacheBuilder;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the processes and sessions that only a removed note has used. Each server does this for the
 * processes that it manages.
 */
final class RemovedNotes implements MetadataListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(RemovedNotes.class);

  /** Removed notes are kept for processes that start, or change their manager, at the same time. */
  private static final int REMEMBERED = 10_000;

  /** The stop of a process that hangs takes long, and a removed folder can have many. */
  private static final int TOGETHER = 32;

  private final Metadata metadata;
  private final String serverId;
  private final ProcessUse use;
  private final RunRegistry runs;
  private final Task ending;
  private final Set<String> removed =
      Collections.newSetFromMap(
          CacheBuilder.newBuilder().maximumSize(REMEMBERED).<String, Boolean>build().asMap());

  RemovedNotes(
      Metadata metadata, String serverId, ProcessUse use, RunRegistry runs, Reconciler reconciler) {
    this.metadata = metadata;
    this.serverId = serverId;
    this.use = use;
    this.runs = runs;
    this.ending = reconciler.task("removed-note-processes", this::end).parallel(TOGETHER);
  }

  @Override
  public void noteRemoved(long index, String noteId) {
    removed.add(noteId);
    if (isRemoved(noteId)) {
      runs.forgetNote(noteId);
      metadata.local().rows(Schema.PROCESSES).forEach(this::look);
      if (metadata.status().leading()) {
        new HomeEntries(metadata).forget(noteId);
      }
    }
  }

  /** False for a note that has come back. */
  private boolean isRemoved(String noteId) {
    return removed.contains(noteId) && !metadata.local().hasNote(noteId);
  }

  @Override
  public void changed(RowChange change) {
    if (!removed.isEmpty()) {
      change.after(Schema.PROCESSES).ifPresent(this::look);
    }
  }

  private void look(Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    if (isManaged(process) && (isOfRemoved(process) || !removedSessions(process).isEmpty())) {
      ending.wake(process.getInterpreterGroupId());
    }
  }

  private boolean end(String group) throws IOException {
    Optional<Row<ProcessEntry>> entry = metadata.local().row(Schema.PROCESSES, group);
    if (entry.isEmpty() || !isManaged(entry.get().value())) {
      return true;
    }
    ProcessEntry process = entry.get().value();
    if (isOfRemoved(process)) {
      LOGGER.info("Ending interpreters of a removed note process={}", group);
      use.stop(group);
      return true;
    }
    boolean closed = true;
    for (String session : removedSessions(process)) {
      LOGGER.info("Ending interpreters of a removed note process={}/{}", group, session);
      closed &= use.closeRemovedSessionHere(ProcessCommands.ref(entry.get()), session);
    }
    return closed;
  }

  private boolean isManaged(ProcessEntry process) {
    return process.getState() == ProcessState.RUNNING && process.getManager().equals(serverId);
  }

  private boolean isOfRemoved(ProcessEntry process) {
    return isRemoved(process.getNoteId())
        && isOf(process.getNoteId(), process.getInterpreterGroupId());
  }

  private List<String> removedSessions(ProcessEntry process) {
    return process.isSetSessions()
        ? process.getSessions().keySet().stream()
            .filter(session -> isRemoved(noteOf(session)))
            .collect(Collectors.toList())
        : List.of();
  }

  /**
   * Zeppelin's group ids end with the note id, or contain it in front of an isolated run's start
   * time.
   */
  private static boolean isOf(String noteId, String group) {
    return group.endsWith("-" + noteId) || group.contains("-isolated-" + noteId + "-");
  }

  /**
   * The session id ends with the note id if each note has a session, and otherwise with the user.
   */
  private static String noteOf(String session) {
    return session.substring(session.lastIndexOf(':') + 1);
  }

  void close() {
    ending.close();
  }
}
