// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.shaded.thrift.TBase;

/**
 * Says what the rename of a user does to a table that has names of users. {@link RenamedRows}
 * applies the rules. Immutable.
 */
final class RenameRule<V> {

  /** Computes the change of one row. */
  @FunctionalInterface
  interface Step<V> {
    /** Returns no commands if the row does not have the old name. */
    List<Command> commands(MetadataView view, Table<V> table, Row<V> row, String from, String to);
  }

  /** Names the rule in the design page. */
  final String name;

  /** The command prints these two with the number of rows, as in "Homes: 2 homes." */
  final String title;

  final String unit;

  /** Null if the rule itself changes nothing. */
  final Step<V> step;

  private RenameRule(String name, String title, String unit, Step<V> step) {
    this.name = name;
    this.title = title;
    this.unit = unit;
    this.step = step;
  }

  /** The rows keep the old name, because they describe the past, a process or the old account. */
  static <V> RenameRule<V> kept() {
    return new RenameRule<>("kept", "", "", null);
  }

  /** The command has a step of its own, because it needs the owner of a note, a key or Shiro. */
  static <V> RenameRule<V> ownStep() {
    return new RenameRule<>("own step", "", "", null);
  }

  /**
   * The id is the name, alone or with a dash and the id of a note. The row moves to the new name.
   * If that has a row, it keeps its own.
   */
  static <V> RenameRule<V> moved(String title, String unit) {
    return new RenameRule<>("moved", title, unit, RenameRule::move);
  }

  /**
   * The new name replaces the old one in the permissions of each row.
   *
   * @param part returns the permissions in a value without a copy, or null if it has none
   */
  static <V extends TBase<V, ?>> RenameRule<V> permissions(
      String title, Function<V, PermissionEntry> part) {
    return new RenameRule<>(
        "replaced",
        title,
        "note",
        (view, table, row, from, to) -> {
          PermissionEntry present = part.apply(row.value());
          if (present == null || lists(present).noneMatch(names -> names.contains(from))) {
            return List.of();
          }
          V changed = row.value().deepCopy();
          lists(part.apply(changed)).forEach(names -> replace(names, from, to));
          return List.of(table.set(row.id(), row.version(), changed, row.session()));
        });
  }

  private static <V> List<Command> move(
      MetadataView view, Table<V> table, Row<V> row, String from, String to) {
    String id = row.id();
    boolean withNote =
        id.startsWith(from + "-") && view.notes().path(id.substring(from.length() + 1)).isPresent();
    if (!id.equals(from) && !withNote) {
      return List.of();
    }
    String newId = to + id.substring(from.length());
    return view.has(table, newId)
        ? List.of(table.remove(id))
        : List.of(table.remove(id), table.set(newId, 0, row.value(), row.session()));
  }

  private static Stream<List<String>> lists(PermissionEntry all) {
    return Stream.of(all.getOwners(), all.getReaders(), all.getWriters(), all.getRunners());
  }

  private static void replace(List<String> sorted, String from, String to) {
    if (sorted.remove(from) && !sorted.contains(to)) {
      sorted.add(to);
      Collections.sort(sorted);
    }
  }
}
