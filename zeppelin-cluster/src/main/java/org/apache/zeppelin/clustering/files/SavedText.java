// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.files;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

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
      return UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes(file)))
          .toString()
          .replaceAll("\r\n?", "\n");
    } catch (CharacterCodingException e) {
      throw new IOException(file + " has an unknown encoding: save it as UTF-8", e);
    }
  }

  /** Like {@link #bytes}, and undoes what pasting and joining do to the lines of PEM. */
  public static byte[] pem(Path file) throws IOException {
    byte[] content = bytes(file);
    String text = new String(content, UTF_8);
    return text.contains("-----BEGIN")
        ? text.replace("\ufeff", "")
            .replaceAll("-----(?=-----BEGIN)", "-----\n")
            .replaceAll("(?m)^\\h+|\\h+$", "")
            .getBytes(UTF_8)
        : content;
  }

  /** Returns a text with a byte order mark in UTF-8 without it, and other content as it is. */
  public static byte[] bytes(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    String mark = new BigInteger(1, Arrays.copyOf(content, 3)).toString(16);
    if (mark.startsWith("fffe") || mark.startsWith("feff")) {
      return new String(content, UTF_16).getBytes(UTF_8);
    }
    return mark.equals("efbbbf") ? Arrays.copyOfRange(content, 3, content.length) : content;
  }
}
