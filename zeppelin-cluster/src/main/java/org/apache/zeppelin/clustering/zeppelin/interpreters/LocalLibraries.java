// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.cache.CacheBuilder;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;

/**
 * Renews this server's copies of the dependencies that are local files, before a process starts.
 * Zeppelin does so only on the server that receives a restart of the interpreter. Thread-safe.
 */
final class LocalLibraries {

  private static final int REMEMBERED_PROCESSES = 1_000;

  /** Size and time of each file at the start of the process. */
  private final Map<ProcessRef, Map<File, List<Long>>> started =
      CacheBuilder.newBuilder()
          .maximumSize(REMEMBERED_PROCESSES)
          .<ProcessRef, Map<File, List<Long>>>build()
          .asMap();

  /**
   * Keeps the copy of a file that is gone, with which a plain server also starts its processes.
   *
   * @param dependencies paths and Maven coordinates
   * @param folder has the copies for the interpreter setting
   */
  void renew(ProcessRef process, List<String> dependencies, Path folder) throws IOException {
    Map<File, List<Long>> stamps = new HashMap<>();
    for (String dependency : dependencies) {
      File source = new File(dependency);
      if (source.isFile() && source.canRead()) {
        stamps.put(source, stamp(source));
        try {
          copy(source.toPath(), folder);
        } catch (IOException e) {
          throw new IOException("Cannot copy dependency " + source + " to " + folder + ": " + e, e);
        }
      }
    }
    started.put(process, stamps);
  }

  /** Replaces the copy by a rename, because running processes have it open. */
  private static void copy(Path source, Path folder) throws IOException {
    Path target = folder.resolve(source.getFileName());
    if (Files.exists(target)
        && com.google.common.io.Files.equal(source.toFile(), target.toFile())) {
      return;
    }
    Files.createDirectories(folder);
    // Launchers take each file in the folder for a library.
    Path part = folder.resolveSibling(UUID.randomUUID() + ".part");
    try (InputStream content = Files.newInputStream(source)) {
      Files.copy(content, part);
      Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** True if a file has changed since {@link #renew} for this process. */
  boolean haveChanged(ProcessRef process) {
    return started.getOrDefault(process, Map.of()).entrySet().stream()
        .anyMatch(file -> !stamp(file.getKey()).equals(file.getValue()));
  }

  private static List<Long> stamp(File file) {
    return List.of(file.length(), file.lastModified());
  }
}
