// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.AccessMatrix.Right.NOBODY;
import static org.apache.zeppelin.clustering.real.AccessMatrix.Right.WRITE;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.zeppelin.browsers.OperationRights;

/**
 * Table of Zeppelin's websocket operations: the right on a note that each one requires, and a
 * message to test it.
 *
 * <p>Every constant of {@code Message.OP} has a row. The required right is the one that the module
 * checks; docs/reference/operations.md lists it. An operation has several rows if variants of its
 * message require different rights.
 */
public final class AccessMatrix {

  /** Required right on a note. Each right includes those before it. */
  public enum Right {
    /** The operation concerns no note, or only notes that the user can read. */
    ANYBODY,
    READ,
    RUN,
    WRITE,
    OWN,
    /** Only servers send the operation. A browser must not. */
    NOBODY
  }

  /** Where the tested note is, and what else the operation concerns. */
  enum Place {
    FOLDER,
    TRASH,
    /** In a folder, with a revision in the storage. */
    REVISED,
    /** In the trash. The operation concerns the whole trash. */
    WHOLE_TRASH,
    /** The home page of all users. */
    HOME,
    /** In a folder. The operation concerns all notes. */
    EVERYWHERE;

    boolean trash() {
      return this == TRASH || this == WHOLE_TRASH;
    }

    /** Returns true if no other operation can be tested at the same time. */
    boolean alone() {
      return this != FOLDER && this != TRASH;
    }
  }

  /** Evidence of success for an operation without an answer: the note has changed. */
  static final String CHANGE = "change";

  private static final String TEXT = "title:'$by',paragraph:'%sample echo $by',config:{},params:{}";
  private static final String SPELL =
      "status:'FINISHED',dateStarted:'2020-01-01T00:00:00.000Z',"
          + "dateFinished:'2020-01-01T00:00:00.000Z'";
  private static final String ANGULAR =
      "{noteId:'$note',paragraphId:'$paragraph',name:'$by',value:'$by',"
          + "interpreterGroupId:'sample-shared_process'}";
  private static final String ALL_IDS =
      "{id:'$note',noteId:'$note',paragraphId:'$paragraph',name:'$by'}";

