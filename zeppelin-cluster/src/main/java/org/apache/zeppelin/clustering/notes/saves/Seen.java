// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Map;

/**
 * What a page had seen when it sent a change. The field {@code clusterSeen} is either "late", or
 * has digests: of the title, and {@code NAME=VALUE} for each form with a text. In personalised mode
 * they describe the user's copy, and {@code text:TEXT} follows. {@link Mark} has the shared text.
 */
final class Seen {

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

  boolean missesChangeOf(LoadedNote.Editable paragraph) {
    return misses(paragraph.title(), paragraph.formValues()) || differs("text:", paragraph.text());
  }

  /** Whether the change would overwrite a title or a form value that the page has not seen. */
  boolean misses(String title, Map<String, Object> values) {
    return !parts.contains(TextDigest.of(title))
        || values.entrySet().stream().anyMatch(this::misses);
  }

  private boolean misses(Map.Entry<String, Object> form) {
    return differs(TextDigest.of(form.getKey()) + "=", String.valueOf(form.getValue()));
  }

  private boolean differs(String name, String value) {
    return parts.stream().anyMatch(part -> part.startsWith(name))
        && !parts.contains(name + TextDigest.of(value));
  }
}
