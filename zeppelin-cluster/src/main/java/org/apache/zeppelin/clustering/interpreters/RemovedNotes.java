// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.threads.Action;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the processes and sessions that only a removed note has used. Each server does this for the
 * processes that it manages. A note counts as removed when its permissions are deleted.
 */
final class RemovedNotes implements MetadataListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(RemovedNotes.class);

  /** Removed notes are kept for processes that start, or change their manager, at the same time. */
  private static final int REMEMBERED = 10_000;

  private final Metadata metadata;
  private final String serverId;
  private final ProcessUse use;
  private final Executor executor;
  private final Set<String> removed = Collections.newSetFromMap(BoundedMap.fifo(REMEMBERED));

  /**
   * @param executor runs calls that block
   */
  RemovedNotes(Metadata metadata, String serverId, ProcessUse use, Executor executor) {
    this.metadata = metadata;
    this.serverId = serverId;
    this.use = use;
    this.executor = executor;
  }

  @Override
  public void changed(long index, String key, Optional<Entry> before, Optional<Entry> after) {
    if (key.startsWith(Keys.PERMISSION_PREFIX)) {
      String noteId = key.substring(Keys.PERMISSION_PREFIX.length());
      if (after.isPresent()) {
        // The note is new, or restored from a backup.
        removed.remove(noteId);
      } else {
        removed.add(noteId);
        metadata.local().list(ProcessCommands.key("")).forEach(this::look);
        if (metadata.status().leading()) {
          new HomeEntries(metadata).forget(noteId);
        }
      }
    } else if (key.startsWith(Keys.PROCESS_PREFIX) && !removed.isEmpty()) {
      after.ifPresent(this::look);
    }
  }

  private void look(Entry entry) {
    ProcessEntry process = entry.getValue().getProcess();
    if (process.getState() != ProcessState.RUNNING || !process.getManager().equals(serverId)) {
      return;
    }
    String group = process.getInterpreterGroupId();
    if (removed.contains(process.getNoteId()) && isOf(process.getNoteId(), group)) {
      end(group, () -> use.stop(group));
    } else if (process.isSetSessions()) {
      process.getSessions().keySet().stream()
          .filter(session -> removed.contains(noteOf(session)))
          .forEach(session -> end(group + "/" + session, () -> use.closeSession(group, session)));
    }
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

  private void end(String what, Action<IOException> step) {
    LOGGER.info("Ending interpreters of a removed note process={}", what);
    executor.execute(
        () -> {
          try {
            step.run();
          } catch (IOException | MetadataException e) {
            LOGGER.warn("Interpreters of a removed note not ended process={}", what, e);
          }
        });
  }
}
