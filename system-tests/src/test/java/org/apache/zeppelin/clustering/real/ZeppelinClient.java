// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TSocket;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;

/** Uses notes, interpreter settings and the lists of the cluster through REST. */
class ZeppelinClient extends RestClient {

  private static final long AWAIT_SECONDS = 60;
  private static final long FIRST_POLL_MILLIS = 25;
  static final long LAST_POLL_MILLIS = 200;

  private final Supplier<String> logs;

  /**
   * @param logs lines of the servers' logs, for the messages of failed tests
   */
  ZeppelinClient(int port, Map<Integer, String> cookies, Supplier<String> logs) {
    super(port, cookies);
    this.logs = logs;
  }

  /** Creates a note with the paragraphs and returns its id. */
  String note(int server, String name, String... paragraphs)
      throws IOException, InterruptedException {
    JsonObject note = new JsonObject();
    // Zeppelin reads "name" up to 0.11, and "notePath" since 0.12.
    note.addProperty("name", name);
    note.addProperty("notePath", "/" + name);
    String id = post(server, "/notebook", note).getAsString();
    for (String text : paragraphs) {
      paragraph(server, id, text);
    }
    return id;
  }

  /** Adds a paragraph and returns its id. */
  String paragraph(int server, String noteId, String text)
      throws IOException, InterruptedException {
    JsonObject paragraph = new JsonObject();
    paragraph.addProperty("title", "");
    paragraph.addProperty("text", text);
    return post(server, "/notebook/" + noteId + "/paragraph", paragraph).getAsString();
  }

  /** Runs the text in a new note on the server and waits for the result. */
  Outcome run(int server, String text) throws IOException, InterruptedException {
    String noteId = note(server, "run-" + server + "-" + System.nanoTime());
    return runIn(server, noteId, text);
  }

  /** Runs the text in a new paragraph of the note and waits for the result. */
  Outcome runIn(int server, String noteId, String text) throws IOException, InterruptedException {
    return run(server, noteId, paragraph(server, noteId, text));
  }

  /** Runs a paragraph on the server and waits for the result. */
  Outcome run(int server, String noteId, String paragraphId)
      throws IOException, InterruptedException {
    JsonElement answer = post(server, "/notebook/run/" + noteId + "/" + paragraphId, null);
    if (answer == null) {
      // Zeppelin returns no body if the run has no result because its process was lost.
      return new Outcome("ERROR", "", "", logs);
    }
    JsonObject body = answer.getAsJsonObject();
    StringBuilder text = new StringBuilder();
    for (JsonElement message : ResultMessages.output(body)) {
      text.append(message.getAsJsonObject().get("data").getAsString());
    }
    text.append(ResultMessages.hint(body));
    return new Outcome(
        body.get("code").getAsString(), text.toString(), ResultMessages.afresh(body), logs);
  }

  /** The ids of the paragraphs in the note, as the server returns them. */
  List<String> paragraphIds(int server, String noteId) throws IOException, InterruptedException {
    return objects(get(server, "/notebook/" + noteId).getAsJsonObject().get("paragraphs")).stream()
        .map(p -> p.get("id").getAsString())
        .collect(Collectors.toList());
  }

  /** Starts a paragraph on the server without waiting for its end. */
  void start(int server, String noteId, String paragraphId)
      throws IOException, InterruptedException {
    post(server, "/notebook/job/" + noteId + "/" + paragraphId, null);
  }

  /** Since Zeppelin 0.11, the owner of a note runs one paragraph of a session at a time. */
  boolean runsSerially() throws IOException, InterruptedException {
    return !get(1, "/version").getAsJsonObject().get("version").getAsString().startsWith("0.10.");
  }

  /** The paragraph as the server returns it. */
  JsonObject paragraphOf(int server, String noteId, String paragraphId)
      throws IOException, InterruptedException {
    return get(server, "/notebook/" + noteId + "/paragraph/" + paragraphId).getAsJsonObject();
  }

