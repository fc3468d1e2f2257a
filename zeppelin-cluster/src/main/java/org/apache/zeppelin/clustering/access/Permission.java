// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.content.VersionReaders;
import org.apache.zeppelin.clustering.metadata.NoteLock;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;

/**
 * The permissions of a note: names of users and roles for each right. An empty set allows
 * everybody, as in Zeppelin. Immutable.
 */
public final class Permission {

  /** The four sets that Zeppelin has for a note. */
  public enum Kind {
    OWNERS,
    READERS,
    WRITERS,
    RUNNERS
  }

  /** Allows everybody to do everything. */
  public static final Permission PUBLIC = new Permission(Map.of(), true);

  private final Map<Kind, Set<String>> names;
  private final boolean known;
  private final Optional<NoteLock> lock;

  private Permission(Map<Kind, Set<String>> names, boolean known) {
    this.names = new EnumMap<>(Kind.class);
    for (Kind kind : Kind.values()) {
      this.names.put(kind, Set.copyOf(names.getOrDefault(kind, Set.of())));
    }
    this.known = known;
    this.lock = NoteLock.of(this.names.get(Kind.OWNERS));
  }

  /**
   * Denies everything to everybody.
   *
   * @param why the reason. Zeppelin shows it in the place of allowed users; no user or role has
   *     such a name.
   */
  public static Permission denied(String why) {
    Set<String> nobody = Set.of("nobody: " + why);
    Map<Kind, Set<String>> names = new EnumMap<>(Kind.class);
    for (Kind kind : Kind.values()) {
      names.put(kind, nobody);
    }
    return new Permission(names, false);
  }

  /** Returns the permissions that admit only this user. */
  public static Permission privateTo(String user) {
    Permission permission = PUBLIC;
    for (Kind kind : Kind.values()) {
      permission = permission.with(kind, Set.of(user.isBlank() ? "anonymous" : user));
    }
    return permission;
  }

  public static Permission of(PermissionEntry entry) {
    return new Permission(
        Map.of(
            Kind.OWNERS, Set.copyOf(entry.getOwners()),
            Kind.READERS, Set.copyOf(entry.getReaders()),
            Kind.WRITERS, Set.copyOf(entry.getWriters()),
            Kind.RUNNERS, Set.copyOf(entry.getRunners())),
        true);
  }

  /** The users and roles in the set; immutable. */
  public Set<String> names(Kind kind) {
    return names.get(kind);
  }

  /** Returns a copy with one set replaced. */
  public Permission with(Kind kind, Set<String> others) {
    Map<Kind, Set<String>> changed = new EnumMap<>(names);
    changed.put(kind, others);
    return new Permission(changed, known);
  }

  /** Returns a copy in which the second name has the rights of the first. */
  public Permission renamed(String from, String to) {
    Map<Kind, Set<String>> changed = new EnumMap<>(Kind.class);
    names.forEach(
        (kind, set) ->
            changed.put(
                kind,
                set.stream()
                    .map(name -> name.equals(from) ? to : name)
                    .collect(Collectors.toSet())));
    return new Permission(changed, known);
  }

  /** True if further users can read the note or its next version, or can become its owners. */
  public boolean sharesMoreThan(Permission former) {
    List<String> before = VersionReaders.of(former.entry());
    return disowns(former)
        || (isOpenToAll() && !former.isOpenToAll())
        || (!before.isEmpty() && !before.containsAll(VersionReaders.of(entry())));
  }

  /** True if everybody can read the note. Each right includes that to read. */
  boolean isOpenToAll() {
    return names.values().stream().anyMatch(Set::isEmpty);
  }

  /** True if the note loses its last owner. */
  public boolean disowns(Permission former) {
    return names(Kind.OWNERS).isEmpty() && !former.names(Kind.OWNERS).isEmpty();
  }

  /** Present if nobody may open the note until an administrator unlocks it. */
  public Optional<NoteLock> lock() {
    return lock;
  }

  /** False if everything is denied because this server cannot read the permissions. */
  public boolean known() {
    return known;
  }

  /** The form in the metadata. */
  public PermissionEntry entry() {
    return new PermissionEntry(
        sorted(Kind.OWNERS), sorted(Kind.READERS), sorted(Kind.WRITERS), sorted(Kind.RUNNERS));
  }

  private List<String> sorted(Kind kind) {
    return new ArrayList<>(new TreeSet<>(names(kind)));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Permission
        && ((Permission) other).names.equals(names)
        && ((Permission) other).known == known;
  }

  @Override
  public int hashCode() {
    return names.hashCode();
  }

  @Override
  public String toString() {
    return names.toString();
  }
}
