// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Recognises the backups of old releases. */
public final class OldBackups {

  /** What a backup without a manifest lacks, as a clause. */
  public static final String LACKS =
      "Revisions, interpreter settings and credentials: an earlier release has written"
          + " the backup. This server keeps its own settings and credentials";

  private OldBackups() {}

  /**
   * Call this for a backup without notes.
   *
   * @throws IOException with the steps, if a cluster with a shared storage has written it
   */
  public static void refuseShared(Path backup) throws IOException {
    if (Files.exists(backup.resolve("shared-storage.txt"))) {
      throw new IOException(
          backup
              + " is the backup of a shared storage, and has no notes. To restore it, copy the files"
              + " in its directory conf to Zeppelin's conf on each server of a new cluster, before"
              + " the first start");
    }
  }
}
