// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TBinaryProtocol;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TField;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TMessage;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TMessageType;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TProtocolException;

/**
 * Thrift's strict binary protocol for messages of any size. It encodes long strings in parts, and
 * allocates memory for a string as its bytes arrive. The bytes sent are those of {@link
 * TBinaryProtocol}, and a call also has the {@link CallIdentity}.
 */
final class FragmentProtocol extends TBinaryProtocol {

  /** Below half of the smallest region of G1, beyond which an array can start a collection. */
  private static final int PART_BYTES = 256 * 1024;

  private final FragmentTransport transport;
  private final int maxStringBytes;
  private final CallIdentity identity;
  private boolean callBegins;

  /**
   * @param maxStringBytes longest string that can be read. A longer one fails with {@link
   *     TProtocolException#SIZE_LIMIT}, which a server returns to the caller.
   */
  FragmentProtocol(
      FragmentTransport transport,
      int maxStringBytes,
      int maxContainerElements,
      CallIdentity identity) {
    super(transport, maxStringBytes, maxContainerElements, true, true);
    this.identity = identity;
    this.transport = transport;
    this.maxStringBytes = maxStringBytes;
  }

  @Override
  public void writeMessageBegin(TMessage message) throws TException {
    super.writeMessageBegin(message);
    if (message.type == TMessageType.CALL) {
      identity.write(this);
    }
  }

  @Override
  public TMessage readMessageBegin() throws TException {
    TMessage message = super.readMessageBegin();
    callBegins = message.type != TMessageType.REPLY && message.type != TMessageType.EXCEPTION;
    return message;
  }

  @Override
  public TField readFieldBegin() throws TException {
    if (callBegins) {
      callBegins = false;
      return identity.check(this);
    }
    return super.readFieldBegin();
  }

  @Override
  public void writeString(String text) throws TException {
    if (Utf8Parts.isShort(text)) {
      super.writeString(text);
      return;
    }
    long size = Utf8Parts.length(text);
    if (size > Integer.MAX_VALUE) {
      throw new TProtocolException(
          TProtocolException.SIZE_LIMIT, "A text of " + size + " bytes is too large to be sent");
    }
    writeI32((int) size);
    for (int from = 0; from < text.length(); from = Utf8Parts.end(text, from)) {
      byte[] part = Utf8Parts.part(text, from);
      transport.write(part, 0, part.length);
    }
  }

  @Override
  public String readString() throws TException {
    return readStringBody(readI32());
  }

  @Override
  public String readStringBody(int size) throws TException {
    byte[] bytes = readBytes(size);
    try {
      return new String(bytes, StandardCharsets.UTF_8);
    } catch (OutOfMemoryError e) {
      throw noMemory(size);
    }
  }

  @Override
  public ByteBuffer readBinary() throws TException {
    return ByteBuffer.wrap(readBytes(readI32()));
  }

  @Override
  protected void skipBinary() throws TException {
    skipBytes(checked(readI32()));
  }

  private int checked(int size) throws TException {
    if (size < 0) {
      throw new TProtocolException(TProtocolException.NEGATIVE_SIZE, "Negative length: " + size);
    }
    if (size > maxStringBytes) {
      throw tooLong(size, "zeppelin.cluster.rpc.call.max.bytes is " + maxStringBytes);
    }
    transport.checkReadBytesAvailable(size);
    return size;
  }

  private static TProtocolException tooLong(int size, String reason) {
    return new TProtocolException(
        TProtocolException.SIZE_LIMIT, "A message of " + size + " bytes is too large: " + reason);
  }

  private byte[] readBytes(int unchecked) throws TException {
    int size = checked(unchecked);
    if (size <= PART_BYTES) {
      byte[] bytes = new byte[size];
      transport.readAll(bytes, 0, size);
      return bytes;
    }
    try {
      return joined(readParts(size), size);
    } catch (OutOfMemoryError e) {
      throw noMemory(size);
    }
  }

  private static TProtocolException noMemory(int size) {
    return tooLong(size, "the server does not have enough memory; increase ZEPPELIN_MEM");
  }

  /** Allocates memory for the bytes that arrive, not for the announced size. */
  private Deque<byte[]> readParts(int size) throws TException {
    Deque<byte[]> parts = new ArrayDeque<>();
    for (int left = size; left > 0; left -= parts.getLast().length) {
      byte[] part = new byte[Math.min(left, PART_BYTES)];
      transport.readAll(part, 0, part.length);
      parts.add(part);
    }
    return parts;
  }

  /**
   * Joins the parts. Empties the queue, so that each part can be garbage-collected once it is
   * copied.
   */
  private static byte[] joined(Deque<byte[]> parts, int size) {
    byte[] bytes = new byte[size];
    int length = 0;
    while (!parts.isEmpty()) {
      byte[] part = parts.poll();
      System.arraycopy(part, 0, bytes, length, part.length);
      length += part.length;
    }
    return bytes;
  }

  @Override
  public void readMessageEnd() throws TException {
    transport.endMessage();
  }
}
