// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.Retention;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the limits to the versions of notes that nobody changes, and to removed notes. The owner
 * of a note does that, and the leader for all others. Thread-safe.
 */
public final class HistoryExpiry {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryExpiry.class);

  /**
   * Zeppelin's client has a note here for each session. They would displace the notes of people.
   */
  private static final String CLIENT_SESSIONS = "/_ZSession/";

  private final Metadata metadata;
  private final NoteVersions history;
  private final RecycleBin bin;
  private final Retention retention;
  private final int maxNotes;
  private final Claims claims;

  /** The removed notes that the last round has found too old, or too many. */
  private volatile Map<String, Row<RemovedEntry>> expired = Map.of();

  /** Lets this server write a note. */
  @FunctionalInterface
  public interface Claims {
    /**
     * Claims the note for the call, unless this server owns it. Returns false if another server
     * does.
     */
    boolean write(String noteId, Write write) throws IOException;
  }

  /** Gets the log index of the claim. */
  @FunctionalInterface
  public interface Write {
    void run(long claim) throws IOException;
  }

  HistoryExpiry(
      Metadata metadata, NoteVersions history, RecycleBin bin, Config settings, Claims claims) {
    this.metadata = metadata;
    this.history = history;
    this.bin = bin;
    this.claims = claims;
    this.retention = new Retention(settings);
    this.maxNotes = settings.get(Settings.NOTES_MAX);
  }

  /** Returns the notes for which this server must call {@link #settle}. */
  Set<String> due(long nowMillis, boolean leading) {
    MetadataView view = metadata.local();
    history.retain(noteId -> owns(metadata.local(), noteId));
    Set<String> due = new LinkedHashSet<>();
    for (Row<ContentEntry> note : view.rows(Schema.CONTENTS)) {
      if (note.value().isSetHistory()
          && retention.isExceeded(note.value().getHistory(), nowMillis)
          && (view.has(Schema.NOTE_CLAIMS, note.id()) ? owns(view, note.id()) : leading)) {
        due.add(note.id());
      }
    }
    List<Row<RemovedEntry>> removed = leading ? oldestFirst(view) : List.of();
    // The heap has room for so many notes, removed or not.
    int surplus = view.notes().size() + removed.size() - maxNotes;
    Map<String, Row<RemovedEntry>> ended = new HashMap<>();
    for (Row<RemovedEntry> note : removed) {
      if (note.value().getPath().startsWith(CLIENT_SESSIONS)
          || Retention.hasExpired(note.value().getRemovedMillis(), bin.keptMillis(), nowMillis)) {
        ended.put(note.id(), note);
      } else if (view.has(Schema.CONTENTS, note.id())) {
        LOG.warn("Removed note deleted, an imported note has its id note={}", note.id());
        ended.put(note.id(), note);
      }
    }
    for (Row<RemovedEntry> note : removed) {
      if (ended.size() < surplus && ended.put(note.id(), note) == null) {
        LOG.warn("Removed note deleted early, the notes are at their limit note={}", note.id());
      }
      if (ended.containsKey(note.id()) || note.value().getContent().isSetPatch()) {
        due.add(note.id());
      }
    }
    expired = ended;
    return due;
  }

  static List<Row<RemovedEntry>> oldestFirst(MetadataView view) {
    List<Row<RemovedEntry>> removed = view.rows(Schema.REMOVED_NOTES);
    removed.sort(Comparator.comparingLong(note -> note.value().getRemovedMillis()));
    return removed;
  }

  private boolean owns(MetadataView view, String noteId) {
    return view.value(Schema.NOTE_CLAIMS, noteId)
        .filter(claim -> claim.getOwner().equals(metadata.serverId()))
        .isPresent();
  }

  /** What meets another change is left to the next round. */
  boolean settle(String noteId) throws IOException {
    Row<RemovedEntry> ended = expired.get(noteId);
    Optional<Row<RemovedEntry>> removed = metadata.local().row(Schema.REMOVED_NOTES, noteId);
    try {
      if (ended != null) {
        bin.delete(ended);
      } else if (removed.isPresent()) {
        claims.write(noteId, claim -> bin.fold(removed.get(), claim));
      } else {
        claims.write(noteId, claim -> history.thin(noteId, claim));
      }
    } catch (NoCopyException e) {
      // No retry mends a loss.
      if (!e.isLoss(metadata.local())) {
        throw e;
      }
    }
    return true;
  }
}
