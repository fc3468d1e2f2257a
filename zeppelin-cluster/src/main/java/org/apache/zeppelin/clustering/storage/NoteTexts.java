// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.zeppelin.clustering.content.NoteSave;
import org.apache.zeppelin.clustering.content.Patch;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.content.Retention;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.TooLargeException;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.segments.TextReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the JSON of a note into a patch or a segment at a save, and assembles it again at a read.
 * Any thread may call; a note has one save at a time.
 */
final class NoteTexts {

  private static final Logger LOG = LoggerFactory.getLogger(NoteTexts.class);

  /** A save is built again each time that an earlier save turns out to be committed late. */
  private static final int ATTEMPTS = 10;

  /** A read of a note with a patch holds its text with and without the patch. */
  static final int MAX_PATCHED_BYTES = 16 << 20;

  private final Metadata metadata;
  private final NoteDisk disk;
  private final SegmentTransfer transfer;
  private final NoteCommitter committer;
  private final NoteTextCache recent;

  /** Distinguishes the segments of two leaders that fold the same patch. */
  private final long foldNumber = new SecureRandom().nextLong() >>> Byte.SIZE;

  /** Gives a save its revisions and versions. Each attempt calls it. */
  @FunctionalInterface
  interface ListUpdate {
    ListUpdate NONE = (last, staging) -> last.pointer();

    /**
     * Returns the pointer of {@code last}, with other lists if they change.
     *
     * @param staging stores the new lists
     */
    ContentEntry apply(CommittedNote last, Staging staging) throws IOException;
  }

  NoteTexts(
      Metadata metadata,
      NoteDisk disk,
      SegmentTransfer transfer,
      NoteCommitter committer,
      NoteTextCache recent) {
    this.metadata = metadata;
    this.disk = disk;
    this.transfer = transfer;
    this.committer = committer;
    this.recent = recent;
  }

