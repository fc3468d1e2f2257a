// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.files.SavedText;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;

/** Finds the backup that a note's file belongs to, and reads its permissions. Not thread safe. */
final class SavedPermissions {

  private final Map<Path, Optional<Json>> byFolder = new HashMap<>();

  /**
   * Returns the permissions by note id; empty if the file is not in a copy of a server's notes. A
   * copy without permissions, such as a clone of the mirror, has no entries.
   *
   * @throws IOException if the permissions cannot be read, with a message for the user
   */
  Optional<Json> around(Path file) throws IOException {
    Path folder = file.getParent();
    if (folder == null) {
      return Optional.empty();
    }
    if (!byFolder.containsKey(folder)) {
      byFolder.put(folder, in(folder));
    }
    return byFolder.get(folder);
  }

  private Optional<Json> in(Path folder) throws IOException {
    Path file = folder.resolveSibling("conf").resolve(FormerPermissions.FILE);
    // A directory that this user may not read can have the file.
    if (folder.endsWith("notebook") && !Files.notExists(file)) {
      try {
        return Optional.of(Json.parse(SavedText.read(file)).get("authInfo"));
      } catch (IOException | IllegalArgumentException e) {
        throw new IOException(
            "the permissions in " + file + " cannot be read (" + e.getMessage() + ")", e);
      }
    }
    boolean copy =
        Files.exists(folder.resolve(NoteFiles.PATHS))
            || Files.exists(folder.resolve(NoteFiles.COPY_OF));
    return copy ? Optional.of(Json.empty()) : around(folder);
  }
}
