// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.io.IOException;

/** The owner has kept a note that a request would have replaced. A page must not repeat it. */
public final class RefusalException extends IOException {

  private static final long serialVersionUID = 1L;

  private final boolean conflict;

  private RefusalException(String sentence, boolean conflict) {
    super(sentence);
    this.conflict = conflict;
  }

  public static RefusalException restoreDuringRun() {
    return new RefusalException(
        "The revision was not restored: the note is running. Wait, or cancel the run", true);
  }

  public static RefusalException reloadDuringUse() {
    return new RefusalException(
        "The note was not reloaded: it is in use, and its next save overwrites the changed file",
        true);
  }

  public static RefusalException unreadable() {
    return new RefusalException(
        "The note was not reloaded: its file is damaged or cannot be read", false);
  }

  /** True if the reason is other work on the note, and no failure. */
  public boolean isConflict() {
    return conflict;
  }
}
