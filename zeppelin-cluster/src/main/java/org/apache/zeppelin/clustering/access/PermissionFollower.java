// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;

/**
 * Copies committed permissions to the store of this server's Zeppelin, which may be behind.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}.
 */
public final class PermissionFollower implements AutoCloseable {

  private static final long SHOW_MILLIS = 200;

  private static final long SAVE_MILLIS = 5_000;

  /**
   * The file has all notes, so it waits for one change in this many notes, for {@link
   * #LATEST_SAVE_MILLIS} or for the stop. Many changes then share the cost of a large file.
   */
  private static final int NOTES_PER_CHANGE = 1_000;

  /** The plain file of a new note follows after a minute, and is public without its permissions. */
  private static final long LATEST_SAVE_MILLIS = 45_000;

  private final Metadata metadata;
  private final LocalPermissions local;
  private final BooleanSupplier onlyFlushes;
  private final Task copies;
  private final Task lists;
  private final Task file;

  // Guarded by this, like Zeppelin's store.
  private int unsaved;
  private int savedNotes;
  private MetadataView flushed;

  public PermissionFollower(Metadata metadata, Reconciler reconciler, LocalPermissions local) {
    this(metadata, reconciler, local, () -> false);
  }

  /**
   * @param onlyFlushes true while the file belongs to a copy in a remote storage. Another cluster
   *     can own that, so only the writer of the copy saves it, with {@link #flush}
   */
  public PermissionFollower(
      Metadata metadata,
      Reconciler reconciler,
      LocalPermissions local,
      BooleanSupplier onlyFlushes) {
    this.onlyFlushes = onlyFlushes;
    this.metadata = metadata;
    this.local = local;
    this.copies = reconciler.task("permissions", this::copy);
    this.lists = reconciler.action("permitted-notes", local::show);
    this.file = reconciler.action("permissions-file", this::saveOwnFile).uninterrupted();
  }

  public void start() {
    copies.onRows(Schema.COPY_REMOVED).onRows(Schema.PERMISSIONS).onRows(Schema.AWAITED_NOTES);
  }

  /**
   * Returns when Zeppelin's file has all permissions that this server has applied.
   *
   * @param doubted true if another server or cluster can have written a shared file since
   */
  public synchronized void flush(boolean doubted) throws IOException {
    MetadataView view = metadata.local();
    for (String noteId :
        Iterables.concat(
            view.changedSince(flushed, Schema.PERMISSIONS),
            view.changedSince(flushed, Schema.AWAITED_NOTES),
            view.changedSince(flushed, Schema.COPY_REMOVED))) {
      copy(noteId);
    }
    flushed = view;
    if (doubted && onlyFlushes.getAsBoolean()) {
      unsaved++;
    }
    save();
  }

  private synchronized boolean copy(String noteId) throws IOException {
    MetadataView view = metadata.local();
    Optional<Row<PermissionEntry>> permission = NoteRows.permission(view, noteId);
    if (permission.isEmpty() && view.has(Schema.COPIED, noteId)) {
      // The remote storage still has the removed note. Without permissions, its file is public.
      return false;
    }
    local.follow(
        noteId,
        permission
            .map(e -> Permission.of(e.value()))
            .or(() -> Optional.of(FirstPermissions.LOCKED).filter(any -> !isGone(view, noteId))));
    if (!isShownWithPath(noteId)) {
      lists.wakeAfter(SHOW_MILLIS);
    }
    boolean enough = ++unsaved >= savedNotes / NOTES_PER_CHANGE;
    file.wakeAfter(enough ? SAVE_MILLIS : LATEST_SAVE_MILLIS);
    return true;
  }

  /** False while a file of the removed note can be in the remote storage, or arrive there late. */
  private static boolean isGone(MetadataView view, String noteId) {
    return !view.has(Schema.COPY_REMOVED, noteId);
  }

  /** A new note gets its path with its permissions, and each change of a path sends the lists. */
  private boolean isShownWithPath(String noteId) {
    MetadataView view = metadata.local();
    long permitted = view.version(Schema.PERMISSIONS, noteId);
    return permitted > 0 && view.version(Schema.PATHS, noteId) >= permitted;
  }

  private void saveOwnFile() throws IOException {
    if (!onlyFlushes.getAsBoolean()) {
      save();
    }
  }

  private synchronized void save() throws IOException {
    if (unsaved > 0) {
      local.save();
      unsaved = 0;
      savedNotes = metadata.local().versions(Schema.PERMISSIONS).size();
    }
  }

  /** Writes the last changes to Zeppelin's file first. */
  @Override
  public void close() {

    lists.close();
    copies.finish();
    file.wake();
    file.finish();
  }
}
