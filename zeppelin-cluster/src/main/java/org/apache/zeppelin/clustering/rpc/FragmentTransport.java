// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TTransport;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TTransportException;
import org.apache.zeppelin.clustering.shaded.thrift.transport.layered.TLayeredTransport;

/**
 * Splits messages into fragments, so that neither end buffers more than one fragment of a message.
 *
 * <p>Each fragment begins with its length in 4 bytes. The highest bit is set if another fragment of
 * the same message follows. A message of one fragment is a frame of Thrift's framed transport.
 *
 * <p>Used by one thread at a time.
 */
final class FragmentTransport extends TLayeredTransport {

  static final int FRAGMENT_BYTES = 256 * 1024;

  /** Limit for everything in a message but its longest string, whose length is checked first. */
  private static final int ENVELOPE_BYTES = 1024 * 1024;

  private static final int HEADER_BYTES = 4;
  private static final int MORE = 0x80000000;
  private static final int SMALL_BYTES = 1024;
  private static final int INPUT_BYTES = 8 * 1024;

  private final long maxMessageBytes;
  private final byte[] header = new byte[HEADER_BYTES];

  private byte[] input = new byte[0];
  private int position;
  private int limit;

  /** Bytes of the current fragment that have not been read from the connection. */
  private int left;

  private boolean more;
  private boolean reading;
  private long received;

  private byte[] output = new byte[SMALL_BYTES];
  private int length = HEADER_BYTES;

  /**
   * @param maxStringBytes longest string in a message; the rest of the message can have 1 MiB
   */
  FragmentTransport(TTransport connection, int maxStringBytes) {
    super(connection);
    this.maxMessageBytes = (long) maxStringBytes + ENVELOPE_BYTES;
  }

  @Override
  public boolean isOpen() {
    return getInnerTransport().isOpen();
  }

  @Override
  public void open() throws TTransportException {
    getInnerTransport().open();
  }

  @Override
  public void close() {
    getInnerTransport().close();
  }

  @Override
  public int read(byte[] bytes, int offset, int wanted) throws TTransportException {
    if (position == limit) {
      while (left == 0) {
        nextFragment();
        if (received > maxMessageBytes) {
          throw corrupted("The message has more than " + maxMessageBytes + " bytes");
        }
      }
      if (wanted >= INPUT_BYTES) {
        int count = getInnerTransport().read(bytes, offset, Math.min(wanted, left));
        left -= count;
        return count;
      }
      fill();
    }
    int count = Math.min(wanted, limit - position);
    System.arraycopy(input, position, bytes, offset, count);
    position += count;
    return count;
  }

  @Override
  public byte[] getBuffer() {
    return input;
  }

  @Override
  public int getBufferPosition() {
    return position;
  }

  @Override
  public int getBytesRemainingInBuffer() {
    return limit - position;
  }

  @Override
  public void consumeBuffer(int count) {
    position += count;
  }

  private void fill() throws TTransportException {
    int count = Math.min(left, INPUT_BYTES);
    if (input.length < count) {
      input = new byte[Math.min(INPUT_BYTES, Math.max(count, SMALL_BYTES))];
    }
    position = 0;
    limit = 0;
    getInnerTransport().readAll(input, 0, count);
    limit = count;
    left -= count;
  }

  private void nextFragment() throws TTransportException {
    if (reading && !more) {
      throw corrupted("The message ends before its last field");
    }
    getInnerTransport().readAll(header, 0, HEADER_BYTES);
    int word = ByteBuffer.wrap(header).getInt();
    received = reading ? received : 0;
    reading = true;
    more = (word & MORE) != 0;
    left = word & ~MORE;
    received += left;
  }

  private static TTransportException corrupted(String message) {
    return new TTransportException(TTransportException.CORRUPTED_DATA, message);
  }

  /** Skips the rest of the current message. The next read begins another message. */
  void endMessage() throws TTransportException {
    byte[] skipped = new byte[0];
    position = limit;
    while (left > 0 || more) {
      if (left == 0) {
        nextFragment();
      } else {
        skipped = skipped.length == 0 ? new byte[Math.min(left, INPUT_BYTES)] : skipped;
        left -= getInnerTransport().read(skipped, 0, Math.min(left, skipped.length));
      }
    }
    reading = false;
  }

  @Override
  public void checkReadBytesAvailable(long bytes) throws TTransportException {
    long most = more ? maxMessageBytes : (long) limit - position + left;
    if (bytes < 0 || bytes > most) {
      throw corrupted("A length in the message exceeds the rest of the message");
    }
  }

  @Override
  public void updateKnownMessageSize(long size) {
    // Not used: the length of a message is unknown until its last fragment begins.
  }

  @Override
  public void resetMessageSizeAndConsumedBytes(long size) {
    // Not used, as above.
  }

  @Override
  public void write(byte[] bytes, int offset, int count) throws TTransportException {
    int done = 0;
    while (done < count) {
      if (length == HEADER_BYTES + FRAGMENT_BYTES) {
        send(MORE);
      }
      int part = Math.min(count - done, HEADER_BYTES + FRAGMENT_BYTES - length);
      if (output.length < length + part) {
        int doubled = Math.min(2 * output.length, HEADER_BYTES + FRAGMENT_BYTES);
        output = Arrays.copyOf(output, Math.max(length + part, doubled));
      }
      System.arraycopy(bytes, offset + done, output, length, part);
      length += part;
      done += part;
    }
  }

  private void send(int flag) throws TTransportException {
    ByteBuffer.wrap(output).putInt(length - HEADER_BYTES | flag);
    int count = length;
    length = HEADER_BYTES;
    getInnerTransport().write(output, 0, count);
  }

  @Override
  public void flush() throws TTransportException {
    send(0);
    if (output.length > INPUT_BYTES) {
      // Idle connections keep a small buffer only.
      output = new byte[SMALL_BYTES];
    }
    getInnerTransport().flush();
  }
}
