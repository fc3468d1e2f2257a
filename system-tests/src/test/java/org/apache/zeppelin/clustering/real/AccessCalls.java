// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.AccessMatrix.Right.ANYBODY;
import static org.apache.zeppelin.clustering.real.AccessMatrix.Right.OWN;
import static org.apache.zeppelin.clustering.real.AccessMatrix.Right.READ;
import static org.apache.zeppelin.clustering.real.AccessMatrix.Right.RUN;
import static org.apache.zeppelin.clustering.real.AccessMatrix.Right.WRITE;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.real.AccessMatrix.Right;
import org.apache.zeppelin.clustering.real.AccessStage.Secret;

/**
 * Checks which right on a note each REST call of Zeppelin requires. All calls use the same note, so
 * those that delete something come last.
 */
final class AccessCalls {

  private static final String NOTE = "/notebook/{noteId}";
  private static final String PARAGRAPH = NOTE + "/paragraph/{paragraphId}";
  private static final String JOB = "/notebook/job/{noteId}";
  private static final String CRON = "/notebook/cron/{noteId}";
  private static final String RESTART = "/interpreter/setting/restart/sample";
  private static final Object TEXT = Map.of("title", "", "text", "%sample echo other");

  static final List<Call> CALLS =
      List.of(
          new Call("GET", "/notebook", ANYBODY, null),
          new Call("POST", "/notebook", ANYBODY, Map.of("name", "own", "notePath", "/own")),
          new Call("POST", "/notebook/import", ANYBODY, Map.of("name", "in", "paragraphs", "")),
          new Call("GET", "/notebook/search", ANYBODY, null),
          new Call("GET", "/notebook/capabilities", ANYBODY, null),
          new Call("GET", "/notebook/jobmanager/", ANYBODY, null),
          new Call("GET", "/notebook/jobmanager/{lastUpdateUnixtime}/", ANYBODY, null),
          new Call("GET", NOTE, READ, null),
          new Call("POST", "/notebook/getByPath", READ, Map.of("notePath", "{notePath}")),
          new Call("GET", "/notebook/export/{noteId}", READ, null),
          new Call("GET", NOTE + "/permissions", READ, null),
          new Call("GET", PARAGRAPH, READ, null),
          new Call("GET", NOTE + "/revision", READ, null),
          new Call("GET", NOTE + "/revision/{revisionId}", READ, null),
          new Call("GET", JOB, READ, null),
          new Call("GET", JOB + "/{paragraphId}", READ, null),
          new Call("GET", CRON, READ, null),
          new Call("GET", "/helium/suggest/{noteId}/{paragraphId}", READ, null),
          new Call("POST", "/helium/load/{noteId}/{paragraphId}", RUN, Map.of()),
          new Call("POST", "/notebook/run/{noteId}/{paragraphId}", RUN, null),
          new Call("POST", JOB + "/{paragraphId}", RUN, null),
          new Call("DELETE", JOB + "/{paragraphId}", RUN, null),
          new Call("POST", JOB, RUN, null),
          new Call("DELETE", JOB, RUN, null),
          new Call("POST", CRON, RUN, Map.of("cron", "0 0 0 1 1 ? 2099")),
          new Call("POST", RESTART, RUN, Map.of("noteId", "{noteId}")),
          // To clone a note, REST requires the right to write, but a websocket only the right to
          // read.
          new Call("POST", NOTE, WRITE, Map.of("name", "clone", "notePath", "/clone")),
          new Call("POST", NOTE + "/paragraph", WRITE, TEXT),
          new Call("POST", NOTE + "/paragraph/next", WRITE, null),
          new Call("PUT", PARAGRAPH, WRITE, TEXT),
          new Call("PUT", PARAGRAPH + "/config", WRITE, Map.of("a", "b")),
          new Call("POST", PARAGRAPH + "/move/{newIndex}", WRITE, null),
          new Call("PUT", NOTE + "/clear", WRITE, null),
          new Call("POST", NOTE + "/revision", WRITE, Map.of("commitMessage", "one")),
          new Call("PUT", NOTE + "/revision/{revisionId}", WRITE, null),
          new Call("DELETE", PARAGRAPH, WRITE, null),
          new Call("DELETE", CRON, OWN, null),
          new Call("PUT", NOTE + "/permissions", OWN, AccessStage.permissions(Map.of())),
          new Call("PUT", NOTE + "/rename", OWN, Map.of("name", "other")),
          new Call("DELETE", NOTE, OWN, null));

  /** Unusual spellings of paths to a note, which must not bypass the check of the user's rights. */
  private static final List<String> DISGUISES =
      List.of(
          "/notebook/%32{rest}",
          "/%6eotebook/{noteId}",
          "/notebook/{noteId};x=1",
          "/notebook;x=1/{noteId}",
          ";x=1/notebook/{noteId}",
          "//notebook/{noteId}",
          "/notebook//{noteId}",
          "/notebook/{noteId}/",
          "/./notebook/{noteId}",
          "/notebook/../notebook/{noteId}",
          "/notebook/job/../{noteId}",
          "/notebook/%2e%2e/notebook/{noteId}",
          "/notebook/%2f{noteId}",
          "/notebook/export/%32{rest}",
          "/notebook/export//{noteId}",
          "/notebook/job/{noteId};x=1");

  private static final List<String> FOR_ADMINISTRATORS =
      List.of(
          "GET servers",
          "GET nodes",
          "GET node/x/all",
          "POST servers",
          "POST users/rename",
          "POST leader",
          "DELETE servers/x",
          "POST servers/x/drain",
          "DELETE servers/x/drain",
          "DELETE logins/x",
          "DELETE schedules/x",
          "DELETE credentials/unreadable");

  private final AccessStage stage;
  private final Secret note;
  private final List<String> wrong = new ArrayList<>();

