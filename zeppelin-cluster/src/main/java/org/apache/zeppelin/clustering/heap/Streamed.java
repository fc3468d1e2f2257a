// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.heap;

import com.google.common.io.CountingOutputStream;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Bytes that need not fit into the heap. They can be written several times. */
public final class Streamed {

  private final long length;
  private final Producer producer;

  /** Null unless the bytes are in memory. */
  private final byte[] bytes;

  /** Writes bytes to a stream, and does not close it. */
  @FunctionalInterface
  public interface Producer {
    void writeTo(OutputStream out) throws IOException;
  }

  private Streamed(long length, Producer producer, byte[] bytes) {
    this.length = length;
    this.producer = producer;
    this.bytes = bytes;
  }

  public static Streamed of(byte[] bytes) {
    return new Streamed(bytes.length, out -> out.write(bytes), bytes);
  }

  public static Streamed of(long length, Producer producer) {
    return new Streamed(length, producer, null);
  }

  /** The length is the present one; 0 for a missing file. */
  public static Streamed of(Path file) {
    return of(file.toFile().length(), out -> Files.copy(file, out));
  }

  /** Runs the producer once to find the length. */
  public static Streamed counted(Producer producer) throws IOException {
    CountingOutputStream counter = new CountingOutputStream(OutputStream.nullOutputStream());
    producer.writeTo(counter);
    return of(counter.getCount(), producer);
  }

  public long length() {
    return length;
  }

  public void writeTo(OutputStream out) throws IOException {
    producer.writeTo(out);
  }

  /** Searches one part at a time. */
  public boolean contains(byte[] wanted) throws IOException {
    Search search = new Search(wanted);
    writeTo(search);
    return search.found;
  }

  private static final class Search extends OutputStream {
    private final byte[] wanted;

    /** The end of the earlier parts, in which a match can have begun. */
    private byte[] tail = new byte[0];

    private boolean found;

    private Search(byte[] wanted) {
      this.wanted = wanted;
    }

    @Override
    public void write(int one) {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] part, int offset, int count) {
      byte[] seen = Arrays.copyOf(tail, tail.length + count);
      System.arraycopy(part, offset, seen, tail.length, count);
      found |= Bytes.indexOf(seen, wanted) >= 0;
      tail = Arrays.copyOfRange(seen, Math.max(0, seen.length - wanted.length), seen.length);
    }
  }

  public boolean isInMemory() {
    return bytes != null;
  }

  /** Allocates at most one array. The caller must not change it. */
  public byte[] whole() throws IOException {
    if (isInMemory()) {
      return bytes;
    }
    ByteBuffer whole = ByteBuffer.allocate(Math.toIntExact(length));
    writeTo(
        new OutputStream() {
          @Override
          public void write(int one) {
            whole.put((byte) one);
          }

          @Override
          public void write(byte[] part, int offset, int count) {
            whole.put(part, offset, count);
          }
        });
    if (whole.hasRemaining()) {
      throw new IOException("the text has changed while it was read");
    }
    return whole.array();
  }
}
