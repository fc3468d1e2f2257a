// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.real.Browser;
import org.apache.zeppelin.clustering.real.RealCluster;

/**
 * Executes the steps of one sequence on one site. The names of its notes, files and interpreter
 * contain the seed, so that sequences do not depend on each other. The notes stay, because a plain
 * Zeppelin restarts the interpreters of a removed note. For one thread at a time.
 */
final class Player {

  private final Site site;
  private final String name;
  private final Map<String, String> notes = new HashMap<>();
  private final Map<String, String> paragraphs = new HashMap<>();
  private final Map<String, String> revisions = new HashMap<>();
  private boolean hasInterpreter;
  private Step step;

  Player(Site site, String name) {
    this.site = site;
    this.name = name;
  }

  /** Executes a step to its end. Throws an exception if a server refuses it. */
  void play(Step next) throws Exception {
    step = next;
    if (notes.isEmpty()) {
      create(Sequence.TOOLS, Sequence.ADMIN, "%sample set call none");
      run(Sequence.TOOLS, paragraphs.get(Sequence.TOOLS), null);
    }
    if (!notes.containsKey(step.note)) {
      if (step.note.equals(Sequence.JOB)) {
        String file = "/tmp/" + name + ".state";
        create(step.note, step.user, "%sample append " + file + " x\ncat " + file);
      } else {
        create(step.note, step.note, text());
      }
    }
    if (!step.operation.disturbs()) {
      operate(notes.get(step.note));
    } else if (site.isCluster()) {
      site.disturb(step.operation, server(), notes.get(step.note));
    }
  }

  private void operate(String id) throws Exception {
    String note = "/notebook/" + id;
    String paragraph = note + "/paragraph/" + paragraphs.get(step.note);
    switch (step.operation) {
      case READ:
        break;
      case EDIT:
        send("PUT", paragraph, Json.object("text", text()));
        break;
      case RUN:
        JsonObject form = Json.object("params", Json.object("x", "form" + step.number));
        run(step.note, paragraphs.get(step.note), form);
        break;
      case RUN_ALL:
        send("POST", "/notebook/job/" + id + "?blocking=true", null);
        break;
      case RUN_ISOLATED:
        send("POST", "/notebook/job/" + id + "?blocking=true&isolated=true", null);
        break;
      case CALL:
        call(id, paragraph);
        break;
      case CLEAR:
        send("PUT", note + "/clear", "");
        break;
      case SCHEDULE:
        send("POST", "/notebook/cron/" + id, schedule("0 " + (step.number % 60) + " 1 1 1 ? 2099"));
        break;
      case UNSCHEDULE:
        send("DELETE", "/notebook/cron/" + id, null);
        break;
      case COMMIT:
        commit(id);
        break;
      case REVERT:
        revert(id);
        break;
      case RENAME:
        send("PUT", note + "/rename", Json.object("name", name + "/moved/to" + step.number));
        break;
      case TO_SCRATCH:
        send("PUT", note + "/rename", Json.object("name", name + "/scratch/" + step.note));
        break;
      case TRASH:
        say("MOVE_NOTE_TO_TRASH", Json.object("id", id));
        break;
      case RESTORE:
        say("RESTORE_NOTE", Json.object("id", id));
        break;
      case TRASH_SCRATCH:
        say("MOVE_FOLDER_TO_TRASH", Json.object("id", name + "/scratch"));
        break;
      case WRITE_FILE:
        execute("%sample append /tmp/" + name + " " + step.number);
        break;
      case READ_FILE:
        execute("%own cat /tmp/" + name);
        break;
      case ADD_INTERPRETER:
        addInterpreter();
        break;
      case WARM:
        warm(id);
        break;
      case INSTALL:
        execute("%sample append " + shared("setup") + " installed");
        break;
      case REPLACE_JAR:
        writeJar();
        send("PUT", "/interpreter/setting/restart/" + name, Json.object("noteId", id));
        break;
      case USE_INTERPRETER:
        execute("%" + name + " startup\nresource jar-version.txt");
        break;
      default:
        throw new IllegalArgumentException("Not an operation of a user: " + step);
    }
  }

