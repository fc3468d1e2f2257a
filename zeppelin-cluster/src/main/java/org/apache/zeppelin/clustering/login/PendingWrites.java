// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Table;

/**
 * Remembers writes that are committed but not applied on this server yet. So the next request of a
 * browser sees the result of its previous one. Thread safe.
 */
final class PendingWrites<V> {
  private final Table<V> table;

  private final Map<String, Write<V>> writes = new ConcurrentHashMap<>();

  private static final class Write<V> {
    private final long index;
    private final Row<V> entry;

    private Write(long index, Row<V> entry) {
      this.index = index;
      this.entry = entry;
    }
  }

  PendingWrites(Table<V> table) {
    this.table = table;
  }

  /** Records a committed entry. Forgets the writes that the view already has. */
  void wrote(Row<V> entry, MetadataView view) {
    writes.merge(
        entry.id(),
        new Write<>(entry.version(), entry),
        (before, now) -> before.index > now.index ? before : now);
    forget(view);
  }

  /** Hides the entry on this server while its deletion is committed. */
  void removing(String key) {
    writes.put(key, new Write<>(Long.MAX_VALUE, null));
  }

  /** Records that the deletion was committed. */
  void removed(String key, long index, MetadataView view) {
    writes.computeIfPresent(
        key, (k, write) -> write.entry == null ? new Write<>(index, null) : write);
    forget(view);
  }

  private void forget(MetadataView view) {
    writes.values().removeIf(write -> write.index <= view.index());
  }

  /** True if this server has deleted the entry and the view may still have it. */
  boolean isRemoved(String key, MetadataView view) {
    Write<V> own = writes.get(key);
    return own != null && own.entry == null && own.index > view.index();
  }

  /** Returns the entry that the view will have once it has all writes of this server. */
  Optional<Row<V>> over(String key, MetadataView view) {
    Write<V> own = writes.get(key);
    return own != null && own.index > view.index()
        ? Optional.ofNullable(own.entry)
        : view.row(table, key);
  }
}
