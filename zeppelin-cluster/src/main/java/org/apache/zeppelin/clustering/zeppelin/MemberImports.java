// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.Set;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.storage.NewNote;
import org.apache.zeppelin.clustering.zeppelin.cron.ScheduledNotes;
import org.apache.zeppelin.clustering.zeppelin.login.LoginGateway;
import org.apache.zeppelin.clustering.zeppelin.notes.FileImport;
import org.apache.zeppelin.clustering.zeppelin.notes.TreeActions;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.search.SearchPages;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Connects the import of files with the tree, permissions, schedules and search. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberImports implements FileImport.Member {
  private final ZeppelinRelease zeppelin;
  private final Notebook notebook;
  private final LoginGateway logins;
  private final MemberNotes notes;
  private final TreeActions tree;
  private final MemberAccess access;
  private final SearchPages search;
  private final ScheduledNotes cron;

  MemberImports(
      ZeppelinRelease zeppelin,
      Notebook notebook,
      LoginGateway logins,
      MemberNotes notes,
      TreeActions tree,
      MemberAccess access,
      SearchPages search,
      ScheduledNotes cron) {
    this.zeppelin = zeppelin;
    this.notebook = notebook;
    this.logins = logins;
    this.notes = notes;
    this.tree = tree;
    this.access = access;
    this.search = search;
    this.cron = cron;
  }

  @Override
  public OpenNotes openNotes() {
    return notes.open;
  }

  @Override
  public ZeppelinNotes localNotes() {
    return notes.local;
  }

  @Override
  public NoteSaver saver() {
    return notes.saver;
  }

  @Override
  public long add(Note note, AuthenticationInfo user, NewNote first) throws IOException {
    long claim = tree.add(note, user, first);
    // Pages can still show a removed note that had this id, and other permissions.
    notes.pages.subscriptions.endUnpermitted(note.getId());
    return claim;
  }

  @Override
  public Permission normalized(Permission permission) {
    return access.gateway().normalized(permission);
  }

  @Override
  public void lock(String noteId) throws IOException {
    access.permissions().change(noteId, any -> FirstPermissions.LOCKED);
  }

  @Override
  public Permission defaultPermission(AuthenticationInfo user) {
    return access.gateway().ofNew(user);
  }

  @Override
  public Set<String> userAndRoles(String user) {
    return logins.userAndRoles(user);
  }

  @Override
  public void move(String noteId, String path, AuthenticationInfo user) throws IOException {
    tree.moveNote(noteId, path, user);
  }

  @Override
  public void imported(String noteId, boolean added) throws IOException {
    if (!added) {
      Note note = zeppelin.withNote(notebook, noteId, loaded -> loaded);
      notes.pages.server().ifPresent(server -> server.broadcastNote(note));
    }
    search.imported(noteId);
    cron.refreshed(noteId);
  }
}
