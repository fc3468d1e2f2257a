// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.RevisionLists;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * What ann and bob have put into a Zeppelin. It records what they send, not what a server answers,
 * and compares that with what they see on a server. Gson can store it.
 */
final class Belongings {

  private static final String HISTORY = "LIST_REVISION_HISTORY";
  private static final String SCHEDULE = "0/10 * * * * ?";
  private static final List<String> RIGHTS = List.of("owners", "writers", "runners", "readers");
  private static final Map<String, String> PASSWORDS = Map.of("ann", "spring", "bob", "autumn");

  private final Map<String, Note> notes = new TreeMap<>();
  private final Map<String, String> properties = new TreeMap<>();
  private final Map<String, Map<String, String>> credentials = new TreeMap<>();

  /** The paths of further public notes, by id. */
  private final Map<String, String> others = new TreeMap<>();

  private final transient Map<String, RealCluster> users = new TreeMap<>();
  private String scheduled;

  private static final class Note {
    String path;
    String owner;
    boolean secret;
    String schedule = "";
    final List<String> texts = new ArrayList<>();

    /** Message and texts, the newest first. */
    final List<Object> revisions = new ArrayList<>();

    /** By the id of the paragraph. */
    final Map<String, String> results = new TreeMap<>();

    List<String> users(String right) {
      return secret || right.equals("owners") ? List.of(owner) : List.of();
    }
  }

  void logIn(RealCluster cluster, int servers) throws IOException, InterruptedException {
    for (Map.Entry<String, String> user : PASSWORDS.entrySet()) {
      users.put(user.getKey(), cluster.as(servers, user.getKey(), user.getValue()));
    }
  }

  /** The administrator. */
  RealCluster ann() {
    return users.get("ann");
  }

  private RealCluster owner(String id) {
    return users.get(notes.get(id).owner);
  }

  /** Creates a note with two revisions and a later edit, and returns its id. */
  String note(int server, String owner, String path, boolean secret) throws Exception {
    Note note = new Note();
    note.path = path;
    note.owner = owner;
    note.secret = secret;
    RealCluster user = users.get(owner);
    String id =
        user.post(server, "/notebook/import", Map.of("name", path, "paragraphs", List.of()))
            .getAsString();
    notes.put(id, note);
    permit(server, id);
    revise(server, id, "first");
    revise(server, id, "größer");
    write(server, id, "%sample echo last of " + path);
    return id;
  }

  private void permit(int server, String id) throws IOException, InterruptedException {
    Map<String, List<String>> rights =
        RIGHTS.stream().collect(Collectors.toMap(right -> right, notes.get(id)::users));
    owner(id).put(server, "/notebook/" + id + "/permissions", rights);
  }

  void makePrivate(int server, String id) throws IOException, InterruptedException {
    notes.get(id).secret = true;
    permit(server, id);
  }

  String write(int server, String id, String text) throws Exception {
    notes.get(id).texts.add(text);
    return owner(id).paragraph(server, id, text);
  }

  void run(int server, String id, String word) throws Exception {
    String paragraph = write(server, id, "%sample echo " + word);
    assertEquals(word, owner(id).run(server, id, paragraph).success());
    notes.get(id).results.put(paragraph, word);
  }

  void revise(int server, String id, String message) throws Exception {
    Note note = notes.get(id);
    write(server, id, "%sample echo " + message + " 一 \"quoted\"");
    try (Browser browser = Browser.connect(owner(id), server)) {
      browser.ask("CHECKPOINT_NOTE", Map.of("noteId", id, "commitMessage", message), HISTORY);
    }
    note.revisions.add(0, List.of(message, List.copyOf(note.texts)));
  }

  /** Expects a public note in the lists, whatever it contains. */
  void expect(String id, String path) {
    others.put(id, path);
  }

  /** Stores something of each kind, through the first server. */
  void fill() throws Exception {
    tune(1, "default.url", "jdbc:postgresql://db/sales?ssl=true");
    store(1, "ann", "db", "spring");
    run(1, note(1, "bob", "/team/salaries", true), "result");
    schedule(1, "/nightly");
  }

