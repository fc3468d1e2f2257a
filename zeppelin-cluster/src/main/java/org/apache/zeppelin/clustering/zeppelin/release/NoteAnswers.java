// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.notebook.Note;

/**
 * Serializes an answer that contains a note or a paragraph, to the same text as Zeppelin, but
 * without what {@link SharedParagraphs} keeps from readers. Unchanged results come from {@link
 * NoteBytes}. The buffer of Zeppelin doubles, and so needs up to three times the text in contiguous
 * heap. Any thread may call.
 */
@TouchesZeppelin("send a large note with few copies")
public final class NoteAnswers {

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
      return inPieces(gson, answer instanceof Message ? forReaders((Message) answer) : answer);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (OutOfMemoryError e) {
      String message =
          "The note cannot be sent: the server has no memory for it now. Try again, download it from"
              + " /api/notebook/export/ID, or raise -Xmx in ZEPPELIN_MEM";
      throw new UncheckedIOException(message, new IOException(message, e));
    }
  }

  /** The message keeps its live note, because a broadcast may serialize it again. */
  private static Message forReaders(Message message) {
    Object note = message.get("note");
    return note instanceof Note
        ? ShallowCopies.of(message).put("note", SharedParagraphs.forReaders((Note) note))
        : message;
  }

  private static String inPieces(Object gson, Object answer) throws IOException {
    List<byte[]> bytes = NoteBytes.pieces(gson == null ? REST : (Gson) gson, answer, UTF_8);
    // Small strings, which the garbage collector can move. Each frees its bytes.
    Deque<String> pieces = new ArrayDeque<>();
    for (int i = 0; i < bytes.size(); i++) {
      pieces.add(new String(bytes.set(i, null), UTF_8));
    }
    if (Runtime.version().feature() >= JOINS_IN_PLACE) {
      return String.join("", pieces);
    }
    StringBuilder whole = new StringBuilder(pieces.stream().mapToInt(String::length).sum());
    while (!pieces.isEmpty()) {
      whole.append(pieces.remove());
    }
    return whole.toString();
  }
}
