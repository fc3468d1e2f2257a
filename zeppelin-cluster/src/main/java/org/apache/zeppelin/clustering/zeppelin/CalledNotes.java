// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.zeppelin.events.EventGateway;

/** Finds the owners of notes for the calls of interpreter processes. Any thread may call. */
final class CalledNotes implements EventGateway.Owners {
  private final OpenNotes notes;

  CalledNotes(OpenNotes notes) {
    this.notes = notes;
  }

  @Override
  public Optional<String> other(String noteId, boolean certain) throws IOException {
    return notes.owners().otherOwner(noteId, certain);
  }

  @Override
  public Optional<String> keep(String noteId) throws IOException {
    return notes.beginCall(noteId);
  }

  @Override
  public void endKeeping() {
    notes.endUseByRequest();
  }
}
