// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.zeppelin.clustering.segments.StoredText;

/**
 * The difference between the text in the segments of a note, its base, and its present text.
 *
 * <p>The encoding is part of the metadata format. Numbers are big-endian. It begins with the length
 * (4 bytes) and the CRC-32C (4) of the text. Each step then has a number of new bytes (2), these
 * bytes, and the position (4) and length (4) of the part of the base that follows them.
 */
public final class Patch {
  /** Each save repeats the whole patch in the log, so a larger change goes into a segment. */
  public static final int MAX_BYTES = 16 * 1024;

  private static final int STEP_BYTES = Short.BYTES + 2 * Integer.BYTES;

  /** The shortest part of the base that is searched for. */
  private static final int BLOCK = 2 * Long.BYTES;

  private static final int MAX_BLOCKS = 1 << 15;
  private static final long MIXER = 0x9E3779B97F4A7C15L;

  private Patch() {}

  /** Returns the same patch for the same texts; empty if it would exceed {@link #MAX_BYTES}. */
  public static Optional<byte[]> between(byte[] base, byte[] text) {
    if (text.length > StoredText.MAX_BYTES) {
      return Optional.empty();
    }
    ByteBuffer patch = ByteBuffer.allocate(MAX_BYTES).putInt(text.length).putInt(checksum(text));
    ByteBuffer words = ByteBuffer.wrap(text);
    int[] blocks = blocks(base);
    int written = 0;
    int shift = 0;
    int at = 0;
    while (written < text.length) {
      if (at - written + STEP_BYTES > patch.remaining()) {
        return Optional.empty();
      }
      // Most changes, such as those of times, keep the length.
      int from = Math.min(at + shift, base.length);
      int length = common(base, from, text, at);
      if (length < BLOCK && at + BLOCK <= text.length) {
        from = blocks[slot(words, at, blocks.length)];
        length = common(base, from, text, at);
      }
      if (length < BLOCK && at + length < text.length) {
        at++;
        continue;
      }
      while (at > written && from > 0 && base[from - 1] == text[at - 1]) {
        at--;
        from--;
        length++;
      }
      patch.putShort((short) (at - written)).put(text, written, at - written);
      patch.putInt(from).putInt(length);
      shift = from - at;
      at += length;
      written = at;
    }
    return Optional.of(Arrays.copyOf(patch.array(), patch.position()));
  }

  /** True if the text certainly has all of the base, except for fewer than so many bytes. */
  public static boolean keepsAllBut(int bytes, byte[] base, byte[] text) {
    Optional<ByteBuffer> patch = between(base, text).map(ByteBuffer::wrap);
    if (patch.isEmpty()) {
      return false;
    }
    RangeSet<Integer> dropped = TreeRangeSet.create();
    dropped.add(Range.closedOpen(0, base.length));
    ByteBuffer steps = patch.get().position(2 * Integer.BYTES);
    while (steps.hasRemaining()) {
      int added = steps.getChar();
      int from = steps.position(steps.position() + added).getInt();
      dropped.remove(Range.closedOpen(from, from + steps.getInt()));
    }
    return dropped.asRanges().stream()
            .mapToInt(part -> part.upperEndpoint() - part.lowerEndpoint())
            .sum()
        < bytes;
  }

  /**
   * Returns the text that the patch was made for.
   *
   * @throws IOException if the patch is damaged, or has another base
   */
  public static byte[] apply(byte[] base, byte[] patch) throws IOException {
    try {
      ByteBuffer steps = ByteBuffer.wrap(patch);
      int total = steps.getInt();
      int sum = steps.getInt();
      if (total >= 0 && total == length(steps.duplicate())) {
        byte[] text = new byte[total];
        int at = 0;
        while (steps.hasRemaining()) {
          int added = steps.getChar();
          steps.get(text, at, added);
          int from = steps.getInt();
          int length = steps.getInt();
          System.arraycopy(base, from, text, at + added, length);
          at += added + length;
        }
        if (checksum(text) == sum) {
          return text;
        }
      }
      throw new IOException("its last changes do not match its stored text");
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new IOException("its last changes are damaged", e);
    }
  }

  private static long length(ByteBuffer steps) {
    long length = 0;
    while (steps.hasRemaining()) {
      int added = steps.getChar();
      steps.position(steps.position() + added + Integer.BYTES);
      length += (long) added + steps.getInt();
    }
    return length;
  }

  /** A hash table with the first position of each block. A long base has gaps between blocks. */
  private static int[] blocks(byte[] base) {
    int stride = Math.max(BLOCK, base.length / MAX_BLOCKS);
    int[] positions = new int[Integer.highestOneBit(base.length / stride + 1) * 4];
    ByteBuffer words = ByteBuffer.wrap(base);
    for (int at = base.length - BLOCK; at >= 0; at -= stride) {
      positions[slot(words, at, positions.length)] = at;
    }
    return positions;
  }

  private static int slot(ByteBuffer bytes, int at, int slots) {
    long hash = (Long.reverse(bytes.getLong(at) * MIXER) + bytes.getLong(at + Long.BYTES)) * MIXER;
    return (int) (hash >>> (Long.SIZE - Integer.numberOfTrailingZeros(slots)));
  }

  private static int common(byte[] base, int from, byte[] text, int at) {
    int differs = Arrays.mismatch(base, from, base.length, text, at, text.length);
    return differs < 0 ? text.length - at : differs;
  }

  private static int checksum(byte[] text) {
    CRC32C sum = new CRC32C();
    sum.update(text);
    return (int) sum.getValue();
  }
}