  void rename(int server, String id, String path) throws Exception {
    owner(id).put(server, "/notebook/" + id + "/rename", Map.of("name", path));
    notes.get(id).path = path;
  }

  void remove(int server, String id) throws Exception {
    owner(id).delete(server, "/notebook/" + id);
    notes.remove(id);
  }

  void schedule(int server, String path) throws Exception {
    scheduled = note(server, "ann", path, false);
    ann().post(server, "/notebook/cron/" + scheduled, Map.of("cron", SCHEDULE));
    notes.get(scheduled).schedule = SCHEDULE;
  }

  void tune(int server, String name, String value) throws Exception {
    ann().changeProperty(server, "md", name, value);
    properties.put(name, value);
  }

  void store(int server, String user, String entity, String password) throws Exception {
    users
        .get(user)
        .put(
            server,
            "/credential",
            Map.of("entity", entity, "username", user, "password", password));
    credentials.computeIfAbsent(user, any -> new TreeMap<>()).put(entity, password);
  }

  /** Enters the credentials of the user again. */
  void storeAgain(String user) throws Exception {
    for (Map.Entry<String, String> each : Map.copyOf(credentials.get(user)).entrySet()) {
      store(1, user, each.getKey(), each.getValue());
    }
  }

  /** Compares everything on each server, and waits for a scheduled run. */
  void compare(int servers) throws Exception {
    for (int server = 1; server <= servers; server++) {
      awaitLists(server);
    }
    String run = lastRun();
    for (int server = 1; server <= servers; server++) {
      for (String id : notes.keySet()) {
        compareNote(server, id);
      }
      compareSettings(server);
    }
    ann().await("a scheduled run", this::lastRun, last -> !last.equals(run));
  }

  private void awaitLists(int server) throws Exception {
    for (Map.Entry<String, RealCluster> user : users.entrySet()) {
      Map<String, String> paths = new TreeMap<>(others);
      notes.forEach(
          (id, note) -> {
            if (!note.secret || note.owner.equals(user.getKey())) {
              paths.put(id, note.path);
            }
          });
      ann()
          .await(
              "server " + server + " lists " + paths + " for " + user.getKey(),
              () -> {
                Map<String, String> listed = new TreeMap<>();
                for (JsonElement note : user.getValue().get(server, "/notebook").getAsJsonArray()) {
                  listed.put(text(note, "id"), text(note, "path"));
                }
                return listed;
              },
              paths::equals);
    }
  }

  void compareNote(int server, String id) throws Exception {
    Note note = notes.get(id);
    RealCluster owner = owner(id);
    String where = note.path + " on server " + server;
    JsonObject found = owner.get(server, "/notebook/" + id).getAsJsonObject();
    assertEquals(where, note.texts, texts(found));
    assertEquals(where, note.schedule, text(found.get("config"), "cron"));
    for (Map.Entry<String, String> result : note.results.entrySet()) {
      JsonObject results =
          owner.paragraphOf(server, id, result.getKey()).getAsJsonObject("results");
      assertEquals(
          where, result.getValue(), text(results.getAsJsonArray("msg").get(0), "data").trim());
    }
    JsonObject rights = owner.get(server, "/notebook/" + id + "/permissions").getAsJsonObject();
    for (String right : RIGHTS) {
      Set<String> names = new TreeSet<>();
      rights.getAsJsonArray(right).forEach(name -> names.add(name.getAsString()));
      assertEquals(right + " of " + where, Set.copyOf(note.users(right)), names);
    }
    RealCluster other = users.get(note.owner.equals("ann") ? "bob" : "ann");
    assertEquals(
        where,
        note.secret ? 403 : 200,
        other.call(server, "GET", "/notebook/" + id, null).statusCode());
    List<Object> revisions = new ArrayList<>();
    try (Browser browser = Browser.connect(owner, server)) {
      for (JsonElement revision :
          RevisionLists.named(
              browser.ask(HISTORY, Map.of("noteId", id), HISTORY).getAsJsonArray("revisionList"))) {
        Map<String, String> which = Map.of("noteId", id, "revisionId", text(revision, "id"));
        JsonElement old = browser.ask("NOTE_REVISION", which, "NOTE_REVISION").get("note");
        revisions.add(List.of(text(revision, "message"), texts(old)));
      }
    }
    assertEquals(where, note.revisions, revisions);
  }