  /** All fields of the last step's note, its path in the list, and its schedule on each server. */
  JsonElement observe() throws InterruptedException {
    String id = notes.get(step.note);
    JsonObject seen = Json.object("path", site.entry(server(), "/notebook", id).get("path"));
    if (step.operation != Operation.TRASH && step.operation != Operation.TRASH_SCRATCH) {
      JsonObject note = send("GET", "/notebook/" + id, null).getAsJsonObject();
      // The value that the cluster must have. An administrator can keep the former user.
      if (!site.isCluster()
          && step.operation == Operation.SCHEDULE
          && !step.user.equals(Sequence.ADMIN)) {
        note.getAsJsonObject("config").addProperty("cronExecutingUser", step.user);
      }
      seen.add("note", note);
      JsonArray schedules = new JsonArray();
      for (int server = 1; server <= Sequence.SERVERS; server++) {
        // A plain Zeppelin does not show its scheduler. The note has the right value.
        JsonElement source =
            site.isCluster() ? site.get(server, "/cluster/runs/" + id) : note.get("config");
        schedules.add(Json.field(source, "cron"));
      }
      seen.add("schedules", schedules);
    }
    return new Normaliser(site.stage.dir(), Set.of()).normalise(seen);
  }

  /** Removes the added interpreter with its process. */
  void end() throws InterruptedException {
    if (hasInterpreter) {
      site.rest(Sequence.ADMIN).ask(1, "DELETE", "/interpreter/setting/" + name, null);
    }
  }

  private int server() {
    return site.stage.serverOf(step.server);
  }

  private Path shared(String suffix) {
    return site.shared(name + "." + suffix);
  }

  private JsonElement send(String method, String path, Object body) throws InterruptedException {
    return site.require(step.user, server(), method, path, body);
  }

  private String text() {
    List<String> ends = List.of("echo text", "bind colour c", "info link l");
    return "%sample user shop\nget call\necho ${x=none}\n"
        + ends.get(step.number % ends.size())
        + step.number;
  }

  private void create(String note, String owner, String text) throws InterruptedException {
    JsonObject body = Json.note("/" + name + "/" + note);
    notes.put(note, site.require(owner, server(), "POST", "/notebook", body).getAsString());
    // In a cluster, the changes of other users would need a confirmation.
    List<String> all = List.of();
    site.require(
        owner,
        server(),
        "PUT",
        "/notebook/" + notes.get(note) + "/permissions",
        Map.of(
            "owners", List.of(owner), "writers", Sequence.USERS, "runners", all, "readers", all));
    paragraphs.put(note, addParagraph(note, text));
  }

  private String addParagraph(String note, String text) throws InterruptedException {
    String path = "/notebook/" + notes.get(note) + "/paragraph";
    return send("POST", path, Json.object("title", "", "text", text)).getAsString();
  }

  private void execute(String text) throws InterruptedException {
    run(Sequence.TOOLS, addParagraph(Sequence.TOOLS, text), null);
  }

  /** A run must succeed on the plain Zeppelin, because two equal errors would prove nothing. */
  private void run(String note, String paragraph, JsonObject body) throws InterruptedException {
    String path = "/notebook/run/" + notes.get(note) + "/" + paragraph;
    Rest.Answer answer = site.rest(step.user).ask(server(), "POST", path, body);
    String code = Json.field(answer.body(), "code");
    boolean compared = site.isCluster() && note.equals(step.note) && !code.isEmpty();
    if (!code.equals("SUCCESS") && !compared) {
      throw new Missing("the run failed: " + answer.status + " " + answer.json);
    }
  }

  /** The call does not wait for the note. Its paragraph prints a mark that identifies this run. */
  private void call(String id, String paragraph) throws Exception {
    String mark = "call-" + step.number + "-mark";
    execute("%sample set call " + mark + "\nrun " + id);
    Await.until(
        "the result of the called note",
        () -> {
          JsonElement called = send("GET", paragraph, null);
          String status = Json.field(called, "status");
          return status.equals("ERROR")
              || (status.equals("FINISHED") && called.toString().contains(mark));
        });
    if (site.isCluster()) {
      Await.until(
          "the end of the called note",
          () -> {
            JsonObject runs = site.get(server(), "/cluster/runs/" + id).getAsJsonObject();
            return runs.getAsJsonArray("running").size() == 0;
          });
    }
  }