  private static final List<Row> ROWS =
      List.of(
          // Reading.
          row("GET_NOTE", "{id:'$note'}", "NOTE"),
          row("GET_PARAGRAPH", "{id:'$paragraph',noteId:'$note'}", "PARAGRAPH"),
          row("RELOAD_NOTE", "{id:'$note'}", "NOTE"),
          row("GET_HOME_NOTE", "{}", "NOTE").in(Place.HOME),
          row("CLONE_NOTE", "{id:'$note',noteId:'$note',name:'$by/clone'}", "NEW_NOTE"),
          row("LIST_REVISION_HISTORY", "{noteId:'$note'}", "LIST_REVISION_HISTORY")
              .in(Place.REVISED),
          row("NOTE_REVISION", "{noteId:'$note',revisionId:'HEAD'}", "NOTE_REVISION")
              .in(Place.REVISED),
          row(
                  "NOTE_REVISION_FOR_COMPARE",
                  "{noteId:'$note',revisionId:'HEAD',position:'first'}",
                  "NOTE_REVISION_FOR_COMPARE")
              .in(Place.REVISED),
          row("GET_INTERPRETER_BINDINGS", "{noteId:'$note'}", "INTERPRETER_BINDINGS"),
          row(
              "EDITOR_SETTING",
              "{noteId:'$note',paragraphId:'$paragraph',paragraphText:'%sample',magic:'%sample'}",
              "EDITOR_SETTING"),
          // Running.
          row(
              "RUN_PARAGRAPH",
              "{id:'$paragraph',noteId:'$note',title:'$title',paragraph:'$text',"
                  + "config:{},params:{}}",
              CHANGE),
          row("RUN_PARAGRAPH", "{id:'$paragraph',noteId:'$note'," + TEXT + "}", CHANGE)
              .variant("with another text", WRITE),
          row(
              "RUN_ALL_PARAGRAPHS",
              "{noteId:'$note',paragraphs:'[{\"id\":\"$paragraph\",\"title\":\"$title\","
                  + "\"paragraph\":\"$text\",\"config\":{},\"params\":{}}]'}",
              CHANGE),
          row(
                  "RUN_ALL_PARAGRAPHS",
                  "{noteId:'$note',paragraphs:'[{\"id\":\"$paragraph\",\"title\":\"$by\","
                      + "\"paragraph\":\"%sample echo $by\",\"config\":{},\"params\":{}}]'}",
                  CHANGE)
              .variant("with another text", WRITE),
          row(
              "PARAGRAPH_EXECUTED_BY_SPELL",
              "{id:'$paragraph',noteId:'$note',title:'$title',paragraph:'$text',"
                  + "config:{},params:{},"
                  + SPELL
                  + "}",
              CHANGE),
          row(
                  "PARAGRAPH_EXECUTED_BY_SPELL",
                  "{id:'$paragraph',noteId:'$note'," + TEXT + "," + SPELL + "}",
                  CHANGE)
              .variant("with another text", WRITE),
          row("CANCEL_PARAGRAPH", "{id:'$paragraph',noteId:'$note'}", ""),
          row("CANCEL_ALL_PARAGRAPHS", "{noteId:'$note'}", ""),
          row("COMPLETION", "{id:'$paragraph',noteId:'$note',buf:'ec',cursor:2}", ""),
          row("ANGULAR_OBJECT_UPDATED", ANGULAR, ""),
          row("ANGULAR_OBJECT_CLIENT_BIND", ANGULAR, ""),
          row("ANGULAR_OBJECT_CLIENT_UNBIND", ANGULAR, ""),
          // Writing.
          row("COMMIT_PARAGRAPH", "{id:'$paragraph',noteId:'$note'," + TEXT + "}", CHANGE),
          row(
              "PATCH_PARAGRAPH",
              "{id:'$paragraph',noteId:'$note',patch:'@@ -1,3 +1,6 @@\\n+$by\\n %25sa\\n'}",
              CHANGE),
          row("INSERT_PARAGRAPH", "{noteId:'$note',index:0}", CHANGE),
          row("MOVE_PARAGRAPH", "{id:'$paragraph',noteId:'$note',index:1}", CHANGE),
          row("COPY_PARAGRAPH", "{noteId:'$note',index:0," + TEXT + "}", CHANGE),
          row("PARAGRAPH_REMOVE", "{id:'$paragraph',noteId:'$note'}", CHANGE),
          row("PARAGRAPH_CLEAR_OUTPUT", "{id:'$paragraph',noteId:'$note'}", CHANGE),
          row("PARAGRAPH_CLEAR_ALL_OUTPUT", "{id:'$note'}", CHANGE),
          row("NOTE_UPDATE", "{id:'$note',name:'$by',config:{looknfeel:'$by'}}", CHANGE),
          row("CHECKPOINT_NOTE", "{noteId:'$note',commitMessage:'$by'}", ""),
          row("SET_NOTE_REVISION", "{noteId:'$note',revisionId:'HEAD'}", "SET_NOTE_REVISION")
              .in(Place.REVISED),
          row("SAVE_INTERPRETER_BINDINGS", "{noteId:'$note',selectedSettingIds:['md']}", CHANGE),
          row("CONVERT_NOTE_NBFORMAT", "{noteId:'$note',noteName:'$by'}", ""),
          row("SAVE_NOTE_FORMS", "{noteId:'$note',noteParams:{a:'$by'}}", CHANGE),
          row("REMOVE_NOTE_FORMS", "{noteId:'$note',formName:'$by'}", ""),
          row("UPDATE_PERSONALIZED_MODE", "{id:'$note',personalized:'true'}", CHANGE),
          // Owning.
          row("NOTE_RENAME", "{id:'$note',name:'$by/renamed',relative:false}", CHANGE),
          row("MOVE_NOTE_TO_TRASH", "{id:'$note'}", CHANGE),
          row("DEL_NOTE", "{id:'$note'}", CHANGE),
          row("RESTORE_NOTE", "{id:'$note'}", CHANGE).in(Place.TRASH),
          row("FOLDER_RENAME", "{id:'$folder',name:'$by-renamed'}", CHANGE),
          row("MOVE_FOLDER_TO_TRASH", "{id:'$folder'}", CHANGE),
          row("REMOVE_FOLDER", "{id:'$folder'}", CHANGE),
          row("RESTORE_FOLDER", "{id:'$folder'}", CHANGE).in(Place.TRASH),
          row("RESTORE_ALL", "{}", CHANGE).in(Place.WHOLE_TRASH),
          row("EMPTY_TRASH", "{}", CHANGE).in(Place.WHOLE_TRASH),
          // Without a particular note.
          row("LIST_NOTES", "{}", "NOTES_INFO"),
          // While Zeppelin reads the list again, it finds no notes.
          row("RELOAD_NOTES_FROM_REPO", "{}", "NOTES_INFO").in(Place.EVERYWHERE),
          row("NEW_NOTE", "{name:'$by/new'}", "NEW_NOTE"),
          row("IMPORT_NOTE", "{note:{name:'$by/import',paragraphs:[]}}", "NOTES_INFO"),
          row("LIST_CONFIGURATIONS", "{}", "CONFIGURATIONS_INFO"),
          row("GET_INTERPRETER_SETTINGS", "{}", "INTERPRETER_SETTINGS"),
          row("LIST_NOTE_JOBS", "{}", "LIST_NOTE_JOBS").in(Place.EVERYWHERE),
          row("UNSUBSCRIBE_UPDATE_NOTE_JOBS", "{}", ""),
          row("WATCHER", "{}", "").in(Place.EVERYWHERE),
          row("PING", "{}", ""));

