// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.Optional;

/** Keeps a note on this server during a run that no user has started, such as a scheduled run. */
public final class NoteRuns {

  private final NoteOwners owners;
  private final NoteUses uses;

  public NoteRuns(NoteOwners owners, NoteUses uses) {
    this.owners = owners;
    this.uses = uses;
  }

  /**
   * Returns the other server that owns the note. Empty if this server owns it; the note then stays
   * here until {@link #end}. This server claims a note that has no owner.
   *
   * @param certain true to read the latest committed owner, false to use this server's replica
   * @throws IOException if the owner cannot be determined, with a message for the user
   */
  public Optional<String> begin(String noteId, boolean certain) throws IOException {
    if (!uses.enter(noteId)) {
      throw new IOException(
          "Note " + noteId + " is moving to another server. Try again in a moment");
    }
    boolean here = false;
    try {
      Optional<String> other = owners.otherOwner(noteId, certain);
      here = other.isEmpty();
      return other;
    } finally {
      if (!here) {
        uses.exit(noteId);
      }
    }
  }

  public void end(String noteId) {
    uses.exit(noteId);
  }
}
