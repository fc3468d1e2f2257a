// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A segment that is not stored yet. It saves one text of a note. Immutable. */
public final class NewSegment {

  private final SegmentRef ref;
  private final byte[] content;
  private final StoredText text;

  NewSegment(SegmentRef ref, byte[] content, StoredText text) {
    this.ref = ref;
    this.content = content;
    this.text = text;
  }

  /**
   * Creates the segment for a text. It contains only chunks that the segments of the last text do
   * not contain.
   *
   * @param id of the new segment
   * @param last the text that this one replaces; {@link StoredText#NONE} for the first one
   * @param text in UTF-8; the caller must not change the bytes afterwards
   * @return empty if the text is equal to the last one
   * @throws IllegalArgumentException if the text has more than {@link StoredText#MAX_BYTES}
   */
  public static Optional<NewSegment> of(String noteId, SegmentId id, StoredText last, byte[] text) {
    if (text.length > StoredText.MAX_BYTES) {
      throw new IllegalArgumentException(
          "Note " + noteId + " has " + text.length + " bytes, and can have at most 1 GiB");
    }
    ChunkedText chunked = last.text().edited(text);
    if (!last.segments().isEmpty() && chunked.sums().equals(last.text().sums())) {
      return Optional.empty();
    }
    List<StoredSegment> older = Compaction.kept(last.segments(), new HashSet<>(chunked.sums()));
    try (SegmentBuilder builder = new SegmentBuilder(older)) {
      builder.add(chunked, chunked.count());
      return Optional.of(builder.build(noteId, id, text.length, chunked));
    }
  }

  public SegmentRef ref() {
    return ref;
  }

  /** The older segments that the text also needs. */
  public List<SegmentRef> older() {
    return text.segments().stream().skip(1).map(StoredSegment::ref).collect(Collectors.toList());
  }

  /** The bytes of the file. The caller must not change them. */
  public byte[] content() {
    return content;
  }

  /** The predecessor of the next text, if this segment becomes the newest of the note. */
  public StoredText text() {
    return text;
  }
}
