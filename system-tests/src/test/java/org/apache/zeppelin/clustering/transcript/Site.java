// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.Await;

/** The plain Zeppelin or the cluster, with the users and interpreters that all sequences share. */
final class Site {

  private static final Map<String, String> PASSWORDS =
      Map.of("ann", "spring", "bob", "autumn", "eve", "winter");

  final Stage stage;
  private final Map<String, Rest> users = new HashMap<>();

  Site(Stage stage) {
    this.stage = stage;
  }

  /** Logs the users in, stores a credential for each, and adds an interpreter per user. */
  void prepare() throws Exception {
    logIn();
    for (String user : Sequence.USERS) {
      JsonObject login = Json.object("entity", "shop", "username", user + "@shop", "password", "x");
      require(user, 1, "PUT", "/credential", login);
    }
    addInterpreter("own", "isolated", List.of(), Map.of("zeppelin.cluster.warm", "false"));
  }

  void logIn() throws Exception {
    for (String user : Sequence.USERS) {
      users.put(user, new Rest(stage.cluster()).login(1, user, PASSWORDS.get(user), answer -> {}));
    }
  }

  boolean isCluster() {
    return stage.servers() > 1;
  }

  /** A file that has the same path on this host and on all machines. */
  Path shared(String name) {
    return Path.of(stage.dir(), "shared", name);
  }

  Rest rest(String user) {
    return users.get(user);
  }

  /** Sends a request that must succeed, and returns the body of the answer. */
  JsonElement require(String user, int server, String method, String path, Object body)
      throws InterruptedException {
    Rest.Answer answer = rest(user).ask(server, method, path, body);
    if (answer.status / 100 != 2) {
      throw new Missing(method + " " + path + ": " + answer.status + " " + answer.json);
    }
    return answer.body();
  }

  JsonElement get(int server, String path) throws InterruptedException {
    return require(Sequence.ADMIN, server, "GET", path, null);
  }

  /** The element with this id in the list at the path; empty if there is none. */
  JsonObject entry(int server, String path, String id) throws InterruptedException {
    for (JsonElement entry : get(server, path).getAsJsonArray()) {
      if (Json.field(entry, "id").equals(id)) {
        return entry.getAsJsonObject();
      }
    }
    return new JsonObject();
  }

  /** Adds a setting of the sample interpreter, and waits until it is ready on all servers. */
  void addInterpreter(String name, String perUser, List<Path> jars, Map<String, String> properties)
      throws Exception {
    JsonObject setting = get(1, "/interpreter/setting/sample").getAsJsonObject();
    setting.remove("id");
    setting.addProperty("name", name);
    setting.getAsJsonObject("option").addProperty("perUser", perUser);
    setting.getAsJsonObject("option").addProperty("perNote", "shared");
    JsonArray dependencies = new JsonArray();
    for (Path jar : jars) {
      dependencies.add(
          Json.object("groupArtifactVersion", jar.toString(), "exclusions", new JsonArray()));
    }

    JsonObject all = setting.getAsJsonObject("properties");
    properties.forEach(
        (key, value) -> all.add(key, Json.object("name", key, "value", value, "type", "string")));
    require(Sequence.ADMIN, 1, "POST", "/interpreter/setting", setting);
    if (!jars.isEmpty()) {
      // A plain Zeppelin can begin to load the jars of a new setting before it has a resolver.
      setting.add("dependencies", dependencies);
      Await.until("the setting has its jars", () -> changeSetting(name, setting));
    }
    awaitEverywhere("/interpreter/setting", name, "status", "READY");
  }

  /** Returns false if two threads of a plain Zeppelin have saved its settings at the same time. */
  private boolean changeSetting(String name, JsonObject setting) throws InterruptedException {
    try {
      require(Sequence.ADMIN, 1, "PUT", "/interpreter/setting/" + name, setting);
      return true;
    } catch (Missing e) {
      if (isCluster() || !e.getMessage().contains("interpreter.json")) {
        throw e;
      }
      return false;
    }
  }

  private void awaitEverywhere(String path, String id, String key, String value) throws Exception {
    for (int server = 1; server <= stage.servers(); server++) {
      int asked = server;
      Await.until(
          id + " is " + value + " on server " + server,
          () -> Json.field(entry(asked, path, id), key).equals(value));
    }
  }

  /** Takes a note from its owner. Without an owner, a drain or crash hits the asked server. */
  void disturb(Operation operation, int asked, String noteId) throws Exception {
    if (operation == Operation.RELEASE) {
      Await.until("the release of the note", () -> owner(asked, noteId).isEmpty());
      return;
    }
    String owner = owner(asked, noteId);
    int victim = asked;
    for (int server = 1; server <= stage.servers(); server++) {
      if (stage.cluster().id(server).equals(owner)) {
        victim = server;
      }
    }
    if (operation == Operation.DRAIN) {
      drain(asked, stage.cluster().id(victim));
    } else {
      stage.cluster().script("kill", String.valueOf(victim));
      stage.cluster().script("start", String.valueOf(victim));
      stage.cluster().awaitOnline(stage.servers());
      logIn();
    }
  }

  private String owner(int asked, String noteId) throws InterruptedException {
    return Json.field(entry(asked, "/cluster/notes", noteId), "owner");
  }

  private void drain(int asked, String id) throws Exception {
    String path = "/cluster/servers/" + id + "/drain";
    try {
      require(Sequence.ADMIN, asked, "POST", path, Json.object("processes", "stay"));
      Await.until(
          "the drain of " + id,
          () -> {
            JsonElement left = entry(asked, "/cluster/servers", id).get("left");
            return Stream.of("notes", "processes", "runs")
                .allMatch(kind -> Json.field(left, kind).equals("0"));
          });
    } finally {
      rest(Sequence.ADMIN).ask(asked, "DELETE", path, null);
    }
    awaitEverywhere("/cluster/servers", id, "state", "ONLINE");
  }
}
