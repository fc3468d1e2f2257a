// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.access.ReturnedNotes;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.zeppelin.login.LoginGateway;
import org.apache.zeppelin.clustering.zeppelin.notes.FileImport;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Connects the import of files with the tree, permissions, schedules and search. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberImports implements FileImport.Member {
  private final ZeppelinRelease zeppelin;
  private final Notebook notebook;
  private final LoginGateway logins;
  private final Supplier<ClusterMember> member;

  MemberImports(
      ZeppelinRelease zeppelin,
      Notebook notebook,
      LoginGateway logins,
      Supplier<ClusterMember> member) {
    this.zeppelin = zeppelin;
    this.notebook = notebook;
    this.logins = logins;
    this.member = member;
  }

  @Override
  public OpenNotes openNotes() {
    return member.get().openNotes();
  }

  @Override
  public ZeppelinNotes localNotes() {
    return member.get().localNotes();
  }

  @Override
  public NoteSaver saver() {
    return member.get().saver();
  }

  @Override
  public void add(Note note, AuthenticationInfo user, Permission permission) throws IOException {
    String noteId = note.getId();
    member
        .get()
        .tree()
        .actions()
        .add(
            note,
            user,
            session -> member.get().access().gateway().ofRestored(session, noteId, permission));
    // Pages can still show a removed note that had this id, and other permissions.
    member.get().subscriptions().endUnpermitted(noteId);
  }

  @Override
  public void lock(String noteId) throws IOException {
    member.get().access().permissions().change(noteId, any -> ReturnedNotes.LOCKED);
  }

  @Override
  public Permission defaultPermission(AuthenticationInfo user) {
    return member.get().access().gateway().ofNew(user);
  }

  @Override
  public Set<String> userAndRoles(String user) {
    return logins.userAndRoles(user);
  }

  @Override
  public void move(String noteId, String path, AuthenticationInfo user) throws IOException {
    member.get().tree().actions().moveNote(noteId, path, user);
  }

  @Override
  public void imported(String noteId, boolean added) throws IOException {
    if (!added) {
      Note note = zeppelin.withNote(notebook, noteId, loaded -> loaded);
      member.get().notebookServer().ifPresent(server -> server.broadcastNote(note));
    }
    member.get().search().imported(noteId);
    member.get().cron().refreshed(noteId);
  }
}