  /**
   * Returns when the text is the committed content of the note.
   *
   * @param claim log index of this server's claim on the note
   * @param mayPatch false if a small change needs a segment too
   * @throws IOException if it is not certain that the text was saved; the message is a clause
   */
  void save(String noteId, long claim, byte[] text, boolean mayPatch, ListUpdate lists)
      throws IOException {

    boolean latest = false;
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        Staging staging = new Staging(committer, noteId, claim);
        CommittedNote stored = replaced(noteId, latest);
        if (stored == CommittedNote.NONE) {
          throw new IOException(NoteCommitter.NOT_OWNER);
        }
        CommittedNote last = stored.with(lists.apply(stored, staging));
        List<Command> with = staging.conditions();
        Optional<ContentEntry> small =
            mayPatch && Math.max(text.length, last.text().bytes().length) <= MAX_PATCHED_BYTES
                ? patched(noteId, last, text)
                : Optional.empty();
        if (NoteCommitter.isSaved(
            small.isPresent()
                ? savePointer(noteId, claim, with, small.get(), stored)
                : saveSegment(noteId, claim, committer.next(noteId, claim), with, text, last))) {
          return;
        }
        recent.remove(noteId);
        latest = true;
      } catch (MetadataException e) {
        recent.remove(noteId);
        throw new IOException(e.getMessage(), e);
      } catch (IllegalArgumentException e) {
        throw new IOException(e.getMessage(), e);
      } catch (IOException e) {
        // If all servers have lost a segment of the last text, the next attempt must not need it.
        recent.remove(noteId);
        throw e;
      }
    }
    throw new IOException("other saves of the note came first");
  }

  /** Like {@link #last}, but reads no text. The result has it only if it is in memory. */
  CommittedNote pointer(String noteId, boolean latest) {
    Optional<Row<ContentEntry>> entry =
        latest
            ? Blocking.await(metadata.row(Schema.CONTENTS, noteId))
            : metadata.local().row(Schema.CONTENTS, noteId);
    return entry
        .map(
            row ->
                recent
                    .get(noteId)
                    .filter(text -> text.version() >= row.version())
                    .orElseGet(
                        () -> new CommittedNote(row.version(), row.value(), StoredText.NONE)))
        .orElse(CommittedNote.NONE);
  }

  /**
   * Commits another pointer to the same text. The caller excludes saves meanwhile.
   *
   * @return false if the update has changed nothing
   * @throws IOException if it is not certain that the pointer was saved; the message is a clause
   */
  boolean update(String noteId, long claim, ListUpdate update) throws IOException {
    try {
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        CommittedNote last = pointer(noteId, attempt > 0);
        Staging staging = new Staging(committer, noteId, claim);
        ContentEntry next = last == CommittedNote.NONE ? null : update.apply(last, staging);
        if (Objects.equals(next, last.pointer())) {
          // Only the latest pointer shows that there is nothing to do.
          if (attempt > 0) {
            return false;
          }
        } else if (NoteCommitter.isSaved(
            committer.patch(noteId, claim, last.with(next), staging.conditions()))) {
          return true;
        }
      }
    } catch (MetadataException e) {
      recent.remove(noteId);
      throw new IOException(e.getMessage(), e);
    }
    throw new IOException("other saves of the note came first");
  }

  /**
   * Like {@link #last}. If the text cannot be read, the next save does not refer to its segments.
   */
  private CommittedNote replaced(String noteId, boolean latest) throws IOException {
    try {
      return last(noteId, latest);
    } catch (IOException e) {
      Row<ContentEntry> entry = metadata.local().row(Schema.CONTENTS, noteId).orElseThrow(() -> e);
      LOG.warn("Last text of the note cannot be read, saving all of the note note={}", noteId, e);
      return new CommittedNote(entry.version(), entry.value(), StoredText.NONE);
    }
  }

  /**
   * Returns the text that the next save replaces. It can be outdated. Of a note for which the heap
   * has no room, it has only the pointer.
   *
   * @param latest true if this server's copy of the metadata is too old
   */
  CommittedNote last(String noteId, boolean latest) throws IOException {
    Optional<Row<ContentEntry>> entry =
        latest
            ? Blocking.await(metadata.row(Schema.CONTENTS, noteId))
            : metadata.local().row(Schema.CONTENTS, noteId);
    // The text in memory is outdated if an earlier save was committed late. The servers then delete
    // its segments.
    Optional<CommittedNote> known =
        recent.get(noteId).filter(text -> text.version() >= Row.versionOf(entry));
    if (known.isPresent()) {
      return known.get();
    }
    try {
      return entry.isPresent() ? read(noteId, entry.get()) : CommittedNote.NONE;
    } catch (TooLargeException | OutOfMemoryError e) {
      ContentEntry pointer = entry.orElseThrow().value();
      if (pointer.isSetPatch()) {
        throw e;
      }
      return new CommittedNote(Row.versionOf(entry), pointer, StoredText.NONE);
    }
  }

  /** Returns a pointer to the text that needs no new segment, if there is one. */
  private Optional<ContentEntry> patched(String noteId, CommittedNote last, byte[] text)
      throws IOException {
    // If all disks have lost the base, only the save of a segment notices that.
    if (!disk.isOpen() || !last.text().isIn(disk.store(), noteId)) {
      return Optional.empty();
    }
    ContentEntry pointer = Pointers.segments(last.pointer());
    byte[] base = last.text().bytes();
    return Arrays.equals(base, text)
        ? Optional.of(pointer)
        : Patch.between(base, text).map(pointer::setPatch);
  }

  private NoteSave.Step savePointer(
      String noteId, long claim, List<Command> with, ContentEntry pointer, CommittedNote last) {
    return pointer.equals(last.pointer())
        ? committer.confirm(noteId, claim, last, with)
        : committer.patch(
            noteId, claim, new CommittedNote(last.version(), pointer, last.text()), with);
  }

  /**
   * Replaces the patch of a note by a segment. The text stays the same.
   *
   * @param claim log index of this server's claim on the note; 0 if nobody may own the note
   * @throws MetadataException if the outcome is unknown
   */
  NoteSave.Step fold(String noteId, long claim, CommittedNote last) throws IOException {
    SegmentId id =
        claim == 0 ? new SegmentId(last.version(), foldNumber) : committer.next(noteId, claim);
    boolean onDisk = last.text().isIn(disk.store(), noteId);
    if (!onDisk && claim == 0) {
      // An id must always name the same content. The next attempt fetches the base.
      recent.remove(noteId);
      return NoteSave.Step.REBASE;
    }
    CommittedNote base =
        onDisk ? last : new CommittedNote(last.version(), last.pointer(), StoredText.NONE);
    return saveSegment(noteId, claim, id, List.of(), last.bytes(), base);
  }

  private NoteSave.Step saveSegment(
      String noteId, long claim, SegmentId id, List<Command> with, byte[] text, CommittedNote last)
      throws IOException {
    Optional<NewSegment> segment = NewSegment.of(noteId, id, last.text(), text);
    if (segment.isEmpty()) {
      return savePointer(noteId, claim, with, Pointers.segments(last.pointer()), last);
    }
    ContentEntry pointer = Pointers.withLists(Pointers.to(segment.get().ref()), last.pointer());
    if (pointer.isSetHistory()) {
      Retention.charge(pointer.getHistory(), last.text().refs(), segment.get().text().refs());
    }
    CommittedNote next = new CommittedNote(last.version(), pointer, segment.get().text());
    return committer.save(noteId, claim, next, segment.get(), with);
  }

  /**
   * Reads the last committed text of a note, as far as this server has applied the log. That
   * includes the saves of this server.
   *
   * @return the text in UTF-8; the caller must not change the bytes
   * @throws IOException if there is no such note, or if a part of it is on no server that is online
   */
  byte[] read(String noteId) throws IOException {
    awaitSaves();
    Optional<Row<ContentEntry>> entry = metadata.local().row(Schema.CONTENTS, noteId);
    while (true) {
      try {
        if (entry.isPresent()) {
          return read(noteId, entry.get()).bytes();
        }
        throw new IOException("the storage has no note " + noteId);
      } catch (IOException e) {
        // The segments of a former text may have been deleted.
        Optional<Row<ContentEntry>> latest = latest(noteId, e);
        if (Row.versionOf(latest) == Row.versionOf(entry)) {
          throw e;
        }
        entry = latest;
      }
    }
  }

  /** Returns when this server has applied its own saves. */
  private void awaitSaves() throws IOException {
    try {
      Blocking.await(metadata.applied(committer.lastIndex()));
    } catch (MetadataException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private Optional<Row<ContentEntry>> latest(String noteId, IOException reason) throws IOException {
    try {
      return Blocking.await(metadata.row(Schema.CONTENTS, noteId));
    } catch (MetadataException e) {
      reason.addSuppressed(e);
      throw reason;
    }
  }

  private CommittedNote read(String noteId, Row<ContentEntry> entry) throws IOException {
    Optional<CommittedNote> known =
        recent.get(noteId).filter(text -> text.version() == entry.version());
    if (known.isPresent()) {
      return known.get();
    }
    ContentEntry pointer = entry.value();
    StoredText text = read(noteId, Pointers.target(pointer.getNote()));
    CommittedNote saved = new CommittedNote(entry.version(), pointer, text);
    recent.put(noteId, saved);
    return saved;
  }

  /** Call this if the pointer of a note has another version than expected. */
  void forget(String noteId) {
    recent.remove(noteId);
  }

  /**
   * Reads a text, and missing segments from other servers.
   *
   * @throws TooLargeException if this server could not load it
   */
  StoredText read(String noteId, SegmentRef newest) throws IOException {
    return reader(noteId).whole(newest, HeapRoom.OWN.maxLoadedBytes());
  }

  TextReader reader(String noteId) throws IOException {
    return new TextReader(
        disk.store(), noteId, missing -> transfer.fetchToRead(noteId, missing.segment()));
  }

  /** The length of a note without its patch; 0 if it is unknown, which a read will explain. */
  long length(String noteId) {
    Optional<Row<ContentEntry>> entry = metadata.local().row(Schema.CONTENTS, noteId);
    Optional<CommittedNote> known =
        recent.get(noteId).filter(text -> text.version() >= Row.versionOf(entry));
    if (known.isPresent() || entry.isEmpty()) {
      return known.map(text -> text.text().bytes().length).orElse(0);
    }
    try {
      return reader(noteId).inParts(Pointers.target(entry.get().value().getNote())).length();
    } catch (IOException e) {
      LOG.debug("Length of note unknown note={}", noteId, e);
      return 0;
    }
  }
}
