// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.io.Closeable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.Deflater;

/** Builds the segment for a text: finds each chunk in older segments, or compresses it. */
final class SegmentBuilder implements Closeable {

  private final List<StoredSegment> older;

  /** The position of each chunk, as a run of this one chunk. */
  private final Map<HashCode, Run> places = new HashMap<>();

  private final List<Run> runs = new ArrayList<>();
  private final List<StoredChunk> chunks = new ArrayList<>();
  private final List<ByteBuffer> stored = new ArrayList<>();

  /** The fastest level, because a user waits for the save. Without zlib's own checksum. */
  private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);

  private final byte[] compressed = new byte[StoredChunk.MAX_LENGTH];

  SegmentBuilder(List<StoredSegment> older) {
    this.older = older;
    for (int segment = 0; segment < older.size(); segment++) {
      List<StoredChunk> theirs = older.get(segment).chunks();
      for (int chunk = 0; chunk < theirs.size(); chunk++) {
        StoredChunk each = theirs.get(chunk);
        places.put(each.sum(), new Run(segment + 1, chunk, 1, each.length()));
      }
    }
  }

  /** Adds chunks that the older segments have. */
  void addStored(List<HashCode> sums) {
    sums.forEach(sum -> append(places.get(sum)));
  }

  /** Adds the first chunks of a text. */
  void add(ChunkedText text, int count) {
    for (int i = 0; i < count; i++) {
      int start = text.start(i);
      int length = text.length(i);
      append(places.computeIfAbsent(text.sum(i), sum -> store(text.bytes(), start, length, sum)));
    }
  }

  private void append(Run chunk) {
    int last = runs.size() - 1;
    if (last >= 0) {
      Run run = runs.get(last);
      if (run.segment() == chunk.segment() && run.first() + run.count() == chunk.first()) {
        int length = run.length() + chunk.length();
        runs.set(last, new Run(run.segment(), run.first(), run.count() + 1, length));
        return;
      }
    }
    runs.add(chunk);
  }

  private Run store(byte[] text, int start, int length, HashCode sum) {
    deflater.reset();
    deflater.setInput(text, start, length);
    deflater.finish();
    int size = deflater.deflate(compressed, 0, length - 1);
    // If the deflater is not finished, the compressed chunk is not shorter.
    stored.add(
        deflater.finished()
            ? ByteBuffer.wrap(Arrays.copyOf(compressed, size))
            : ByteBuffer.wrap(text, start, length));
    chunks.add(new StoredChunk(length, stored.get(chunks.size()).remaining(), sum));
    return new Run(0, chunks.size() - 1, 1, length);
  }

  /**
   * @param length of all chunks that were added
   * @param text for {@link NewSegment#text}
   */
  NewSegment build(String noteId, SegmentId id, int length, ChunkedText text) {
    Manifest manifest = manifest(noteId, id, length);
    byte[] content = file(manifest);
    SegmentRef ref = new SegmentRef(id, content.length, Hashing.sha256().hashBytes(content));
    List<StoredSegment> segments = new ArrayList<>();
    segments.add(new StoredSegment(ref, manifest.chunks()));
    segments.addAll(older);
    return new NewSegment(ref, content, new StoredText(text, segments));
  }

  private Manifest manifest(String noteId, SegmentId id, int length) {
    return new Manifest(
        noteId,
        id,
        length,
        older.stream().map(StoredSegment::ref).collect(Collectors.toList()),
        runs,
        chunks);
  }

  private byte[] file(Manifest manifest) {
    ByteBuffer head = SegmentFile.head(manifest);
    int length = head.remaining() + stored.stream().mapToInt(ByteBuffer::remaining).sum();
    ByteBuffer file = ByteBuffer.allocate(length).put(head);
    stored.forEach(file::put);
    return file.array();
  }

  @Override
  public void close() {
    deflater.end();
  }
}
