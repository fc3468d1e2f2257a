// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.install;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.files.PrivateFiles;

/** Keeps Zeppelin's files as they were at the first start of a server with the module. */
public final class OriginalFiles {

  public static final String DIRECTORY = "before-cluster";

  private static final String COPIED = ".copied";
  private static final String LOADED = ".loaded";

  private final Path directory;

  /** Loads a file from a storage. */
  @FunctionalInterface
  public interface Loader {

    /** Returns empty if there is no such file. */
    Optional<String> load() throws IOException;
  }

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

  /**
   * Copies the files that exist, unless an earlier start has done so. Call this before Zeppelin
   * reads them: it writes some of them again at once.
   */
  public void keep(List<Path> originals) throws IOException {
    if (Files.exists(file(COPIED))) {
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

  /**
   * Like {@link #keep(List)}, for the files of a storage that is not a directory of this machine.
   *
   * @param originals by name
   */
  public void keepLoaded(Map<String, Loader> originals) throws IOException {
    if (Files.exists(file(LOADED))) {
      return;
    }
    for (Map.Entry<String, Loader> original : originals.entrySet()) {
      Optional<String> text = original.getValue().load();
      if (text.isPresent() && !Files.exists(file(original.getKey()))) {
        write(original.getKey(), text.get().getBytes(StandardCharsets.UTF_8));
      }
    }
    write(LOADED, new byte[0]);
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
