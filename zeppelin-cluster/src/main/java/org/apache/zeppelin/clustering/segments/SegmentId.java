// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a segment within its note. The owner of the note counts its segments from its claim
 * on, and every claim has another log index, so no two segments have the same id. Immutable.
 */
public final class SegmentId {

  private static final Pattern NAME = Pattern.compile("(0|[1-9]\\d{0,17})-(0|[1-9]\\d{0,17})");

  private final long claim;
  private final long number;

  /**
   * @param claim log index at which the owner claimed the note; without an owner, that of the patch
   *     which the segment replaces
   */
  public SegmentId(long claim, long number) {
    if (claim < 0 || number < 0) {
      throw new IllegalArgumentException(
          "segment " + claim + "-" + number + " has a negative part");
    }
    this.claim = claim;
    this.number = number;
  }

  /** The segment that a file belongs to; empty if the file is not a segment. */
  static Optional<SegmentId> ofFile(String name) {
    Matcher parts = NAME.matcher(name);
    return parts.matches()
        ? Optional.of(new SegmentId(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2))))
        : Optional.empty();
  }

  public long claim() {
    return claim;
  }

  public long number() {
    return number;
  }

  /** Whether this segment of a note was made earlier than the other one. */
  public boolean isBefore(SegmentId other) {
    return claim == other.claim ? number < other.number : claim < other.claim;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SegmentId
        && claim == ((SegmentId) other).claim
        && number == ((SegmentId) other).number;
  }

  @Override
  public int hashCode() {
    return Objects.hash(claim, number);
  }

  /** The name of the file. */
  @Override
  public String toString() {
    return claim + "-" + number;
  }
}
