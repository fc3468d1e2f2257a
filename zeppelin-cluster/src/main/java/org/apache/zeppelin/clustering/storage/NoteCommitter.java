// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.content.NoteSave;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.content.Replicas;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.StoredText;

/**
 * Makes a save durable: stores its segment on a majority of replicas, then commits the pointer. Any
 * thread may call; a note has one save at a time.
 */
final class NoteCommitter {

  static final String NOT_OWNER = "another server has opened the note, or the note was removed";

  /** The replicas change rarely, and the segment is sent again after each change. */
  private static final int MAX_SENT = 10;

  /** Far more segments than the saves of a note write during a copy. */
  private static final long SAVES_DURING_COPY = 1 << 24;

  private static final int LOOKS = 50;
  private static final long LOOK_MILLIS = 100;

  private final Metadata metadata;
  private final SegmentReplication replication;
  private final NoteTextCache recent;

  /** Rises with each save of this server, also if it fails, so each segment has its own id. */
  private final AtomicLong numbers = new AtomicLong();

  /** By note id, the numbers for saves during a copy. They are below those of the copy. */
  private final Map<String, AtomicLong> reserved = new ConcurrentHashMap<>();

  /** Notes with a request of this server that may still be committed. */
  private final Set<String> doubtful = ConcurrentHashMap.newKeySet();

  private final AtomicLong lastIndex = new AtomicLong();

  /**
   * @param recent gets the text of each note that was saved
   */
  NoteCommitter(Metadata metadata, SegmentReplication replication, NoteTextCache recent) {
    this.metadata = metadata;
    this.replication = replication;
    this.recent = recent;
  }

  /** Returns the id of the next segment of a note. */
  SegmentId next(String noteId, long claim) {
    return new SegmentId(claim, reserved.getOrDefault(noteId, numbers).incrementAndGet());
  }

  /**
   * Lets a note be saved while segments with {@link #nextOfCopy} are staged. The saves get lower
   * numbers, so that their commits do not let the servers delete the copy. The caller excludes
   * saves during this call.
   */
  void beginCopy(String noteId) {
    reserved.put(noteId, new AtomicLong(numbers.getAndAdd(SAVES_DURING_COPY)));
  }

  SegmentId nextOfCopy(long claim) {
    return new SegmentId(claim, numbers.incrementAndGet());
  }

  /**
   * Gives later saves higher numbers than the copy has. To commit the copy, exclude saves from
   * before this call until after the commit.
   */
  void endCopy(String noteId) {
    reserved.remove(noteId);
  }

  /**
   * Saves a new pointer.
   *
   * @param next the new pointer with its text, and the version of the pointer that it replaces
   * @param with commands for the same request; their conflict gives {@code REBASE}
   * @return {@code SAVED}, {@code REBASE} or {@code NOT_OWNER}
   * @throws IOException if the segment cannot be stored on a majority
   * @throws MetadataException if the outcome is unknown
   */
  NoteSave.Step save(
      String noteId, long claim, CommittedNote next, NewSegment segment, List<Command> with)
      throws IOException {
    NoteSave save = new NoteSave(noteId, claim, next.version(), next.pointer(), replicas());
    int sent = 0;
    while (true) {
      switch (save.step()) {
        case SEND:
          if (++sent > MAX_SENT) {
            throw new IOException(
                "the replicas have changed " + MAX_SENT + " times during the save");
          }
          replication.send(save, noteId, segment);
          break;
        case COMMIT:
          commit(save, noteId, with, next);
          break;
        default:
          return save.step();
      }
    }
  }

  /**
   * Stores a segment for {@link Staging}. Returns the version of the replicas that have counted.
   */
  long stage(String noteId, long claim, NewSegment segment) throws IOException {
    Replicas replicas = replicas();
    replication.send(new NoteSave(noteId, claim, 0, null, replicas), noteId, segment);
    return replicas.version();
  }

