// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Writes files so that they survive a power loss. To create or replace a file, {@link #write} the
 * content to an unfinished file, and {@link #move} it to its final name.
 *
 * <p>If the thread is interrupted, Java closes the file, and the method throws a {@link
 * java.nio.channels.ClosedByInterruptException}.
 */
public class DurableFiles {

  /** Begins the name of a file that a crash during {@link #replace} can leave. */
  public static final String UNFINISHED = ".unfinished-";

  /**
   * Writes the content to disk (fsync). After an error, delete the file: a second call can succeed
   * although data are lost, because Linux discards pages that it could not write.
   */
  public void flush(FileChannel file) throws IOException {
    file.force(true);
  }

  /**
   * Creates or replaces a file and writes its content to disk (fsync). After a crash, the file can
   * have any content, so give it its final name with {@link #move}.
   */
  public void write(Path unfinished, byte[] content) throws IOException {
    try (FileChannel file =
        FileChannel.open(
            unfinished,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      ByteBuffer left = ByteBuffer.wrap(content);
      while (left.hasRemaining()) {
        file.write(left);
      }
      flush(file);
    }
  }

  /** Creates or replaces a file that only the current user can read, in one step. */
  public void replace(Path file, byte[] content) throws IOException {
    Path unfinished = Files.createFile(file.resolveSibling(UNFINISHED + UUID.randomUUID()));
    try {
      PrivateFiles.make(unfinished);
      write(unfinished, content);
      move(unfinished, file);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  /** As {@link #flush}, for a file that was written by a stream. */
  public void flushFile(Path file) throws IOException {
    try (FileChannel written = FileChannel.open(file, StandardOpenOption.WRITE)) {
      flush(written);
    }
  }

  /** Writes the names in a directory to disk (fsync). */
  public void flushNames(Path directory) throws IOException {
    try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
      flush(names);
    }
  }

  /**
   * Writes the name of a directory to disk, and those of all directories above it. Skips a parent
   * that this user may not read. Ignores errors of other file systems, which may have no fsync.
   */
  public void flushPath(Path directory) throws IOException {
    for (Path at = directory.toAbsolutePath().getParent(); at != null; at = at.getParent()) {
      try {
        flushNames(at);
      } catch (IOException e) {
        if (!(e instanceof AccessDeniedException) && device(at).equals(device(directory))) {
          throw e;
        }
      }
    }
  }

  private static Object device(Path path) throws IOException {
    return Files.getAttribute(path, "unix:dev");
  }

  /**
   * Renames a file within its file system and writes the new name to disk. Replaces an existing
   * file. After a crash, there is either the former file or the new one.
   *
   * @throws IOException also if the file was renamed, but the new name is possibly not on disk
   */
  public void move(Path unfinished, Path file) throws IOException {
    Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    flushNames(file.toAbsolutePath().getParent());
  }

  /**
   * Gives many files their final names, and creates their directories, but not the parents of
   * those. After a failure, none of the names and new directories exists.
   *
   * @param unfinished the files by their final names, which must not exist
   */
  public void moveAll(Map<Path, Path> unfinished) throws IOException {
    Deque<Path> created = new ArrayDeque<>();
    try {
      for (Map.Entry<Path, Path> each : unfinished.entrySet()) {
        Path directory = each.getKey().getParent();
        if (!Files.isDirectory(directory)) {
          PrivateFiles.createFolder(directory);
          created.push(directory);
        }
        created.push(Files.move(each.getValue(), each.getKey(), StandardCopyOption.ATOMIC_MOVE));
      }
      for (Path directory : created.stream().map(Path::getParent).collect(Collectors.toSet())) {
        flushNames(directory);
      }
    } catch (IOException e) {
      created.forEach(name -> name.toFile().delete());
      throw e;
    }
  }

  /**
   * Creates a directory that only the current user can access, and writes its name to disk. Does
   * nothing if the directory exists.
   */
  public void createDirectory(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    PrivateFiles.createFolder(directory);
    try {
      flushNames(directory.toAbsolutePath().getParent());
    } catch (IOException e) {
      Files.delete(directory);
      throw e;
    }
  }
}
