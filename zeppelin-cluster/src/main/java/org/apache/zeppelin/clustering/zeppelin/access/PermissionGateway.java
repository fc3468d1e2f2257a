// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.apache.zeppelin.clustering.access.Permissions;
import org.apache.zeppelin.clustering.access.StricterSettings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.notes.saves.RequestContext;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Executes Zeppelin's reads and changes of note permissions on the replicated permissions. Thread
 * safe; methods block.
 */
@TouchesZeppelin("decide by the permissions that are committed")
public final class PermissionGateway {

  private final Permissions permissions;
  private final Function<String, Optional<Permission>> drafts;
  private final NoteManager notes;
  private final ZeppelinConfiguration configuration;
  private final StricterSettings stricter;
  private final Member member;

  /**
   * The calling thread's changes that wait for {@link #save}, by note id. Null if changes are
   * committed at once.
   */
  private final ThreadLocal<Map<String, UnaryOperator<Permission>>> together = new ThreadLocal<>();

  /** The notes whose changes the calling thread has begun to {@link #save}. */
  private final ThreadLocal<Set<String>> saved = ThreadLocal.withInitial(HashSet::new);

  /** The other parts of this server. */
  public interface Member {
    /** The request of the calling thread. */
    RequestContext request();

    /** Called before further users get a note that this server owns. */
    void beforeSharing(String noteId, Permission present, Permission wanted) throws IOException;

    /** Called before the user gets the answer. Waits for other requests, so hold no lock. */
    void afterChange(String noteId);
  }

  /**
   * @param drafts returns the permissions that a draft of this server will get
   */
  public PermissionGateway(
      Permissions permissions,
      Function<String, Optional<Permission>> drafts,
      NoteManager notes,
      ZeppelinConfiguration configuration,
      StricterSettings stricter,
      Member member) {
    this.member = member;
    this.stricter = stricter;
    this.permissions = permissions;
    this.drafts = drafts;
    this.notes = notes;
    this.configuration = configuration;
  }

  /** Returns the users and roles for a method such as {@code getOwners}, in a new set. */
  public Set<String> permitted(String method, String noteId) {
    return new HashSet<>(of(noteId).names(kind(method)));
  }

  /**
   * Returns false if the permissions are missing or this server cannot read them. All access to the
   * note is then denied.
   */
  public boolean known(String noteId) {
    return of(noteId).known();
  }

  private Permission of(String noteId) {
    if (noteId == null) {
      return Permission.denied("the note id is missing");
    }
    // In this order: a draft ends when this server has applied the permissions of its note.
    Optional<Permission> committed = drafts.apply(noteId).or(() -> permissions.of(noteId));
    if (committed.isPresent()) {
      return committed.get();
    }
    if (notes.getNotesInfo().containsKey(noteId)) {
      return Permission.denied(Permissions.MISSING);
    }
    // The note can appear at any moment. Only a request that will never get it may pass.
    return member.request().misses(noteId)
        ? Permission.PUBLIC
        : Permission.denied("there is no such note");
  }

  /** Returns the permissions of a note that the calling thread creates or clones. */
  public Permission ofRequest(AuthenticationInfo user) {
    RequestContext request = member.request();
    return request
        .requester()
        .filter(
            cloner -> cloner.change() == Change.NEW_NOTE && !configuration.getShiroPath().isBlank())
        .map(
            cloner ->
                FirstPermissions.ofClone(
                    of(cloner.noteId()),
                    request.namesVersion(),
                    creator(user),
                    stricter.makesNotesPublic()))
        .orElseGet(() -> ofNew(user));
  }

  /** Returns the permissions of a note that the user creates. */
  public Permission ofNew(AuthenticationInfo user) {
    return FirstPermissions.ofCreator(creator(user), stricter.makesNotesPublic());
  }

  private Optional<String> creator(AuthenticationInfo user) {
    return AuthenticationInfo.isAnonymous(user)
        ? Optional.empty()
        : names(Set.of(user.getUser())).stream().findAny();
  }

  /** Returns the permissions with the names as this cluster spells them. */
  public Permission normalized(Permission saved) {
    Permission permission = saved;
    for (Kind kind : Kind.values()) {
      permission = permission.with(kind, names(saved.names(kind)));
    }
    return permission;
  }

  /**
   * Changes the permissions of a note.
   *
   * @param method such as {@code setOwners}; null to clear all sets, which makes the note public
   */
  public void permit(String method, String noteId, Set<String> entities) throws IOException {
    Set<String> names = method == null ? Set.of() : names(entities);
    UnaryOperator<Permission> change =
        method == null ? any -> Permission.PUBLIC : present -> present.with(kind(method), names);
    Map<String, UnaryOperator<Permission>> waiting = together.get();
    if (waiting == null) {
      change(noteId, change);
      member.afterChange(noteId);
    } else {
      waiting.merge(noteId, change, (first, next) -> p -> next.apply(first.apply(p)));
    }
  }

  /** Delays the calling thread's changes until {@link #save}. */
  public void beginTogether() {
    together.set(new HashMap<>());
  }

  public void save() throws IOException {
    Map<String, UnaryOperator<Permission>> waiting = together.get();
    if (waiting != null) {
      saved.get().addAll(waiting.keySet());
      for (Map.Entry<String, UnaryOperator<Permission>> each : waiting.entrySet()) {
        change(each.getKey(), each.getValue());
      }
      waiting.clear();
    }
  }

  private void change(String noteId, UnaryOperator<Permission> change) throws IOException {
    Permission present = of(noteId);
    Permission wanted = change.apply(present);
    if (present.known() && wanted.sharesMoreThan(present)) {
      member.beforeSharing(noteId, present, wanted);
    }
    permissions.change(noteId, change);
  }

  /** Discards the calling thread's changes that were not saved. */
  public void endTogether() {
    together.remove();
    // Zeppelin calls save() under a lock that each clone needs.
    Set<String> noteIds = saved.get();
    saved.remove();
    noteIds.forEach(member::afterChange);
  }

  private static Kind kind(String method) {
    return Kind.valueOf(method.substring("get".length()).toUpperCase(Locale.ROOT));
  }

  /** Normalizes names as Zeppelin does. */
  private Set<String> names(Set<String> entities) {
    Set<String> names = new HashSet<>();
    for (String entity : entities) {
      String name = entity.trim();
      if (!name.isEmpty()) {
        names.add(configuration.isUsernameForceLowerCase() ? name.toLowerCase() : name);
      }
    }
    return names;
  }
}
