// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.files.PrivateFiles;

/** Keeps Zeppelin's files as they were at the first start of a server with the module. */
public final class OriginalFiles {

  public static final String DIRECTORY = "before-cluster";

  private static final String COPIED = ".copied";

  private final Path directory;

  /**
   * @param cluster the value of zeppelin.cluster.dir
   */
  public OriginalFiles(Path cluster) {
    this.directory = cluster.resolve(DIRECTORY);
  }

  /** The place of the copy with this name. It need not exist. */
  public Path file(String name) {
    return directory.resolve(name);
  }

  /** Returns false before the first start. */
  public boolean areKept() {
    return Files.exists(file(COPIED));
  }

  /**
   * Copies the files that exist, unless an earlier start has done so. Call this before Zeppelin
   * reads them: it writes some of them again at once.
   */
  public void keep(List<Path> originals) throws IOException {
    if (areKept()) {
      return;
    }
    for (Path original : originals) {
      String name = original.getFileName().toString();
      if (Files.exists(original) && !Files.exists(file(name))) {
        write(name, Files.readAllBytes(original));
      }
    }
    write(COPIED, new byte[0]);
  }

  /** Replaces a file in one step. Only the current user can read it. */
  void write(String name, byte[] content) throws IOException {
    DurableFiles disk = new DurableFiles();
    disk.createDirectory(directory);
    Path unfinished = file(name + ".tmp");
    disk.write(unfinished, content);
    PrivateFiles.make(unfinished);
    disk.move(unfinished, file(name));
  }
}