  String statusOf(int server, String noteId, String paragraphId)
      throws IOException, InterruptedException {
    return paragraphOf(server, noteId, paragraphId).get("status").getAsString();
  }

  /** Waits until the status of the paragraph matches the pattern, and returns the paragraph. */
  JsonObject awaitStatus(int server, String noteId, String paragraphId, String pattern)
      throws IOException, InterruptedException {
    return await(
        pattern + " in note " + noteId + " on server " + server,
        () -> paragraphOf(server, noteId, paragraphId),
        paragraph -> paragraph.get("status").getAsString().matches(pattern));
  }

  /** The paths of the notes that the server lists, by id. */
  Map<String, String> notePaths(int server) throws IOException, InterruptedException {
    Map<String, String> paths = new TreeMap<>();
    for (JsonObject note : objects(get(server, "/notebook"))) {
      paths.put(note.get("id").getAsString(), note.get("path").getAsString());
    }
    return paths;
  }

  /** Gives all permissions of the note to these users or roles only. */
  void permit(int server, String noteId, List<String> names)
      throws IOException, InterruptedException {
    permit(server, noteId, names, names, names);
  }

  /** Sets the permissions of the note. Its owners are also its writers. */
  void permit(
      int server, String noteId, List<String> owners, List<String> runners, List<String> readers)
      throws IOException, InterruptedException {
    put(
        server,
        "/notebook/" + noteId + "/permissions",
        Map.of("owners", owners, "writers", owners, "runners", runners, "readers", readers));
  }

  /** The interpreter setting as the server returns it. */
  JsonObject setting(int server, String setting) throws IOException, InterruptedException {
    JsonElement found = get(server, "/interpreter/setting/" + setting);
    return found == null ? null : found.getAsJsonObject();
  }

  /** Changes an interpreter setting through one server. */
  void changeSetting(int server, String setting, Consumer<JsonObject> change)
      throws IOException, InterruptedException {
    JsonObject body = setting(server, setting);
    change.accept(body);
    put(server, "/interpreter/setting/" + setting, body);
  }

  void changeProperty(int server, String setting, String name, String value)
      throws IOException, InterruptedException {
    changeSetting(server, setting, body -> setProperty(body, name, value));
  }

  /** Waits until the setting is ready on the server. */
  void awaitSetting(int server, String name) throws IOException, InterruptedException {
    await(
        "setting " + name,
        () -> setting(server, name).get("status").getAsString(),
        "READY"::equals);
  }

  /** Creates a setting of the sample interpreter on server 1. Its default is no warming. */
  void sampleSetting(String name, Map<String, String> properties)
      throws IOException, InterruptedException {
    JsonObject setting = setting(1, "sample");
    setting.addProperty("name", name);
    setting.add("dependencies", new JsonArray());
    setProperty(setting, "zeppelin.cluster.warm", "false");
    properties.forEach((key, value) -> setProperty(setting, key, value));
    post(1, "/interpreter/setting", setting);
  }

  /** Sets a property in the JSON of an interpreter setting. */
  static void setProperty(JsonObject setting, String name, String value) {
    JsonObject property = new JsonObject();
    property.addProperty("name", name);
    property.addProperty("value", value);
    property.addProperty("type", "string");
    setting.getAsJsonObject("properties").add(name, property);
  }

  /** Changes the options of a setting on server 1 and waits until all servers have them. */
  void changeOption(int servers, String setting, Consumer<JsonObject> change)
      throws IOException, InterruptedException {
    changeSetting(1, setting, body -> change.accept(body.getAsJsonObject("option")));
    JsonElement changed = setting(1, setting).get("option");
    for (int server = 2; server <= servers; server++) {
      int asked = server;
      await(
          "the option of " + setting + " on server " + server,
          () -> setting(asked, setting).get("option"),
          changed::equals);
    }
  }