  /**
   * @param note a note whose permissions name a reader, a runner and a writer
   */
  AccessCalls(AccessStage stage, Secret note) {
    this.stage = stage;
    this.note = note;
  }

  /**
   * Sends each call without a login, as each user without the required right, and as a user who has
   * exactly that right.
   *
   * @param offered the REST calls of the tested Zeppelin, as method and path
   * @return the differences from the table of calls
   */
  List<String> tryAll(Set<String> offered) throws IOException, InterruptedException {
    Set<String> undecided = new TreeSet<>(offered);
    for (Call call : CALLS) {
      undecided.remove(call.toString());
      if (offered.contains(call.toString()) || call.path.equals(RESTART)) {
        visit(call.method, call.path, call.body);
        for (AccessRole role : AccessRole.values()) {
          if (!role.may(call.right)) {
            attempt(call, role);
          }
        }
        // Roles with further rights are left out, so that nothing is deleted twice.
        for (AccessRole role : AccessRole.values()) {
          if (role.right == call.right && role != AccessRole.KEEPER) {
            attempt(call, role);
          }
        }
      }
    }
    undecided.forEach(call -> wrong.add("missing in AccessCalls: " + call));
    return wrong;
  }

  private void attempt(Call call, AccessRole role) throws IOException, InterruptedException {
    boolean allowed = role.may(call.right);
    for (int asked : role == AccessRole.STRANGER ? List.of(1, 2, 3) : List.of(2)) {
      HttpResponse<String> answer =
          stage.as(role.user).call(asked, call.method, filled(call.path), filled(call.body));
      String what = call + " by " + role + " through " + asked + ": " + answer.statusCode();
      if (allowed == (answer.statusCode() == 401 || answer.statusCode() == 403)) {
        wrong.add(what + " " + answer.body());
      }
      if (!role.may(READ) && tells(answer.body())) {
        wrong.add(what + " reveals the note: " + answer.body());
      }
    }
  }

  /** Sends the call without a login. It must fail and must not reveal the note. */
  private void visit(String method, String path, Object body)
      throws IOException, InterruptedException {
    HttpResponse<String> answer = stage.visitor().call(1, method, filled(path), filled(body));
    if (answer.statusCode() / 100 == 2 || tells(answer.body())) {
      wrong.add(method + " " + path + " without login: " + answer.statusCode() + answer.body());
    }
  }

  private boolean tells(String body) {
    return body.contains(AccessStage.word(note.number));
  }

  /**
   * Sends unusual spellings of the note's path as a user without rights. Filters and servlets can
   * interpret such paths differently.
   */
  List<String> tryDisguises() throws IOException, InterruptedException {
    for (int server = 1; server <= stage.servers; server++) {
      for (String path : DISGUISES) {
        for (String method : List.of("GET", "DELETE")) {
          HttpResponse<String> answer =
              stage.as(AccessRole.STRANGER.user).call(server, method, filled(path), null);
          if (answer.statusCode() / 100 == 2 || tells(answer.body())) {
            wrong.add(method + " " + path + ": " + answer.statusCode() + " " + answer.body());
          }
        }
      }
    }
    int status = stage.as(AccessStage.OWNER).call(1, "GET", filled(NOTE), null).statusCode();
    if (status != 200) {
      wrong.add("the owner can no longer read the note: " + status);
    }
    return wrong;
  }

  /** Checks who can use the REST API of the module. */
  List<String> tryCluster() throws IOException, InterruptedException {
    for (String call : FOR_ADMINISTRATORS) {
      String method = call.split(" ")[0];
      String path = "/cluster/" + call.split(" ")[1];
      visit(method, path, Map.of());
      expect(AccessRole.OWNER, method, path, 403);
      if (method.equals("GET")) {
        expect(AccessRole.ADMINISTRATOR, method, path, 200);
      }
    }
    if (!expect(AccessRole.OWNER, "GET", "/cluster/address", 200).contains("Addr\":\"\"")) {
      wrong.add("/cluster/address reveals the servers");
    }
    for (String path : List.of("/cluster/notes", "/cluster/processes", "/cluster/runs")) {
      visit("GET", path, null);
      if (expect(AccessRole.STRANGER, "GET", path, 200).contains(note.id)) {
        wrong.add(path + " reveals the note");
      }
    }
    return wrong;
  }

  private String expect(AccessRole role, String method, String path, int status)
      throws IOException, InterruptedException {
    HttpResponse<String> answer = stage.as(role.user).call(3, method, path, Map.of());
    if (answer.statusCode() != status) {
      wrong.add(method + " " + path + " by " + role + ": " + answer.statusCode() + answer.body());
    }
    return answer.body();
  }

  String filled(String text) {
    return text.replace("{noteId}", note.id)
        .replace("{rest}", note.id.substring(1))
        .replace("{paragraphId}", note.paragraph)
        .replace("{notePath}", "/" + note.folder + "/n" + AccessStage.word(note.number))
        .replace("{revisionId}", "HEAD")
        .replace("{newIndex}", "0")
        .replace("{lastUpdateUnixtime}", "0");
  }

  Object filled(Object body) {
    if (!(body instanceof Map)) {
      return body;
    }
    return ((Map<?, ?>) body)
        .entrySet().stream()
            .collect(
                Collectors.toMap(
                    Map.Entry::getKey,
                    e ->
                        e.getValue() instanceof String
                            ? filled((String) e.getValue())
                            : e.getValue()));
  }

  static final class Call {
    final String method;
    final String path;
    final Right right;
    final Object body;

    Call(String method, String path, Right right, Object body) {
      this.method = method;
      this.path = path;
      this.right = right;
      this.body = body;
    }

    @Override
    public String toString() {
      return method + " " + path;
    }
  }
}