  private void compareSettings(int server) throws Exception {
    JsonObject found = ann().setting(server, "md").getAsJsonObject("properties");
    properties.forEach((name, value) -> assertEquals(name, value, text(found.get(name), "value")));
    for (Map.Entry<String, Map<String, String>> user : credentials.entrySet()) {
      Map<String, String> passwords = new TreeMap<>();
      users
          .get(user.getKey())
          .get(server, "/credential")
          .getAsJsonObject()
          .getAsJsonObject("userCredentials")
          .entrySet()
          .forEach(entity -> passwords.put(entity.getKey(), text(entity.getValue(), "password")));
      assertEquals(user.getKey() + " on server " + server, user.getValue(), passwords);
    }
  }

  /** Compares everything with the files of a backup or an export. */
  void compareBackup(Path backup) throws Exception {
    for (String id : notes.keySet()) {
      compareFile(backup.resolve("notebook"), id);
      JsonObject rights = json(backup.resolve("conf/notebook-authorization.json"), "authInfo", id);
      for (String right : RIGHTS) {
        assertEquals(new Gson().toJsonTree(notes.get(id).users(right)), rights.get(right));
      }
    }
    JsonObject found =
        json(backup.resolve("conf/interpreter.json"), "interpreterSettings", "md", "properties");
    properties.forEach((name, value) -> assertEquals(name, value, text(found.get(name), "value")));
    for (Map.Entry<String, Map<String, String>> user : credentials.entrySet()) {
      Path file = backup.resolve("conf/credentials.json");
      JsonObject own = json(file, "credentialsMap", user.getKey(), "userCredentials");
      user.getValue().forEach((name, word) -> assertEquals(word, text(own.get(name), "password")));
    }
  }

  private void compareFile(Path notebook, String id) throws Exception {
    Note note = notes.get(id);
    String file = note.path.substring(1) + "_" + id + ".zpln";
    JsonObject found = json(notebook.resolve(file));
    assertEquals(note.texts, texts(found));
    assertEquals(note.schedule, text(found.get("config"), "cron"));
    for (String result : note.results.values()) {
      assertTrue(found.toString(), found.toString().contains("\"data\":\"" + result));
    }
    List<Object> revisions = new ArrayList<>();
    try (Git git = Git.open(notebook.toFile())) {
      for (RevCommit commit : git.log().addPath(file).call()) {
        ObjectId blob = git.getRepository().resolve(commit.name() + ":" + file);
        String old = new String(git.getRepository().open(blob).getBytes(), StandardCharsets.UTF_8);
        revisions.add(
            List.of(commit.getShortMessage(), texts(new Gson().fromJson(old, JsonObject.class))));
      }
    }
    assertEquals(note.revisions, revisions);
  }

  private static JsonObject json(Path file, String... fields) throws IOException {
    JsonObject found = new Gson().fromJson(Files.readString(file), JsonObject.class);
    for (String field : fields) {
      found = found.getAsJsonObject(field);
    }
    return found;
  }

  private String lastRun() throws IOException, InterruptedException {
    String paragraph = ann().paragraphIds(1, scheduled).get(0);
    return text(ann().paragraphOf(1, scheduled, paragraph), "dateFinished");
  }

  private static List<String> texts(JsonElement note) {
    List<String> texts = new ArrayList<>();
    note.getAsJsonObject().getAsJsonArray("paragraphs").forEach(p -> texts.add(text(p, "text")));
    return texts;
  }

  /** Empty if the object or its field is missing. */
  private static String text(JsonElement object, String field) {
    JsonElement value = object == null ? null : object.getAsJsonObject().get(field);
    return value == null ? "" : value.getAsString();
  }
}
