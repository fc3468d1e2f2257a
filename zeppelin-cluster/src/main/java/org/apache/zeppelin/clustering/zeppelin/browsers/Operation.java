// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static org.apache.zeppelin.clustering.access.Right.OWN;
import static org.apache.zeppelin.clustering.access.Right.READ;
import static org.apache.zeppelin.clustering.access.Right.RUN;
import static org.apache.zeppelin.clustering.access.Right.WRITE;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.access.Right;

/**
 * An operation that browsers may send, with the notes that it refers to and the right that it
 * needs. An operation that is not in the table below is refused. docs/design/operations-table.md
 * gives the reasons. Immutable.
 */
final class Operation {

  private static final Map<String, Operation> BY_NAME = table();

  /** After these operations the browser views the note. */
  private static final Set<String> OPENING = Set.of("GET_NOTE", "RELOAD_NOTE", "GET_HOME_NOTE");

  private final String name;
  private final Routing routing;
  private final Right right;

  private Operation(String name, Routing routing, Right right) {
    this.name = name;
    this.routing = routing;
    this.right = right;
  }

  /** Returns empty for an operation that browsers may not send. */
  static Optional<Operation> of(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }

  String name() {
    return name;
  }

  Routing routing() {
    return routing;
  }

  /** The right that the operation needs for each of its notes; empty if it refers to no note. */
  Optional<Right> right() {
    return Optional.ofNullable(right);
  }

  boolean opensNote() {
    return OPENING.contains(name);
  }

  private static Map<String, Operation> table() {
    Map<String, Operation> table = new TreeMap<>();
    put(table, Routing.ID, READ, "GET_NOTE", "RELOAD_NOTE");
    put(
        table,
        Routing.ID,
        WRITE,
        "NOTE_UPDATE",
        "UPDATE_PERSONALIZED_MODE",
        "RESTORE_NOTE",
        "PARAGRAPH_CLEAR_ALL_OUTPUT");
    put(table, Routing.ID, OWN, "NOTE_RENAME", "DEL_NOTE", "MOVE_NOTE_TO_TRASH");
    put(
        table,
        Routing.NOTE_ID,
        READ,
        "CONVERT_NOTE_NBFORMAT",
        "LIST_REVISION_HISTORY",
        "NOTE_REVISION",
        "NOTE_REVISION_FOR_COMPARE",
        "GET_INTERPRETER_BINDINGS");
    put(
        table,
        Routing.NOTE_ID,
        RUN,
        "RUN_ALL_PARAGRAPHS",
        "CANCEL_ALL_PARAGRAPHS",
        "ANGULAR_OBJECT_UPDATED",
        "ANGULAR_OBJECT_CLIENT_BIND",
        "ANGULAR_OBJECT_CLIENT_UNBIND");
    put(
        table,
        Routing.NOTE_ID,
        WRITE,
        "CHECKPOINT_NOTE",
        "SET_NOTE_REVISION",
        "SAVE_INTERPRETER_BINDINGS",
        "SAVE_NOTE_FORMS",
        "REMOVE_NOTE_FORMS");
    put(table, Routing.VIEWED, READ, "EDITOR_SETTING", "CLONE_NOTE");
    put(
        table,
        Routing.VIEWED,
        RUN,
        "RUN_PARAGRAPH",
        "PARAGRAPH_EXECUTED_BY_SPELL",
        "CANCEL_PARAGRAPH");
    put(
        table,
        Routing.VIEWED,
        WRITE,
        "COMMIT_PARAGRAPH",
        "PATCH_PARAGRAPH",
        "INSERT_PARAGRAPH",
        "MOVE_PARAGRAPH",
        "COPY_PARAGRAPH",
        "PARAGRAPH_REMOVE",
        "PARAGRAPH_CLEAR_OUTPUT",
        "COMPLETION");
    put(table, Routing.HOME, READ, "GET_HOME_NOTE");
    put(
        table,
        Routing.FOLDER,
        OWN,
        "REMOVE_FOLDER",
        "MOVE_FOLDER_TO_TRASH",
        "RESTORE_FOLDER",
        "FOLDER_RENAME",
        "RESTORE_ALL",
        "EMPTY_TRASH");
    put(
        table,
        Routing.NONE,
        null,
        "LIST_NOTES",
        "RELOAD_NOTES_FROM_REPO",
        "NEW_NOTE",
        "IMPORT_NOTE",
        "LIST_CONFIGURATIONS",
        "GET_INTERPRETER_SETTINGS",
        "LIST_NOTE_JOBS",
        "LIST_UPDATE_NOTE_JOBS",
        "UNSUBSCRIBE_UPDATE_NOTE_JOBS",
        "WATCHER",
        "PING");
    return table;
  }

  private static void put(
      Map<String, Operation> table, Routing routing, Right right, String... names) {
    for (String name : names) {
      table.put(name, new Operation(name, routing, right));
    }
  }
}
