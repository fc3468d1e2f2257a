// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.client.RevisionLists;

/**
 * The operations that change a note, by websocket and REST, with an example of each. In an example,
 * {@code $note} is a note of its own, and {@code $first} and {@code $last} are its paragraphs.
 */
final class NoteOperations {

  private static final Gson GSON = new Gson();
  private static final String TEXT = "title:'t',paragraph:'%sample echo new',config:{},params:{}";
  private static final String VARIABLE =
      "{noteId:'$note',paragraphId:'$first',interpreterGroupId:'sample-shared_process',name:'v',";
  private static final String NOTE = "/notebook/$note";
  private static final String PARAGRAPH = NOTE + "/paragraph/$first";
  private static final String NAMED = "name:'/made $note',notePath:'/made $note'";

  static final Step PATCH =
      new Step("PATCH_PARAGRAPH", "{id:'$first',patch:'@@ -1,3 +1,8 @@\\n+typed\\n %25sa\\n'}");

  private static final Step RUN = new Step("POST /notebook/run/$note/$first", "");
  private static final Step BIND = new Step("ANGULAR_OBJECT_CLIENT_BIND", VARIABLE + "value:'a'}");
  private static final Step CRON =
      new Step("POST /notebook/cron/$note", "{cron:'0 0 0 1 1 ? 2099',releaseResource:false}");
  private static final Step FORMS =
      new Step("SAVE_NOTE_FORMS", "{noteId:'$note',noteParams:{a:'b'}}");
  private static final Step COMMIT = new Step("COMMIT_PARAGRAPH", "{id:'$first'," + TEXT + "}");
  private static final Step CHECKPOINT =
      new Step("CHECKPOINT_NOTE", "{noteId:'$note',commitMessage:'one'}");

  private static final Step REST_CHECKPOINT =
      new Step("POST " + NOTE + "/revision", "{commitMessage:'one'}").since(12);
  private static final Step TO_TRASH = new Step("MOVE_NOTE_TO_TRASH", "{id:'$note'}");
  private static final Step TO_FOLDER =
      new Step("NOTE_RENAME", "{id:'$note',name:'/$note/a',relative:false}");
  private static final Step FOLDER_TO_TRASH =
      new Step("MOVE_FOLDER_TO_TRASH", "{id:'$note'}").until(note -> note.isIn("/~Trash/$note/"));
  private static final Step SLEEP =
      new Step(
              "RUN_PARAGRAPH",
              "{id:'$last',paragraph:'%sample echo begun\\nsleep 600000',title:'',config:{},params:{}}")
          .until(note -> !note.browser.pieces(note.paragraphs.get(1)).isEmpty());
  private static final Condition REMOVED = note -> note.content().has("removed");
  private static final Condition CANCELLED = note -> note.hasEnded("ABORT", "cancelled");

  /** The last step of each list is the operation. The owner saves these a moment later. */
  static final List<List<Step>> TYPING =
      List.of(
          List.of(PATCH),
          List.of(RUN, BIND),
          List.of(RUN, BIND, FORMS, new Step("ANGULAR_OBJECT_UPDATED", VARIABLE + "value:'b'}")),
          List.of(RUN, BIND, FORMS, new Step("ANGULAR_OBJECT_CLIENT_UNBIND", VARIABLE + "x:0}")));

