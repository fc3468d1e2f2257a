// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.content.VersionReaders;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.notes.saves.RefusalException;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.storage.OwnStorage;

/**
 * The revisions and versions of a note that one of its readers may see, by the rule of {@link
 * VersionReaders}. A parameter {@code names} has the user's name and roles. Thread safe; methods
 * block.
 */
public final class VisibleVersions {
  private final OwnStorage storage;
  private final Metadata metadata;
  private final Predicate<Set<String>> ownsAll;

  /**
   * @param ownsAll whether a user with this name and these roles owns every note
   */
  public VisibleVersions(OwnStorage storage, Metadata metadata, Predicate<Set<String>> ownsAll) {
    this.storage = storage;
    this.metadata = metadata;
    this.ownsAll = ownsAll;
  }

  /** Reads the list once. The result gives the part for a user's names, the newest last. */
  public Function<Set<String>, List<StoredRevision>> of(String noteId) throws IOException {
    List<StoredRevision> all = storage.history().list(noteId);
    // That read has brought this server's replica up to date.
    List<String> owners = owners(noteId);
    return names ->
        all.stream()
            .filter(each -> ownsAll.test(names) || VersionReaders.sees(each, owners, names))
            .collect(Collectors.toList());
  }

  /** The users and roles that own the note in this server's replica. Does not block. */
  public List<String> owners(String noteId) {
    return metadata
        .local()
        .value(Schema.PERMISSIONS, noteId)
        .map(PermissionEntry::getOwners)
        .orElse(List.of());
  }

  /**
   * @param id of a revision or version, or HEAD for the newest revision
   * @throws RefusalException if the user sees none with this id
   */
  public void require(String noteId, String id, Set<String> names) throws IOException {
    Predicate<StoredRevision> wanted = each -> each.getId().equals(id);
    // A revision stays readable if the list of versions is lost.
    if (storage.revisions(noteId).stream().noneMatch(wanted.or(any -> id.equals("HEAD")))
        && of(noteId).apply(names).stream().noneMatch(wanted)) {
      throw RefusalException.versionGone();
    }
  }
}
