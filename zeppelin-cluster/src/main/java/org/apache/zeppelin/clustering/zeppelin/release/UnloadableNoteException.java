// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import org.apache.zeppelin.clustering.heap.TooLargeException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.notebook.exception.CorruptedNoteException;

/**
 * A stored note cannot become a note in memory. Zeppelin lets users remove a note after an error of
 * the superclass. The message is for users, and has none of the note's text.
 */
@TouchesZeppelin("be the storage of notes")
public final class UnloadableNoteException extends CorruptedNoteException {

  private static final long serialVersionUID = 1;

  private final String reason;
  private final boolean lasting;

  /**
   * @param reason a clause
   */
  UnloadableNoteException(String noteId, String reason, boolean lasting, Throwable cause) {
    super(
        noteId,
        "The note cannot be opened: "
            + reason
            + ". You can download it from /api/notebook/export/"
            + noteId
            + ", or remove it. An administrator can replace it"
            + (!lasting || cause instanceof TooLargeException
                ? ", or raise -Xmx in ZEPPELIN_MEM"
                : ""),
        new IOException(cause));
    this.reason = reason;
    this.lasting = lasting;
  }

  /** A clause. */
  public String reason() {
    return reason;
  }

  /** False if this server may be able to load the same text later. */
  public boolean isLasting() {
    return lasting;
  }
}
