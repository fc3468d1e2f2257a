// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The ids and paths of all notes at one log index. It includes drafts: new notes before their first
 * save. Immutable.
 */
public interface NoteTree {

  /**
   * Returns the normal form of a note's path: it begins with a slash, and has no folder with a
   * blank name. Zeppelin finds the same note for both. Replicas use this, so it never changes.
   */
  static String normal(String path) {
    int end = path.length();
    while (end > 0 && path.charAt(end - 1) == '/') {
      end--;
    }
    String[] parts = path.substring(0, end).split("/", -1);
    StringBuilder normal = new StringBuilder();
    for (int i = 0; i < parts.length; i++) {
      if (i == parts.length - 1 || !parts[i].isBlank()) {
        normal.append('/').append(parts[i]);
      }
    }
    return normal.length() == 0 ? "/" : path.contentEquals(normal) ? path : normal.toString();
  }

  /** Returns the normal form of a folder's path, with a slash at its end. */
  static String folder(String path) {
    String withNote = normal(path + "/n");
    return withNote.substring(0, withNote.length() - 1);
  }

  /** True for Zeppelin's trash and the folders in it. Replicas use this, so it never changes. */
  static boolean isInTrash(String folder) {
    return folder(folder).startsWith("/~Trash/");
  }

  int size();

  Optional<String> path(String noteId);

  /** Returns the session to which a draft is tied; empty for other notes. */
  Optional<String> draftSession(String noteId);

  /** Returns the id of the note that has this path, in any spelling. */
  Optional<String> noteAt(String path);

  /**
   * Returns the path that a note gets when it is added: its id is appended while another note has
   * the path. Replicas use this, so it never changes.
   */
  default String freePath(String noteId, String wanted) {
    String path = normal(wanted);
    while (noteAt(path).filter(other -> !other.equals(noteId)).isPresent()) {
      path = normal(path + "_" + noteId);
    }
    return path;
  }

  /** Returns the paths of the notes in a folder and below, by id, in the order of the paths. */
  Map<String, String> in(String folder);

  /** Passes id and path of each note that is no draft, in the order of the paths. */
  void forEachStored(BiConsumer<String, String> note);

  /**
   * Returns the ids of the notes that may differ in an earlier tree of this server. The time
   * depends on their number, unless this server has received a snapshot meanwhile.
   */
  Set<String> changedSince(NoteTree earlier);
}
