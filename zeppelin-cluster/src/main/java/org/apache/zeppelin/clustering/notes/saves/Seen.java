// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Map;

/**
 * What a page had seen when it sent a change, apart from the text. The field {@code clusterSeen} is
 * either "late", or has digests: of the title, and {@code NAME=VALUE} for each form with a text.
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

  /** Whether the change would overwrite a title or a form value that the page has not seen. */
  boolean misses(String title, Map<String, Object> values) {
    return !parts.contains(TextDigest.of(title))
        || values.entrySet().stream().anyMatch(this::misses);
  }

  private boolean misses(Map.Entry<String, Object> form) {
    String name = TextDigest.of(form.getKey()) + "=";
    return parts.stream().anyMatch(part -> part.startsWith(name))
        && !parts.contains(name + TextDigest.of(String.valueOf(form.getValue())));
  }
}
