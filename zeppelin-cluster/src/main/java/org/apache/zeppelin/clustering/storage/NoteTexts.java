// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.content.NoteSave;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentMissingException;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the JSON of a note into a segment at a save, and assembles it again at a read. Any thread
 * may call; a note has one save at a time.
 */
final class NoteTexts {

  private static final Logger LOG = LoggerFactory.getLogger(NoteTexts.class);

  /** A save is built again each time that an earlier save turns out to be committed late. */
  private static final int ATTEMPTS = 10;

  /** More than the segments of one text. */
  private static final int READS = 100;

  private final Metadata metadata;
  private final NoteDisk disk;
  private final SegmentTransfer transfer;
  private final NoteCommitter committer;
  private final NoteTextCache recent;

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
   * @param with commands for the same request, which cannot conflict
   * @throws IOException if it is not certain that the text was saved; the message is a clause
   */
  void save(String noteId, long claim, List<Command> with, byte[] text) throws IOException {
    boolean listed = metadata.local().read(Keys.path(noteId), Entry::getVersion).isPresent();
    if (!listed && recent.get(noteId).filter(former -> former.version() < claim).isPresent()) {
      // A removed note is added again. The segments of its former text may have been deleted.
      recent.remove(noteId);
    }
    boolean latest = false;
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        CommittedNote last = replaced(noteId, latest);
        if (NoteCommitter.isSaved(save(noteId, claim, with, text, last))) {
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

  /**
   * Like {@link #last}. If the text cannot be read, the next save does not refer to its segments.
   */
  private CommittedNote replaced(String noteId, boolean latest) throws IOException {
    try {
      return last(noteId, latest);
    } catch (IOException e) {
      Entry entry = metadata.local().get(Keys.content(noteId)).orElseThrow(() -> e);
      LOG.warn("Last text of the note cannot be read, saving all of the note note={}", noteId, e);
      return new CommittedNote(entry.getVersion(), entry.getValue().getContent(), StoredText.NONE);
    }
  }

  /**
   * Returns the text that the next save replaces. It can be outdated.
   *
   * @param latest true if this server's copy of the metadata is too old
   */
  CommittedNote last(String noteId, boolean latest) throws IOException {
    String key = Keys.content(noteId);
    Optional<Entry> entry = latest ? Blocking.await(metadata.get(key)) : metadata.local().get(key);
    // The text in memory is outdated if an earlier save was committed late. The servers then delete
    // its segments.
    Optional<CommittedNote> known =
        recent.get(noteId).filter(text -> text.version() >= EntryCommands.version(entry));
    if (known.isPresent()) {
      return known.get();
    }
    return entry.isPresent() ? read(noteId, entry.get()) : CommittedNote.NONE;
  }

  private NoteSave.Step save(
      String noteId, long claim, List<Command> with, byte[] text, CommittedNote last)
      throws IOException {
    Optional<NewSegment> segment = NewSegment.of(noteId, committer.next(claim), last.text(), text);
    if (segment.isEmpty()) {
      return committer.confirm(noteId, claim, last, with);
    }
    ContentEntry pointer = new ContentEntry(Pointers.to(segment.get().ref()));
    if (last.pointer() != null && last.pointer().isSetRevisions()) {
      pointer.setRevisions(last.pointer().getRevisions());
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
    try {
      Blocking.await(metadata.applied(committer.lastIndex()));
    } catch (MetadataException e) {
      throw new IOException(e.getMessage(), e);
    }
    String key = Keys.content(noteId);
    Optional<Entry> entry = metadata.local().get(key);
    while (true) {
      try {
        if (entry.isPresent()) {
          return read(noteId, entry.get()).text().bytes();
        }
        throw new IOException("the storage has no note " + noteId);
      } catch (IOException e) {
        // The segments of a former text may have been deleted.
        Optional<Entry> latest = latest(key, e);
        if (EntryCommands.version(latest) == EntryCommands.version(entry)) {
          throw e;
        }
        entry = latest;
      }
    }
  }

  private Optional<Entry> latest(String key, IOException reason) throws IOException {
    try {
      return Blocking.await(metadata.get(key));
    } catch (MetadataException e) {
      reason.addSuppressed(e);
      throw reason;
    }
  }

  private CommittedNote read(String noteId, Entry entry) throws IOException {
    Optional<CommittedNote> known =
        recent.get(noteId).filter(text -> text.version() == entry.getVersion());
    if (known.isPresent()) {
      return known.get();
    }
    ContentEntry pointer = entry.getValue().getContent();
    StoredText text = read(noteId, Pointers.target(pointer.getNote()));
    CommittedNote saved = new CommittedNote(entry.getVersion(), pointer, text);
    recent.put(noteId, saved);
    return saved;
  }

  /** Call this if the pointer of a note has another version than expected. */
  void forget(String noteId) {
    recent.remove(noteId);
  }

  /** Reads a text, and missing segments from other servers. */
  StoredText read(String noteId, SegmentRef newest) throws IOException {
    for (int i = 0; i < READS; i++) {
      try {
        return StoredText.read(disk.store(), noteId, newest);
      } catch (SegmentMissingException e) {
        transfer.fetchOne(noteId, e.segment());
      }
    }
    throw new IOException("parts of note " + noteId + " were damaged at each attempt to read them");
  }
}
