// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.nio.ByteBuffer;

/** Gives changed segments the right checksums, as an attacker can do. */
final class Damage {

  private static final int LENGTH_AT = Long.BYTES + Integer.BYTES;
  private static final int HEAD_BYTES = LENGTH_AT + Integer.BYTES;

  private Damage() {}

  static SegmentRef ref(SegmentId id, byte[] content) {
    return new SegmentRef(id, content.length, sum(content, content.length));
  }

  /** Corrects the checksum of the manifest, if there is one. */
  static byte[] withSum(byte[] content) {
    if (content.length >= HEAD_BYTES) {
      int end = HEAD_BYTES + ByteBuffer.wrap(content).getInt(LENGTH_AT);
      if (end >= HEAD_BYTES && end <= content.length - SegmentFile.SUM_BYTES) {
        sum(content, end).writeBytesTo(content, end, SegmentFile.SUM_BYTES);
      }
    }
    return content;
  }

  private static HashCode sum(byte[] content, int end) {
    return Hashing.sha256().hashBytes(content, 0, end);
  }
}
