// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import com.google.common.hash.HashCode;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.heap.Streamed;

/**
 * Saves a text that need not fit into the heap. Each segment adds a part to the text of the one
 * before, so only the last one has the whole text.
 */
public final class SegmentSeries extends OutputStream {

  /** The longest text then needs no more segments than a manifest can name. */
  private static final int PART_BYTES = StoredText.MAX_BYTES / Compaction.MAX_SEGMENTS;

  private final String noteId;
  private final Supplier<SegmentId> ids;
  private final Save save;
  private final byte[] part = new byte[PART_BYTES + Chunker.MAX_BYTES];

  /** The chunks of the saved text, in its order. */
  private final List<HashCode> sums = new ArrayList<>();

  private List<StoredSegment> saved = List.of();
  private int savedBytes;
  private int filled;

  /** Makes a segment durable, and keeps it from being deleted. */
  @FunctionalInterface
  public interface Save {
    /**
     * @param segment its {@link NewSegment#text} has no bytes
     */
    void run(NewSegment segment, boolean last) throws IOException;
  }

  private SegmentSeries(String noteId, Supplier<SegmentId> ids, Save save) {
    this.noteId = noteId;
    this.ids = ids;
    this.save = save;
  }

  /**
   * Holds about 16 MiB of the text at a time.
   *
   * @throws IllegalArgumentException if the text has more than {@link StoredText#MAX_BYTES}
   */
  public static void save(String noteId, Streamed text, Supplier<SegmentId> ids, Save save)
      throws IOException {
    SegmentSeries series = new SegmentSeries(noteId, ids, save);
    text.writeTo(series);
    series.savePart(true);
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one});
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      if (filled == part.length) {
        savePart(false);
      }
      int count = Math.min(length - done, part.length - filled);
      System.arraycopy(bytes, offset + done, part, filled, count);
      filled += count;
      done += count;
    }
  }

  private void savePart(boolean last) throws IOException {
    ChunkedText text = ChunkedText.EMPTY.edited(last ? Arrays.copyOf(part, filled) : part);
    // The last chunk can go on in the next part.
    int chunks = last ? text.count() : text.count() - 1;
    int bytes = text.start(chunks);
    savedBytes += bytes;
    try (SegmentBuilder builder = new SegmentBuilder(saved)) {
      builder.addStored(sums);
      builder.add(text, chunks);
      NewSegment segment = builder.build(noteId, ids.get(), savedBytes, ChunkedText.EMPTY);
      save.run(segment, last);
      saved = segment.text().segments();
    }
    sums.addAll(text.sums().subList(0, chunks));
    filled -= bytes;
    System.arraycopy(part, bytes, part, 0, filled);
  }
}
