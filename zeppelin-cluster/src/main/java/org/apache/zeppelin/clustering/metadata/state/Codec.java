// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.util.Arrays;
import org.apache.zeppelin.clustering.shaded.thrift.TBase;
import org.apache.zeppelin.clustering.shaded.thrift.TConfiguration;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TCompactProtocol;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TMemoryBuffer;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TMemoryInputTransport;

/** Converts Thrift structs to bytes and back, with Thrift's compact protocol. */
public final class Codec {

  private Codec() {}

  /**
   * @throws IllegalArgumentException if a required field is not set
   */
  public static byte[] encode(TBase<?, ?> struct) {
    try {
      TMemoryBuffer out = new TMemoryBuffer(256);
      struct.write(new TCompactProtocol(out));
      return Arrays.copyOf(out.getArray(), out.length());
    } catch (TException e) {
      throw new IllegalArgumentException(
          "A " + struct.getClass().getSimpleName() + " is incomplete: " + e.getMessage(), e);
    }
  }

  /**
   * Like {@link #decode}, but rejects fields that this release does not support. Thrift drops them
   * silently.
   *
   * @throws IllegalArgumentException if the bytes are not exactly one such struct, or contain
   *     unknown fields
   */
  public static <T extends TBase<?, ?>> T decodeWhole(byte[] bytes, T struct) {
    T decoded = decode(bytes, struct);
    // Only the order of maps and sets can vary, so a different length shows that fields were
    // dropped.
    int known = encode(decoded).length;
    if (known != bytes.length) {
      throw new IllegalArgumentException(
          "a "
              + struct.getClass().getSimpleName()
              + " has fields that this release does not support, or has an unusual encoding ("
              + known
              + " of "
              + bytes.length
              + " bytes were decoded)");
    }
    return decoded;
  }

  /**
   * Fills the empty struct and returns it.
   *
   * @throws IllegalArgumentException if the bytes are not exactly one such struct
   */
  public static <T extends TBase<?, ?>> T decode(byte[] bytes, T struct) {
    try {
      // Limit lengths to the size of the input. Otherwise damaged bytes could request gigabytes of
      // memory.
      TConfiguration limits =
          TConfiguration.custom()
              .setMaxMessageSize(Math.max(1, bytes.length))
              .setMaxFrameSize(Math.max(1, bytes.length))
              .build();
      TMemoryInputTransport in = new TMemoryInputTransport(limits, bytes);
      struct.read(new TCompactProtocol(in, bytes.length, bytes.length));
      if (in.getBytesRemainingInBuffer() != 0) {
        throw new IllegalArgumentException(
            in.getBytesRemainingInBuffer()
                + " unexpected bytes follow a "
                + struct.getClass().getSimpleName());
      }
      return struct;
    } catch (TException e) {
      throw new IllegalArgumentException(
          "Cannot decode "
              + bytes.length
              + " bytes as "
              + struct.getClass().getSimpleName()
              + ": "
              + e.getMessage(),
          e);
    }
  }
}
