// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.apache.zeppelin.clustering.heap.Streamed;

/** Writes JSON with escapes for all characters outside ASCII. For one thread. */
public final class AsciiJson extends OutputStream {

  private static final int BUFFER = 4_096;
  private static final int ESCAPE_BYTES = 6;
  private static final int DELETE = 0x7f;
  private static final int BYTE_ORDER_MARK = 0xfeff;

  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER);
  private final CharBuffer chars = CharBuffer.allocate(2 * BUFFER);
  private final byte[] escaped = new byte[ESCAPE_BYTES * chars.capacity()];
  private final CharsetDecoder decoder;
  private final OutputStream out;
  private boolean begun;

  private AsciiJson(Charset charset, OutputStream out) {
    this.decoder =
        charset
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .onUnmappableCharacter(CodingErrorAction.REPLACE);
    this.out = out;
  }

  public static Streamed.Producer of(Streamed json, Charset charset) {
    return out -> {
      AsciiJson ascii = new AsciiJson(charset, out);
      json.writeTo(ascii);
      ascii.drain(true);
    };
  }

  /** Returns the same JSON in UTF-8, of which ASCII is a part. */
  public static Streamed.Producer inUtf8(Streamed json, Charset charset) {
    return charset.equals(StandardCharsets.UTF_8) ? json::writeTo : of(json, charset);
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one});
  }

  @Override
  public void write(byte[] part, int offset, int length) throws IOException {
    int done = 0;
    while (done < length) {
      int count = Math.min(length - done, bytes.remaining());
      bytes.put(part, offset + done, count);
      done += count;
      drain(false);
    }
  }

  private void drain(boolean last) throws IOException {
    decoder.decode(bytes.flip(), chars.clear(), last);
    bytes.compact();
    int end = 0;
    for (int i = 0; i < chars.position(); i++) {
      char c = chars.get(i);
      if (c <= DELETE) {
        escaped[end++] = (byte) c;
      } else if (begun || c != BYTE_ORDER_MARK) {
        escaped[end++] = '\\';
        escaped[end++] = 'u';
        for (int shift = 12; shift >= 0; shift -= 4) {
          escaped[end++] = (byte) Character.forDigit((c >> shift) & 0xf, 16);
        }
      }
      begun = true;
    }
    out.write(escaped, 0, end);
  }
}
