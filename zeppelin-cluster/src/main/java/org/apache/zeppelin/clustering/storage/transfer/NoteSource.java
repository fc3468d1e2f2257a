// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.TextReader;

/** The notes of a running cluster, or those on the disk of a stopped server. */
public interface NoteSource {

  /** The metadata with everything that was committed before the call. */
  MetadataView latest() throws IOException;

  /** Reads the present text of a note. The caller must not change the bytes. */
  default byte[] text(String noteId, ContentEntry pointer) throws IOException {
    return Pointers.text(pointer, read(noteId, pointer.getNote()));
  }

  /**
   * Reads a revision, their list, or a note without its patch. The caller must not change the
   * bytes.
   */
  byte[] read(String noteId, SegmentPointer newest) throws IOException;

  /** As {@link #read}, but the text is read each time that it is used. */
  default Streamed inParts(String noteId, SegmentPointer newest) throws IOException {
    return reader(noteId).inParts(Pointers.target(newest));
  }

  TextReader reader(String noteId) throws IOException;

  /**
   * As {@link #text}, for any length. A short text is read at once, because a save can delete its
   * segments.
   */
  default Streamed stream(String noteId, ContentEntry pointer) throws IOException {
    if (!pointer.isSetPatch()) {
      Streamed parts = inParts(noteId, pointer.getNote());
      if (parts.length() > HeapRoom.OWN.maxCopiedBytes()) {
        return parts;
      }
    }
    return Streamed.of(text(noteId, pointer));
  }

  /** Returns whether a read has failed because no disk has a segment, so that waiting is futile. */
  boolean isLost(IOException failure);

  /** The segments of a note on this disk, also those that its pointer does not need. */
  List<SegmentRef> segments(String noteId) throws IOException;

  /** The directory with this server's plain copy. */
  Optional<Path> plainCopy();

  /** Returns true if a later attempt cannot give more. */
  default boolean isStopped() {
    return false;
  }
}
