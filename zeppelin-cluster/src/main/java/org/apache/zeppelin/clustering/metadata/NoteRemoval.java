// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.wire.Command;

/**
 * Defines when a note counts as removed, and finds the rows that end with it. {@link Schema}
 * declares their tables. Pure functions.
 */
public final class NoteRemoval {

  private NoteRemoval() {}

  /**
   * A note exists while it is in the tree, or is awaited. The state machine keeps its permissions
   * for just that time, except with a shared storage, where a row in {@link Schema#REMOVALS} ends
   * it earlier.
   *
   * @param stored whether the state has a raw key
   */
  public static boolean exists(String noteId, Predicate<String> stored) {
    return NoteRows.WITH_PERMISSIONS.stream().anyMatch(table -> stored.test(table.key(noteId)))
        && !stored.test(Schema.REMOVALS.key(noteId));
  }

  /** Returns the note whose {@link #exists existence} depends on a raw key, if there is one. */
  public static Optional<String> noteOf(String key) {
    return Stream.of(Schema.PERMISSIONS, Schema.AWAITED_NOTES, Schema.REMOVALS)
        .filter(table -> table.hasKey(key))
        .map(table -> table.id(key))
        .findFirst();
  }

  /**
   * Returns the raw keys that the state machine deletes with a note. Some may have no entry.
   *
   * @param outlasts selects the tables whose rows stay, in an old log
   * @param ids returns the ids of a table that begin with a text
   */
  public static List<String> keys(
      String noteId, Predicate<Table<?>> outlasts, BiFunction<Table<?>, String, List<String>> ids) {
    List<String> keys = new ArrayList<>();
    for (Table<?> table : tables(outlasts)) {
      List<String> ofNote =
          hasOneRowPerNote(table) ? List.of(noteId) : ids.apply(table, noteId + "/");
      ofNote.forEach(id -> keys.add(table.key(id)));
    }
    return keys;
  }

  /** Returns the notes that do not exist, but have rows that end with them. */
  public static Set<String> notesWithLeftovers(MetadataView view) {
    Set<String> noteIds = new HashSet<>();
    for (Table<?> table : sweptTables()) {
      view.rows(table).forEach(row -> noteIds.add(noteId(table, row)));
    }
    noteIds.removeIf(noteId -> !isGone(view, noteId));
    return noteIds;
  }

  /**
   * Returns a request that deletes such rows; empty if there are none. It fails if the note has
   * come back since the view.
   *
   * @param most the maximum number of rows
   */
  public static List<Command> deleteLeftovers(MetadataView view, String noteId, int most) {
    List<Command> commands = new ArrayList<>();
    for (Table<?> table : sweptTables()) {
      view.rows(table, noteId).stream()
          .filter(row -> noteId(table, row).equals(noteId))
          .limit(most - commands.size())
          .forEach(row -> commands.add(table.remove(row.id(), row.version())));
    }
    if (commands.isEmpty() || !isGone(view, noteId)) {
      return List.of();
    }
    for (Table<?> table : List.of(Schema.PERMISSIONS, Schema.PATHS, Schema.DRAFTS)) {
      commands.add(table.require(noteId, view.version(table, noteId)));
    }
    return List.copyOf(commands);
  }

  private static boolean isGone(MetadataView view, String noteId) {
    return !view.hasNote(noteId) && view.notes().path(noteId).isEmpty();
  }

  private static List<Table<?>> sweptTables() {
    return tables(table -> table.isPartOfNote);
  }

  private static List<Table<?>> tables(Predicate<Table<?>> except) {
    return Schema.tables().stream()
        .filter(table -> table.endsWithNote && !except.test(table))
        .collect(Collectors.toList());
  }

  private static boolean hasOneRowPerNote(Table<?> table) {
    return table.pattern.endsWith("<note>");
  }

  private static String noteId(Table<?> table, Row<?> row) {
    return hasOneRowPerNote(table) ? row.id() : row.id().split("/", 2)[0];
  }
}
