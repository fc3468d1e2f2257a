// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import com.google.common.hash.HashCode;
import java.nio.ByteBuffer;

/** Length and checksum of a chunk in a segment file. Immutable. */
final class StoredChunk {

  /** The longest chunk that the format allows. Texts are cut into shorter ones. */
  static final int MAX_LENGTH = 64 * 1024;

  static final int BYTES = 2 * Integer.BYTES + Byte.BYTES + SegmentFile.SUM_BYTES;

  private static final byte PLAIN = 0;
  private static final byte DEFLATE = 1;

  private final int length;
  private final int storedLength;
  private final HashCode sum;

  /**
   * @param length of the chunk
   * @param storedLength in the file: less than the length if it is compressed, otherwise the same
   * @param sum checksum of the uncompressed chunk
   */
  StoredChunk(int length, int storedLength, HashCode sum) {
    if (length < 1 || length > MAX_LENGTH || storedLength < 1 || storedLength > length) {
      throw new IllegalArgumentException(
          "a chunk has " + length + " bytes, and " + storedLength + " in the file");
    }
    this.length = length;
    this.storedLength = storedLength;
    this.sum = sum;
  }

  static StoredChunk read(ByteBuffer in) {
    int length = in.getInt();
    int storedLength = in.getInt();
    byte codec = in.get();
    StoredChunk chunk = new StoredChunk(length, storedLength, SegmentFile.readSum(in));
    if (codec != chunk.codec()) {
      throw new IllegalArgumentException("a chunk has the unknown codec " + codec);
    }
    return chunk;
  }

  void write(ByteBuffer out) {
    out.putInt(length).putInt(storedLength).put(codec());
    out.put(sum.asBytes());
  }

  private byte codec() {
    return compressed() ? DEFLATE : PLAIN;
  }

  boolean compressed() {
    return storedLength < length;
  }

  int length() {
    return length;
  }

  int storedLength() {
    return storedLength;
  }

  HashCode sum() {
    return sum;
  }
}