  /** The owner saves these before it answers, or handles the next message. */
  static final List<List<Step>> OTHERS =
      List.of(
          // First, because they change all notes in the trash.
          List.of(TO_TRASH, new Step("EMPTY_TRASH", "{}").until(REMOVED)),
          List.of(TO_TRASH, new Step("RESTORE_ALL", "{}").until(note -> note.isIn("/note-"))),
          List.of(TO_TRASH, new Step("RESTORE_NOTE", "{id:'$note'}")),
          List.of(new Step("DEL_NOTE", "{id:'$note'}").until(REMOVED)),
          one("DELETE " + NOTE, ""),
          List.of(
              TO_FOLDER,
              PATCH,
              new Step("FOLDER_RENAME", "{id:'$note',name:'moved $note'}")
                  .until(note -> note.isIn("/moved $note/"))),
          List.of(TO_FOLDER, FOLDER_TO_TRASH),
          List.of(
              TO_FOLDER,
              FOLDER_TO_TRASH,
              new Step("RESTORE_FOLDER", "{id:'~Trash/$note'}")
                  .until(note -> note.isIn("/$note/"))),
          List.of(TO_FOLDER, new Step("REMOVE_FOLDER", "{id:'$note'}").until(REMOVED)),
          List.of(COMMIT),
          List.of(FORMS),
          List.of(FORMS, new Step("REMOVE_NOTE_FORMS", "{noteId:'$note',formName:'a'}")),
          one("INSERT_PARAGRAPH", "{index:0}"),
          one("MOVE_PARAGRAPH", "{id:'$first',index:1}"),
          one("COPY_PARAGRAPH", "{index:1," + TEXT + "}"),
          one("PARAGRAPH_REMOVE", "{id:'$first'}"),
          one("PARAGRAPH_CLEAR_OUTPUT", "{id:'$first'}"),
          one("PARAGRAPH_CLEAR_ALL_OUTPUT", "{id:'$note'}"),
          one("NOTE_UPDATE", "{id:'$note',name:'updated $note',config:{looknfeel:'report'}}"),
          one("NOTE_RENAME", "{id:'$note',name:'/renamed/$note',relative:false}"),
          List.of(TO_TRASH),
          one("UPDATE_PERSONALIZED_MODE", "{id:'$note',personalized:'true'}"),
          one("SAVE_INTERPRETER_BINDINGS", "{noteId:'$note',selectedSettingIds:['other']}"),
          one(
              "PARAGRAPH_EXECUTED_BY_SPELL",
              "{id:'$last',status:'FINISHED',dateStarted:'2020-01-01T00:00:00.000Z',"
                  + "dateFinished:'2020-01-01T00:00:01.000Z',"
                  + TEXT
                  + "}"),
          run("RUN_PARAGRAPH", "{id:'$last'," + TEXT + "}", "new"),
          run(
              "RUN_ALL_PARAGRAPHS",
              "{noteId:'$note',paragraphs:\"[{id:'$first',"
                  + TEXT
                  + "},{id:'$last',"
                  + TEXT
                  + "}]\"}",
              "new"),
          List.of(
              new Step("POST /notebook/job/$note", "{params:{a:'b'}}")
                  .until(
                      note -> note.hasEnded("FINISHED", "\"data\":\"1") && !note.hasParameter())),
          run("POST /notebook/job/$note/$last", "{params:{a:'b'}}", "1"),
          List.of(SLEEP, new Step("CANCEL_PARAGRAPH", "{id:'$last'}").until(CANCELLED)),
          List.of(
              SLEEP,
              new Step("CANCEL_ALL_PARAGRAPHS", "{noteId:'$note'}").until(CANCELLED).since(13)),
          List.of(SLEEP, new Step("DELETE /notebook/job/$note", "").until(CANCELLED)),
          List.of(SLEEP, new Step("DELETE /notebook/job/$note/$last", "").until(CANCELLED)),
          List.of(CHECKPOINT),
          List.of(REST_CHECKPOINT),
          List.of(
              CHECKPOINT, COMMIT, new Step("PUT " + NOTE + "/revision/$revision", "").since(12)),
          one(
              "PUT " + NOTE + "/permissions",
              "{owners:['ann'],readers:['bob'],writers:['ann'],runners:['ann']}"),
          // The process refuses this type before it looks for an artifact.
          one("POST /helium/load/$note/$first", "{type:'SPELL',name:'app'}"),
          List.of(
              CHECKPOINT,
              COMMIT,
              new Step("SET_NOTE_REVISION", "{noteId:'$note',revisionId:'$revision'}")),
          one("NEW_NOTE", "{" + NAMED + "}"),
          one("CLONE_NOTE", "{id:'$note'," + NAMED + "}"),
          one("IMPORT_NOTE", "{note:{" + NAMED + ",paragraphs:[{text:'%sample a',config:{}}]}}"),
          one(
              "POST /notebook",
              "{" + NAMED + ",paragraphs:[{text:'%sample a'},{text:'%sample b'}]}"),
          one("POST /notebook/import", "{" + NAMED + ",paragraphs:[{text:'%sample a',config:{}}]}"),
          one("POST " + NOTE, "{" + NAMED + "}"),
          one("PUT " + NOTE + "/rename", "{name:'/renamed/$note'}"),
          one("PUT " + NOTE + "/clear", ""),
          one("POST " + NOTE + "/paragraph", "{text:'%sample a'}"),
          one("POST " + NOTE + "/paragraph/next?maxParagraph=9", ""),
          one("PUT " + PARAGRAPH, "{text:'%sample a'}"),
          one("PUT " + PARAGRAPH + "/config", "{colWidth:6}"),
          one("POST " + PARAGRAPH + "/move/1", ""),
          one("DELETE " + PARAGRAPH, ""),
          List.of(RUN),
          one("POST /notebook/job/$note?blocking=true", "{params:{a:'b'}}"),
          List.of(CRON),
          List.of(CRON, new Step("DELETE /notebook/cron/$note", "")));