  void changeBinding(int servers, String setting, String perUser, String perNote)
      throws IOException, InterruptedException {
    changeOption(
        servers,
        setting,
        option -> {
          option.addProperty("perUser", perUser);
          option.addProperty("perNote", perNote);
        });
  }

  List<JsonObject> processes(int server) throws IOException, InterruptedException {
    return objects(get(server, "/cluster/processes"));
  }

  /** The only process of the interpreter setting. Fails if there is none, or more than one. */
  JsonObject process(int server, String setting) throws IOException, InterruptedException {
    List<JsonObject> found = new ArrayList<>();
    for (JsonObject process : processes(server)) {
      if (process.get("setting").getAsString().equals(setting)) {
        found.add(process);
      }
    }
    if (found.size() != 1) {
      throw new AssertionError("expected one process of setting " + setting + ", found " + found);
    }
    return found.get(0);
  }

  /** Asks the only process of the setting about the last job with this paragraph's id. */
  String statusInProcess(int server, String setting, String paragraph)
      throws IOException, InterruptedException {
    JsonObject process = process(server, setting);
    try (TSocket socket =
        new TSocket(process.get("host").getAsString(), process.get("port").getAsInt())) {
      socket.open();
      return new Client(new TBinaryProtocol(socket)).getStatus("shared_session", paragraph);
    } catch (TException e) {
      throw new IOException(e);
    }
  }

  /** A process of the setting as the status of server 1 shows it; empty if there is none. */
  JsonObject statusOfProcess(String setting) throws IOException, InterruptedException {
    return objects(get(1, "/cluster/status").getAsJsonObject().get("processes")).stream()
        .filter(process -> process.get("setting").getAsString().equals(setting))
        .findFirst()
        .orElseGet(JsonObject::new);
  }

  List<JsonObject> servers(int server) throws IOException, InterruptedException {
    return objects(get(server, "/cluster/servers"));
  }

  /** The entry of a server in the list that server {@code asked} returns. */
  JsonObject server(int asked, int server) throws IOException, InterruptedException {
    return servers(asked).get(server - 1);
  }

  /** Waits until server 1 lists the server in this state. */
  void awaitState(int server, String state) throws IOException, InterruptedException {
    await("state " + state, () -> server(1, server).get("state").getAsString(), state::equals);
  }

  /** The number of the server with the id, according to server {@code asked}. */
  int numberOf(int asked, String serverId) throws IOException, InterruptedException {
    List<String> ids =
        servers(asked).stream().map(s -> s.get("id").getAsString()).collect(Collectors.toList());
    if (!ids.contains(serverId)) {
      throw new AssertionError(serverId + " is not among the servers " + ids);
    }
    return ids.indexOf(serverId) + 1;
  }

  /** The number of the server that manages the only process of the setting. */
  int manager(int asked, String setting) throws IOException, InterruptedException {
    return numberOf(asked, process(asked, setting).get("server").getAsString());
  }

  /** The id of the note's owner; empty if it has none. */
  String owner(int asked, String noteId) throws IOException, InterruptedException {
    return objects(get(asked, "/cluster/notes")).stream()
        .filter(open -> open.get("id").getAsString().equals(noteId))
        .map(open -> open.get("owner").getAsString())
        .findFirst()
        .orElse("");
  }

  /** Makes the server the leader, through server 1. */
  void lead(int server) throws IOException, InterruptedException {
    String id = server(1, server).get("id").getAsString();
    await(
        "server " + server + " leads",
        () -> {
          post(1, "/cluster/leader", Map.of("server", id));
          return server(1, server).get("leader").getAsBoolean();
        },
        leads -> leads);
  }

  /** The health in the status that the server reports, as JSON. */
  String findings(int server) throws IOException, InterruptedException {
    return get(server, "/cluster/status").getAsJsonObject().get("health").toString();
  }

  /** Waits until the health that the server reports has this text. */
  void awaitHealth(int asked, String text) throws IOException, InterruptedException {
    awaitText(text + " in the health of server " + asked, () -> findings(asked), text);
  }

