// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.Line;

/** Simulates a browser: sends websocket messages to a server, and records all that it receives. */
public final class Browser implements AutoCloseable {

  private static final Gson GSON = new Gson();

  private final RealCluster cluster;
  private final List<JsonObject> heard = new CopyOnWriteArrayList<>();
  private final Line line;

  private Browser(RealCluster cluster, int server) throws IOException, InterruptedException {
    this(cluster, cluster.url(server), cluster.get(server, "/security/ticket").getAsJsonObject());
  }

  /** Connects to the URL of a server or load balancer, with the ticket of a user. */
  Browser(RealCluster cluster, String url, String principal, String ticket) throws IOException {
    this(cluster, url, Line.ticket(principal, ticket));
  }

  private Browser(RealCluster cluster, String url, JsonObject ticket) throws IOException {
    this.cluster = cluster;
    this.line = new Line(HttpClient.newHttpClient(), url, ticket, this::keep);
  }

  /** Leaves out the heartbeats that follow {@link #greet}. */
  private void keep(String message) {
    if (!message.startsWith("!")) {
      heard.add(GSON.fromJson(message, JsonObject.class));
    }
  }

  /** Connects to a URL with the ticket of a user. */
  public static Browser of(RealCluster cluster, String url, String principal, String ticket)
      throws IOException {
    return new Browser(cluster, url, principal, ticket);
  }

  /** Connects without opening a note. */
  public static Browser connect(RealCluster cluster, int server)
      throws IOException, InterruptedException {
    return new Browser(cluster, server);
  }

  /** Connects to the server, opens the note and waits until it has arrived. */
  static Browser open(RealCluster cluster, int server, String noteId)
      throws IOException, InterruptedException {
    Browser browser = new Browser(cluster, server);
    browser.open(noteId);
    return browser;
  }

  /** Opens the note and waits until it has arrived. */
  void open(String noteId) throws IOException, InterruptedException {
    say("GET_NOTE", Map.of("id", noteId));
    // After a timeout, the error contains all messages, and thus the reason.
    cluster.await(
        "the opened note", () -> List.copyOf(heard), all -> all.stream().anyMatch(this::isNote));
  }

  private boolean isNote(JsonObject message) {
    return message.get("op").getAsString().equals("NOTE");
  }

  /** Runs the paragraph with this text, as its run button does. */
  void run(String paragraphId, String text) {
    JsonObject run = new JsonObject();
    run.addProperty("id", paragraphId);
    run.addProperty("title", "");
    run.addProperty("paragraph", text);
    run.add("config", new JsonObject());
    run.add("params", new JsonObject());
    say("RUN_PARAGRAPH", run);
  }

  /** Changes the text of the paragraph, as a page does when its editor loses the focus. */
  void commitText(String noteId, String paragraphId, String text) {
    JsonObject data = new JsonObject();
    data.addProperty("id", paragraphId);
    data.addProperty("noteId", noteId);
    data.addProperty("title", "");
    data.addProperty("paragraph", text);
    data.add("params", new JsonObject());
    data.add("config", new JsonObject());
    say("COMMIT_PARAGRAPH", data);
  }

  /** Binds an angular variable of the paragraph, as {@code z.angularBind} in a page does. */
  void bind(String noteId, String paragraphId, String name, Object value) {
    Map<String, Object> variable =
        Map.of("noteId", noteId, "paragraphId", paragraphId, "name", name, "value", value);
    say("ANGULAR_OBJECT_CLIENT_BIND", variable);
  }

  /** Sends an operation with the ticket of the user. The data is a JSON object or a map. */
  void say(String op, Object data) {
    say(op, data, null);
  }

  /**
   * @param mark as the script of a page adds it; null for none
   */
  void say(String op, Object data, String mark) {
    say(op, data, mark, null);
  }

  void say(String op, Object data, String mark, String run) {
    Object json = data instanceof Map ? GSON.toJsonTree(data) : data;
    JsonObject message = line.message(op, (JsonObject) json);
    message.addProperty("clusterRun", run);
    message.addProperty("cluster", mark);
    send(message);
  }

  /** From now on, the server also sends the messages that are only for the script of a page. */
  void greet() {
    line.send(PageProtocol.HELLO);
  }

  /** Sends the message unchanged. No ticket is added. */
  public void send(JsonObject message) {
    line.send(message);
  }

  /** Returns all messages received so far, in order. */
  public List<JsonObject> messages() {
    return List.copyOf(heard);
  }

  /** Returns the data of all messages with this operation so far, in order. */
  List<JsonObject> heard(String op) {
    return heard.stream()
        .filter(m -> m.get("op").getAsString().equals(op))
        .map(m -> m.getAsJsonObject("data"))
        .collect(Collectors.toList());
  }

  /** Waits for the first message with this operation, and returns its data. */
  JsonObject awaitFirst(String op) throws IOException, InterruptedException {
    return cluster.await(op, () -> heard(op), all -> !all.isEmpty()).get(0);
  }

  /** Waits until the messages with this operation contain the text, and returns them as text. */
  String awaitHeard(String op, String text) throws IOException, InterruptedException {
    return cluster.awaitText(op + " with " + text, () -> heard(op), text);
  }

  /** Sends an operation, and returns the data of the next message of the kind {@code answer}. */
  JsonObject ask(String op, Map<String, ?> data, String answer)
      throws IOException, InterruptedException {
    int before = heard(answer).size();
    say(op, data);
    return cluster.await(answer, () -> heard(answer), all -> all.size() > before).get(before);
  }

  /** Returns the parts of the paragraph's output that arrived during its runs, in order. */
  List<String> pieces(String paragraphId) {
    return heard.stream()
        .filter(m -> m.get("op").getAsString().matches("PARAGRAPH_(APPEND|UPDATE)_OUTPUT"))
        .map(m -> m.getAsJsonObject("data"))
        .filter(d -> d.get("paragraphId").getAsString().equals(paragraphId))
        .map(d -> d.get("data").getAsString())
        .filter(piece -> !piece.isEmpty())
        .collect(Collectors.toList());
  }

  /** Waits until the server has reported this status of the paragraph. */
  void awaitStatus(String paragraphId, String status) throws IOException, InterruptedException {
    cluster.await(
        "paragraph " + paragraphId + " " + status,
        () -> statuses(paragraphId),
        statuses -> statuses.contains(status));
  }

  /**
   * Returns the statuses of the paragraph since its first update. If there are many updates, the
   * server may send the whole note instead of single paragraphs.
   */
  List<String> statuses(String paragraphId) {
    List<String> statuses = new ArrayList<>();
    for (JsonObject message : heard) {
      String op = message.get("op").getAsString();
      if (op.equals("PARAGRAPH")) {
        JsonObject paragraph = message.getAsJsonObject("data").getAsJsonObject("paragraph");
        if (paragraph.get("id").getAsString().equals(paragraphId)) {
          statuses.add(paragraph.get("status").getAsString());
        }
      } else if (op.equals("NOTE") && !statuses.isEmpty()) {
        for (JsonElement each :
            message.getAsJsonObject("data").getAsJsonObject("note").getAsJsonArray("paragraphs")) {
          if (each.getAsJsonObject().get("id").getAsString().equals(paragraphId)) {
            statuses.add(each.getAsJsonObject().get("status").getAsString());
          }
        }
      }
    }
    return statuses;
  }

  @Override
  public void close() {
    line.close();
  }
}