  /** Something that a user can see. */
  private interface Condition {
    boolean holds(NoteOperations note) throws IOException, InterruptedException;
  }

  /** A websocket operation, or the method and path of a REST call. */
  static final class Step {
    final String operation;

    /** The first release that has the operation: 12 for Zeppelin 0.12. */
    final int release;

    private final String data;

    /** Null if the step is complete with the answer of the owner. */
    private final Condition end;

    private Step(String operation, String data) {
      this(operation, data, null, 0);
    }

    private Step(String operation, String data, Condition end, int release) {
      this.operation = operation;
      this.data = data;
      this.end = end;
      this.release = release;
    }

    private Step until(Condition visible) {
      return new Step(operation, data, visible, release);
    }

    private Step since(int first) {
      return new Step(operation, data, end, first);
    }

    /** The operation as docs/reference/operations.md writes it. */
    String inTable() {
      return operation
          .replaceFirst("\\?.*", "")
          .replace(" /", " ")
          .replace("$note", "N")
          .replaceAll("\\$first|\\$last", "P")
          .replace("$revision", "R")
          .replace("move/1", "move/I");
    }

    /** Whether the operation adds a note whose path is {@code /made $note}. */
    boolean makesNote() {
      return data.contains(NAMED);
    }
  }

  final String noteId;

  private final RealCluster cluster;
  private final int server;
  private final Browser browser;
  private final List<String> paragraphs;

