// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reserves free disk space: the metadata are on the same disk, and must still be written when the
 * disk is full of notes.
 */
final class DiskReserve {

  private static final long MEBIBYTE = 1 << 20;

  private final Path directory;
  private final long freeMinBytes;

  /** Total length of the files that are being written. */
  private final AtomicLong expected;

  DiskReserve(Path directory, long freeMinBytes) {
    this(directory, freeMinBytes, new AtomicLong());
  }

  private DiskReserve(Path directory, long freeMinBytes, AtomicLong expected) {
    this.directory = directory;
    this.freeMinBytes = freeMinBytes;
    this.expected = expected;
  }

  /** The same reserve, for files that may use half of it. */
  DiskReserve half() {
    return new DiskReserve(directory, freeMinBytes / 2, expected);
  }

  /**
   * Checks the free space before a file is written. The caller must call {@link #written} with the
   * same number afterwards.
   *
   * @throws DiskFullException if the reserve would be used; {@link #written} must not be called
   *     then
   */
  void expect(long bytes) throws IOException {
    long all = expected.addAndGet(bytes);
    long free = directory.toFile().getUsableSpace();
    if (all > free - freeMinBytes) {
      written(bytes);
      throw new DiskFullException(
          "The disk "
              + Files.getFileStore(directory)
              + " with "
              + directory
              + " is full: "
              + free / MEBIBYTE
              + " MiB are free, and zeppelin.cluster.notes.free.min.bytes reserves "
              + freeMinBytes / MEBIBYTE
              + " MiB. Delete files there, or use a larger disk");
    }
  }

  /** The file is written or deleted. */
  void written(long bytes) {
    expected.addAndGet(-bytes);
  }
}
