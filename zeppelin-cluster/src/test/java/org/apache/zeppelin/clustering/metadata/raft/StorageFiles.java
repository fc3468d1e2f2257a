// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jgit.util.FileUtils;

/** Finds and deletes the files of metadata servers. */
final class StorageFiles {

  private StorageFiles() {}

  /**
   * Returns the files with a matching name, sorted. The server may run: files that it deletes
   * meanwhile are skipped.
   */
  static List<Path> files(Path home, Predicate<String> name) throws IOException {
    List<Path> found = new ArrayList<>();
    Files.walkFileTree(
        home,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (name.test(file.getFileName().toString())) {
              found.add(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            return FileVisitResult.CONTINUE;
          }
        });
    Collections.sort(found);
    return found;
  }

  static List<Path> snapshots(Path home) throws IOException {
    return files(home, name -> name.matches("snapshot\\.\\d+_\\d+"));
  }

  static List<Path> logs(Path home) throws IOException {
    return files(home, name -> name.startsWith("log_"));
  }

  static void copy(Path from, Path to) throws IOException {
    List<Path> files;
    try (Stream<Path> walk = Files.walk(from)) {
      files = walk.collect(Collectors.toList());
    }
    Files.createDirectories(to.getParent());
    for (Path file : files) {
      Files.copy(file, to.resolve(from.relativize(file)));
    }
  }

  static void deleteAll(Path directory) throws IOException {
    FileUtils.delete(directory.toFile(), FileUtils.RECURSIVE);
  }
}
