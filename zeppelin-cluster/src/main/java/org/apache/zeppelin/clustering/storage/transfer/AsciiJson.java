// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.output.WriterOutputStream;
import org.apache.zeppelin.clustering.heap.Streamed;

/**
 * Writes JSON with escapes for all characters outside ASCII. For one thread. The escapes are in
 * lower case, unlike those of Commons Text: another spelling would change the files of each Git
 * mirror.
 */
public final class AsciiJson extends Writer {

  private static final int BUFFER_CHARS = 8_192;
  private static final int ESCAPE_BYTES = 6;
  private static final int DELETE = 0x7f;
  private static final int BYTE_ORDER_MARK = 0xfeff;

  private final byte[] escaped = new byte[ESCAPE_BYTES * BUFFER_CHARS];
  private final OutputStream out;
  private boolean begun;

  private AsciiJson(OutputStream out) {
    this.out = out;
  }

  public static Streamed.Producer of(Streamed json, Charset charset) {
    return out -> {
      OutputStream decoding =
          WriterOutputStream.builder()
              .setWriter(new AsciiJson(out))
              .setCharsetDecoder(
                  charset
                      .newDecoder()
                      .onMalformedInput(CodingErrorAction.REPLACE)
                      .onUnmappableCharacter(CodingErrorAction.REPLACE))
              .setBufferSize(BUFFER_CHARS)
              .get();
      json.writeTo(decoding);
      decoding.close();
    };
  }

  /** Returns the same JSON in UTF-8, of which ASCII is a part. */
  public static Streamed.Producer inUtf8(Streamed json, Charset charset) {
    return charset.equals(StandardCharsets.UTF_8) ? json::writeTo : of(json, charset);
  }

  @Override
  public void write(char[] chars, int offset, int length) throws IOException {
    int end = 0;
    for (int i = offset; i < offset + length; i++) {
      char c = chars[i];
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

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
