// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.hooks.ClusterAccess;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Checks users' rights to notes by Zeppelin's own rules and the committed permissions. Thread safe.
 * A check reads only memory on the note's owner, and takes a network round trip on other servers.
 */
@TouchesZeppelin("check a user's rights before Zeppelin handles an operation")
public final class NoteRights {

  private final boolean logins;
  private final Predicate<Set<String>> ownsAll;
  private final ClusterAccess access;
  private final Supplier<AuthorizationService> service;
  private final VisibleVersions versions;

  /**
   * @param configuration without logins, all rights are granted here, and only Zeppelin checks
   * @param access reads the permissions of many notes in one round trip
   * @param service Zeppelin's own service, which answers from the committed permissions
   */
  public NoteRights(
      ZeppelinConfiguration configuration,
      ClusterAccess access,
      Supplier<AuthorizationService> service,
      VisibleVersions versions) {
    this.versions = versions;
    this.logins = !configuration.getShiroPath().isBlank();
    this.ownsAll = names -> actorOf(configuration, names).isEmpty();
    this.access = access;
    this.service = service;
  }

  public boolean hasLogins() {
    return logins;
  }

  /** The user's name and roles. */
  public static Set<String> names(AuthenticationInfo user) {
    return user == null ? Set.of() : Set.copyOf(user.getUsersAndRoles());
  }

  /**
   * Returns the notes to which the user has the right.
   *
   * @throws IOException if this server cannot read the permissions, with a message for the user
   */
  public List<String> allowed(Right right, Collection<String> noteIds, Set<String> names)
      throws IOException {
    access.listingBegins();
    try {
      return noteIds.stream()
          .filter(noteId -> allows(right, noteId, names))
          .collect(Collectors.toList());
    } finally {
      access.listingEnds();
    }
  }

  /**
   * Makes one linearizable read for all checks of the calling thread, until it runs the result.
   *
   * @throws IOException if this server cannot read the permissions
   */
  public Runnable readOnce() throws IOException {
    access.listingBegins();
    return access::listingEnds;
  }

  /**
   * The error for a user who changes a folder with this many notes of others. That number includes
   * the drafts, which have no owners yet.
   */
  public static IOException notOwner(NoteTree tree, String folder, int foreign) {
    long drafts =
        tree.in(folder).keySet().stream().filter(id -> tree.draftSession(id).isPresent()).count();
    if (foreign <= drafts) {
      return new IOException(
          "The folder was not changed: a note is being added to it. Try again in a moment");
    }
    return new NotPermittedException(
        "Insufficient privileges: "
            + (foreign == 1
                ? "1 note in the folder belongs to another user"
                : foreign + " notes in the folder belong to other users")
            + ". Only a user who owns every note in a folder"
            + " may rename, move, remove or restore it. Change your own notes one by one");
  }

  /** Returns the names that must own a note; empty if the user may change any note. */
  public static Optional<Set<String>> actor(
      ZeppelinConfiguration configuration, AuthenticationInfo user) {
    return actorOf(configuration, names(user));
  }

  /** The same for the name and the roles of a user. */
  public static Optional<Set<String>> actorOf(
      ZeppelinConfiguration configuration, Set<String> names) {
    String role = configuration.getString(ZeppelinConfiguration.ConfVars.ZEPPELIN_OWNER_ROLE);
    boolean ownsAll = role != null && !role.isBlank() && names.contains(role);
    return ownsAll || configuration.getShiroPath().isBlank()
        ? Optional.empty()
        : Optional.of(names);
  }

  /**
   * @param names the user's name and roles
   */
  public boolean allows(Right right, String noteId, Set<String> names) {
    return grants(right, noteId, names) && grants(Right.READ, noteId, names);
  }

  /**
   * True for an owner or writer whom the permissions name, also by a role. An empty list allows
   * everybody, but names nobody.
   */
  public boolean isNamed(String noteId, Set<String> names) {
    return !logins
        || !Collections.disjoint(named(Right.WRITE, noteId), names)
        || !Collections.disjoint(named(Right.OWN, noteId), names)
        || ownsAll.test(names);
  }

  /** Returns the message for a user who lacks the right; empty if the user has it. */
  public Optional<String> refusal(Right right, String noteId, String user, Set<String> names) {
    Right missing = grants(right, noteId, names) ? Right.READ : right;
    if (grants(missing, noteId, names)) {
      return Optional.empty();
    }
    return Optional.of(
        "Insufficient privileges: user "
            + user
            + " may not "
            + missing.verb()
            + " this note. Users and roles with this right: "
            + new TreeSet<>(named(missing, noteId)));
  }

  /**
   * Call this after the right to the note was checked. Zeppelin would answer a request for a
   * missing version with nothing, and without a reason.
   *
   * @throws IOException if the user sees no such revision or version, with a message for the user
   */
  public void requireVersion(String noteId, String id, Set<String> names) throws IOException {
    versions.require(noteId, id, names);
  }

  private boolean grants(Right right, String noteId, Set<String> names) {
    if (!logins) {
      return access.missingLogins().isEmpty();
    }
    switch (right) {
      case READ:
        return service.get().isReader(noteId, names);
      case RUN:
        return service.get().isRunner(noteId, names);
      case WRITE:
        return service.get().isWriter(noteId, names);
      case OWN:
      default:
        return service.get().isOwner(noteId, names);
    }
  }

  private Set<String> named(Right right, String noteId) {
    switch (right) {
      case READ:
        return service.get().getReaders(noteId);
      case RUN:
        return service.get().getRunners(noteId);
      case WRITE:
        return service.get().getWriters(noteId);
      case OWN:
      default:
        return service.get().getOwners(noteId);
    }
  }
}
