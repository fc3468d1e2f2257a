// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.zeppelin.browsers.NoteListJson;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;

/** Makes the list of notes that each user may see, and sends it to the pages. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class NoteLists {
  private final ClusterServices services;
  private final TreeFollower tree;
  private final MemberAccess access;
  private final Function<String, Optional<Set<String>>> knownNames;
  private final Supplier<Optional<NotebookServer>> server;

  NoteLists(
      ClusterServices services,
      TreeFollower tree,
      MemberAccess access,
      Function<String, Optional<Set<String>>> knownNames,
      Supplier<Optional<NotebookServer>> server) {
    this.services = services;
    this.tree = tree;
    this.access = access;
    this.knownNames = knownNames;
    this.server = server;
  }

  /**
   * Lists the notes as Zeppelin does; empty while the metadata has no tree.
   *
   * @param allowed decides by the permissions of a note
   */
  Optional<List<NoteInfo>> list(Predicate<String> allowed) throws IOException {
    if (!hasTree()) {
      return Optional.empty();
    }
    ZeppelinConfiguration configuration = services.settings().zeppelin();
    String hidden =
        configuration.getBoolean(ConfVars.ZEPPELIN_NOTEBOOK_HOMESCREEN_HIDE)
            ? configuration.getString(ConfVars.ZEPPELIN_NOTEBOOK_HOMESCREEN)
            : null;
    List<NoteInfo> notes = new ArrayList<>();
    access.permissions().forEachAllowed(allowed, (id, path) -> notes.add(new NoteInfo(id, path)));
    notes.removeIf(note -> note.getId().equals(hidden));
    return Optional.of(notes);
  }

  Optional<String> lateList(AuthorizationService permissions, Set<String> names) {
    try {
      return access.noteList().isLate()
          ? list(noteId -> permissions.isReader(noteId, names))
              .map(notes -> NoteListJson.message(notes).toJson())
          : Optional.empty();
    } catch (IOException e) {
      // The page gets the list with all others.
      return Optional.empty();
    }
  }

  void showNotes(AuthorizationService permissions) {
    if (!hasTree()) {
      server.get().ifPresent(NotebookServer::broadcastNoteListUpdate);
      return;
    }
    // One request to the leader serves all users.
    access.permissions().beginListingLater();
    try {
      server
          .get()
          .map(NotebookServer::getConnectionManager)
          .ifPresent(pages -> pages.forAllUsers((user, any) -> show(pages, user, permissions)));
    } finally {
      access.permissions().endListing();
    }
  }

  private boolean hasTree() {
    return tree.hasTree(services.metadata().local());
  }

  /** A user whose roles are unknown keeps the last list. A new one would lack notes. */
  private void show(ConnectionManager pages, String user, AuthorizationService permissions) {
    Optional<Set<String>> names = knownNames.apply(user);
    if (names.isEmpty()) {
      return;
    }
    try {
      list(id -> permissions.isReader(id, names.get()))
          .ifPresent(notes -> pages.multicastToUser(user, NoteListJson.message(notes)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
