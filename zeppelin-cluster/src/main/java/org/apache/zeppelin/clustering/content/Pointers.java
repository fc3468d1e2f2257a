// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import com.google.common.hash.HashCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.notes.wire.StoredRevisions;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentRef;

/** Converts references to segments between the metadata and the files. */
public final class Pointers {

  private Pointers() {}

  public static SegmentPointer to(SegmentRef segment) {
    return new SegmentPointer(
        segment.id().claim(),
        segment.id().number(),
        segment.length(),
        ByteBuffer.wrap(segment.sum().asBytes()));
  }

  /**
   * @throws IllegalArgumentException if no segment can have these properties
   */
  public static SegmentRef target(SegmentPointer pointer) {
    // Thrift's getDigest() would write to the pointer, which other threads read.
    return new SegmentRef(
        new SegmentId(pointer.getClaim(), pointer.getNumber()),
        pointer.getLength(),
        HashCode.fromBytes(pointer.bufferForDigest().array()));
  }

  /**
   * Returns the present text of a note.
   *
   * @param base the text in the segments that the pointer names
   */
  public static byte[] text(ContentEntry pointer, byte[] base) throws IOException {
    return pointer.isSetPatch() ? Patch.apply(base, pointer.deepCopy().getPatch()) : base;
  }

  /** Returns a pointer to the same segments, without the patch. */
  public static ContentEntry segments(ContentEntry pointer) {
    return new ContentEntry(pointer.getNote().deepCopy())
        .setRevisions(pointer.isSetRevisions() ? pointer.getRevisions().deepCopy() : null);
  }

  /** Decodes the list of a note's revisions, each of which is a former pointer to the note. */
  public static List<StoredRevision> revisions(byte[] list) {
    return list.length == 0
        ? new ArrayList<>()
        : Codec.decode(list, new StoredRevisions()).getRevisions();
  }
}
