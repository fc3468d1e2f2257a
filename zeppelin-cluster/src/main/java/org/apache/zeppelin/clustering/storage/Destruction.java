// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Strings;
import com.google.common.collect.Sets;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.content.Patch;
import org.apache.zeppelin.clustering.content.VersionCause;

/**
 * Finds out whether a save destroys work, by comparing the two texts of the note. So it does not
 * matter which request has made the change. Pure functions.
 */
final class Destruction {
  /** About five lines of code. */
  static final int MUCH = 400;

  /** The parts of a note whose loss counts at any size. */
  enum Guarded {
    TEXTS,
    RESULTS
  }

  private Destruction() {}

  /**
   * Returns why the previous text needs a version; empty if it needs none.
   *
   * @param resultsCount asked only if the save may destroy results
   * @param areKept whether versions have the results with these {@link ResultMarks}
   */
  static Optional<VersionCause> of(
      byte[] previous,
      byte[] next,
      Set<Guarded> guarded,
      BooleanSupplier resultsCount,
      Predicate<Set<List<String>>> areKept) {
    boolean small = Patch.keepsAllBut(MUCH, previous, next);
    if (small && guarded.isEmpty()) {
      // Spares an ordinary edit the parser.
      return Optional.empty();
    }
    try {
      Map<String, String> texts = texts(next);
      long lost =
          texts(previous).entrySet().stream()
              .mapToLong(each -> replaced(each.getValue(), texts.getOrDefault(each.getKey(), "")))
              .sum();
      if (guarded.contains(Guarded.TEXTS) ? lost > 0 : !small && lost >= MUCH) {
        return Optional.of(VersionCause.REPLACE_TEXT);
      }
      return (!small || guarded.contains(Guarded.RESULTS))
              && resultsCount.getAsBoolean()
              && !areKept.test(Sets.difference(ResultMarks.of(previous), ResultMarks.of(next)))
          ? Optional.of(VersionCause.REPLACE_RESULTS)
          : Optional.empty();
    } catch (IOException | IllegalStateException notANote) {
      return Optional.empty();
    } catch (OutOfMemoryError e) {
      // A version costs no heap.
      return Optional.of(VersionCause.REPLACE_TEXT);
    }
  }

  /** The number of characters from the first to the last one that the next text has changed. */
  private static int replaced(String previous, String next) {
    int start = Strings.commonPrefix(previous, next).length();
    int end = Strings.commonSuffix(previous.substring(start), next.substring(start)).length();
    return previous.length() - start - end;
  }

  /** The text of each paragraph, by id. */
  private static Map<String, String> texts(byte[] json) throws IOException {
    Map<String, String> texts = new HashMap<>();
    try (JsonReader note =
        new JsonReader(new InputStreamReader(new ByteArrayInputStream(json), UTF_8))) {
      note.beginObject();
      while (!note.nextName().equals("paragraphs")) {
        note.skipValue();
      }
      note.beginArray();
      while (note.hasNext()) {
        Map<String, String> fields = new HashMap<>();
        note.beginObject();
        while (note.hasNext()) {
          String name = note.nextName();
          if ((name.equals("id") || name.equals("text")) && note.peek() == JsonToken.STRING) {
            fields.put(name, note.nextString());
          } else {
            note.skipValue();
          }
        }
        note.endObject();
        texts.put(fields.get("id"), fields.getOrDefault("text", ""));
      }
    }
    return texts;
  }
}
