// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;

/**
 * Decides which readers of a note see its past: the owners, those whom the permissions named at the
 * time, and the user who has caused the version. That everybody could read the note counts only
 * while it has no owners. A version carries the names, so the rule needs no clock, and holds after
 * each restore.
 *
 * <p>The version of a run has only those who also had this access at its start. If a stored version
 * has no names, only owners see it. A hidden version gets the same answer as one that is gone.
 */
public final class VersionReaders {

  private VersionReaders() {}

  /** True if everybody may read the present text. Each right includes that to read. */
  public static boolean isPublic(PermissionEntry note) {
    return rights(note).anyMatch(List::isEmpty);
  }

  /** The users and roles that the permissions name, sorted; empty if the note has no owners. */
  public static List<String> of(PermissionEntry note) {
    return of(note, "");
  }

  /**
   * The same, with the user who causes a version or starts a run. An administrator can replace a
   * note that is not public without the right to read it.
   *
   * @param user empty if unknown
   */
  public static List<String> of(PermissionEntry note, String user) {
    if (note.getOwners().isEmpty()) {
      return List.of();
    }
    Set<String> all = new TreeSet<>();
    rights(note).forEach(all::addAll);
    if (isPublic(note) && !user.isEmpty()) {
      all.add(user);
    }
    return List.copyOf(all);
  }

  private static Stream<List<String>> rights(PermissionEntry note) {
    return Stream.of(note.getOwners(), note.getWriters(), note.getRunners(), note.getReaders());
  }

  /** The names in two results of {@link #of}; empty if they have none in common. */
  public static Optional<List<String>> common(List<String> first, List<String> second) {
    if (first.isEmpty() || second.isEmpty()) {
      return Optional.of(first.isEmpty() ? second : first);
    }
    List<String> names = new ArrayList<>(first);
    names.retainAll(second);
    return names.isEmpty() ? Optional.empty() : Optional.of(names);
  }

  /**
   * Returns whether a reader of the note sees a revision or version.
   *
   * @param owners of the note. Without any, nobody counts as an owner here
   * @param names the user's name and roles
   */
  public static boolean sees(StoredRevision version, Collection<String> owners, Set<String> names) {
    return !version.isSetKind()
        || (isForEverybody(version) && owners.isEmpty())
        || !Collections.disjoint(named(version), names)
        || (!version.isSealed() && !Collections.disjoint(owners, names));
  }

  /** Returns whether a reader of the note sees the error and the parameters of a run. */
  public static boolean sees(Run run, Collection<String> owners, Set<String> names) {
    return run.readers().isEmpty()
        ? owners.isEmpty() || !Collections.disjoint(owners, names) || names.contains(run.user())
        : !Collections.disjoint(run.readers(), names);
  }

  /**
   * Call this before a note loses its last owners: then everybody can make himself an owner. The
   * previous owners keep the version.
   */
  public static void seal(StoredRevision version, Set<String> owners) {
    if (!version.isSealed()) {
      Set<String> names = named(version);
      names.addAll(owners);
      version.setReaders(new ArrayList<>(names)).setSealed(true);
    }
  }

  /**
   * Takes the version from a name that another person may get.
   *
   * @param successor the new name of the same person, if there is one
   */
  public static void rename(StoredRevision version, String previous, Optional<String> successor) {
    Set<String> names = named(version);
    if (!names.remove(previous)) {
      return;
    }
    if (isForEverybody(version)) {
      version.setUser(successor.orElse(null));
    } else {
      successor.ifPresent(names::add);
      version.setReaders(names.isEmpty() ? null : new ArrayList<>(names));
    }
  }

  private static boolean isForEverybody(StoredRevision version) {
    return version.isSetReaders() && version.getReaders().isEmpty();
  }

  private static Set<String> named(StoredRevision version) {
    if (isForEverybody(version) && version.isSetUser()) {
      return new TreeSet<>(Set.of(version.getUser()));
    }
    return new TreeSet<>(version.isSetReaders() ? version.getReaders() : List.of());
  }
}
