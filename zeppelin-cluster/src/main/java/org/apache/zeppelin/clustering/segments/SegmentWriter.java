// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.files.PrivateFiles;

/**
 * Writes one segment to the disk. {@link #close} deletes the data unless {@link #finish} has
 * returned.
 *
 * <p>Not thread-safe. If the thread is interrupted, Java closes the file, and the segment is not
 * stored.
 */
public final class SegmentWriter implements Closeable {

  /** Makes the names of unfinished files unique. A store deletes those of earlier processes. */
  private static final AtomicLong FILES = new AtomicLong();

  private final SegmentStore store;
  private final String noteId;
  private final SegmentRef segment;
  private final DiskReserve reserve;
  private final DurableFiles disk;
  private final Path file;
  private final FileChannel channel;
  private final Hasher digest = Hashing.sha256().newHasher();
  private long length;
  private boolean closed;

  /**
   * @param directory for the unfinished file
   */
  SegmentWriter(
      SegmentStore store,
      String noteId,
      SegmentRef segment,
      Path directory,
      DiskReserve reserve,
      DurableFiles disk)
      throws IOException {
    this.store = store;
    this.noteId = noteId;
    this.segment = segment;
    this.reserve = reserve;
    this.disk = disk;
    reserve.expect(segment.length());
    try {
      file = directory.resolve(noteId + "-" + segment + "-" + FILES.incrementAndGet());
      channel = PrivateFiles.create(file);
    } catch (IOException | RuntimeException e) {
      reserve.written(segment.length());
      throw e;
    }
  }

  /**
   * Appends bytes.
   *
   * @throws DamagedSegmentException if these are more bytes than the segment has
   */
  public void write(byte[] bytes, int start, int count) throws IOException {
    if (count > segment.length() - length) {
      throw damaged("it has more than " + segment.length() + " bytes");
    }
    digest.putBytes(bytes, start, count);
    ByteBuffer left = ByteBuffer.wrap(bytes, start, count);
    try {
      while (left.hasRemaining()) {
        channel.write(left);
      }
    } catch (IOException e) {
      throw notWritten(e);
    }
    length += count;
  }

  /**
   * Checks the content and stores the segment. When this returns, the segment is on disk (fsync).
   *
   * @throws DamagedSegmentException if the bytes are not those of the segment
   */
  public void finish() throws IOException {
    flush();
    store.add(noteId, segment, file);
  }

  /** Checks the content, and writes it to disk under a temporary name, which is the result. */
  Path flush() throws IOException {
    if (length < segment.length()) {
      throw damaged("it has " + length + " of " + segment.length() + " bytes");
    }
    if (!digest.hash().equals(segment.sum())) {
      throw damaged("its checksum is wrong");
    }
    try {
      disk.flush(channel);
      channel.close();
    } catch (IOException e) {
      throw notWritten(e);
    }
    return file;
  }

  private IOException damaged(String fault) {
    return new DamagedSegmentException(
        "segment " + segment + " of note " + noteId + " was not received correctly: " + fault,
        null);
  }

  private IOException notWritten(IOException e) {
    return new IOException("Cannot write the file " + file + ": " + e.getMessage(), e);
  }

  @Override
  public void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    reserve.written(segment.length());
    try {
      channel.close();
    } finally {
      // Files reports a missing file by an exception, which would be thrown in each save.
      if (file.toFile().exists()) {
        Files.deleteIfExists(file);
      }
    }
  }
}
