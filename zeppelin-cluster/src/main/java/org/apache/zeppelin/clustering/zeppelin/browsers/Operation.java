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
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;

/**
 * An operation that browsers may send, with the notes that it refers to, the right that it needs
 * and what it changes. An operation that is not in the table below is refused.
 * docs/reference/operations.md is generated from it. Immutable.
 */
final class Operation {

  private static final Map<String, Operation> BY_NAME = table();

  /** After these operations the browser views the note. */
  private static final Set<String> OPENING = Set.of("GET_NOTE", "RELOAD_NOTE", "GET_HOME_NOTE");

  private static final Map<String, VersionCause> LOSSES =
      Map.of(
          "PARAGRAPH_REMOVE",
          VersionCause.DELETE_PARAGRAPH,
          "PARAGRAPH_CLEAR_ALL_OUTPUT",
          VersionCause.CLEAR_OUTPUT);

  private final String name;
  private final Routing routing;
  private final Right right;
  private final Change change;

  private Operation(String name, Routing routing, Right right, Change change) {
    this.name = name;
    this.routing = routing;
    this.right = right;
    this.change = change;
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

  Change change() {
    return change;
  }

  Optional<VersionCause> cause() {
    return Optional.ofNullable(LOSSES.get(name)).or(change::cause);
  }

  boolean opensNote() {
    return OPENING.contains(name);
  }

  /** True if the answer has content of the note, and nothing is committed. */
  boolean showsNote() {
    return right == READ && (routing != Routing.VIEWED || name.equals("GET_PARAGRAPH"));
  }

  private static Map<String, Operation> table() {
    Map<String, Operation> table = new TreeMap<>();
    put(table, Routing.ID, READ, Change.NOTHING, "GET_NOTE", "RELOAD_NOTE");
    put(
        table,
        Routing.ID,
        WRITE,
        Change.NOTE,
        "NOTE_UPDATE",
        "UPDATE_PERSONALIZED_MODE",
        "PARAGRAPH_CLEAR_ALL_OUTPUT");
    put(table, Routing.ID, WRITE, Change.TREE, "RESTORE_NOTE");
    put(table, Routing.ID, OWN, Change.TREE, "NOTE_RENAME", "DEL_NOTE", "MOVE_NOTE_TO_TRASH");
    put(
        table,
        Routing.NOTE_ID,
        READ,
        Change.NOTHING,
        "CONVERT_NOTE_NBFORMAT",
        "LIST_REVISION_HISTORY",
        "NOTE_REVISION",
        "NOTE_REVISION_FOR_COMPARE",
        "GET_INTERPRETER_BINDINGS");
    put(table, Routing.NOTE_ID, RUN, Change.RUN, "RUN_ALL_PARAGRAPHS", "CANCEL_ALL_PARAGRAPHS");
    put(
        table,
        Routing.NOTE_ID,
        RUN,
        Change.TYPING,
        "ANGULAR_OBJECT_UPDATED",
        "ANGULAR_OBJECT_CLIENT_BIND",
        "ANGULAR_OBJECT_CLIENT_UNBIND");
    put(table, Routing.NOTE_ID, WRITE, Change.REVISION, "CHECKPOINT_NOTE");
    put(table, Routing.NOTE_ID, WRITE, Change.RESTORE, "SET_NOTE_REVISION");
    put(
        table,
        Routing.NOTE_ID,
        WRITE,
        Change.NOTE,
        "SAVE_INTERPRETER_BINDINGS",
        "SAVE_NOTE_FORMS",
        "REMOVE_NOTE_FORMS");
    put(table, Routing.VIEWED, READ, Change.NOTHING, "EDITOR_SETTING", "GET_PARAGRAPH");
    Routing original = Releases.present().clonesNamedNote() ? Routing.ID : Routing.VIEWED;
    put(table, original, READ, Change.NEW_NOTE, "CLONE_NOTE");
    put(table, Routing.VIEWED, RUN, Change.RUN, "RUN_PARAGRAPH", "CANCEL_PARAGRAPH");
    put(table, Routing.VIEWED, RUN, Change.NOTE, "PARAGRAPH_EXECUTED_BY_SPELL");
    put(
        table,
        Routing.VIEWED,
        WRITE,
        Change.NOTE,
        "COMMIT_PARAGRAPH",
        "INSERT_PARAGRAPH",
        "MOVE_PARAGRAPH",
        "COPY_PARAGRAPH",
        "PARAGRAPH_REMOVE",
        "PARAGRAPH_CLEAR_OUTPUT");
    put(table, Routing.VIEWED, WRITE, Change.TYPING, "PATCH_PARAGRAPH");
    put(table, Routing.VIEWED, WRITE, Change.NOTHING, "COMPLETION");
    put(table, Routing.HOME, READ, Change.NOTHING, "GET_HOME_NOTE");
    put(
        table,
        Routing.FOLDER,
        OWN,
        Change.TREE,
        "REMOVE_FOLDER",
        "MOVE_FOLDER_TO_TRASH",
        "RESTORE_FOLDER",
        "FOLDER_RENAME",
        "RESTORE_ALL",
        "EMPTY_TRASH");
    put(table, Routing.NONE, null, Change.NEW_NOTE, "NEW_NOTE", "IMPORT_NOTE");
    put(
        table,
        Routing.NONE,
        null,
        Change.NOTHING,
        "LIST_NOTES",
        "RELOAD_NOTES_FROM_REPO",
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
      Map<String, Operation> table, Routing routing, Right right, Change change, String... names) {
    for (String name : names) {
      table.put(name, new Operation(name, routing, right, change));
    }
  }
}
