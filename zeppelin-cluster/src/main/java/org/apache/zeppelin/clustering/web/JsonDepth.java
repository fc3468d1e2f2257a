// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.stream.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;

/**
 * Limits the nesting depth of JSON texts. Gson parses recursively, so a text that nests too deeply
 * overflows the stack.
 */
public final class JsonDepth {

  /** Far above the depth of Zeppelin's messages, and safe for the stack of each JSON parser. */
  public static final int MAX = 200;

  private JsonDepth() {}

  /** Returns whether the text is JSON for Gson and nests at most {@link #MAX} levels. */
  public static boolean sane(String text) {
    return openAtEnd(new StringReader(text)) == 0;
  }

  /** Returns whether the text nests deeper than {@link #MAX} levels. False if it is not JSON. */
  public static boolean tooDeep(String text) {
    return openAtEnd(new StringReader(text)) > MAX;
  }

  /** The same for a text in UTF-8, without a copy of it. */
  static boolean tooDeep(byte[] text) {
    return openAtEnd(new InputStreamReader(new ByteArrayInputStream(text), UTF_8)) > MAX;
  }

  /**
   * Returns the number of objects and arrays that are open where reading stops: 0 after a complete
   * value, more than {@link #MAX} if the text nests too deeply, -1 if it is not JSON.
   *
   * <p>Uses Gson's own reader in lenient mode. Another parser could disagree with Gson about where
   * strings end, and compute another depth.
   */
  private static int openAtEnd(Reader text) {
    JsonReader reader = new JsonReader(text);
    reader.setLenient(true);
    try {
      return openAfterValue(reader);
    } catch (IOException | IllegalStateException | NumberFormatException e) {
      // The code that parses the text later reports or ignores the error.
      return -1;
    }
  }

  /**
   * Skips the next value of the reader.
   *
   * @throws IllegalStateException if the value nests deeper than {@link #MAX} levels
   */
  public static void skipValue(JsonReader reader) throws IOException {
    if (openAfterValue(reader) > 0) {
      throw new IllegalStateException("The value nests deeper than " + MAX + " levels");
    }
  }

  /** Reads one value, but stops when it nests deeper than {@link #MAX} levels. */
  private static int openAfterValue(JsonReader reader) throws IOException {
    int depth = 0;
    do {
      switch (reader.peek()) {
        case BEGIN_ARRAY:
          reader.beginArray();
          depth++;
          break;
        case BEGIN_OBJECT:
          reader.beginObject();
          depth++;
          break;
        case END_ARRAY:
          reader.endArray();
          depth--;
          break;
        case END_OBJECT:
          reader.endObject();
          depth--;
          break;
        case NAME:
          reader.nextName();
          break;
        default:
          reader.skipValue();
      }
    } while (depth > 0 && depth <= MAX);
    return depth;
  }
}
