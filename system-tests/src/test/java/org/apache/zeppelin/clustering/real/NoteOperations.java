// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;

/**
 * The operations that change the content of a note, by websocket and REST, with an example of each.
 * In an example, {@code $note} is a note of its own, and {@code $first} and {@code $last} are its
 * paragraphs.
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
          one("MOVE_NOTE_TO_TRASH", "{id:'$note'}"),
          one("UPDATE_PERSONALIZED_MODE", "{id:'$note',personalized:'true'}"),
          one("SAVE_INTERPRETER_BINDINGS", "{noteId:'$note',selectedSettingIds:['other']}"),
          one(
              "PARAGRAPH_EXECUTED_BY_SPELL",
              "{id:'$last',status:'FINISHED',dateStarted:'2020-01-01T00:00:00.000Z',"
                  + "dateFinished:'2020-01-01T00:00:01.000Z',"
                  + TEXT
                  + "}"),
          one("RUN_PARAGRAPH", "{id:'$last'," + TEXT + "}"),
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

  /** A websocket operation, or the method and path of a REST call. */
  static final class Step {
    final String operation;
    private final String data;

    private Step(String operation, String data) {
      this.operation = operation;
      this.data = data;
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
      revisions();
    }
  }

  /** The owner answers after it has handled the earlier messages of the browser. */
  private JsonArray revisions() throws IOException, InterruptedException {
    String operation = "NOTE_REVISION_FOR_COMPARE";
    int before = browser.heard(operation).size();
    String head = "{noteId:'$note',revisionId:'Head',position:'first'}";
    browser.say(operation, GSON.fromJson(filled(head), JsonObject.class));
    cluster.await(
        "the answer of the owner",
        browser::messages,
        all -> browser.heard(operation).size() > before);
    List<JsonObject> lists = browser.heard("LIST_REVISION_HISTORY");
    return lists.isEmpty() ? new JsonArray() : lists.get(0).getAsJsonArray("revisionList");
  }

  private String filled(String text) throws IOException, InterruptedException {
    String revision =
        text.contains("$revision")
            ? revisions().get(0).getAsJsonObject().get("id").getAsString()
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
