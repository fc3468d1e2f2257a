// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.Charsets;
import org.apache.commons.io.input.BOMInputStream;

/** Reads a small text file as people save it, also with an editor or a shell of Windows. */
public final class SavedText {

  private SavedText() {}

  /**
   * Returns the text without a byte order mark, and with a line feed at the end of each line.
   *
   * @throws IOException also if the file is neither UTF-8 nor UTF-16 with a mark
   */
  public static String read(Path file) throws IOException {
    try {
      return decode(file).replaceAll("\r\n?", "\n");
    } catch (CharacterCodingException e) {
      throw new IOException(file + " has an unknown encoding: save it as UTF-8", e);
    }
  }

  /**
   * Returns the text without a byte order mark, and with the line ends that it has.
   *
   * @throws CharacterCodingException if the file is neither UTF-8 nor UTF-16 with a mark
   */
  public static String decode(Path file) throws IOException {
    try (BOMInputStream in = withoutMark(Files.readAllBytes(file))) {
      return charset(in).newDecoder().decode(ByteBuffer.wrap(in.readAllBytes())).toString();
    }
  }

  /** Returns the start of a file of any length. Invalid bytes become U+FFFD. */
  public static String start(Path file, int maxBytes) throws IOException {
    try (InputStream whole = Files.newInputStream(file);
        BOMInputStream in = withoutMark(whole.readNBytes(maxBytes))) {
      return new String(in.readAllBytes(), charset(in));
    }
  }

  private static BOMInputStream withoutMark(byte[] bytes) throws IOException {
    return BOMInputStream.builder()
        .setByteArray(bytes)
        .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
        .get();
  }

  private static Charset charset(BOMInputStream in) throws IOException {
    return Charsets.toCharset(in.getBOMCharsetName(), UTF_8);
  }
}
