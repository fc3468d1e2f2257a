// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.content.Retention;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.NoRoomException;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.heap.TooLargeException;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.notes.wire.StoredRevisions;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.SegmentSeries;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.segments.TextReader;

/**
 * Stores several texts of a note in new segments, for one later commit. They share chunks with each
 * other, but with no stored text, so the segments contain nothing else. For one thread.
 */
final class TextChain {
  private final Staging staging;

  /** The segments of each copy, by the pointer to its original. */
  private final Map<ContentEntry, List<SegmentRef>> copies = new HashMap<>();

  private StoredText last = StoredText.NONE;
  private StoredText revisionList = StoredText.NONE;
  private StoredText versionList = StoredText.NONE;

  TextChain(Staging staging) {
    this.staging = staging;
  }

  /**
   * Returns a pointer to copies of a text and of its revisions and versions. A further call stores
   * only what is new.
   *
   * @param earlier the newest last
   * @param text its lists are ignored
   */
  ContentEntry copy(TextReader source, List<StoredRevision> earlier, ContentEntry text)
      throws IOException {
    return copyBefore(source, earlier, () -> copy(source, text));
  }

  /** The same, with a text that the source does not have. */
  ContentEntry copy(TextReader source, List<StoredRevision> earlier, Streamed text)
      throws IOException {
    // Like a save, a text that is in memory already needs no room in the heap.
    return copyBefore(source, earlier, () -> text.isInMemory() ? addWhole(text) : add(text));
  }

  private ContentEntry copyBefore(
      TextReader source, List<StoredRevision> earlier, HeapRoom.Load<List<SegmentRef>> text)
      throws IOException {
    List<StoredRevision> revisions = new ArrayList<>();
    List<StoredRevision> versions = new ArrayList<>();
    for (StoredRevision each : earlier) {
      (each.isSetKind() ? versions : revisions)
          .add(Pointers.withText(each, copy(source, Pointers.of(each))));
    }
    List<SegmentRef> present = text.run();
    ContentEntry pointer = new ContentEntry(Pointers.to(present.get(0)));
    if (!revisions.isEmpty()) {
      revisionList = addTo(revisionList, encode(revisions));
      pointer.setRevisions(Pointers.to(revisionList.refs().get(0)));
    }
    if (!versions.isEmpty()) {
      versionList = addTo(versionList, encode(versions));
      pointer.setHistory(Retention.pointer(versionList.refs().get(0), versions, present));
    }
    return pointer;
  }

  private List<SegmentRef> copy(TextReader source, ContentEntry pointer) throws IOException {
    ContentEntry text = new ContentEntry(pointer.getNote()).setPatch(pointer.bufferForPatch());
    if (!copies.containsKey(text)) {
      copies.put(text, add(Pointers.read(source, text)));
    }
    return copies.get(text);
  }

  /** Returns the segments of the text, the newest first. */
  List<SegmentRef> add(Streamed text) throws IOException {
    try {
      // The text before is in memory too.
      return HeapRoom.OWN.load(2 * text.length(), () -> addWhole(text));
    } catch (TooLargeException | NoRoomException | OutOfMemoryError e) {
      return addInParts(text);
    }
  }

  private List<SegmentRef> addWhole(Streamed text) throws IOException {
    last = addTo(last, text.whole());
    return last.refs();
  }

  /** The text of a pointer that {@link #copy} has returned, if it is in memory. */
  StoredText textOf(ContentEntry pointer) {
    return last.refs().indexOf(Pointers.target(pointer.getNote())) == 0 ? last : StoredText.NONE;
  }

  /** Like {@link #add}, for any length. Shares no chunks. */
  private List<SegmentRef> addInParts(Streamed text) throws IOException {
    List<SegmentRef> segments = new ArrayList<>();
    SegmentSeries.save(
        staging.noteId(),
        text,
        staging::nextId,
        (segment, isLast) -> {
          staging.store(segment);
          if (isLast) {
            segments.addAll(segment.text().refs());
          }
        });
    return segments;
  }

  /**
   * Stores a list of revisions or versions as {@link #addTo} does, and returns its newest segment.
   */
  SegmentRef addList(StoredText base, List<StoredRevision> list) throws IOException {
    return addTo(base, encode(list)).refs().get(0);
  }

  private static byte[] encode(List<StoredRevision> list) {
    return Codec.encode(new StoredRevisions(list));
  }

  /** Stores a text that shares chunks with this base instead. */
  StoredText addTo(StoredText base, byte[] text) throws IOException {
    Optional<NewSegment> segment = NewSegment.of(staging.noteId(), staging.nextId(), base, text);
    if (segment.isPresent()) {
      staging.store(segment.get());
    }
    return segment.map(NewSegment::text).orElse(base);
  }
}
