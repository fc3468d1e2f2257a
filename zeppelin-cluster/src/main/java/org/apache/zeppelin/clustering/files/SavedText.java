// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.files;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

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
      return decode(file).replaceFirst("^\ufeff", "").replaceAll("\r\n?", "\n");
    } catch (CharacterCodingException e) {
      throw new IOException(file + " has an unknown encoding: save it as UTF-8", e);
    }
  }

  /**
   * Returns the text as it is.
   *
   * @throws CharacterCodingException if the file is neither UTF-8 nor UTF-16 with a mark
   */
  public static String decode(Path file) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    int mark = bytes.limit() < 2 ? 0 : bytes.getChar(0);
    Charset charset = mark == 0xfeff || mark == 0xfffe ? UTF_16 : UTF_8;
    return charset.newDecoder().decode(bytes).toString();
  }
}
