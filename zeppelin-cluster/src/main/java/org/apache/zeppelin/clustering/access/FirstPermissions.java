// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import com.google.common.base.Suppliers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteLock;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.migration.OldNoteParts;
import org.apache.zeppelin.clustering.migration.StorageChange;

/**
 * Decides the permissions of each new note, whichever way it takes into the cluster. The note of a
 * file that has had permissions is locked, unless the cluster has a record of them: those beside
 * the file can be older than its text. Immutable.
 *
 * <table>
 *   <caption>The ways</caption>
 *   <tr><td>{@link #ofCreator}</td><td>a user creates a note, or imports it in Zeppelin</td></tr>
 *   <tr><td>{@link #ofClone}</td><td>a user clones a note</td></tr>
 *   <tr><td>{@link #atImport}</td><td>the first import, also of a backup; the change to own
 *       storage</td></tr>
 *   <tr><td>{@link #ofCopiedFile}</td><td>a reload; the start of a cluster with a copy</td></tr>
 *   <tr><td>{@link #ofSecondText}</td><td>a note was changed here and in the copy</td></tr>
 *   <tr><td>{@link #ofFile}, {@link #ofStampedFile}</td><td>{@code import}; {@code restore --only}</td></tr>
 *   <tr><td>{@link #ofRemoved}</td><td>an owner brings a removed note back</td></tr>
 * </table>
 *
 * <p>A removal writes {@code last-permission/} if a file or backup can show other permissions, or
 * none. Only the newest records stay. Once their limit is reached, a note without a record may have
 * had one, so {@code restore --only} or a reload locks it. {@code import} ignores this limit.
 */
public final class FirstPermissions {

  /** Unlike {@link FormerPermissions#LOCKED}, no file that a server has kept replaces this. */
  public static final Permission LOCKED = Permission.of(NoteLock.RETURNED.entry());

  /** The number of removed notes whose last permissions stay in the metadata. */
  static final int REMEMBERED = 20_000;

  private static final int FORGOTTEN_TOGETHER = 200;

  private final MetadataView view;
  private final boolean hasLogins;

  /** Once records are forgotten, a missing one does not prove that a note is new. */
  private final Supplier<Boolean> hasForgotten;

  /**
   * @param view was read with a majority, after the file was found
   * @param hasLogins false if everybody can open all notes anyway
   */
  public FirstPermissions(MetadataView view, boolean hasLogins) {

    this.view = view;
    this.hasLogins = hasLogins;
    this.hasForgotten =
        Suppliers.memoize(() -> view.rows(Schema.LAST_PERMISSIONS).size() >= REMEMBERED);
  }

  /**
   * @param creator empty for the anonymous user
   * @param isPublic the setting {@code zeppelin.notebook.public}
   */
  public static Permission ofCreator(Optional<String> creator, boolean isPublic) {
    return creator
        .map(
            user ->
                isPublic
                    ? Permission.PUBLIC.with(Kind.OWNERS, Set.of(user))
                    : Permission.privateTo(user))
        .orElse(Permission.PUBLIC);
  }

  /**
   * A clone has no reader that its original lacks. The other parameters are those of {@link
   * #ofCreator}.
   *
   * @param ofVersion true if the text is from the past, which can have fewer readers than the note
   */
  public static Permission ofClone(
      Permission original, boolean ofVersion, Optional<String> creator, boolean isPublic) {
    return original.isOpenToAll() && !ofVersion
        ? ofCreator(creator, isPublic)
        : creator.map(Permission::privateTo).orElse(original);
  }

  /** The lock of a second text of a note. An administrator's entry for that note ends it. */
  public static Permission lockedLike(String original) {
    return Permission.of(NoteLock.ofSecondText(original).entry());
  }

  /** The notes whose entries unlock this one, the preferred one first. */
  static List<String> unlockedBy(String noteId, Permission lock) {
    List<String> ids = new ArrayList<>(List.of(noteId));
    lock.lock().flatMap(NoteLock::original).ifPresent(ids::add);
    return ids;
  }

  /**
   * Zeppelin's file counts only until the cluster has had these notes.
   *
   * @param others for a note that the file lacks
   */
  public Permission atImport(String noteId, FormerPermissions file, Permission others) {
    boolean listedBefore = StorageChange.hadNotes(view);
    return of(
        noteId,
        listedBefore && (file.names(noteId) || hasForgotten.get()),
        file.of(noteId, others));
  }

  /**
   * As in Zeppelin, a file that another program has added is a public note.
   *
   * @param hadPermissions true if the file or the storage shows that
   */
  public Permission atReload(String noteId, FormerPermissions file, boolean hadPermissions) {
    return of(
        noteId,
        hadPermissions || file.names(noteId) || hasForgotten.get(),
        file.of(noteId, Permission.PUBLIC));
  }