  private static JsonObject schedule(String cron) {
    return Json.object("cron", cron, "releaseResource", true);
  }

  /** On a plain Zeppelin, this then sets the schedule that the cluster must keep. */
  private void revert(String id) throws Exception {
    JsonObject before = send("GET", "/notebook/" + id, null).getAsJsonObject();
    String cron = Json.field(before.get("config"), "cron");
    say("SET_NOTE_REVISION", Json.object("noteId", id, "revisionId", revisions.get(id)));
    if (site.isCluster()) {
      return;
    }
    String path = "/notebook/cron/" + id;
    String owner = step.note;
    if (cron.isEmpty()) {
      site.require(owner, server(), "DELETE", path, null);
    } else {
      String user = Json.field(before.get("config"), "cronExecutingUser");
      site.require(user.isEmpty() ? owner : user, server(), "POST", path, schedule(cron));
    }
  }

  private void commit(String id) throws Exception {
    try (Browser browser = connect()) {
      JsonObject commit = Json.object("noteId", id, "commitMessage", "step " + step.number);
      tell(browser, "CHECKPOINT_NOTE", commit);
      JsonArray all = hear(browser, "LIST_REVISION_HISTORY").getAsJsonArray("revisionList");
      revisions.put(id, Json.field(all.get(0), "id"));
    }
  }

  private void addInterpreter() throws Exception {
    writeJar();
    hasInterpreter = true;
    site.addInterpreter(
        name,
        "shared",
        List.of(shared("jar")),
        Map.of(
            "sample.startup.file",
            shared("setup").toString(),
            "zeppelin.cluster.warm.code",
            "append " + shared("warm") + " done"));
  }

  private void writeJar() throws IOException {
    try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(shared("jar")))) {
      jar.putNextEntry(new ZipEntry("jar-version.txt"));
      jar.write(("jar of step " + step.number).getBytes(StandardCharsets.UTF_8));
    }
  }

  private void warm(String id) throws Exception {
    addParagraph(step.note, "%" + name + " echo later");
    try (Browser browser = connect()) {
      tell(browser, "GET_NOTE", Json.object("id", id));
      hear(browser, "NOTE");
      if (site.isCluster()) {
        Await.until("a warm process", () -> Files.exists(shared("warm")));
      }
    }
  }

  /** Sends a message, and waits until it is handled; see {@link Audience#call}. */
  private void say(String op, JsonObject data) throws Exception {
    try (Browser browser = connect()) {
      tell(browser, op, data);
      tell(browser, "LIST_CONFIGURATIONS", new JsonObject());
      hear(browser, "CONFIGURATIONS_INFO");
    }
  }

  private Browser connect() throws IOException {
    RealCluster cluster = site.stage.cluster();
    return Browser.of(cluster, cluster.url(server()), step.user, site.rest(step.user).ticket());
  }

  private void tell(Browser browser, String op, JsonObject data) {
    String ticket = site.rest(step.user).ticket();
    browser.send(
        Json.object(
            "op", op, "data", data, "principal", step.user, "ticket", ticket, "roles", "[]"));
  }

  /** Waits for a message and returns its data. Fails if an error arrives first. */
  private static JsonObject hear(Browser browser, String op) throws Exception {
    Await.until("the message " + op, () -> answers(browser, op).findAny().isPresent());
    JsonObject answer = answers(browser, op).findFirst().orElseThrow();
    if (!Json.field(answer, "op").equals(op)) {
      throw new Missing("refused: " + Rules.data(answer));
    }
    return Rules.data(answer);
  }

  private static Stream<JsonObject> answers(Browser browser, String op) {
    Set<String> ops = Set.of(op, "ERROR_INFO", "AUTH_INFO", "SESSION_LOGOUT");
    return browser.messages().stream().filter(message -> ops.contains(Json.field(message, "op")));
  }
}
