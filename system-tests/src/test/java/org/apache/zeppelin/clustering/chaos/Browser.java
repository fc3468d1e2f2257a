// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.Line;

/**
 * A websocket to a server, which can break at any time. Without a listener, it keeps received
 * messages until {@link #clear}.
 */
final class Browser implements AutoCloseable {

  private static final Gson GSON = new Gson();

  private final Api api;
  private final List<JsonObject> heard = new ArrayList<>();
  private final Line line;
  private final int server;
  private final long pid;

  /**
   * @param listener gets each message as text, on a thread of the HTTP client; null to keep them
   */
  private Browser(Api api, HttpClient http, int server, Consumer<String> listener)
      throws IOException {
    this.api = api;
    this.server = server;
    this.pid = api.servers().pid(server);
    this.line =
        new Line(
            http,
            api.servers().url(server),
            Line.ticket(api.user(), api.ticket()),
            listener == null ? this::keep : listener);
    api.servers().browsers().add(this);
  }

  /**
   * Connects and opens the note. Returns null if the note does not arrive within the time limit.
   */
  static Browser open(HttpClient http, Api api, int server, String note)
      throws InterruptedException {
    Browser browser;
    try {
      browser = new Browser(api, http, server, null);
    } catch (IOException e) {
      return null;
    }
    browser.say("GET_NOTE", Map.of("id", note));
    if (browser.await(10, m -> op(m).equals("NOTE"))) {
      browser.clear();
      return browser;
    }
    browser.close();
    return null;
  }

  /**
   * Connects without opening a note. The listener gets each message as text, one at a time; null to
   * keep the messages.
   */
  static Browser listen(HttpClient http, Api api, int server, Consumer<String> listener)
      throws IOException {
    return new Browser(api, http, server, listener);
  }

  private void keep(String message) {
    JsonObject json = GSON.fromJson(message, JsonObject.class);
    if (json == null) {
      // An empty message. Zeppelin's web page logs an error for it and continues.
      return;
    }
    synchronized (heard) {
      heard.add(json);
      heard.notifyAll();
    }
  }

  int server() {
    return server;
  }

  static String op(JsonObject message) {
    return message.get("op").getAsString();
  }

  /** Also checks the process, because the JDK's websocket can miss that its server was killed. */
  boolean broken() {
    return line.closed().isDone() || api.servers().pid(server) != pid;
  }

  /** Sends a message. Returns false if that fails; the message may have arrived nevertheless. */
  boolean say(String op, Object data) {
    try {
      line.say(op, GSON.toJsonTree(data).getAsJsonObject());
      return true;
    } catch (CompletionException | IllegalStateException e) {
      line.close();
      return false;
    }
  }

  void clear() {
    synchronized (heard) {
      heard.clear();
    }
  }

  /**
   * Waits for a message that matches. Returns false after the time limit, or when the connection is
   * closed.
   */
  boolean await(int seconds, Predicate<JsonObject> fits) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    synchronized (heard) {
      while (heard.stream().noneMatch(fits)) {
        long left = (end - System.nanoTime()) / 1_000_000;
        if (left <= 0 || line.closed().isDone()) {
          return false;
        }
        heard.wait(Math.min(left, 200));
      }
    }
    return true;
  }

  List<JsonObject> heard(String op) {
    synchronized (heard) {
      return heard.stream().filter(m -> op(m).equals(op)).collect(Collectors.toList());
    }
  }

  /**
   * Returns the output that a user saw during the run, without notices. Messages append to the
   * output or replace it.
   */
  String streamed(String paragraph) {
    Map<Integer, StringBuilder> shown = new TreeMap<>();
    synchronized (heard) {
      for (JsonObject message : heard) {
        JsonObject data = message.getAsJsonObject("data");
        if (!op(message).matches("PARAGRAPH_(APPEND|UPDATE)_OUTPUT")
            || !data.get("paragraphId").getAsString().equals(paragraph)) {
          continue;
        }
        StringBuilder text =
            shown.computeIfAbsent(data.get("index").getAsInt(), i -> new StringBuilder());
        if (op(message).equals("PARAGRAPH_UPDATE_OUTPUT")) {
          text.setLength(0);
        }
        text.append(data.get("data").getAsString());
      }
    }
    return RunOutput.ofStream(shown.values());
  }

  @Override
  public void close() {
    line.close();
    api.servers().browsers().remove(this);
  }

  /** The data with which a page saves or runs a paragraph. */
  static Map<String, Object> paragraph(String id, String title, String text) {
    return new HashMap<>(
        Map.of(
            "id", id, "title", title, "paragraph", text, "config", Map.of(), "params", Map.of()));
  }
}
