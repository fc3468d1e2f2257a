// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import com.google.common.collect.Maps;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteLock;
import org.apache.zeppelin.clustering.metadata.NoteRows;

/**
 * Decides which permissions the notes get that are older than the cluster. Zeppelin makes a note
 * public if its file of permissions has no entry for it. Here this holds only if the file belongs
 * to the notes. Otherwise they are locked until a server has their permissions. Immutable.
 */
public final class FormerPermissions {

  public static final String FILE = "notebook-authorization.json";

  /** A file like {@link #FILE}, with which an administrator unlocks notes once. */
  public static final String UNLOCK = "unlock.json";

  /** The file with which an administrator makes the locked notes public once. */
  public static final String MAKE_PUBLIC = "make-public";

  public static final Permission LOCKED = Permission.of(NoteLock.WITHOUT_FILE.entry());

  private static final Pattern EXAMPLE =
      Pattern.compile("/(Flink|Miscellaneous|Python|R|Spark|Zeppelin)( |%20)Tutorial/[^/]*");

  private final Map<String, Permission> recorded = new HashMap<>();

  /** Notes that were locked when the file was written, for example by a backup. */
  private final Map<String, Permission> locked = new HashMap<>();

  /**
   * @param kept by note id, the entries of the file at the first start
   * @param loaded what Zeppelin has loaded at this start. It adds a public entry for each note that
   *     its file lacks, so public entries mean nothing
   */
  public FormerPermissions(Map<String, Permission> kept, Map<String, Permission> loaded) {
    kept.forEach(this::add);
    Maps.filterValues(loaded, each -> !each.equals(Permission.PUBLIC)).forEach(this::add);
  }

  private void add(String noteId, Permission permission) {
    (permission.lock().isPresent() ? locked : recorded).put(noteId, permission);
  }

  /** Returns whether every new installation of Zeppelin can have a note with this path. */
  public static boolean isExample(String path) {
    return EXAMPLE.matcher(path).matches();
  }

  /** The notes that wait for their permissions. */
  public static List<String> lockedNotes(MetadataView view) {
    return NoteRows.WITH_PERMISSIONS.stream()
        .flatMap(table -> view.versions(table).keySet().stream())
        .filter(noteId -> isLocked(view, noteId))
        .collect(Collectors.toList());
  }

  /** Returns whether a note waits for its permissions. */
  public static boolean isLocked(MetadataView view, String noteId) {
    return NoteRows.permission(view, noteId)
        .map(entry -> NoteLock.of(entry.value().getOwners()).isPresent())
        .orElse(false);
  }

  /** Whether the file has an entry for the note, also one that locks it. */
  boolean names(String noteId) {
    return recorded.containsKey(noteId) || locked.containsKey(noteId);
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
    return recorded(noteId).orElse(locked.getOrDefault(noteId, others));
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
    return found ? Permission.PUBLIC : LOCKED;
  }
}
