// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;

/**
 * Lets this server read notes that it does not own, and removes them from memory afterwards. Never
 * replaces the note of an owner. Any thread may call.
 */
public final class UnownedNotes {

  /** So many notes stay in memory for the requests that have read them. */
  private static final int KEPT = 20;

  private final Metadata metadata;
  private final LocalNotes notes;
  private final NoteClaims claims;
  private final Queue<String> loaded = new ConcurrentLinkedQueue<>();

  public UnownedNotes(Metadata metadata, LocalNotes notes, NoteClaims claims) {
    this.metadata = metadata;
    this.notes = notes;
    this.claims = claims;
  }

  /**
   * True if the note is in own storage and has no owner, as far as this server has applied the log.
   * Its pointer then names its present text. A shared storage needs the claim for its fence.
   */
  public boolean isReadable(String noteId) {
    MetadataView view = metadata.local();
    return view.get(Keys.note(noteId)).isEmpty()
        && view.get(Keys.NOTE_STORE).isPresent()
        && view.get(Keys.path(noteId)).isPresent();
  }

  /**
   * Loads the present text of a note. Call this after a linearizable read of the metadata.
   *
   * @return false if the request needs the owner of the note
   */
  public boolean load(String noteId) {
    notes.followed(metadata.local().index());
    boolean read;
    synchronized (claims.monitor(noteId)) {
      read =
          isReadable(noteId)
              && !claims.keeps(noteId)
              && notes.listed(noteId)
              && notes.readUnowned(noteId);
    }
    loaded.remove(noteId);
    loaded.add(noteId);
    if (loaded.size() > KEPT) {
      Optional.ofNullable(loaded.poll()).ifPresent(this::forget);
    }
    return read;
  }

  /** Removes a note from memory, unless this server has claimed it. */
  public void forget(String noteId) {
    synchronized (claims.monitor(noteId)) {
      if (!claims.keeps(noteId)) {
        notes.forget(noteId);
      }
    }
  }
}
