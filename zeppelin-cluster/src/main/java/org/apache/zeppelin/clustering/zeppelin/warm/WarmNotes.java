// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.warm;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Reads notes for {@link Warming}, without becoming their owner. */
@TouchesZeppelin("know which processes a note will need")
public final class WarmNotes {

  private final ZeppelinRelease zeppelin;
  private final ZeppelinConfiguration configuration;
  private final NoteManager known;
  private final NotebookRepo storage;
  private final NoteOwners owners;
  private final Supplier<Optional<NotebookServer>> server;

  public WarmNotes(
      ZeppelinRelease zeppelin,
      ZeppelinConfiguration configuration,
      NoteManager known,
      NotebookRepo storage,
      NoteOwners owners,
      Supplier<Optional<NotebookServer>> server) {
    this.zeppelin = zeppelin;
    this.configuration = configuration;
    this.known = known;
    this.storage = storage;
    this.owners = owners;
    this.server = server;
  }

  /** The id of the note that the browser views on this server. */
  Optional<String> viewedBy(NotebookSocket browser) {
    return server.get().map(s -> s.getConnectionManager().getAssociatedNoteId(browser));
  }

  /** Returns empty if this server does not own the note. */
  Optional<Note> owned(String noteId) throws IOException {
    return owners.owns(noteId)
        ? Optional.ofNullable(zeppelin.withNote(known, noteId, false, note -> note))
        : Optional.empty();
  }

  /** Returns a copy from the storage; empty if the note may not run on a schedule. */
  Optional<Note> scheduled(String noteId) throws IOException {
    return stored(noteId).filter(copy -> copy.isCronSupported(configuration));
  }

  /** The id stands for a note that was removed. */
  String path(String noteId) {
    return known.getNotesInfo().getOrDefault(noteId, noteId);
  }

  /** Returns a copy from the storage; empty if there is no such note. */
  Optional<Note> stored(String noteId) throws IOException {
    String path = known.getNotesInfo().get(noteId);
    if (path == null) {
      return Optional.empty();
    }
    return Optional.of(storage.get(noteId, path, AuthenticationInfo.ANONYMOUS));
  }
}
