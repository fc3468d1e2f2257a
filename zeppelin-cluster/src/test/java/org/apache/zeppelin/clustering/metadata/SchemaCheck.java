// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.Entry;

/** Compares a replicated state with the {@link Schema}. Replicas accept any key below lock/. */
public final class SchemaCheck {

  private SchemaCheck() {}

  /** Returns a sentence for each entry that has no table, or that its table cannot decode. */
  public static List<String> faults(MetadataView view) {
    List<String> faults = new ArrayList<>();
    for (Entry entry : view.list("")) {
      Optional<Table<?>> table = Schema.tableOf(entry.getKey());
      if (table.isEmpty()) {
        faults.add("no table declares " + entry.getKey());
        continue;
      }
      try {
        Objects.requireNonNull(table.get().row(entry).value());
      } catch (RuntimeException e) {
        faults.add("cannot decode " + entry.getKey() + ": " + e);
      }
    }
    return faults;
  }
}
