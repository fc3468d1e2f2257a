// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.content.NoteSave;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.heap.TooLargeException;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.notes.wire.StoredRevisions;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.segments.StoredText;

/**
 * Stores and reads the versions of a note that users commit in Zeppelin. A revision is a former
 * pointer to the note, so it copies no content. Any thread may call; a note has one save at a time.
 */
final class NoteRevisions {

  private static final int ATTEMPTS = 10;
  private static final int ID_LENGTH = 40;

  private final Metadata metadata;

  private final SegmentTransfer transfer;
  private final NoteTexts texts;
  private final NoteCommitter committer;
  private final LongSupplier wallMillis;

  NoteRevisions(
      Metadata metadata,
      SegmentTransfer transfer,
      NoteTexts texts,
      NoteCommitter committer,
      LongSupplier wallMillis) {
    this.metadata = metadata;

    this.transfer = transfer;
    this.texts = texts;
    this.committer = committer;
    this.wallMillis = wallMillis;
  }

  /** Returns the segments that the revisions in a list need. */
  static Set<SegmentRef> segments(SegmentStore store, String noteId, SegmentRef list)
      throws IOException {
    Set<SegmentRef> segments = new HashSet<>(store.older(noteId, list));
    segments.addAll(
        Pointers.neededBy(Pointers.revisions(StoredText.read(store, noteId, list).bytes())));
    return segments;
  }

  /** The revisions of a note, the newest last. */
  List<StoredRevision> list(String noteId) throws IOException {
    try {
      Optional<Row<ContentEntry>> entry = Blocking.await(metadata.row(Schema.CONTENTS, noteId));
      return entry.isPresent()
          ? Pointers.revisions(list(noteId, entry.get().value()).bytes())
          : List.of();
    } catch (MetadataException e) {
      throw new IOException("The revisions cannot be read now: " + e.getMessage(), e);
    }
  }

  private StoredText list(String noteId, ContentEntry pointer) throws IOException {
    return pointer.isSetRevisions()
        ? texts.read(noteId, Pointers.target(pointer.getRevisions()))
        : StoredText.NONE;
  }

  /**
   * Returns the text of a revision; empty if there is none.
   *
   * @param revision its id, or HEAD for the newest one, as with Git
   */
  Optional<Streamed> read(String noteId, String revision) throws IOException {
    for (StoredRevision each : Lists.reverse(list(noteId))) {
      if (each.getId().equals(revision) || revision.equals("HEAD")) {
        return Optional.of(Pointers.read(texts.reader(noteId), each));
      }
    }
    return Optional.empty();
  }

  /**
   * Adds the last saved text of a note to its revisions.
   *
   * @param claim log index of this server's claim on the note
   * @param name id, message and time of the revision
   * @param with commands that are committed together with the revision
   * @return empty if nothing has changed since the last revision
   * @throws IOException if it is not certain that the revision was saved; the message is a clause
   */
  Optional<StoredRevision> add(String noteId, long claim, StoredRevision name, List<Command> with)
      throws IOException {
    try {
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        CommittedNote last = texts.last(noteId, attempt > 0);
        if (last == CommittedNote.NONE) {
          throw new IOException("the note was not saved yet");
        }
        StoredText list = list(noteId, last.pointer());
        List<StoredRevision> revisions = new ArrayList<>(Pointers.revisions(list.bytes()));
        if (!revisions.isEmpty() && isLatest(noteId, revisions.get(revisions.size() - 1), last)) {
          return Optional.empty();
        }
        Optional<StoredRevision> present =
            revisions.stream().filter(each -> each.getId().equals(name.getId())).findAny();
        if (present.isPresent()) {
          // An earlier attempt has added it.
          return present;
        }
        if (last.hasPatch()) {
          // A revision names only segments.
          if (!NoteCommitter.isSaved(texts.fold(noteId, claim, last))) {
            texts.forget(noteId);
          }
          continue;
        }
        StoredRevision revision = revision(noteId, last, name);
        revisions.add(revision);
        if (NoteCommitter.isSaved(save(noteId, claim, last, list, revisions, with))) {
          return Optional.of(revision);
        }
        texts.forget(noteId);
      }
    } catch (MetadataException e) {
      texts.forget(noteId);
      throw new IOException(e.getMessage(), e);
    }
    throw new IOException("other saves of the note came first");
  }

  private boolean isLatest(String noteId, StoredRevision revision, CommittedNote last)
      throws IOException {
    try {
      return (!last.hasPatch() && revision.getNote().equals(last.pointer().getNote()))
          || (last.text() != StoredText.NONE
              && Arrays.equals(
                  texts.read(noteId, Pointers.target(revision.getNote())).bytes(), last.bytes()));
    } catch (NoCopyException | TooLargeException | OutOfMemoryError e) {
      // A lost or huge revision must not prevent the next one.
      return false;
    }
  }

  /** Returns the id, message and time of a new revision. */
  StoredRevision name(String message) {
    return new StoredRevision()
        .setId(newId())
        .setMessage(message)
        .setTimeMillis(wallMillis.getAsLong());
  }

  static String newId() {
    return (UUID.randomUUID().toString() + UUID.randomUUID())
        .replace("-", "")
        .substring(0, ID_LENGTH);
  }

  private StoredRevision revision(String noteId, CommittedNote last, StoredRevision name)
      throws IOException {
    SegmentPointer note = last.pointer().getNote();
    transfer.fetch(noteId, Pointers.target(note));
    return Pointers.withText(name, texts.reader(noteId).segments(Pointers.target(note)));
  }

  private NoteSave.Step save(
      String noteId,
      long claim,
      CommittedNote last,
      StoredText list,
      List<StoredRevision> revisions,
      List<Command> with)
      throws IOException {
    byte[] text = Codec.encode(new StoredRevisions(revisions));
    NewSegment segment =
        NewSegment.of(noteId, committer.next(noteId, claim), list, text).orElseThrow();
    ContentEntry pointer = last.pointer().deepCopy().setRevisions(Pointers.to(segment.ref()));
    CommittedNote next = new CommittedNote(last.version(), pointer, last.text());
    return committer.save(noteId, claim, next, segment, with);
  }
}
