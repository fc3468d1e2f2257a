// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.ForJava11;
import org.apache.zeppelin.clustering.metadata.wire.Entry;

/** Compares a replicated state with the {@link Schema}. Replicas accept any key below lock/. */
@ForJava11
public final class SchemaCheck {

  private SchemaCheck() {}

  /** Returns a sentence for each entry that has no table, or that its table cannot decode. */
  public static List<String> faults(MetadataView view) {
    return faults(null, view);
  }

  /** The same for the entries that were written since an earlier state. */
  public static List<String> faults(MetadataView earlier, MetadataView view) {
    return view.changedSince(earlier, "").stream()
        .flatMap(key -> view.get(key).flatMap(SchemaCheck::fault).stream())
        .collect(Collectors.toList());
  }

  private static Optional<String> fault(Entry entry) {
    Optional<Table<?>> table = Schema.tableOf(entry.getKey());
    if (table.isEmpty()) {
      return Optional.of("no table declares " + entry.getKey());
    }
    try {
      Objects.requireNonNull(table.get().row(entry).value());
      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of("cannot decode " + entry.getKey() + ": " + e);
    }
  }
}
