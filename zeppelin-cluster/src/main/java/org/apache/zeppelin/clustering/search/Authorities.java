// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.search;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.LogProgress;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;

/**
 * Finds the server whose search results count for a note. This is the owner of the note, because
 * only the owner receives every change. If the note has no owner, it is the last owner that this
 * server has seen.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Thread-safe.
 */
public final class Authorities implements AutoCloseable {

  private final Metadata metadata;
  private final Consumer<String> removed;
  private final long waitMillis;
  private final LogProgress followed;

  /** The last owner of each note, by note id. */
  private final Map<String, String> last = new ConcurrentHashMap<>();

  /**
   * The notes that this server has claimed after another one, until {@link #takeOver}. Some claims
   * only lock the note, so the next claim of this server must find the note here.
   */
  private final Set<String> claimed = ConcurrentHashMap.newKeySet();

  private Watch watch;

  /**
   * @param removed called with the id of each removed note; called in log order; must return
   *     quickly
   * @param waitMillis longest wait until this object has followed the log
   * @param nanoTicker monotonic clock in nanoseconds
   */
  public Authorities(
      Metadata metadata, Consumer<String> removed, long waitMillis, LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.removed = removed;
    this.waitMillis = waitMillis;
    this.followed = new LogProgress(nanoTicker);
  }

  /** Starts to follow the log. */
  public void start() {
    watch = metadata.watch(new Follower());
  }

  /** Returns the id of the server whose results count; empty if no owner is known. */
  public Optional<String> of(String noteId) {
    Optional<Row<NoteEntry>> entry = metadata.local().row(Schema.NOTE_CLAIMS, noteId);
    return entry.isPresent()
        ? entry.map(Authorities::owner)
        : Optional.ofNullable(last.get(noteId));
  }

  /**
   * True if another server may have owned the note since the last call of this method for it. Waits
   * for a limited time until all earlier owners are known.
   */
  public boolean takeOver(String noteId) {
    Optional<Row<NoteEntry>> entry = metadata.local().row(Schema.NOTE_CLAIMS, noteId);
    if (entry.isEmpty()) {
      return true;
    }
    try {
      if (!followed.await(entry.get().version(), waitMillis)) {
        return true;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
    return claimed.remove(noteId);
  }

  private static String owner(Row<NoteEntry> entry) {
    return entry.value().getOwner();
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
    }
  }

  private final class Follower implements MetadataListener {
    @Override
    public void noteRemoved(long index, String noteId) {
      last.remove(noteId);
      claimed.remove(noteId);
      removed.accept(noteId);
    }

    @Override
    public void changed(RowChange change) {
      Optional<Row<NoteEntry>> after = change.after(Schema.NOTE_CLAIMS);
      if (after.isEmpty()) {
        return;
      }
      String noteId = after.get().id();
      String owner = owner(after.get());
      if (!owner.equals(last.put(noteId, owner)) && owner.equals(metadata.serverId())) {
        claimed.add(noteId);
      }
    }

    @Override
    public void skippedTo(long index) {
      // A snapshot does not show who owned a note between two claims of this server.
      last.values().removeIf(metadata.serverId()::equals);
    }

    @Override
    public void completed(long index) {
      followed.reached(index);
    }
  }
}
