// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.words.Words;

/**
 * What the rename of a user changes by the {@link RenameRule rules} of the tables, in one state.
 * Immutable.
 */
public final class RenamedRows {

  /** One request for each row. */
  private final Map<Table<?>, List<List<Command>>> requests = new LinkedHashMap<>();

  public RenamedRows(MetadataView view, String from, String to) {
    for (Table<?> table : Schema.tables()) {
      if (table.renameRule != null && table.renameRule.step != null) {
        requests.put(table, plan(view, table, from, to));
      }
    }
  }

  private static <V> List<List<Command>> plan(
      MetadataView view, Table<V> table, String from, String to) {
    return view.rows(table).stream()
        .map(row -> table.renameRule.step.commands(view, table, row, from, to))
        .filter(commands -> !commands.isEmpty())
        .collect(Collectors.toList());
  }

  /** Commit each on its own. After a conflict, start again from a newer state. */
  public List<List<Command>> requests() {
    return requests.values().stream().flatMap(List::stream).collect(Collectors.toList());
  }

  public int count(Table<?> table) {
    return requests.getOrDefault(table, List.of()).size();
  }

  /** A sentence for each table. */
  public List<String> summary() {
    return requests.keySet().stream()
        .map(
            table ->
                table.renameRule.title
                    + ": "
                    + Words.count(count(table), table.renameRule.unit)
                    + ".")
        .collect(Collectors.toList());
  }
}
