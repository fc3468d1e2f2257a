// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;

/**
 * Serializes an answer that contains a whole note, to the same text as Zeppelin. The buffer of
 * Zeppelin doubles, and so needs up to three times the text in contiguous heap. Any thread may
 * call.
 */
@TouchesZeppelin("send a large note with few copies")
public final class NoteAnswers {

  private static final int PIECE_CHARS = 32 << 10;

  /** From this release of Java on, a join needs one large array, and a builder still needs two. */
  private static final int JOINS_IN_PLACE = 17;

  private static final Gson REST = new Gson();

  private NoteAnswers() {}

  /**
   * @param gson that of Zeppelin's websocket; null for an answer of the REST API
   * @throws UncheckedIOException if the heap runs out, with a message for the user
   */
  public static String json(Object gson, Object answer) {
    try {
      return inPieces(gson, answer);
    } catch (OutOfMemoryError e) {
      String message =
          "The note cannot be sent: the server has no memory for it now. Try again, download it from"
              + " /api/notebook/export/ID, or raise -Xmx in ZEPPELIN_MEM";
      throw new UncheckedIOException(message, new IOException(message, e));
    }
  }

  private static String inPieces(Object gson, Object answer) {
    Pieces pieces = new Pieces();
    (gson == null ? REST : (Gson) gson).toJson(answer, pieces);
    pieces.flush();
    if (Runtime.version().feature() >= JOINS_IN_PLACE) {
      return String.join("", pieces.all);
    }
    StringBuilder whole = new StringBuilder(pieces.all.stream().mapToInt(String::length).sum());
    while (!pieces.all.isEmpty()) {
      whole.append(pieces.all.remove());
    }
    return whole.toString();
  }

  /** Small strings, which the garbage collector can move. */
  private static final class Pieces extends Writer {
    private final Deque<String> all = new ArrayDeque<>();
    private final StringBuilder last = new StringBuilder();

    @Override
    public void write(String text, int offset, int length) {
      for (int at = offset; at < offset + length; at += PIECE_CHARS) {
        last.append(text, at, Math.min(at + PIECE_CHARS, offset + length));
        if (last.length() >= PIECE_CHARS) {
          flush();
        }
      }
    }

    @Override
    public void write(char[] text, int offset, int length) {
      last.append(text, offset, length);
    }

    @Override
    public void flush() {
      all.add(last.toString());
      last.setLength(0);
    }

    @Override
    public void close() {}
  }
}
