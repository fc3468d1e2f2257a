// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.install.NotebookUpdates;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in Zeppelin's directory of notes that names the cluster which has imported them. From then
 * on, the directory can be out of date. A second import would lose later edits and revisions, and
 * removed notes would return without their permissions.
 */
public final class ImportMarker {

  private static final Logger LOG = LoggerFactory.getLogger(ImportMarker.class);

  public static final String NAME = "IMPORTED-BY-ZEPPELIN-CLUSTER.txt";
  private static final String EXPLANATION =
      "zeppelin-cluster has imported the notes in this directory, and keeps them in\n"
          + "zeppelin.cluster.dir. It does not read this directory again. While the server runs, it\n"
          + "writes the present notes here, without their revisions. The imported files move to\n"
          + NotebookUpdates.ASIDE
          + ".\n\n";

  private final Path directory;

  /**
   * @param directory the value of zeppelin.notebook.dir
   */
  public ImportMarker(Path directory) {
    this.directory = directory;
  }

  public boolean exists() {
    return Files.exists(file());
  }

  /** Says what an administrator can do if the notes must not be used, as a clause. */
  public String remedy() {
    return "restore a backup (docs/backup.md), or rename "
        + file()
        + " to use the old notes anyway";
  }

  private Path file() {
    return directory.resolve(NAME);
  }

  /**
   * Marks the directory before its import. A read-only directory is imported without the marker.
   *
   * @param storeId the id of the notes of this cluster
   * @throws IOException if another cluster has imported the directory
   */
  public void mark(String storeId) throws IOException {
    if (!exists()) {
      write(EXPLANATION + line(storeId));
    } else if (isOfAnotherStore(storeId)) {
      throw new IOException(
          "The notes in "
              + directory
              + " are out of date: a cluster has imported them before, and has kept all later"
              + " changes in its zeppelin.cluster.dir. If another server has the present notes,"
              + " move this directory away and restart this server. Otherwise stop all servers, and"
              + " replace their zeppelin.cluster.dir by the former one. If it is lost, "
              + remedy());
    }
  }

  /**
   * Returns whether the directory is for the notes of this cluster. A server that was added later
   * has imported nothing, so this marks its directory, unless that has notes of its own.
   *
   * @param isExample whether a path is that of one of Zeppelin's tutorials
   */
  public boolean claim(String storeId, Predicate<String> isExample) throws IOException {
    if (!exists()
        && Files.isWritable(directory)
        && new NotebookDirectory(directory).without(isExample).isEmpty()) {
      mark(storeId);
    }
    return exists() && !isOfAnotherStore(storeId);
  }

  public boolean isOfAnotherStore(String storeId) throws IOException {
    return exists() && !Files.readString(file()).contains(line(storeId));
  }

  private static String line(String storeId) {
    return "store=" + storeId + "\n";
  }

  private void write(String text) {
    // Several servers can have the same directory.
    Path unfinished = directory.resolve("." + UUID.randomUUID());
    try {
      DurableFiles disk = new DurableFiles();
      disk.write(unfinished, text.getBytes(StandardCharsets.UTF_8));
      disk.move(unfinished, file());
    } catch (IOException e) {
      unfinished.toFile().delete();
      LOG.warn("Directory of notes not marked as imported file={} reason={}", file(), e.toString());
    }
  }
}
