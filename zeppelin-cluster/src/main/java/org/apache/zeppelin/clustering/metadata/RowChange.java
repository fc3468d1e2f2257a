// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.Entry;

/**
 * The creation, change or deletion of one row, as a {@link MetadataListener} receives it.
 * Immutable.
 */
public final class RowChange {

  private final long index;
  private final String key;
  private final Optional<Entry> before;
  private final Optional<Entry> after;

  RowChange(long index, String key, Optional<Entry> before, Optional<Entry> after) {
    this.index = index;
    this.key = key;
    this.before = before;
    this.after = after;
  }

  /** Log index of the request. */
  public long index() {
    return index;
  }

  public boolean isIn(Table<?> table) {
    return table.hasKey(key);
  }

  /** Returns the id of the row; empty if it is in another table. */
  public Optional<String> id(Table<?> table) {
    return isIn(table) ? Optional.of(table.id(key)) : Optional.empty();
  }

  public boolean creates() {
    return before.isEmpty();
  }

  public boolean deletes() {
    return after.isEmpty();
  }

  /** Empty if the row is new, or in another table. */
  public <V> Optional<Row<V>> before(Table<V> table) {
    return isIn(table) ? before.map(table::row) : Optional.empty();
  }

  /** Empty if the row is deleted, or in another table. */
  public <V> Optional<Row<V>> after(Table<V> table) {
    return isIn(table) ? after.map(table::row) : Optional.empty();
  }
}
