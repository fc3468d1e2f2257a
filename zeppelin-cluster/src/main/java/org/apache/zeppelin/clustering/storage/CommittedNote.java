// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.segments.StoredText;

/** The text of a note, and the pointer to it in the metadata. Immutable. */
final class CommittedNote {

  /** The predecessor of the first text of a note. */
  static final CommittedNote NONE = new CommittedNote(0, null, StoredText.NONE);

  private final long version;
  private final ContentEntry pointer;
  private final StoredText text;

  /**
   * @param version of the pointer
   */
  CommittedNote(long version, ContentEntry pointer, StoredText text) {
    this.version = version;
    this.pointer = pointer;
    this.text = text;
  }

  /** Returns a copy with another pointer. It has the text only if that is in the same segments. */
  CommittedNote with(ContentEntry other) {
    boolean same = pointer != null && pointer.getNote().equals(other.getNote());
    return new CommittedNote(version, other, same ? text : StoredText.NONE);
  }

  long version() {
    return version;
  }

  /** Null if there is none. The caller must not change it. */
  ContentEntry pointer() {
    return pointer;
  }

  /** The present text. The caller must not change the bytes. */
  byte[] bytes() throws IOException {
    return Pointers.text(pointer, text.bytes());
  }

  boolean hasPatch() {
    return pointer != null && pointer.isSetPatch();
  }

  /** The text in the segments, without the patch. */
  StoredText text() {
    return text;
  }
}
