// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Counts and delays the fsyncs of processes without machines, with {@code dev/machine/fsync.c}. */
final class Fsyncs {

  private final Path dir;

  /** The directory contains the compiled library {@code fsync.so}. */
  Fsyncs(Path dir) throws IOException {
    this.dir = dir;
    Files.write(dir.resolve("fsync-count"), new byte[Long.BYTES]);
    delay(0);
  }

  /** The options for {@code cluster.sh up}. */
  List<String> options() {
    return List.of("--env", "LD_PRELOAD=" + dir.resolve("fsync.so"), "--env", "FSYNC_DIR=" + dir);
  }

  /** A process also starts if the library cannot be loaded, and would seem to need no fsync. */
  void requireIn(long pid) throws IOException {
    if (!Files.readString(Path.of("/proc/" + pid + "/maps")).contains("/fsync-count")) {
      throw new IOException(
          "Process " + pid + " has not loaded fsync.so of " + dir + ": choose another --dir");
    }
  }

  void delay(int millis) throws IOException {
    Path next = Files.writeString(dir.resolve("next"), millis + "\n");
    Files.move(next, dir.resolve("fsync-millis"), StandardCopyOption.ATOMIC_MOVE);
  }

  /** The calls of all processes so far. */
  long count() throws IOException {
    return ByteBuffer.wrap(Files.readAllBytes(dir.resolve("fsync-count")))
        .order(ByteOrder.nativeOrder())
        .getLong();
  }
}
