// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;

/**
 * Decides which readers of a note see an automatic version: the owners, and those who could read
 * the note while it had that text. A version carries their names, so the rule needs no clock, and
 * holds after each restore.
 *
 * <p>The version of a run has only those who could also read the note at its start. If a stored
 * version has no names, only owners see it. A hidden version gets the same answer as one that is
 * gone.
 */
public final class VersionReaders {

  private VersionReaders() {}

  /** The users and roles that may read a note, sorted; empty if everybody may. */
  public static List<String> of(PermissionEntry note) {
    Set<String> all = new TreeSet<>();
    for (List<String> names :
        List.of(note.getOwners(), note.getWriters(), note.getRunners(), note.getReaders())) {
      if (names.isEmpty()) {
        // Each right includes that to read.
        return List.of();
      }
      all.addAll(names);
    }
    return List.copyOf(all);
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
        || isPublic(version)
        || !Collections.disjoint(named(version), names)
        || (!version.isSealed() && !Collections.disjoint(owners, names));
  }

  /**
   * Call this before a note loses its last owners: then everybody can make himself an owner. The
   * previous owners keep the version.
   */
  public static void seal(StoredRevision version, Set<String> owners) {
    if (!isPublic(version) && !version.isSealed()) {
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
    if (names.remove(previous)) {
      successor.ifPresent(names::add);
      version.setReaders(names.isEmpty() ? null : new ArrayList<>(names));
    }
  }

  private static boolean isPublic(StoredRevision version) {
    return version.isSetReaders() && version.getReaders().isEmpty();
  }

  private static Set<String> named(StoredRevision version) {
    return new TreeSet<>(version.isSetReaders() ? version.getReaders() : List.of());
  }
}
