// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.util.Optional;
import org.apache.zeppelin.clustering.content.VersionCause;

/** What a request of a user may change. This decides when the owner saves the note. */
public enum Change {
  /** The request only reads, or changes something other than notes. */
  NOTHING,

  /** Paths of notes. The storage moves or removes the notes during the request. */
  TREE,

  /** The request adds a note, which is saved as it is at the end of the request. */
  NEW_NOTE,

  /** The content of the note, which is saved at the end of the request. */
  NOTE,

  /** The content of the note, with each keystroke. It is saved a moment later. */
  TYPING,

  /** The request adds a revision. Typed text is saved before. */
  REVISION,

  /** The request replaces the note by a revision. A run would save the previous note over it. */
  RESTORE,

  /** The request starts or cancels a run, which saves the note when its status changes. */
  RUN,

  /** The request waits for the end of a run. The results are saved at the end of the request. */
  RESULTS;

  /** What such a request means for the history, unless it destroys much at once. */
  public Optional<VersionCause> cause() {
    switch (this) {
      case NOTE:
      case TYPING:
      case RUN:
      case RESULTS:
        return Optional.of(VersionCause.EDIT);
      case RESTORE:
        return Optional.of(VersionCause.SET_REVISION);
      default:
        return Optional.empty();
    }
  }
}
