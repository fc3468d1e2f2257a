// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;

/**
 * Why nobody may open a note until an administrator unlocks it. Immutable.
 *
 * <p>A plain Zeppelin must deny the note too, when it reads a backup or the file of permissions. It
 * knows no locks, so the stored form has a name that no user has in each of the four sets. Only
 * this class knows that form.
 */
public final class NoteLock {

  /** In lower case, because Zeppelin can convert the names in its file. */
  private static final String NOBODY = "nobody: the file of permissions was not found";

  private static final String CAME_BACK = "nobody: the note has come back";
  private static final String TEXT_OF = "nobody: another text of the note ";

  /** The first import has found no permissions. The file of another server can end this lock. */
  public static final NoteLock WITHOUT_FILE = new NoteLock(List.of());

  /** The note has had permissions before. No file that a server has kept ends this lock. */
  public static final NoteLock RETURNED = new NoteLock(List.of(CAME_BACK));

  private final List<String> reasons;

  private NoteLock(List<String> reasons) {
    this.reasons = reasons;
  }

  /** The lock of a second text of a note. An administrator's entry for that note ends it. */
  public static NoteLock ofSecondText(String original) {
    return new NoteLock(List.of(TEXT_OF + original));
  }

  /** Reads the stored form. Empty if a note with these owners is not locked. */
  public static Optional<NoteLock> of(Collection<String> owners) {
    return owners.contains(NOBODY)
        ? Optional.of(
            new NoteLock(
                owners.stream()
                    .filter(name -> !name.equals(NOBODY))
                    .collect(Collectors.toUnmodifiableList())))
        : Optional.empty();
  }

  /** The note of which the locked one is a second text. */
  public Optional<String> original() {
    return reasons.stream()
        .filter(name -> name.startsWith(TEXT_OF))
        .map(name -> name.substring(TEXT_OF.length()))
        .findFirst();
  }

  /** Returns the stored form. Replicas use this, so it never changes. */
  public PermissionEntry entry() {
    List<String> nobody = List.of(NOBODY);
    List<String> owners =
        Stream.concat(reasons.stream(), nobody.stream()).sorted().collect(Collectors.toList());
    return new PermissionEntry(owners, nobody, nobody, nobody);
  }
}
