// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos.clock;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.zeppelin.clustering.ForJava11;

/**
 * A replacement for {@code System.nanoTime} that does not advance while the machine is suspended.
 * Classes of the JDK call it, too, so the boot class loader loads it, and it uses only the JDK.
 */
@ForJava11
public final class MachineClock {

  private static volatile ByteBuffer suspended = ByteBuffer.allocate(Long.BYTES);

  private MachineClock() {}

  /**
   * Subtracts the suspended time in the file from then on, a long in nanoseconds. The tool updates
   * the file before it resumes the machine.
   */
  public static void follow(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      suspended = channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
    }
  }

  public static long nanoTime() {
    return System.nanoTime() - suspended.getLong(0);
  }
}
