// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.Session;

/** Immutable state of the metadata after the log was applied up to {@link #index()}. */
public interface MetadataView {

  /** Log index of the last applied request; 0 before the first. */
  long index();

  /** The format that all members support. Do not write data that only a later format allows. */
  Format format();

  /** Tells this log from another one that has the same beginning. */
  Lineage lineage();

  /** Returns the row. No read of a table copies a value: see {@link Row#value}. */
  default <V> Optional<Row<V>> row(Table<V> table, String id) {
    return get(table.key(id)).map(table::row);
  }

  default <V> Optional<Row<V>> row(Table<V> table) {
    return row(table, table.onlyId());
  }

  default <V> Optional<V> value(Table<V> table, String id) {
    return row(table, id).map(Row::value);
  }

  default <V> Optional<V> value(Table<V> table) {
    return row(table).map(Row::value);
  }

  default boolean has(Table<?> table, String id) {
    return row(table, id).isPresent();
  }

  default boolean has(Table<?> table) {
    return row(table).isPresent();
  }

  /** Returns the version of the row; 0 if there is none. */
  default long version(Table<?> table, String id) {
    return version(table.key(id));
  }

  default long version(Table<?> table) {
    return version(table, table.onlyId());
  }

  /** Returns a new list of all rows, sorted by id. */
  default <V> List<Row<V>> rows(Table<V> table) {
    return rows(table, "");
  }

  /** Returns a new list of the rows whose ids begin with the text, sorted by id. */
  <V> List<Row<V>> rows(Table<V> table, String idPrefix);

  /** Returns a new map with the versions of all rows, sorted by id. */
  default Map<String, Long> versions(Table<?> table) {
    Map<String, Long> versions = new LinkedHashMap<>();
    rows(table).forEach(row -> versions.put(row.id(), row.version()));
    return versions;
  }

  /**
   * Returns the ids of the rows that were created, changed or deleted since an earlier view. The
   * work depends on the number of changes, not on the number of rows, unless a snapshot was
   * installed in between. A periodic task needs no {@link Watch} for this.
   *
   * @param earlier null for all rows
   */
  default Set<String> changedSince(MetadataView earlier, Table<?> table) {
    Set<String> ids = changedSince(earlier, table.key(""));
    if (table.hasOneRow()) {
      ids.retainAll(Set.of(""));
    }
    return ids;
  }

  /** Whether the format of the cluster allows writes to the table. */
  default boolean supports(Table<?> table) {
    return format().number() >= table.firstFormat;
  }

  /** The tree of notes, which follows from the entries. */
  NoteTree notes();

  /**
   * False if the note was removed, or has never existed. True also for a note that the tree lacks
   * because its file is missing, or because it waits for its import.
   */
  boolean hasNote(String noteId);

  /** Number of interpreter processes that the server manages. */
  int processes(String manager);

  /** Number of the user's interpreter processes that the server manages. */
  int processes(String manager, String user);

  Optional<Session> session(String id);

  List<Session> sessions();

  // Raw keys and entries, also without a copy. Only the packages of the metadata use them.

  Optional<Entry> get(String key);

  /** Returns the version of the entry; 0 if there is none. */
  default long version(String key) {
    return get(key).map(Entry::getVersion).orElse(0L);
  }

  /** Returns the entries whose keys start with the prefix, sorted by key. */
  List<Entry> list(String prefix);

  /** Like {@link #changedSince(MetadataView, Table)}. Returns the keys without the prefix. */
  Set<String> changedSince(MetadataView earlier, String prefix);
}