  /**
   * Saves the first texts of many small notes, with one call to each replica and one request.
   *
   * @param texts by note id; not empty
   * @param with as for {@link #save}
   * @throws IOException if none was saved
   * @throws MetadataException if the outcome is unknown
   */
  void saveNew(long claim, Map<String, byte[]> texts, List<Command> with) throws IOException {
    Replicas replicas = replicas();
    Map<String, NewSegment> segments = new HashMap<>();
    List<NoteSave> saves = new ArrayList<>();
    texts.forEach(
        (noteId, text) -> {
          NewSegment segment =
              NewSegment.of(noteId, next(noteId, claim), StoredText.NONE, text).orElseThrow();
          segments.put(noteId, segment);
          saves.add(
              new NoteSave(
                  noteId, claim, 0, new ContentEntry(Pointers.to(segment.ref())), replicas));
        });
    replication.send(saves.get(0), segments);
    List<Command> commands = new ArrayList<>();
    saves.forEach(save -> commands.addAll(save.commands()));
    commands.addAll(with);
    Result result = Blocking.await(metadata.commit(commands));
    if (result.getCode() != ResultCode.OK) {
      throw new IOException("the notes were not saved: " + result.getCode());
    }
    lastIndex.accumulateAndGet(result.getIndex(), Math::max);
  }

  /**
   * Saves the text that the note already has. This needs a commit only if an earlier save could
   * still replace the text.
   *
   * @param with as for {@link #save}
   * @return as {@link #save}
   */
  NoteSave.Step confirm(String noteId, long claim, CommittedNote last, List<Command> with) {
    if (with.isEmpty() && !doubtful.contains(noteId) && isPresent(noteId, claim, last)) {
      return NoteSave.Step.SAVED;
    }
    return patch(noteId, claim, last, with);
  }

  /** As {@link #save}, for a pointer to the same segments. Writes nothing but the log entry. */
  NoteSave.Step patch(String noteId, long claim, CommittedNote next, List<Command> with) {
    NoteSave save = NoteSave.unchanged(noteId, claim, next.version(), next.pointer());
    commit(save, noteId, with, next);
    return save.step();
  }

  /** Whether this server owns the note, and the note has this text. The read is linearizable. */
  private boolean isPresent(String noteId, long claim, CommittedNote last) {
    return Row.versionOf(Blocking.await(metadata.row(Schema.NOTE_CLAIMS, noteId))) == claim
        && metadata.local().version(Schema.CONTENTS, noteId) == last.version();
  }

  /**
   * Returns false if the save must be built again on the latest pointer.
   *
   * @throws IOException if this server does not own the note; the message is a clause
   */
  static boolean isSaved(NoteSave.Step result) throws IOException {
    if (result == NoteSave.Step.NOT_OWNER) {
      throw new IOException(NOT_OWNER);
    }
    return result == NoteSave.Step.SAVED;
  }

  private void commit(NoteSave save, String noteId, List<Command> with, CommittedNote next) {
    List<Command> commands = new ArrayList<>(save.commands());
    commands.addAll(with);
    doubtful.add(noteId);
    Result result = Blocking.await(metadata.commit(commands));
    save.committed(result);
    if (result.getCode() == ResultCode.OK || save.step() == NoteSave.Step.NOT_OWNER) {
      // Earlier requests require another version of the pointer, or a claim that has ended.
      doubtful.remove(noteId);
    }
    lastIndex.accumulateAndGet(result.getIndex(), Math::max);
    if (result.getCode() == ResultCode.OK && next.text() == StoredText.NONE) {
      // The text is too large to be in memory.
      recent.remove(noteId);
    } else if (result.getCode() == ResultCode.OK) {
      recent.put(noteId, new CommittedNote(result.getIndex(), next.pointer(), next.text()));
    } else if (save.step() == NoteSave.Step.SAVED) {
      // An earlier attempt was committed. Its version is unknown here.
      recent.remove(noteId);
    }
  }

  /** The log index of this server's last save. A follower applies it later than it is committed. */
  long lastIndex() {
    return lastIndex.get();
  }

  /** Waits for the entry, which the leader creates a second after all servers are online. */
  private Replicas replicas() throws IOException {
    Optional<Row<StoreEntry>> entry = metadata.local().row(Schema.NOTE_STORE);
    try {
      for (int look = 0; entry.isEmpty() && look < LOOKS; look++) {
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        entry = metadata.local().row(Schema.NOTE_STORE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return entry
        .map(Replicas::new)
        .orElseThrow(
            () ->
                new IOException(
                    "a new cluster stores notes when all its servers are online. The page"
                        + " \"Cluster\" names the missing ones"));
  }
}
