// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Reads the file of a segment. It consists of:
 *
 * <ol>
 *   <li>eight magic bytes, the format and the length of the manifest, in four bytes each
 *   <li>the {@link Manifest}
 *   <li>the SHA-256 of the parts above, so that the manifest can be used without reading the chunks
 *   <li>the chunks; a chunk is compressed if this makes it shorter
 * </ol>
 *
 * <p>Uses no {@code FileChannel}, because an interrupt would close it. This would look like a disk
 * error.
 */
final class SegmentFile implements Closeable {

  /** The length of a SHA-256. */
  static final int SUM_BYTES = 32;

  /** ZCNOTE, CR, LF. */
  private static final long MAGIC = 0x5a434e4f54450d0aL;

  private static final int FORMAT = 1;
  private static final int HEAD_BYTES = Long.BYTES + 2 * Integer.BYTES;

  private final RandomAccessFile file;
  private final Manifest manifest;

  /** The offset of each chunk, followed by the length of the file. */
  private final long[] starts;

  // Null until a compressed chunk is read. Most readers need only the manifest.
  private Inflater inflater;
  private byte[] compressed;

  /**
   * @throws DamagedSegmentException if the file has not the content of the segment
   */
  SegmentFile(Path path, String noteId, SegmentRef ref) throws IOException {
    file = new RandomAccessFile(path.toFile(), "r");
    try {
      require(file.length() == ref.length(), "it has " + file.length() + " bytes");
      manifest = readManifest(ref.length());
      require(manifest.isOf(noteId, ref.id()), "it is another segment");
      starts = starts(manifest.chunks(), file.getFilePointer());
      require(starts[starts.length - 1] == ref.length(), "its chunks have another length");
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /** The file up to the first chunk. */
  static ByteBuffer head(Manifest manifest) {
    ByteBuffer bytes = manifest.toBytes();
    ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES + bytes.remaining() + SUM_BYTES);
    head.putLong(MAGIC).putInt(FORMAT).putInt(bytes.remaining()).put(bytes);
    head.put(Hashing.sha256().hashBytes(head.array(), 0, head.position()).asBytes());
    return head.flip();
  }

  static HashCode readSum(ByteBuffer in) {
    byte[] sum = new byte[SUM_BYTES];
    in.get(sum);
    return HashCode.fromBytes(sum);
  }

  private Manifest readManifest(long fileLength) throws IOException {
    byte[] head = read(HEAD_BYTES);
    ByteBuffer fields = ByteBuffer.wrap(head);
    require(fields.getLong() == MAGIC, "it does not begin like a segment");
    int format = fields.getInt();
    int length = fields.getInt();
    require(
        length >= 0
            && length <= Manifest.MAX_BYTES
            && length <= fileLength - HEAD_BYTES - SUM_BYTES,
        "its manifest has " + length + " bytes");
    byte[] bytes = read(length);
    HashCode sum = Hashing.sha256().newHasher().putBytes(head).putBytes(bytes).hash();
    require(Arrays.equals(sum.asBytes(), read(SUM_BYTES)), "the checksum of its manifest is wrong");
    require(format == FORMAT, "it has format " + format + " of a later release");
    try {
      return Manifest.read(ByteBuffer.wrap(bytes));
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      throw new DamagedSegmentException("its manifest is wrong: " + e.getMessage(), e);
    }
  }

  private static long[] starts(List<StoredChunk> chunks, long first) {
    long[] starts = new long[chunks.size() + 1];
    starts[0] = first;
    for (int i = 0; i < chunks.size(); i++) {
      starts[i + 1] = starts[i] + chunks.get(i).storedLength();
    }
    return starts;
  }

  private static void require(boolean valid, String fault) throws DamagedSegmentException {
    if (!valid) {
      throw new DamagedSegmentException(fault, null);
    }
  }

  private byte[] read(int length) throws DamagedSegmentException {
    byte[] bytes = new byte[length];
    read(bytes, 0, length);
    return bytes;
  }

  private void read(byte[] into, int at, int length) throws DamagedSegmentException {
    try {
      file.readFully(into, at, length);
    } catch (IOException e) {
      throw new DamagedSegmentException("it cannot be read: " + e, e);
    }
  }

  Manifest manifest() {
    return manifest;
  }

  /**
   * Copies a part of the text and checks each chunk.
   *
   * @param into the text; the part must fit in from the start offset on
   */
  void copy(Run run, byte[] into, int start) throws IOException {
    List<StoredChunk> chunks = manifest.chunks();
    require(run.first() <= chunks.size() - run.count(), "it has only " + chunks.size() + " chunks");
    List<StoredChunk> copied = chunks.subList(run.first(), run.first() + run.count());
    long length = copied.stream().mapToLong(StoredChunk::length).sum();
    require(length == run.length(), "it has " + length + " bytes of " + run.length());
    file.seek(starts[run.first()]);
    int at = start;
    for (StoredChunk chunk : copied) {
      copy(chunk, into, at);
      at += chunk.length();
    }
  }

  private void copy(StoredChunk chunk, byte[] into, int at) throws DamagedSegmentException {
    if (chunk.compressed()) {
      if (inflater == null) {
        inflater = new Inflater(true);
        compressed = new byte[StoredChunk.MAX_LENGTH];
      }
      read(compressed, 0, chunk.storedLength());
      inflater.reset();
      inflater.setInput(compressed, 0, chunk.storedLength());
      try {
        inflater.inflate(into, at, chunk.length());
      } catch (DataFormatException e) {
        throw new DamagedSegmentException("a chunk cannot be decompressed: " + e.getMessage(), e);
      }
    } else {
      read(into, at, chunk.length());
    }
    HashCode sum = Hashing.sha256().hashBytes(into, at, chunk.length());
    require(sum.equals(chunk.sum()), "the checksum of a chunk is wrong");
  }

  @Override
  public void close() throws IOException {
    if (inflater != null) {
      inflater.end();
    }
    file.close();
  }
}