  /** As {@link #atReload}, for a file in the copy whose note is not in the tree. */
  public Permission ofCopiedFile(String noteId, FormerPermissions file, boolean hadPermissions) {
    // The permissions that wait for a repaired file are not those of any other file.
    return withLogins(
        ofAwaited(noteId)
            .map(awaited -> of(noteId, hadPermissions, awaited))
            .orElseGet(() -> atReload(noteId, file, hadPermissions)));
  }

  /**
   * The text of a file becomes a second note, because its original has another one.
   *
   * @param locked true if the file can be more private than the original
   */
  public Permission ofSecondText(String noteId, String original, boolean locked) {
    Permission ofOriginal = ofPresent(original).filter(any -> !locked).orElse(lockedLike(original));
    // The same text gets the same id, so this can be a removed note that began with it.
    return withLogins(ofRemoved(noteId).orElse(ofOriginal));
  }

  private Optional<Permission> ofPresent(String noteId) {
    return view.value(Schema.PERMISSIONS, noteId).map(Permission::of);
  }

  /** Without logins, a lock protects nothing. */
  private Permission withLogins(Permission permission) {
    return hasLogins || permission.lock().isEmpty() ? permission : Permission.PUBLIC;
  }

  /**
   * An administrator's file adds a note.
   *
   * @param asked by the request or the backup, or else those of a note that the user creates
   */
  public Permission ofFile(String noteId, String user, boolean isBackup, Permission asked) {
    if (asked.equals(Permission.privateTo(user))) {
      // This user has the file anyway, but not the history of a removed note.
      return ofRemoved(noteId).orElse(asked);
    }
    return isBackup ? fromBackup(noteId, asked) : byImport(noteId, false, asked);
  }

  /** As {@link #ofFile}, for a file from the copy of this cluster or another one. */
  public Permission ofStampedFile(String noteId, boolean isOwnStamp, Permission asked) {
    return ofRemoved(noteId)
        .filter(any -> isOwnStamp)
        .orElseGet(() -> byImport(noteId, true, asked));
  }

  /**
   * An administrator's file adds a note, or brings another cluster's text for one.
   *
   * @param fromCopy true if the file comes from the copy of any cluster
   * @param ofNew for a note that does not come back
   */
  public Permission byImport(String noteId, boolean fromCopy, Permission ofNew) {
    // Another history can have brought a removed note back, and made it private.
    return fromCopy && hasLogins ? LOCKED : of(noteId, false, ofNew);
  }

  /** The permissions at the removal are newer than those in any backup. */
  public Permission fromBackup(String noteId, Permission saved) {
    return ofRemoved(noteId)
        .or(() -> view.value(Schema.LAST_PERMISSIONS, noteId).map(Permission::of))
        .orElseGet(() -> of(noteId, hasForgotten.get(), saved));
  }

  /** The permissions of a removed note that its owners can still bring back. */
  public Optional<Permission> ofRemoved(String noteId) {
    return view.value(Schema.REMOVED_NOTES, noteId)
        .map(note -> Permission.of(note.getPermission()));
  }

  /** The permissions of a note that the first import has not brought yet. */
  public Optional<Permission> ofAwaited(String noteId) {
    return NoteRows.permission(view, noteId)
        .filter(any -> !view.has(Schema.PATHS, noteId) && !OldNoteParts.areOfDraft(view, noteId))
        .map(row -> Permission.of(row.value()));
  }

  /** Removes some of the oldest records. Returns false if more are to be removed. Blocks. */
  public static boolean forgetOldest(Metadata metadata) {
    Map<String, Long> versions = metadata.local().versions(Schema.LAST_PERMISSIONS);
    int surplus = versions.size() - REMEMBERED;
    if (surplus > 0) {
      List<Command> removals =
          versions.entrySet().stream()
              .sorted(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry::getKey))
              .limit(Math.min(surplus, FORGOTTEN_TOGETHER))
              .map(last -> Schema.LAST_PERMISSIONS.remove(last.getKey(), last.getValue()))
              .collect(Collectors.toList());
      // After a conflict, another server has done the same.
      Blocking.await(metadata.commit(removals));
    }
    return surplus <= FORGOTTEN_TOGETHER;
  }

  private Permission of(String noteId, boolean hadPermissions, Permission ofNew) {
    return ofRemoved(noteId).orElse(hasLogins && !isNew(noteId, hadPermissions) ? LOCKED : ofNew);
  }

  private boolean isNew(String noteId, boolean hadPermissions) {
    return !hadPermissions && !view.has(Schema.LAST_PERMISSIONS, noteId);
  }
}
