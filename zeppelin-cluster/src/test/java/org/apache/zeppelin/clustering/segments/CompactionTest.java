// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import static org.junit.Assert.assertEquals;

import com.google.common.hash.HashCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.Test;

public class CompactionTest {

  private final Set<HashCode> text = new HashSet<>();
  private int sums;

  private HashCode sum() {
    return HashCode.fromBytes(ByteBuffer.allocate(SegmentFile.SUM_BYTES).putInt(sums++).array());
  }

  private StoredSegment segment(int neededBytes, int otherBytes) {
    List<StoredChunk> chunks = new ArrayList<>();
    if (neededBytes > 0) {
      chunks.add(new StoredChunk(neededBytes, neededBytes, sum()));
      text.add(chunks.get(0).sum());
    }
    if (otherBytes > 0) {
      chunks.add(new StoredChunk(otherBytes, otherBytes, sum()));
    }
    return new StoredSegment(new SegmentRef(new SegmentId(1, sums), 1, sum()), chunks);
  }

  @Test
  public void aSegmentIsKeptWhileAQuarterOfItIsNeeded() {
    StoredSegment quarter = segment(250, 750);
    StoredSegment less = segment(249, 751);
    StoredSegment unneeded = segment(0, 500);
    StoredSegment withoutChunks = segment(0, 0);
    assertEquals(
        List.of(quarter), Compaction.kept(List.of(less, quarter, unneeded, withoutChunks), text));
  }

  @Test
  public void ofTooManySegmentsThoseWithTheFewestNeededBytesAreReplaced() {
    List<StoredSegment> segments = new ArrayList<>();
    for (int i = 0; i < Compaction.MAX_SEGMENTS; i++) {
      segments.add(segment(1000 - i, 0));
    }
    assertEquals(segments, Compaction.kept(segments, text));
    segments.add(segment(2000, 1000));
    List<StoredSegment> kept = new ArrayList<>(segments.subList(0, 40));
    kept.add(segments.get(64));
    assertEquals(kept, Compaction.kept(segments, text));
  }
}
