// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;

/**
 * Lets this server read notes that it does not own, and removes them from memory afterwards. Never
 * replaces the note of an owner. A note stays while a request reads it. Any thread may call.
 */
public final class UnownedNotes {

  /** So many notes stay in memory after the requests that have read them. */
  private static final int KEPT = 20;

  /** A larger note leaves at once. It would take the room of notes that users open. */
  private static final long KEPT_BYTES = 4 << 20;

  private final Metadata metadata;
  private final LocalNotes notes;
  private final NoteClaims claims;
  private final Queue<String> loaded = new ConcurrentLinkedQueue<>();
  private final Map<String, Reading> readings = new ConcurrentHashMap<>();

  /** The requests that read one note. Guarded by the monitor of the note. */
  private static final class Reading {
    private int requests;
    private boolean large;

    /** The note in memory is at least as new as this. */
    private List<?> version = List.of();
  }

  public UnownedNotes(Metadata metadata, LocalNotes notes, NoteClaims claims) {
    this.metadata = metadata;
    this.notes = notes;
    this.claims = claims;
  }

  /**
   * True if the note is stored and has no owner, as far as this server has applied the log. Its
   * pointer then names its present text.
   */
  public boolean isReadable(String noteId) {
    MetadataView view = metadata.local();
    return !view.has(Schema.NOTE_CLAIMS, noteId)
        && view.has(Schema.NOTE_STORE)
        && view.has(Schema.PATHS, noteId);
  }

  /**
   * Loads the present text of a note. Call this after a linearizable read of the metadata.
   *
   * @return false if the request needs the owner of the note; otherwise, call {@link #endRead}
   */
  public boolean load(String noteId) {
    MetadataView view = metadata.local();
    notes.followed(view.index());
    List<?> version = version(view, noteId);
    synchronized (claims.monitor(noteId)) {
      Reading reading = readings.getOrDefault(noteId, new Reading());
      if (isReadable(noteId)
          && !claims.keeps(noteId)
          && notes.listed(noteId)
          && (version.equals(reading.version) || notes.readUnowned(noteId))) {
        reading.version = version;
        reading.large = notes.bytes(noteId) > KEPT_BYTES;
        reading.requests++;
        readings.put(noteId, reading);
        return true;
      }
    }
    forgetLater(noteId);
    return false;
  }

  /** Changes when the note is saved, claimed or moved. */
  private static List<?> version(MetadataView view, String noteId) {
    return List.of(
        view.version(Schema.CONTENTS, noteId),
        view.version(Schema.OPENED_NOTES, noteId),
        view.notes().path(noteId));
  }

  /** True between {@link #load} and {@link #endRead}. Does not block. */
  public boolean isBeingRead(String noteId) {
    return readings.containsKey(noteId);
  }

  /** Call this once for each successful {@link #load}. */
  public void endRead(String noteId) {
    boolean large;
    synchronized (claims.monitor(noteId)) {
      large = isBeingRead(noteId) && readings.get(noteId).large;
      readings.computeIfPresent(noteId, (id, reading) -> --reading.requests == 0 ? null : reading);
    }
    if (large) {
      forget(noteId);
    }
    forgetLater(noteId);
  }

  private void forgetLater(String noteId) {
    loaded.remove(noteId);
    loaded.add(noteId);
    if (loaded.size() > KEPT) {
      Optional.ofNullable(loaded.poll()).ifPresent(this::forget);
    }
  }

  /**
   * Removes a note from memory, unless this server has claimed it or a request reads it.
   *
   * @return false if an outdated note stays in memory
   */
  public boolean forget(String noteId) {
    synchronized (claims.monitor(noteId)) {
      if (claims.keeps(noteId)) {
        return true;
      }
      if (isBeingRead(noteId)) {
        return readings.get(noteId).version.equals(version(metadata.local(), noteId));
      }
      notes.forget(noteId);
      return true;
    }
  }
}