  static List<JsonObject> objects(JsonElement array) {
    List<JsonObject> objects = new ArrayList<>();
    ((JsonArray) array).forEach(e -> objects.add(e.getAsJsonObject()));
    return objects;
  }

  /** Waits until the readiness check of the server answers with this status and text. */
  void awaitReadiness(int server, int status, String text)
      throws IOException, InterruptedException {
    await(
        "readiness " + status + " of server " + server,
        () -> {
          HttpResponse<String> answer = health(server, "readiness");
          return answer.statusCode() + " " + answer.body();
        },
        answer -> answer.startsWith(status + " ") && answer.contains(text));
  }

  /**
   * Repeats the question until the answer fits, and returns this answer. An {@link IOException}
   * counts as an answer that does not fit. Fails after 60 s. The pauses between the questions
   * become longer, because each question takes processor time of the servers.
   */
  <T> T await(String what, Question<T> question, Predicate<T> fits)
      throws IOException, InterruptedException {
    return await(what, AWAIT_SECONDS, LAST_POLL_MILLIS, question, fits);
  }

  /** The same with another time limit, and another longest pause between two questions. */
  <T> T await(String what, long seconds, long pollMillis, Question<T> question, Predicate<T> fits)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    T answer = null;
    IOException error = null;
    long pause = FIRST_POLL_MILLIS;
    while (end - System.nanoTime() > 0) {
      try {
        answer = question.ask();
        error = null;
        if (fits.test(answer)) {
          return answer;
        }
      } catch (IOException e) {
        error = e;
      }
      TimeUnit.MILLISECONDS.sleep(pause);
      pause = Math.min(2 * pause, pollMillis);
    }
    throw new AssertionError(what + ": timed out; last answer: " + answer + logs.get(), error);
  }

  /** Waits until the answer, as text, contains all parts, and returns this text. */
  String awaitText(String what, Question<?> question, String... parts)
      throws IOException, InterruptedException {
    return await(
        what, () -> question.ask().toString(), text -> Stream.of(parts).allMatch(text::contains));
  }

  /** Repeats a GET request until the body contains all parts, and returns the body. */
  String awaitBody(int server, String path, String... parts)
      throws IOException, InterruptedException {
    String what = List.of(parts) + " in " + path + " on server " + server;
    return awaitText(what, () -> get(server, path), parts);
  }

  /** Repeats the request until the response has this status code. */
  void awaitCode(int code, int server, String method, String path, Object body)
      throws IOException, InterruptedException {
    await("status " + code, () -> call(server, method, path, body), it -> it.statusCode() == code);
  }

  /** Waits for an answer that fits from each of the first servers in turn. */
  <T> void awaitOnEach(int servers, String what, ServerQuestion<T> question, Predicate<T> fits)
      throws IOException, InterruptedException {
    for (int server = 1; server <= servers; server++) {
      int asked = server;
      await(what + " on server " + server, () -> question.ask(asked), fits);
    }
  }

  interface ServerQuestion<T> {
    T ask(int server) throws IOException, InterruptedException;
  }

  interface Question<T> {
    T ask() throws IOException, InterruptedException;
  }

  /** The result of a run: its code, such as SUCCESS or ERROR, and its output. */
  static final class Outcome {
    final String code;
    final String text;

    /** When and why the former process has ended; usually empty. Not part of {@link #text}. */
    final String afresh;

    private final Supplier<String> logs;

    private Outcome(String code, String text, String afresh, Supplier<String> logs) {
      this.logs = logs;
      this.code = code;
      this.text = text;
      this.afresh = afresh;
    }

    /** The trimmed output. Fails if the run did not succeed. */
    String success() {
      if (!code.equals("SUCCESS")) {
        throw new AssertionError("the run did not succeed: " + this + logs.get());
      }
      return text.trim();
    }

    @Override
    public String toString() {
      return code + ": " + text + afresh;
    }
  }
}
