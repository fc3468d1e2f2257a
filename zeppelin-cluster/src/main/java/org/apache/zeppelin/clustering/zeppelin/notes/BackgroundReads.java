// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.IOException;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.notebook.exception.CorruptedNoteException;

/** Reads notes for background tasks, whose errors administrators see in health. */
@TouchesZeppelin("be the storage of notes")
public final class BackgroundReads {

  private BackgroundReads() {}

  /** Leaves out Zeppelin's error for a damaged note, which quotes its text. */
  public static <T> T withoutText(Operations.Operation<T, IOException> read) throws IOException {
    try {
      return read.run();
    } catch (CorruptedNoteException e) {
      throw new IOException("The note is damaged, or too large for the heap. Replace or remove it");
    }
  }
}
