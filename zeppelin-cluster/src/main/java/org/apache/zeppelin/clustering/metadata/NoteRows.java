// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;

/**
 * The rules across the tables of notes. A note has a path, permissions and a text, and gets all
 * three in one log entry. Until the first import has brought a note, its permissions wait in {@link
 * Schema#AWAITED_NOTES}. Pure functions.
 */
public final class NoteRows {

  /** The tables that can have the permissions of a note. */
  public static final List<Table<PermissionEntry>> WITH_PERMISSIONS =
      List.of(Schema.PERMISSIONS, Schema.AWAITED_NOTES);

  /**
   * Each note has a row in these, and nothing else has. The pointer to the text also has the
   * history.
   */
  private static final List<Table<?>> PARTS = List.of(Schema.PERMISSIONS, Schema.CONTENTS);

  /** The states before and after a note. */
  private static final List<Table<?>> OTHER_STATES =
      List.of(Schema.DRAFTS, Schema.AWAITED_NOTES, Schema.REMOVED_NOTES);

  private NoteRows() {}

  /** The table for the permissions of a note, whether it has arrived or is awaited. */
  public static Table<PermissionEntry> permissionTable(MetadataView view, String noteId) {
    return view.has(Schema.PATHS, noteId) || !view.supports(Schema.AWAITED_NOTES)
        ? Schema.PERMISSIONS
        : Schema.AWAITED_NOTES;
  }

  /** The row in the {@link #permissionTable}. It grants nothing to users. */
  public static Optional<Row<PermissionEntry>> permission(MetadataView view, String noteId) {
    return view.row(permissionTable(view, noteId), noteId);
  }

  /** Returns the note whose {@link #strayPart} depends on a raw key, if there is one. */
  public static Optional<String> noteOf(String key) {
    return Stream.concat(PARTS.stream(), Stream.of(Schema.PATHS))
        .filter(table -> table.hasKey(key))
        .map(table -> table.id(key))
        .findFirst();
  }

  /**
   * Describes a part that has no note. The state machine refuses a request that leaves one, so this
   * never changes.
   *
   * @param stored whether the state has a raw key
   */
  public static Optional<String> strayPart(String noteId, Predicate<String> stored) {
    return stored.test(Schema.PATHS.key(noteId))
        ? Optional.empty()
        : PARTS.stream()
            .map(table -> table.key(noteId))
            .filter(stored)
            .map(key -> key + " belongs to no note")
            .findFirst();
  }

  /**
   * Checks all rules, for tests and for {@code doctor}. The formats before these rules have no
   * violations.
   */
  public static List<String> violations(MetadataView view) {
    if (!view.format().keepsNotesWhole()) {
      return List.of();
    }
    Set<String> noteIds = new TreeSet<>(view.versions(Schema.PATHS).keySet());
    PARTS.forEach(table -> noteIds.addAll(view.versions(table).keySet()));
    List<String> found = new ArrayList<>();
    for (String noteId : noteIds) {
      strayPart(noteId, key -> view.get(key).isPresent()).ifPresent(found::add);
      if (view.has(Schema.PATHS, noteId)) {
        PARTS.stream()
            .filter(table -> !view.has(table, noteId))
            .forEach(table -> found.add("note " + noteId + " lacks " + table.key(noteId)));
        OTHER_STATES.stream()
            .filter(table -> view.has(table, noteId))
            .forEach(table -> found.add("note " + noteId + " also has " + table.key(noteId)));
      }
    }
    return List.copyOf(found);
  }
}
