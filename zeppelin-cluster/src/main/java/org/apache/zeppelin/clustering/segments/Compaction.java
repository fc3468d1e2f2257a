// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import static java.util.Comparator.comparingLong;

import com.google.common.hash.HashCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which older segments a new segment refers to. It contains the needed chunks of all others
 * itself. This limits the number of files for each text, and the disk space of unused chunks.
 */
final class Compaction {

  static final int MAX_SEGMENTS = 64;

  /** Several segments are replaced at once, so that most saves replace none. */
  static final int REPLACED = 24;

  /** Versions keep a replaced segment, so an early replacement would store its chunks twice. */
  private static final int NEEDED_PART = 4;

  private Compaction() {}

  /**
   * Returns the segments to keep, in their order. A segment is replaced if the text needs less than
   * a quarter of its bytes. If more than 64 remain, the 24 with the fewest needed bytes are
   * replaced.
   *
   * @param text the chunks of the text
   */
  static List<StoredSegment> kept(List<StoredSegment> segments, Set<HashCode> text) {
    List<StoredSegment> kept = new ArrayList<>();
    for (StoredSegment segment : segments) {
      long needed = neededBytes(segment, text);
      long all = segment.chunks().stream().mapToLong(StoredChunk::storedLength).sum();
      if (needed > 0 && NEEDED_PART * needed >= all) {
        kept.add(segment);
      }
    }
    if (kept.size() > MAX_SEGMENTS) {
      kept.removeAll(
          kept.stream()
              .sorted(comparingLong(segment -> neededBytes(segment, text)))
              .limit(REPLACED)
              .collect(Collectors.toList()));
    }
    return kept;
  }

  private static long neededBytes(StoredSegment segment, Set<HashCode> text) {
    return segment.chunks().stream()
        .filter(chunk -> text.contains(chunk.sum()))
        .mapToLong(StoredChunk::storedLength)
        .sum();
  }
}
