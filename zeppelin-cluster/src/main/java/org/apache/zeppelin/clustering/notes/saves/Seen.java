// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import com.google.common.base.Splitter;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * What a page had seen when it sent a change. The field {@code clusterSeen} is either "late", or
 * has digests: of the title, and {@code NAME=VALUE} for each form and setting with simple values.
 * In personalised mode they describe all recent versions of the user's copy, each also with {@code
 * text:TEXT}. {@link Mark} has the shared text.
 *
 * <p>The server returns a change for a new round if it has crossed another change of these fields.
 * If two changes of a chart or of the whole note's fields cross, the later one counts, as in
 * Zeppelin.
 */
final class Seen {

  private static final Gson GSON = new Gson();

  private final List<String> parts;

  Seen(String field) {
    parts = Splitter.on(' ').omitEmptyStrings().splitToList(field);
  }

  /** The change has waited in its page, which has checked it against the note of its round. */
  boolean isLate() {
    return parts.contains("late");
  }

  boolean hasDigests() {
    return !parts.isEmpty() && !isLate();
  }

  /** Whether the change would overwrite something that the page has not seen. */
  boolean missesChangeOf(LoadedNote.Editable paragraph) {
    return !parts.contains(TextDigest.of(paragraph.title()))
        || misses("params.", paragraph.formValues())
        || misses("config.", paragraph.settings())
        || differs("text:", paragraph.text());
  }

  private boolean misses(String kind, Map<String, Object> values) {
    try {
      return values != null
          && values.entrySet().stream()
              .anyMatch(
                  each -> differs(TextDigest.of(kind + each.getKey()) + "=", each.getValue()));
    } catch (ConcurrentModificationException e) {
      // A run changes these maps without a lock.
      return true;
    }
  }

  private boolean differs(String name, Object value) {
    return parts.stream().anyMatch(part -> part.startsWith(name))
        && !parts.contains(name + TextDigest.of(text(GSON.toJsonTree(value))));
  }

  /** As JavaScript's {@code String}. Another text, as for 1e21, only costs the page a round. */
  private static String text(JsonElement value) {
    if (value.isJsonArray()) {
      StringJoiner all = new StringJoiner(",");
      value.getAsJsonArray().forEach(each -> all.add(text(each)));
      return all.toString();
    }
    if (!value.isJsonPrimitive()) {
      return value.toString();
    }
    return value.getAsJsonPrimitive().isNumber()
        ? value.getAsBigDecimal().stripTrailingZeros().toPlainString()
        : value.getAsString();
  }
}
