// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.notes.wire.StoredRevisions;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.Sha256;

/** Converts references to segments between the metadata and the files. */
public final class Pointers {

  private Pointers() {}

  public static SegmentPointer to(SegmentRef segment) {
    return new SegmentPointer(
        segment.id().claim(),
        segment.id().number(),
        segment.length(),
        ByteBuffer.wrap(segment.sum().toBytes()));
  }

  /**
   * @throws IllegalArgumentException if no segment can have these properties
   */
  public static SegmentRef target(SegmentPointer pointer) {
    return new SegmentRef(
        new SegmentId(pointer.getClaim(), pointer.getNumber()),
        pointer.getLength(),
        Sha256.of(pointer.getDigest()));
  }

  /** Decodes the list of a note's revisions, each of which is a former pointer to the note. */
  public static List<StoredRevision> revisions(byte[] list) {
    return list.length == 0
        ? new ArrayList<>()
        : Codec.decode(list, new StoredRevisions()).getRevisions();
  }
}
