// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.tree;

import java.util.List;
import java.util.Set;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRemoval;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;

/**
 * Deletes the rows of removed notes that the state machine has not deleted: it has had an earlier
 * format, or they were committed after the removal. Every server does this. Thread-safe.
 */
public final class LeftoverRows implements MetadataListener, AutoCloseable {

  static final long SWEEP_MILLIS = 60_000;

  /** So many of the longest keys fit into the smallest message that the settings allow. */
  private static final int DELETED_TOGETHER = 32;

  private final Metadata metadata;
  private final Task sweeping;
  private final Task deleting;

  /** The result of the last sweep. */
  private Set<String> found = Set.of();

  public LeftoverRows(Metadata metadata, Reconciler reconciler) {
    this.metadata = metadata;
    this.sweeping = reconciler.action("removed-note-sweep", this::sweep);
    this.deleting = reconciler.task("removed-note-rows", this::delete);
  }

  public void start() {
    sweeping.every(SWEEP_MILLIS);
  }

  @Override
  public void noteRemoved(long index, String noteId) {
    deleting.wake(noteId);
  }

  private void sweep() {
    MetadataView view = metadata.local();
    // A restore commits rows before it imports their notes.
    boolean imported =
        view.row(Schema.NOTE_STORE).map(store -> new ImportOrder(store).isComplete()).orElse(false);
    Set<String> before = found;
    found = imported ? NoteRemoval.notesWithLeftovers(view) : Set.of();
    // Only at the second sweep, because a later import of a note takes several commits.
    found.stream().filter(before::contains).forEach(deleting::wake);
  }

  private boolean delete(String noteId) {
    List<Command> commands =
        NoteRemoval.deleteLeftovers(metadata.local(), noteId, DELETED_TOGETHER);
    if (!commands.isEmpty()) {
      Blocking.await(metadata.applied(Blocking.await(metadata.commit(commands)).getIndex()));
      // Rows can be left, also after a conflict.
      deleting.wake(noteId);
    }
    return true;
  }

  @Override
  public void close() {
    sweeping.close();
    deleting.close();
  }
}
