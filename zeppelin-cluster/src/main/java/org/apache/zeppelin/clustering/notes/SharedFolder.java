// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.UUID;
import org.apache.zeppelin.clustering.files.DurableFiles;

/**
 * The module's files in the working directory of interpreter processes. A <b>probe</b> has a new
 * name, so only a server with the same folder finds it. The <b>mark</b> says that a majority has
 * shared the folder, so an empty mount point has none.
 *
 * <p>Paragraphs can replace these files, so the server never opens a present one. Each method
 * blocks while the file system hangs. Thread-safe.
 */
public final class SharedFolder {

  /** The path of the mark in the folder. */
  public static final String MARK = ".zeppelin-cluster/shared";

  private final Path folder;
  private final Path files;
  private final Path memo;

  /**
   * @param data zeppelin.cluster.dir
   */
  public SharedFolder(Path folder, Path data) {
    this.folder = folder;
    this.files = folder.resolve(MARK).getParent();
    this.memo = data.resolve("working-directory");
  }

  public Path path() {
    return folder;
  }

  /** Returns the name of a new probe. Never creates the folder itself. */
  public String addProbe(String owner) throws IOException {
    try {
      Files.createDirectory(files);
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(files, LinkOption.NOFOLLOW_LINKS)) {
        throw e;
      }
    }
    String name = prefix(owner) + UUID.randomUUID();
    Files.createFile(files.resolve(name));
    return name;
  }

  public boolean hasProbe(String name) {
    return name.matches("[\\w-]+") && Files.exists(files.resolve(name));
  }

  /** Also removes those from before a restart. */
  void removeProbes(String owner, Collection<String> kept) throws IOException {
    try (DirectoryStream<Path> probes = Files.newDirectoryStream(files, prefix(owner) + "*")) {
      for (Path probe : probes) {
        if (!kept.contains(probe.getFileName().toString())) {
          Files.deleteIfExists(probe);
        }
      }
    }
  }

  private static String prefix(String owner) {
    String hash = Hashing.sha256().hashString(owner, StandardCharsets.UTF_8).toString();
    return "probe-" + hash.substring(0, 12) + "-";
  }

  public boolean isMarked() {
    return Files.exists(folder.resolve(MARK));
  }

  void mark() throws IOException {
    try {
      Files.createFile(folder.resolve(MARK));
    } catch (FileAlreadyExistsException e) {
      if (!isMarked()) {
        throw e;
      }
    }
  }

  /** Records on this server's own disk that the folder has the mark. */
  void remember() throws IOException {
    if (!wasMarked()) {
      new DurableFiles().replace(memo, name());
    }
  }

  /** True if this server has seen the mark at this path before. */
  public boolean wasMarked() throws IOException {
    return Files.exists(memo) && Arrays.equals(Files.readAllBytes(memo), name());
  }

  private byte[] name() {
    return folder.toString().getBytes(StandardCharsets.UTF_8);
  }
}
