// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;

/**
 * The backup of a cluster with a shared storage: what that storage lacks, as the files of
 * Zeppelin's directory conf. Any thread may call.
 */
public final class SharedBackup {

  /** What each such backup lacks. That is no failure. */
  public static final String NO_NOTES =
      "The notes and their revisions: back up the shared storage with its own tools";

  /** Names the cluster, and explains the directory to people. */
  private static final String MARKER = "shared-storage.txt";

  private static final String RESTORE =
      "To restore it, copy the files in its directory conf to Zeppelin's conf on each server of a"
          + " new cluster, before the first start";

  private SharedBackup() {}

  /**
   * @param view has everything that was committed before the call
   * @return what the backup lacks, as clauses
   * @throws IOException with a message for the user
   */
  public static synchronized List<String> write(
      Path directory, String clusterId, MetadataView view, CredentialsFile credentials)
      throws IOException {
    Path conf = directory.resolve(NoteBackup.CONF);
    String marker = "This backup has no notes. " + RESTORE + ".\n\ncluster=" + clusterId + "\n";
    boolean ours =
        Files.exists(directory.resolve(MARKER))
            && Files.readString(directory.resolve(MARKER)).contains("cluster=" + clusterId);
    if (!ours && Files.exists(conf)) {
      throw new IOException(
          conf + " is not from a backup of this cluster. Move it away, or use another directory");
    }
    List<String> lacks = new ArrayList<>();
    lacks.add(NO_NOTES);
    Map<String, byte[]> files = BackupConf.settings(view, credentials, lacks);
    // Also of notes that are not in the tree: their files can come back.
    files.put(
        BackupConf.PERMISSIONS,
        BackupConf.permissions(view, view.versions(Schema.PERMISSIONS).keySet()));
    DurableFiles disk = new DurableFiles();
    disk.flushPath(Files.createDirectories(directory));
    disk.replace(directory.resolve(MARKER), marker.getBytes(StandardCharsets.UTF_8));
    disk.createDirectory(conf);
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      disk.replace(conf.resolve(file.getKey()), file.getValue());
    }
    return lacks;
  }

  /** The command {@code restore} would move the notes of the shared storage aside. */
  static void refuseRestore(Path backup) throws IOException {
    if (Files.exists(backup.resolve(MARKER)) && !Files.exists(backup.resolve(NoteBackup.NOTES))) {
      throw new IOException(
          backup + " is the backup of a shared storage, and has no notes. " + RESTORE);
    }
  }
}
