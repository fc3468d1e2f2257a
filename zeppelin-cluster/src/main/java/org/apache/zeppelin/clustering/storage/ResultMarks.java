// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Identifies each result in the JSON of a note by its paragraph and the date of its end. Pure
 * functions, which skip the output itself.
 *
 * <p>Before a run by a schedule or by REST, a note gets a version if it has a result that its
 * newest revision and versions lack. The rest of the text cannot decide that, because it changes
 * after every run.
 */
final class ResultMarks {
  private ResultMarks() {}

  /**
   * Returns a mark for each paragraph that has a result.
   *
   * @throws IOException if the text is not that of a note
   */
  static Set<List<String>> of(byte[] text) throws IOException {
    Set<List<String>> marks = new HashSet<>();
    try (JsonReader note =
        new JsonReader(new InputStreamReader(new ByteArrayInputStream(text), UTF_8))) {
      note.beginObject();
      while (note.hasNext()) {
        if (note.nextName().equals("paragraphs")) {
          note.beginArray();
          while (note.hasNext()) {
            ofParagraph(note).ifPresent(marks::add);
          }
          break;
        }
        note.skipValue();
      }
    } catch (IllegalStateException e) {
      throw new IOException("the text is not that of a note", e);
    }
    return marks;
  }

  private static Optional<List<String>> ofParagraph(JsonReader paragraph) throws IOException {
    String id = "";
    String finished = "";
    boolean hasResult = false;
    paragraph.beginObject();
    while (paragraph.hasNext()) {
      String field = paragraph.nextName();
      JsonToken type = paragraph.peek();
      if (field.equals("id") && type == JsonToken.STRING) {
        id = paragraph.nextString();
      } else if (field.equals("dateFinished") && type == JsonToken.STRING) {
        finished = paragraph.nextString();
      } else {
        hasResult |= field.equals("results") && type == JsonToken.BEGIN_OBJECT;
        paragraph.skipValue();
      }
    }
    paragraph.endObject();
    return hasResult ? Optional.of(List.of(id, finished)) : Optional.empty();
  }
}