  /** Operations that only servers send. */
  private static final Set<String> ANSWERS =
      Set.of(
          "NOTE",
          "PARAGRAPH",
          "PROGRESS",
          "CONVERTED_NOTE_NBFORMAT",
          "COMPLETION_LIST",
          "NOTES_INFO",
          "PARAGRAPH_APPEND_OUTPUT",
          "PARAGRAPH_UPDATE_OUTPUT",
          "AUTH_INFO",
          "ANGULAR_OBJECT_UPDATE",
          "ANGULAR_OBJECT_REMOVE",
          "CONFIGURATIONS_INFO",
          "APP_APPEND_OUTPUT",
          "APP_UPDATE_OUTPUT",
          "APP_LOAD",
          "APP_STATUS_CHANGE",
          "LIST_UPDATE_NOTE_JOBS",
          "JOB_MANAGER_DISABLED",
          "INTERPRETER_BINDINGS",
          "INTERPRETER_SETTINGS",
          "ERROR_INFO",
          "SESSION_LOGOUT",
          "PARAGRAPH_ADDED",
          "PARAGRAPH_REMOVED",
          "PARAGRAPH_MOVED",
          "NOTE_UPDATED",
          "RUN_PARAGRAPH_USING_SPELL",
          "PARAS_INFO",
          "INTERPRETER_INSTALL_STARTED",
          "INTERPRETER_INSTALL_RESULT",
          "COLLABORATIVE_MODE_STATUS",
          "NOTE_RUNNING_STATUS",
          "NOTICE");

  private AccessMatrix() {}

  /**
   * @param evidence the operation of the answer to an allowed message; {@link #CHANGE}; or empty if
   *     the server answers only when it rejects the message
   */
  private static Row row(String operation, String message, String evidence) {
    Right right =
        OperationRights.of(operation).map(r -> Right.valueOf(r.name())).orElse(Right.ANYBODY);
    return new Row(operation, "", right, Place.FOLDER, message, evidence);
  }

  /**
   * Returns the rows of an operation. The list is empty if the operation is missing in the table.
   */
  public static List<Row> of(String operation) {
    if (ANSWERS.contains(operation)) {
      return List.of(new Row(operation, "", NOBODY, Place.FOLDER, ALL_IDS, ""));
    }
    return ROWS.stream().filter(r -> r.operation.equals(operation)).collect(Collectors.toList());
  }

  public static List<Row> all() {
    return Stream.concat(ROWS.stream(), ANSWERS.stream().sorted().flatMap(a -> of(a).stream()))
        .collect(Collectors.toList());
  }

  /** Message that a user may send only with a certain right. */
  public static final class Row {
    public final String operation;
    final String variant;
    public final Right right;
    final Place place;
    final String evidence;
    private final String message;

    private Row(
        String operation,
        String variant,
        Right right,
        Place place,
        String message,
        String evidence) {
      this.operation = operation;
      this.variant = variant;
      this.right = right;
      this.place = place;
      this.message = message;
      this.evidence = evidence;
    }

    private Row in(Place other) {
      return new Row(operation, variant, right, other, message, evidence);
    }

    private Row variant(String other, Right takes) {
      return new Row(operation, other, takes, place, message, evidence);
    }

    /**
     * Returns the message's data. Placeholders such as {@code $note} are replaced by their values.
     */
    public JsonObject data(Map<String, String> values) {
      String text = message;
      for (Map.Entry<String, String> value : values.entrySet()) {
        text = text.replace("$" + value.getKey(), value.getValue());
      }
      return new Gson().fromJson(text, JsonObject.class);
    }

    @Override
    public String toString() {
      return variant.isEmpty() ? operation : operation + " " + variant;
    }
  }
}
