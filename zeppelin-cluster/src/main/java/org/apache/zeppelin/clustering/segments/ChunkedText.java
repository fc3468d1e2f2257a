// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A text and its chunks. Immutable: callers must not change the bytes. */
final class ChunkedText {

  static final ChunkedText EMPTY = new Builder(new byte[0], 0).build();

  private final byte[] bytes;

  /** The offset of each chunk, followed by the length of the text. */
  private final int[] starts;

  private final List<HashCode> sums;

  private ChunkedText(byte[] bytes, int[] starts, List<HashCode> sums) {
    this.bytes = bytes;
    this.starts = starts;
    this.sums = sums;
  }

  /** Adds the chunks of a text in their order. */
  static final class Builder {
    private final byte[] bytes;
    private final int[] starts;
    private final List<HashCode> sums;

    Builder(byte[] bytes, int maxChunks) {
      this.bytes = bytes;
      this.starts = new int[maxChunks + 1];
      this.sums = new ArrayList<>();
    }

    int end() {
      return starts[sums.size()];
    }

    void add(int length, HashCode sum) {
      int end = end() + length;
      sums.add(sum);
      starts[sums.size()] = end;
    }

    ChunkedText build() {
      return new ChunkedText(
          bytes, Arrays.copyOf(starts, sums.size() + 1), Collections.unmodifiableList(sums));
    }
  }

  /**
   * Cuts another text into chunks. The result does not depend on this text. Chunks that both texts
   * have are not cut and hashed again, so this is fast after an edit.
   */
  ChunkedText edited(byte[] now) {
    Map<HashCode, Integer> places = new HashMap<>();
    for (int i = 0; i < count(); i++) {
      places.put(sum(i), i);
    }
    Builder edited = new Builder(now, maxChunks(now.length));
    int next = 0;
    while (edited.end() < now.length) {
      int end = next + same(next, now, edited.end());
      for (; next < end; next++) {
        edited.add(length(next), sum(next));
      }
      int start = edited.end();
      if (start < now.length) {
        int length = Chunker.end(now, start) - start;
        HashCode sum = Hashing.sha256().hashBytes(now, start, length);
        edited.add(length, sum);
        // The bytes after a chunk of both texts are probably equal, too.
        next = places.getOrDefault(sum, count() - 1) + 1;
      }
    }
    return edited.build();
  }

  /** The highest number of chunks in a text of this length. */
  static int maxChunks(int length) {
    return length / Chunker.MIN_BYTES + 1;
  }

  /** Returns how many chunks, from the given one on, are also at an offset of the other text. */
  private int same(int first, byte[] other, int offset) {
    int start = starts[first];
    int same = Arrays.mismatch(bytes, start, bytes.length, other, offset, other.length);
    if (same < 0) {
      return count() - first;
    }
    int end = first;
    // The last chunk ends because the text ends. In the other text, it could be longer.
    while (end < count() - 1 && starts[end + 1] - start <= same) {
      end++;
    }
    return end - first;
  }

  byte[] bytes() {
    return bytes;
  }

  int count() {
    return sums.size();
  }

  int start(int chunk) {
    return starts[chunk];
  }

  int length(int chunk) {
    return starts[chunk + 1] - starts[chunk];
  }

  HashCode sum(int chunk) {
    return sums.get(chunk);
  }

  List<HashCode> sums() {
    return sums;
  }
}
