// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;

/**
 * Decides which permissions the notes get that are older than the cluster. Zeppelin makes a note
 * public if its file of permissions has no entry for it. Here this holds only if the file belongs
 * to the notes. Otherwise they are locked until a server has their permissions. Immutable.
 */
public final class FormerPermissions {

  public static final String FILE = "notebook-authorization.json";

  /** The file with which an administrator declares that locked notes are public. */
  public static final String MAKE_PUBLIC = "make-public";

  /** In lower case, because Zeppelin can convert the names in its file. */
  private static final Set<String> NOBODY = Set.of("nobody: the file of permissions was not found");

  public static final Permission LOCKED =
      Permission.PUBLIC
          .with(Kind.OWNERS, NOBODY)
          .with(Kind.READERS, NOBODY)
          .with(Kind.WRITERS, NOBODY)
          .with(Kind.RUNNERS, NOBODY);

  private static final Pattern EXAMPLE =
      Pattern.compile("/(Flink|Miscellaneous|Python|R|Spark|Zeppelin)( |%20)Tutorial/[^/]*");

  private final Map<String, Permission> recorded;

  /** Notes that were locked when the file was written, for example by a backup. */
  private final Set<String> locked = new HashSet<>();

  private final boolean makePublic;

  /**
   * @param kept by note id, the entries of the file at the first start
   * @param loaded what Zeppelin has loaded at this start. It adds a public entry for each note that
   *     its file lacks, so public entries mean nothing
   * @param makePublic true if notes without an entry are public in any case
   */
  public FormerPermissions(
      Map<String, Permission> kept, Map<String, Permission> loaded, boolean makePublic) {
    this.recorded = new HashMap<>(kept);
    recorded.values().removeIf(LOCKED::equals);
    loaded.forEach(
        (noteId, permission) -> {
          if (!permission.equals(Permission.PUBLIC) && !permission.equals(LOCKED)) {
            recorded.put(noteId, permission);
          }
        });
    for (Map<String, Permission> file : List.of(kept, loaded)) {
      file.keySet().stream().filter(id -> LOCKED.equals(file.get(id))).forEach(locked::add);
    }
    this.makePublic = makePublic;
  }

  /** Returns whether every new installation of Zeppelin can have a note with this path. */
  public static boolean isExample(String path) {
    return EXAMPLE.matcher(path).matches();
  }

  /** Counts the notes that wait for their permissions. */
  public static long lockedNotes(MetadataView view) {
    return view.versions(Keys.PERMISSION_PREFIX).keySet().stream()
        .filter(noteId -> isLocked(view, noteId))
        .count();
  }

  /** Returns whether a note waits for its permissions. */
  public static boolean isLocked(MetadataView view, String noteId) {
    return view.read(
            Keys.permission(noteId),
            entry -> entry.getValue().getPermission().getOwners().containsAll(NOBODY))
        .orElse(false);
  }

  /**
   * True if the file calls a note public that can have had other permissions in a cluster since.
   */
  public boolean isOutdated(MetadataView view, String noteId) {
    return !makePublic
        && view.version(Keys.COPY_REMOVED_PREFIX + noteId) != 0
        && Permission.PUBLIC.equals(recorded.get(noteId));
  }

  /** Returns the entry of the file for a note. */
  public Optional<Permission> recorded(String noteId) {
    return Optional.ofNullable(recorded.get(noteId));
  }

  /**
   * Returns the first permissions of a note in the cluster.
   *
   * @param others for a note that the file lacks
   */
  public Permission of(String noteId, Permission others) {
    return locked.contains(noteId)
        ? unlocked(noteId).orElse(LOCKED)
        : recorded(noteId).orElse(others);
  }

  /** Returns the permissions that replace {@link #LOCKED}; empty if the note stays locked. */
  public Optional<Permission> unlocked(String noteId) {
    return recorded(noteId).or(() -> Optional.of(Permission.PUBLIC).filter(any -> makePublic));
  }

  /**
   * Returns the permissions of the notes that the file lacks.
   *
   * @param paths of all notes in the storage, by id
   */
  public Permission ofOthers(Map<String, String> paths) {
    Set<String> own = new HashSet<>(paths.keySet());
    own.removeIf(noteId -> isExample(paths.get(noteId)));
    boolean found = own.isEmpty() || own.stream().anyMatch(recorded::containsKey);
    return found || makePublic ? Permission.PUBLIC : LOCKED;
  }
}
