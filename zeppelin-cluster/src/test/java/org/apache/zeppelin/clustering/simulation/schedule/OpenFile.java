// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation.schedule;

import java.io.EOFException;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Replaces {@code FileChannel}, {@code RandomAccessFile} and {@code FileInputStream} in woven
 * classes. It writes only at the end of a file.
 */
public final class OpenFile extends InputStream {

  private final Disk.Node node;
  private int position;

  private OpenFile(Disk.Node node) {
    this.node = node;
  }

  public OpenFile(File file) throws FileNotFoundException {
    this(file, "r");
  }

  public OpenFile(File file, String mode) throws FileNotFoundException {
    Scheduler.current().step();
    try {
      node = Scheduler.current().disk().existing(file.toPath());
    } catch (IOException e) {
      throw new FileNotFoundException(e.getMessage());
    }
  }

  public static OpenFile open(Path path, OpenOption... options) throws IOException {
    return open(path, Set.of(options));
  }

  public static OpenFile open(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    Scheduler.current().step();
    Disk disk = Scheduler.current().disk();
    if (options.contains(StandardOpenOption.CREATE_NEW)) {
      disk.create(path);
    } else if (options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
      disk.write(path, new byte[0]);
    }
    return new OpenFile(disk.existing(path));
  }

  public int write(ByteBuffer bytes) {
    Scheduler.current().step();
    int count = bytes.remaining();
    node.append(bytes);
    return count;
  }

  /** Takes up to 5 ms, so that other threads and faults meet unflushed writes. */
  public void force(boolean metadata) {
    Woven.sleep(TimeUnit.MICROSECONDS, Scheduler.current().random(5_000));
    node.flush();
  }

  public long length() {
    return node.content().length;
  }

  public long getFilePointer() {
    return position;
  }

  public void seek(long offset) {
    position = Math.toIntExact(offset);
  }

  @Override
  public int read() {
    return position < length() ? Byte.toUnsignedInt(node.content()[position++]) : -1;
  }

  public void readFully(byte[] into) throws EOFException {
    readFully(into, 0, into.length);
  }

  public void readFully(byte[] into, int at, int count) throws EOFException {
    if (count > length() - position) {
      throw new EOFException();
    }
    System.arraycopy(node.content(), position, into, at, count);
    position += count;
  }
}
