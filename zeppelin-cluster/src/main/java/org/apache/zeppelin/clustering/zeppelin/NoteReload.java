// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.saves.RefusalException;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.notebook.exception.CorruptedNoteException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One user's reload of a note that this server owns. The note in memory stays while a request, a
 * run or unsaved text needs it, and if its file cannot be read.
 */
@TouchesZeppelin("do not replace a note in memory while something uses it")
final class NoteReload {

  private static final Logger LOGGER = LoggerFactory.getLogger(NoteReload.class);

  /** Short, because new requests wait meanwhile, and two reloads wait for each other. */
  private static final long WAIT_MILLIS = 200;

  private final ClusterMember member;
  private final String noteId;
  private boolean began;

  NoteReload(ClusterMember member, String noteId) {
    this.member = member;
    this.noteId = noteId;
  }

  /** Returns what the user must know if the note may lack the code of its file. */
  Optional<RefusalException> run() {
    try {
      if (!takesRemoteFile()) {
        return Optional.of(RefusalException.reloadOfBothChanged());
      }
      // Zeppelin itself reports a damaged note that is not in memory.
      if (member.localNotes().inMemory(noteId).isPresent()) {
        replaceUnlessUsed();
      }
      return Optional.empty();
    } catch (CorruptedNoteException e) {
      // Its message quotes the whole file.
      LOGGER.warn("Damaged note not reloaded note={}", noteId);
      return Optional.of(RefusalException.unreadable());
    } catch (IOException e) {
      LOGGER.warn("Note not reloaded note={}", noteId, e);
      return Optional.of(RefusalException.unreadable());
    }
  }

  private boolean takesRemoteFile() throws IOException {
    Optional<RemoteCopy> copy = member.remoteCopy();
    return copy.isEmpty() || member.imports().inRequest(() -> copy.get().reload(noteId));
  }

  private void replaceUnlessUsed() throws IOException {
    try {
      if (member.localNotes().idle(noteId)) {
        member.openNotes().whileAlone(noteId, WAIT_MILLIS, this::replace);
      }
    } catch (IOException e) {
      if (began) {
        throw e;
      }
      LOGGER.debug("Note in use is not reloaded note={}", noteId, e);
    }
  }

  private void replace() throws IOException {
    if (!member.saver().isUnsaved(noteId)) {
      began = true;
      String rounds = member.contexts().rounds(noteId);
      member.localNotes().replaceByStored(noteId);
      // Otherwise the next change of each page would look like an interruption.
      member.contexts().continueRounds(noteId, rounds);
    }
  }
}