  /** Adds a note to server 1, and opens it through the server that will get the operations. */
  NoteOperations(RealCluster cluster, String name, int server)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.server = server;
    this.noteId = imported(cluster, name, 2, "old result");
    this.paragraphs = cluster.paragraphIds(1, noteId);
    this.browser = Browser.open(cluster, server, noteId);
  }

  private static List<Step> one(String operation, String data) {
    return List.of(new Step(operation, data));
  }

  /** An operation that starts a run, which ends with this output of the last paragraph. */
  private static List<Step> run(String operation, String data, String output) {
    return List.of(
        new Step(operation, data).until(note -> note.hasEnded("FINISHED", "\"data\":\"" + output)));
  }

  /** Adds a note to server 1 whose paragraphs have this result, and returns its id. */
  static String imported(RealCluster cluster, String name, int paragraphs, String result)
      throws IOException, InterruptedException {
    JsonArray all = new JsonArray();
    for (int i = 0; i < paragraphs; i++) {
      Object results =
          Map.of("code", "SUCCESS", "msg", List.of(Map.of("type", "TEXT", "data", result)));
      all.add(
          GSON.toJsonTree(
              Map.of("text", "%sample echo " + i, "config", Map.of(), "results", results)));
    }
    return cluster
        .post(1, "/notebook/import", Map.of("name", name, "paragraphs", all))
        .getAsString();
  }

  /** Returns when the owner has handled the step. */
  void take(Step step) throws IOException, InterruptedException {
    String data = filled(step.data);
    if (step.operation.contains(" ")) {
      String[] call = filled(step.operation).split(" ");
      String body = data.isEmpty() ? "" : GSON.fromJson(data, JsonElement.class).toString();
      HttpResponse<String> answer = cluster.callText(server, call[0], call[1], body);
      if (answer.statusCode() != 200) {
        String log = cluster.log(1);
        int error = Math.max(0, log.lastIndexOf("ERROR"));
        throw new AssertionError(step.operation + " " + answer.body() + log.substring(error));
      }
    } else {
      browser.say(step.operation, GSON.fromJson(data, JsonObject.class));
      if (step.end == null) {
        awaitOwner();
      }
    }
    if (step.end != null) {
      cluster.await("the effect of " + step.operation, () -> step.end.holds(this), holds -> holds);
    }
  }

  private boolean isIn(String start) throws IOException, InterruptedException {
    return content().get("listed").toString().startsWith('"' + filled(start));
  }

  private boolean hasEnded(String status, String output) throws IOException, InterruptedException {
    JsonObject last = cluster.paragraphOf(1, noteId, paragraphs.get(1));
    return last.get("status").getAsString().equals(status)
        && String.valueOf(last.get("results")).contains(output);
  }

  /** Zeppelin removes the parameters of a run of the whole note after the last status. */
  private boolean hasParameter() throws IOException, InterruptedException {
    return content().toString().contains("\"a\":\"b\"");
  }

  private JsonObject content() throws IOException, InterruptedException {
    return content(cluster, 1, noteId);
  }

  /** All that users see of a note, without what Zeppelin sets when it loads one. */
  static JsonObject content(RealCluster cluster, int server, String noteId)
      throws IOException, InterruptedException {
    JsonObject content = new JsonObject();
    content.add("listed", JsonNull.INSTANCE);
    for (JsonElement each : cluster.get(server, "/notebook").getAsJsonArray()) {
      if (each.getAsJsonObject().get("id").getAsString().equals(noteId)) {
        content.add("listed", each.getAsJsonObject().get("path"));
      }
    }
    String path = "/notebook/" + noteId;
    if (content.get("listed").isJsonNull() && cluster.raw(server, path).matches("(?s)40[34] .*")) {
      content.addProperty("removed", true);
      return content;
    }
    JsonObject note = cluster.get(server, path).getAsJsonObject();
    note.getAsJsonObject("config").remove("isZeppelinNotebookCronEnable");
    content.add(
        "note",
        only(note, "path", "config", "noteParams", "defaultInterpreterGroup", "angularObjects"));
    JsonArray all = new JsonArray();
    for (JsonElement each : note.getAsJsonArray("paragraphs")) {
      JsonObject whole = ResultMessages.withOutputOnly(each.getAsJsonObject());
      JsonObject paragraph =
          only(whole, "id", "title", "text", "config", "settings", "results", "status");
      // Their status changes in the background.
      paragraph.addProperty("apps", whole.has("apps") ? whole.getAsJsonArray("apps").size() : 0);
      all.add(paragraph);
    }
    content.add("paragraphs", all);
    content.add("permissions", cluster.get(server, path + "/permissions"));
    return content;
  }

  private static JsonObject only(JsonObject object, String... fields) {
    JsonObject part = new JsonObject();
    Stream.of(fields).forEach(field -> part.add(field, object.get(field)));
    return part;
  }

  /** The named revisions of a note, the newest first. */
  static JsonArray revisions(RealCluster cluster, Browser browser, String noteId)
      throws IOException, InterruptedException {
    String operation = "LIST_REVISION_HISTORY";
    int before = browser.heard(operation).size();
    browser.say(operation, Map.of("noteId", noteId));
    return RevisionLists.named(
        cluster
            .await("the revisions", () -> browser.heard(operation), all -> all.size() > before)
            .get(before)
            .getAsJsonArray("revisionList"));
  }

  /** The owner answers after it has handled the earlier messages of the browser. */
  private void awaitOwner() throws IOException, InterruptedException {
    String operation = "NOTE_REVISION_FOR_COMPARE";
    int before = browser.heard(operation).size();
    String head = "{noteId:'$note',revisionId:'Head',position:'first'}";
    browser.say(operation, GSON.fromJson(filled(head), JsonObject.class));
    cluster.await(
        "the answer of the owner",
        browser::messages,
        all -> browser.heard(operation).size() > before);
  }

  private String filled(String text) throws IOException, InterruptedException {
    String revision =
        text.contains("$revision")
            ? revisions(cluster, browser, noteId).get(0).getAsJsonObject().get("id").getAsString()
            : "";
    return text.replace("$note", noteId)
        .replace("$first", paragraphs.get(0))
        .replace("$last", paragraphs.get(1))
        .replace("$revision", revision);
  }

  void close() {
    browser.close();
  }
}
