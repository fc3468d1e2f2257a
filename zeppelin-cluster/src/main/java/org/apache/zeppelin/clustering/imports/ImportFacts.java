// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.imports;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.Permission;

/** Everything about one file and the cluster that a {@link NotePlan} depends on. Only reads. */
public interface ImportFacts {
  /** The id inside the file; empty if it has none. */
  String idInFile();

  NoteSchedule scheduleInFile();

  boolean isJupyter();

  /** True if a cluster has written the file into its copy. */
  boolean hasStamp();

  /** True if that was this cluster, in a state that it has passed. */
  boolean hasOwnStamp();

  FirstPermissions returned();

  /** What the conversion of the file could not keep, as sentences. */
  List<String> warningsOfFile();

  /** The number of revisions that come with the file. */
  int revisionsOfFile();

  /** An id that no note has; a UUID. */
  String newId();

  /** The permissions of a note that the importing user creates. */
  Permission defaultPermission();

  Optional<String> noteAt(String path);

  Optional<String> pathOf(String noteId);

  /** Permissions can outlive their note. */
  Optional<Permission> permissionOf(String noteId);

  /** True if the note equals the file, apart from id, path, schedule and origin. */
  boolean hasTextOfFile(String noteId) throws IOException;

  /** True if a paragraph of the note has the id or the text of one in the file. */
  boolean sharesParagraph(String noteId) throws IOException;

  NoteSchedule scheduleOf(String noteId) throws IOException;

  NoteOrigin originOf(String noteId) throws IOException;

  /** The names that permissions can have for the user: the user's own, and the present roles. */
  Set<String> namesOf(String user);

  /** True if these names may run each note, whatever its permissions are. */
  boolean mayRunAll(Set<String> names);

  /** Why the expression never starts a note with this path; empty if it does. */
  Optional<String> whyNeverDue(String cron, String path);

  /** True if the stored note is damaged, or too large for this server. */
  default boolean isUnloadable(String noteId) throws IOException {
    return false;
  }
}
