// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.tree;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves a note of this server again if a remote shared storage has lost its file. Such a storage
 * also executes the calls of a former owner, whose save can begin with a deletion.
 */
public final class MissingFiles implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(MissingFiles.class);

  private static final long PAUSE_MILLIS = 10_000;

  /** A large storage is listed less often. */
  private static final long PAUSE_MILLIS_PER_FILE = 10;

  private final Metadata metadata;
  private final NoteOwners owners;
  private final FileStore store;
  private final Consumer<String> save;
  private final Task task;

  /**
   * @param save has a note saved in the background
   */
  public MissingFiles(
      Metadata metadata,
      Reconciler reconciler,
      NoteOwners owners,
      FileStore store,
      Consumer<String> save) {
    this.metadata = metadata;
    this.owners = owners;
    this.store = store;
    this.save = save;
    this.task = reconciler.action("missing-files", this::check).backOff(PAUSE_MILLIS, PAUSE_MILLIS);
  }

  public void start() {
    if (store.isRemote()) {
      task.wakeAfter(PAUSE_MILLIS);
    }
  }

  private void check() throws IOException {
    List<String> owned = owners.owned();
    Map<String, String> listed = owned.isEmpty() ? Map.of() : store.list();
    for (String noteId : owned) {
      MetadataView view = metadata.local();
      Optional<String> path = view.notes().path(noteId);
      if (!listed.containsKey(noteId)
          && path.isPresent()
          && view.notes().draftSession(noteId).isEmpty()
          && view.version(Schema.FILES, noteId) == 0
          && !store.exists(noteId, path.get())) {
        LOGGER.warn("File of an open note is missing, saving it again note={}", noteId);
        save.accept(noteId);
      }
    }
    task.wakeAfter(Math.max(PAUSE_MILLIS, listed.size() * PAUSE_MILLIS_PER_FILE));
  }

  @Override
  public void close() {
    task.close();
  }
}
