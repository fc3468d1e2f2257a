// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.client.Line;
import org.apache.zeppelin.clustering.real.AccessMatrix.Place;
import org.apache.zeppelin.clustering.real.AccessMatrix.Row;
import org.apache.zeppelin.clustering.real.AccessStage.Secret;

/**
 * Plants a marker in each kind of secret. A user without rights then calls each route of Zeppelin
 * and of the module, and sends each websocket operation.
 */
final class AccessSecrets {
  /** No permissions name this user. */
  static final String USER = "sam";

  /** The name of this setting does not tell that it has a password. No test downloads a library. */
  static final String CONFIGURATION =
      "zeppelin.interpreter.dep.mvnRepo=file://u:" + marker("configuration") + "@localhost/none";

  private static final String SETTING = "vault";
  private static final List<String> LOGOUTS = List.of("POST /login", "POST /login/logout");
  private static final Pattern MARKER = Pattern.compile("mk([a-z]+)km");
  private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)[^}]*}");

  private final AccessStage stage;
  private final RealCluster owner;
  private final RealCluster admin;
  private final Set<String> leaks = new TreeSet<>();

  /** For each note, the values of the parameters in routes. */
  private final Map<Secret, Map<String, String>> notes = new LinkedHashMap<>();

  AccessSecrets(AccessStage stage) {
    this.stage = stage;
    this.owner = stage.as(AccessStage.OWNER);
    this.admin = stage.as(AccessRole.ADMINISTRATOR.user);
  }

  private static String marker(String kind) {
    return "mk" + kind + "km";
  }

  private static void assertPlanted(String kind, Object answer) {
    assertTrue(kind + " in " + answer, answer.toString().contains(marker(kind)));
  }

  /**
   * Each marker must reach a user who has the right.
   *
   * @param number of the first of two new notes
   */
  void plant(int number) throws Exception {
    assertPlanted("configuration", admin.get(1, "/configurations/all"));
    admin.sampleSetting(SETTING, Map.of("default.password", marker("setting")));
    admin.awaitSetting(1, SETTING);
    assertPlanted("setting", admin.put(1, "/interpreter/setting/restart/" + SETTING, null));
    // Zeppelin shows the field "password" only in a scrambled form.
    String url = "file://u:" + marker("repository") + "@localhost/none";
    admin.post(
        1,
        "/interpreter/repository",
        Map.of("id", SETTING, "url", url, "username", "u", "password", marker("repository")));
    assertPlanted("repository", admin.get(1, "/interpreter/repository"));
    owner.put(
        1,
        "/credential",
        Map.of(
            "entity", SETTING, "username", marker("credential"), "password", marker("credential")));
    assertPlanted("credential", owner.get(1, "/credential"));

    Secret closed = stage.make(number, Place.FOLDER, Map.of());
    plantPast(closed, "privaterun", "privateversion");
    String paragraph = owner.paragraph(1, closed.id, "%" + SETTING + " echo " + marker("note"));
    assertPlanted("note", owner.run(1, closed.id, paragraph).success());

    Secret open = stage.make(number + 1, Place.FOLDER, Map.of());
    List<String> everybody = List.of();
    owner.put(
        1,
        "/notebook/" + open.id + "/permissions",
        Map.of(
            "owners", List.of(AccessStage.OWNER),
            "writers", everybody,
            "runners", everybody,
            "readers", everybody));
    plantPast(open, "publicrun", "publicversion");

    String removed = owner.note(1, marker("removed"), "%sample echo " + marker("removed"));
    owner.delete(1, "/notebook/" + removed);
    owner.awaitBody(1, "/cluster/removed", marker("removed"));
  }

  /** Leaves the markers only in the record of a run and in versions. */
  private void plantPast(Secret note, String ofRun, String ofVersion) throws Exception {
    String code = "%" + SETTING + " throw " + marker(ofRun) + "\necho " + marker(ofVersion);
    String paragraph = owner.paragraph(1, note.id, code);
    String runs = "/cluster/runs/" + note.id;
    JsonElement run = owner.post(1, runs, Map.of());
    owner.awaitBody(1, runs, marker(ofRun), "\"version\"");
    owner.delete(1, "/notebook/" + note.id + "/paragraph/" + paragraph);
    JsonObject history = owner.get(1, "/cluster/history/" + note.id).getAsJsonObject();
    String version = RealCluster.objects(history.get("versions")).get(0).get("id").getAsString();
    try (Browser page = Browser.connect(owner, 1)) {
      Map<String, String> wanted = Map.of("noteId", note.id, "revisionId", version);
      assertPlanted(ofVersion, page.ask("NOTE_REVISION", wanted, "NOTE_REVISION"));
    }
    Map<String, String> values = new HashMap<>();
    values.put("note", note.id);
    values.put("run", run.getAsJsonObject().get("id").getAsString());
    values.put("version", version);
    values.put("revisionId", version);
    values.put("group", SETTING + "-shared_process");
    values.put("server", owner.id(1));
    values.put("prefix", "zeppelin");
    values.put("logLevel", "INFO");
    notes.put(note, values);
  }

  /** Returns the answers that have a marker. Ends the user's login, and removes the notes. */
  Set<String> search() throws Exception {
    Set<String> routes = new TreeSet<>(AccessApi.routes());
    routes.addAll(routesOfModule());
    routes.removeAll(LOGOUTS);
    for (Secret note : notes.keySet()) {
      // The owner of the notes answers itself, and another server forwards.
      for (int server : List.of(1, 2)) {
        sendOperations(note, server);
        for (String route : routes) {
          call(note, server, route);
        }
      }
    }
    assertEquals(200, stage.as(USER).call(2, "GET", "/notebook", null).statusCode());
    for (Secret note : notes.keySet()) {
      for (String route : LOGOUTS) {
        call(note, 1, route);
      }
      // The users of other tests must find no note of others.
      owner.delete(1, "/notebook/" + note.id);
    }
    return leaks;
  }

  private static Set<String> routesOfModule() throws IOException {
    Path file =
        Path.of(System.getProperty("cluster.script")).resolveSibling("../docs/openapi.json");
    JsonObject api = new Gson().fromJson(Files.readString(file), JsonObject.class);
    Set<String> routes = new TreeSet<>();
    for (Map.Entry<String, JsonElement> path : api.getAsJsonObject("paths").entrySet()) {
      for (String method : List.of("GET", "POST", "PUT", "DELETE")) {
        if (path.getValue().getAsJsonObject().has(method.toLowerCase(Locale.ROOT))) {
          routes.add(method + " /cluster" + path.getKey());
        }
      }
    }
    return routes;
  }

  private void sendOperations(Secret note, int server) throws Exception {
    try (Line line = stage.line(USER, server)) {
      for (String operation : AccessApi.operations()) {
        for (Row row : AccessMatrix.of(operation)) {
          JsonObject data = row.data(AccessTry.values(note, USER));
          if (data.has("revisionId")) {
            data.addProperty("revisionId", notes.get(note).get("version"));
          }
          line.say(operation, data);
          line.sync();
        }
      }
      line.after(0).forEach(message -> check(Line.operation(message), message));
    }
  }

  private void call(Secret note, int server, String route) throws Exception {
    AccessCalls known = new AccessCalls(stage, note);
    String method = route.split(" ")[0];
    String declared = route.split(" ", 2)[1];
    Map<String, String> values = notes.get(note);
    String path =
        PARAMETER
            .matcher(known.filled(declared.replace("{revisionId}", "{version}")))
            .replaceAll(name -> values.getOrDefault(name.group(1), SETTING));
    String query = path.endsWith("/search") ? "?q=echo" : "";
    Object usual =
        AccessCalls.CALLS.stream()
            .filter(call -> call.toString().equals(route) && call.body != null)
            .map(call -> known.filled(call.body))
            .findFirst()
            .orElse(Map.of());
    // With the id of a note, its owner restarts an interpreter. A clone can name a version.
    Object naming = Map.of("noteId", note.id, "revisionId", values.get("version"));
    RealCluster user = stage.as(USER);
    if (method.equals("GET")) {
      check(route, user.raw(server, path + query));
    } else {
      check(route, user.call(server, method, path, usual).body());
      check(route, user.call(server, method, path, naming).body());
    }
  }

  private void check(String source, String answer) {
    Matcher found = MARKER.matcher(answer);
    while (found.find()) {
      leaks.add(source + " has the marker of " + found.group(1));
    }
  }
}
