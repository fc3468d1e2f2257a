// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.junit.Test;

public class CodecTest {

  // Bytes of Thrift's compact protocol.
  private static final byte UNKNOWN_LIST = (byte) 0xF9;
  private static final byte LIST_OF_ONE_LIST = 0x19;
  private static final byte UNKNOWN_STRUCT = (byte) 0xFC;
  private static final byte NEXT_FIELD_A_STRUCT = 0x1C;

  private final LogRecord record =
      Log.record("c", 1, 1, List.of(Commands.put("note/a", "x"), Commands.publish("t", "p")));

  @Test
  public void decodeWholeRejectsUnknownFields() {
    assertEquals(record, Codec.decodeWhole(Codec.encode(record), new LogRecord()));
    // The third field has another type, as if a later release had added it.
    byte[] newer = Codec.encode(new RequestId("note/a", 7, 1));
    assertEquals(
        new CompareAndSetCommand("note/a", 7), Codec.decode(newer, new CompareAndSetCommand()));
    assertThrows(
        IllegalArgumentException.class, () -> Codec.decodeWhole(newer, new CompareAndSetCommand()));
  }

  /** The bytes are from a release without formats. */
  @Test
  public void aRecordOfTheFirstFormatIsReadAndWrittenUnchanged() {
    byte[] old =
        Base64.getDecoder()
            .decode(
                "HBwYAWMWAhYCABk8TBgBcxgDaDoxFpBOAAAcGApzZXJ2ZXIvaDoxHBwYA2g6MRgBaBUEFQYWCBUCGRgD"
                    + "Z3B1GAUwLjEuMAAAGAFzAAAcGAZub3RlL24cPBgDaDoxGAFzAAAAAAAWDgA=");
    LogRecord read = Codec.decodeWhole(old, new LogRecord());
    assertEquals(3, read.getRequest().getCommandsSize());
    assertArrayEquals(old, Codec.encode(read));
  }

  @Test
  public void truncatedAndTrailingBytesAreRefused() {
    byte[] bytes = Codec.encode(record);
    for (int length = 0; length < bytes.length; length++) {
      byte[] part = Arrays.copyOf(bytes, length);
      assertThrows(IllegalArgumentException.class, () -> Codec.decode(part, new LogRecord()));
    }
    byte[] longer = Arrays.copyOf(bytes, bytes.length + 1);
    assertThrows(IllegalArgumentException.class, () -> Codec.decode(longer, new LogRecord()));
  }

  @Test
  public void randomBytesAreDecodedOrRefused() {
    Random random = new Random(7);
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = new byte[random.nextInt(200)];
      random.nextBytes(bytes);
      try {
        Codec.decode(bytes, new LogRecord());
      } catch (IllegalArgumentException expected) {
        continue;
      }
    }
  }

  @Test
  public void anIncompleteStructIsNotEncoded() {
    assertThrows(IllegalArgumentException.class, () -> Codec.encode(new RequestId()));
  }

  /** The nested data is in an unknown field, which the decoder skips. */
  @Test
  public void dataThatIsNestedTooDeeplyIsRefused() {
    for (byte nested : new byte[] {LIST_OF_ONE_LIST, NEXT_FIELD_A_STRUCT}) {
      byte[] bytes = new byte[1_000_000];
      Arrays.fill(bytes, nested);
      bytes[0] = nested == LIST_OF_ONE_LIST ? UNKNOWN_LIST : UNKNOWN_STRUCT;
      Exception refusal =
          assertThrows(IllegalArgumentException.class, () -> Codec.decode(bytes, new LogRecord()));
      assertTrue(refusal.getMessage(), refusal.getMessage().contains("depth"));
    }
  }
}
