// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.imports;

import java.util.Optional;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.imports.NoteOrigin.FileFormat;

/** What an administrator asks for one file. Immutable. */
public final class ImportRequest {

  /** How the file has come to the cluster. */
  public enum Source {
    /** A {@code .zpln} file, or any file that a request names. */
    DEPLOYED,
    /** A file of another format that the command has found in a directory. */
    FOUND,
    /** A file of a backup that leaves an existing note as it is. */
    BACKUP,
    /** A file of a backup that replaces the text of an existing note. */
    REPLACING_BACKUP;

    /** True if the file is an earlier state of a note. */
    public boolean isBackup() {
      return this == BACKUP || this == REPLACING_BACKUP;
    }
  }

  public final Source source;
  public final FileFormat format;

  /** Empty for the note with the path. */
  public final String id;

  public final String path;

  /** The end of the path, which commit c87ebdd7 has used as the id; or empty. */
  public final String formerId;

  /**
   * For a note that is added; empty for the default of its source. {@link FirstPermissions#LOCKED}
   * for a file of a downloaded copy.
   */
  public final Optional<Permission> permission;

  public final String user;

  /** The parameters are described at their fields. */
  public ImportRequest(
      Source source,
      FileFormat format,
      String id,
      String path,
      String formerId,
      Optional<Permission> permission,
      String user) {
    if (!formerId.isEmpty() && !path.endsWith("_" + formerId)) {
      throw new IllegalArgumentException("path must end with _ and formerId");
    }
    this.source = source;
    this.format = format;
    this.id = id;
    this.path = path;
    this.formerId = formerId;
    this.permission = permission;
    this.user = user;
  }
}
