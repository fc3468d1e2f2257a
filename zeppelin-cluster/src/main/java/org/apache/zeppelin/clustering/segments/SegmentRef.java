// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import com.google.common.hash.HashCode;
import java.nio.ByteBuffer;
import java.util.Objects;

/** Identifies a segment of a note, and the length and checksum of its file. Immutable. */
public final class SegmentRef {

  static final int BYTES = 3 * Long.BYTES + SegmentFile.SUM_BYTES;

  private final SegmentId id;
  private final long length;
  private final HashCode sum;

  /**
   * @param length of the file, in bytes: less than 2 GiB
   * @param sum checksum of the file
   */
  public SegmentRef(SegmentId id, long length, HashCode sum) {
    if (length < 1 || length > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("segment " + id + " has " + length + " bytes");
    }
    if (sum.bits() != Byte.SIZE * SegmentFile.SUM_BYTES) {
      throw new IllegalArgumentException("a SHA-256 has 32 bytes, not " + sum.bits() / Byte.SIZE);
    }
    this.id = id;
    this.length = length;
    this.sum = sum;
  }

  static SegmentRef read(ByteBuffer in) {
    return new SegmentRef(
        new SegmentId(in.getLong(), in.getLong()), in.getLong(), SegmentFile.readSum(in));
  }

  void write(ByteBuffer out) {
    out.putLong(id.claim()).putLong(id.number()).putLong(length);
    out.put(sum.asBytes());
  }

  public SegmentId id() {
    return id;
  }

  public long length() {
    return length;
  }

  public HashCode sum() {
    return sum;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SegmentRef
        && id.equals(((SegmentRef) other).id)
        && length == ((SegmentRef) other).length
        && sum.equals(((SegmentRef) other).sum);
  }

  @Override
  public int hashCode() {
    return Objects.hash(id, sum);
  }

  @Override
  public String toString() {
    return id.toString();
  }
}
