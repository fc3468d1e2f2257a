// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.Objects;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.Entry;

/** One record of a {@link Table}, with its place in the log. Thread-safe. */
public final class Row<V> {

  private final Table<V> table;
  private final Entry entry;

  Row(Table<V> table, Entry entry) {
    this.table = table;
    this.entry = entry;
  }

  /** Returns the version that a compare-and-set expects: 0 for a missing row. */
  public static long versionOf(Optional<? extends Row<?>> row) {
    return row.isPresent() ? row.get().version() : 0;
  }

  /** The key without the prefix of the table; empty in a table with one row. */
  public String id() {
    return table.id(entry.getKey());
  }

  /**
   * Returns the value without a copy. A Thrift struct is part of the replicated state, so <b>never
   * change it</b> or its collections: change its {@code deepCopy()}. Other values are decoded at
   * each call.
   */
  public V value() {
    return table.codec.decode(entry.getValue());
  }

  /** Returns a row at the same place in the log, with another value. Commits nothing. */
  public Row<V> withValue(V value) {
    return new Row<>(table, entry.deepCopy().setValue(table.codec.encode(value)));
  }

  /** Log index of the last change. */
  public long version() {
    return entry.getVersion();
  }

  /** Log index at which the row was created. */
  public long epoch() {
    return entry.getEpoch();
  }

  /** The session whose end deletes the row; null if there is none. */
  public String session() {
    return entry.getSession();
  }

  /** The leader's wall clock at the last change, for people to read. */
  public long modifiedMillis() {
    return entry.getModifiedMillis();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Row && entry.equals(((Row<?>) other).entry);
  }

  @Override
  public int hashCode() {
    return Objects.hash(entry.getKey(), version());
  }

  /** Leaves out the value, which can be a secret. */
  @Override
  public String toString() {
    return entry.getKey() + " version=" + version();
  }
}
