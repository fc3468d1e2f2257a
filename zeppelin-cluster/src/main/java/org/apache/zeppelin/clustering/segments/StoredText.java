// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.heap.TooLargeException;

/**
 * A text with the segments that contain it. The owner of a note keeps the last saved text in
 * memory, because the next save stores only the differences. Immutable.
 */
public final class StoredText {

  /** The longest text that the format allows: 1 GiB. */
  public static final int MAX_BYTES = 1 << 30;

  /** The predecessor of the first text of a note. */
  public static final StoredText NONE = new StoredText(ChunkedText.EMPTY, List.of());

  private final ChunkedText text;
  private final List<StoredSegment> segments;

  /**
   * @param segments the newest comes first
   */
  StoredText(ChunkedText text, List<StoredSegment> segments) {
    this.text = text;
    this.segments = List.copyOf(segments);
  }

  /**
   * Reads a text and checks each chunk. Allocates little more memory than the text needs.
   *
   * @param newest the segment with which the text was saved
   * @throws SegmentMissingException if a segment is missing or damaged; store a copy of it and try
   *     again
   */
  public static StoredText read(SegmentStore store, String noteId, SegmentRef newest)
      throws IOException {
    return read(store, noteId, newest, MAX_BYTES);
  }

  /**
   * The same, up to a length.
   *
   * @throws TooLargeException if the text is longer
   */
  public static StoredText read(SegmentStore store, String noteId, SegmentRef newest, long maxBytes)
      throws IOException {
    Manifest manifest = store.read(noteId, newest, SegmentFile::manifest);
    if (manifest.length() > maxBytes) {
      throw new TooLargeException(manifest.length(), maxBytes);
    }
    List<SegmentRef> refs = new ArrayList<>();
    refs.add(newest);
    refs.addAll(manifest.older());
    byte[] bytes = new byte[manifest.length()];
    List<StoredSegment> segments = new ArrayList<>();
    for (SegmentRef ref : refs) {
      int segment = segments.size();
      List<StoredChunk> chunks =
          store.read(noteId, ref, file -> copy(file, segment, manifest.runs(), bytes));
      segments.add(new StoredSegment(ref, chunks));
    }
    return new StoredText(chunked(bytes, manifest.runs(), segments), segments);
  }

  /** Copies the parts of the text that are in one segment. Returns all chunks of the segment. */
  static List<StoredChunk> copy(SegmentFile file, int segment, List<Run> runs, byte[] text)
      throws IOException {
    int start = 0;
    for (Run run : runs) {
      if (run.segment() == segment) {
        file.copy(run, text, start);
      }
      start += run.length();
    }
    return file.manifest().chunks();
  }

  private static ChunkedText chunked(byte[] bytes, List<Run> runs, List<StoredSegment> segments) {
    ChunkedText.Builder text = new ChunkedText.Builder(bytes, ChunkedText.maxChunks(bytes.length));
    for (Run run : runs) {
      segments
          .get(run.segment())
          .chunks()
          .subList(run.first(), run.first() + run.count())
          .forEach(chunk -> text.add(chunk.length(), chunk.sum()));
    }
    return text.build();
  }

  /** The text in UTF-8. The caller must not change the bytes. */
  public byte[] bytes() {
    return text.bytes();
  }

  /** Returns whether the files of all segments exist. Reads none. False for {@link #NONE}. */
  public boolean isIn(SegmentStore store, String noteId) {
    return !segments.isEmpty()
        && segments.stream().allMatch(each -> store.exists(noteId, each.ref()));
  }

  /** The segments that the text needs, the newest first. */
  public List<SegmentRef> refs() {
    return segments.stream().map(StoredSegment::ref).collect(Collectors.toList());
  }

  ChunkedText text() {
    return text;
  }

  List<StoredSegment> segments() {
    return segments;
  }
}
