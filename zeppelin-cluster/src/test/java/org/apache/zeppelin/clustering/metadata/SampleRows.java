// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;

/** Rows and their changes, for tests without a log. */
public final class SampleRows {

  private SampleRows() {}

  public static <V> Row<V> row(Table<V> table, String id, V value, long epoch, long version) {
    return table.row(entry(table, id, value).setEpoch(epoch).setVersion(version));
  }

  public static Row<ProcessEntry> process(ProcessEntry value, long epoch) {
    return row(Schema.PROCESSES, value.getInterpreterGroupId(), value, epoch, epoch);
  }

  /** The row has the epoch 1. A value of null means that it is absent. */
  public static <V> RowChange change(long index, Table<V> table, String id, V before, V after) {
    return new RowChange(
        index,
        table.key(id),
        Optional.ofNullable(before).map(value -> entry(table, id, value)),
        Optional.ofNullable(after).map(value -> entry(table, id, value)));
  }

  private static <V> Entry entry(Table<V> table, String id, V value) {
    return new Entry().setKey(table.key(id)).setValue(table.codec.encode(value)).setEpoch(1);
  }
}
