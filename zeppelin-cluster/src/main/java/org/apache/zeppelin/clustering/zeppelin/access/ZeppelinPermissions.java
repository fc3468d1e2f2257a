// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.access.LocalPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.NoteAuth;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies committed permissions into Zeppelin's own {@link AuthorizationService} and its file. */
@TouchesZeppelin("keep Zeppelin's own permissions as they are committed")
public final class ZeppelinPermissions implements LocalPermissions {

  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinPermissions.class);

  private final ZeppelinRelease zeppelin;
  private final ThreadFlag following = new ThreadFlag();
  private volatile AuthorizationService service;
  private volatile Map<String, Permission> before = Map.of();
  private volatile Runnable shown = () -> {};

  public ZeppelinPermissions(ZeppelinRelease zeppelin) {
    this.zeppelin = zeppelin;
  }

  /** Called when Zeppelin has read its permissions file. */
  public void loaded(AuthorizationService made, Map<String, NoteAuth> permissions) {
    Map<String, Permission> copy = new HashMap<>();
    permissions.forEach(
        (noteId, auth) ->
            copy.put(
                noteId,
                Permission.PUBLIC
                    .with(Kind.OWNERS, auth.getOwners())
                    .with(Kind.READERS, auth.getReaders())
                    .with(Kind.WRITERS, auth.getWriters())
                    .with(Kind.RUNNERS, auth.getRunners())));
    before = copy;
    service = made;
  }

  /** Zeppelin's own service, which answers from the committed permissions. */
  public AuthorizationService service() {
    return service;
  }

  /** Returns the note's permissions from Zeppelin's file. A note without an entry is public. */
  public Permission before(String noteId) {
    return before.getOrDefault(noteId, Permission.PUBLIC);
  }

  /** Returns whether Zeppelin's file had permissions for the note. */
  public boolean had(String noteId) {
    return before.containsKey(noteId);
  }

  /** Returns whether the user may run the note with the roles of his login. */
  public boolean mayRun(String user, String noteId) {
    Set<String> names = new HashSet<>(service.getRoles(user));
    names.add(user);
    return service.hasRunPermission(names, noteId);
  }

  /**
   * Returns true while the calling thread copies committed permissions into Zeppelin. Zeppelin then
   * executes the change itself.
   */
  public boolean following() {
    return following.isSet();
  }

  /**
   * @param show sends the current list of notes to this server's browsers; must return quickly
   */
  public void shows(Runnable show) {
    shown = show;
  }

  @Override
  public void follow(String noteId, Optional<Permission> permission) {
    following.run(() -> copy(noteId, permission));
  }

  private void copy(String noteId, Optional<Permission> permission) {
    try {
      if (permission.isPresent()) {
        service.createNoteAuth(noteId, AuthenticationInfo.ANONYMOUS);
        service.setOwners(noteId, permission.get().names(Kind.OWNERS), false);
        service.setReaders(noteId, permission.get().names(Kind.READERS), false);
        service.setWriters(noteId, permission.get().names(Kind.WRITERS), false);
        service.setRunners(noteId, permission.get().names(Kind.RUNNERS), false);
      } else {
        service.removeNoteAuth(noteId);
      }
    } catch (IOException e) {
      LOGGER.warn("Permissions not copied into Zeppelin note={}", noteId, e);
    }
  }

  @Override
  public void show() {
    shown.run();
  }

  @Override
  public void save() {
    try {
      following.run(() -> zeppelin.save(service));
    } catch (IOException e) {
      LOGGER.warn("Zeppelin's permissions file not written", e);
    }
  }
}
