// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.real.Browser;

/**
 * Three browsers, each connected to the next server. Keeps the messages that they have received in
 * the current step.
 */
final class Audience implements AutoCloseable {

  static final String ONE = "one";
  static final String TWO = "two";
  static final String THREE = "three";
  static final List<String> ALL = List.of(ONE, TWO, THREE);

  private static final String ECHO = "CONFIGURATIONS_INFO";
  private static final String ANONYMOUS = "anonymous";
  private static final int PING_SECONDS = 10;

  private final Map<String, Browser> browsers = new LinkedHashMap<>();
  private final Map<String, Integer> begins = new LinkedHashMap<>();
  private final Map<String, JsonObject> lists = new HashMap<>();
  private final Map<String, JsonObject> company = new HashMap<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private int said;

  /** Connects the browsers. */
  Audience(Stage stage) throws IOException, InterruptedException {
    try {
      for (String name : ALL) {
        Browser browser = Browser.connect(stage.cluster(), stage.serverOf(ALL.indexOf(name)));
        browsers.put(name, browser);
        begins.put(name, 0);
      }
    } catch (IOException | InterruptedException e) {
      close();
      throw e;
    }
    timer.scheduleWithFixedDelay(this::ping, PING_SECONDS, PING_SECONDS, TimeUnit.SECONDS);
  }

  /**
   * Keeps the connections open, as the page does. A server closes a connection that is silent for
   * 30 s.
   */
  private void ping() {
    JsonObject ping = Json.object("op", "PING", "principal", ANONYMOUS, "ticket", ANONYMOUS);
    for (Browser browser : browsers.values()) {
      try {
        browser.send(ping);
      } catch (CompletionException e) {
        // The next message on this connection reports the error.
      }
    }
  }

  Set<String> names() {
    return browsers.keySet();
  }

  /** Sends a message with an id of its own, as the page does. */
  void say(String browser, String op, JsonObject data) {
    say(browser, op, data, browser + "-" + said++, ANONYMOUS);
  }

  /**
   * Sends a message with any ticket.
   *
   * @param id message id, or null for none
   */
  void say(String browser, String op, JsonObject data, String id, String ticket) {
    JsonObject message =
        Json.object("op", op, "principal", ANONYMOUS, "ticket", ticket, "roles", "[]");
    message.add("data", data);
    if (id != null) {
      message.addProperty("msgId", id);
    }
    try {
      browsers.get(browser).send(message);
    } catch (CompletionException e) {
      throw new Missing("the connection of browser " + browser);
    }
  }

  /** The messages that the browser has received in this step. */
  List<JsonObject> heard(String browser) {
    List<JsonObject> all = new ArrayList<>(browsers.get(browser).messages());
    all.removeIf(
        message ->
            Json.field(message, "op").equals("NOTICE")
                && message.getAsJsonObject("data").has("lasting"));
    return all.subList(begins.get(browser), all.size());
  }

  /** The data of the messages with this operation that the browser has received in this step. */
  List<JsonObject> heard(String browser, String op) {
    return heard(browser).stream()
        .filter(m -> m.get("op").getAsString().equals(op))
        .map(Rules::data)
        .collect(Collectors.toList());
  }

  /**
   * Sends a request that the server answers in order. When {@link #called} returns true, the server
   * has handled all earlier messages of this browser, and the browser has received all earlier
   * messages of the server.
   *
   * @return the number of earlier answers, for {@link #called}
   */
  int call(String browser) {
    int before = heard(browser, ECHO).size();
    say(browser, "LIST_CONFIGURATIONS", new JsonObject(), null, ANONYMOUS);
    return before;
  }

  boolean called(String browser, int before) {
    return heard(browser, ECHO).size() > before;
  }

  /**
   * The messages of this step without repeated collaboration states. If there is no list of notes
   * among them, the list of an earlier step is added.
   */
  List<JsonObject> knows(String browser) {
    List<JsonObject> known = new ArrayList<>();
    JsonObject together = company.getOrDefault(browser, Rules.ALONE);
    for (JsonObject message : heard(browser)) {
      if (Rules.isLostTrash(message)) {
        continue;
      }
      if (!Rules.isTogether(message)) {
        known.add(message);
      } else if (!Rules.data(message).equals(together)) {
        together = Rules.data(message);
        known.add(message);
      }
    }
    if (lists.containsKey(browser) && known.stream().noneMatch(Rules::isList)) {
      known.add(lists.get(browser));
    }
    return known;
  }

  /** Returns the same as {@link #knows}, and starts the next step for the browser. */
  List<JsonObject> take(String browser) {
    List<JsonObject> known = knows(browser);
    known.stream().filter(Rules::isList).reduce((a, b) -> b).ifPresent(l -> shows(browser, l));
    known.stream()
        .filter(Rules::isTogether)
        .reduce((a, b) -> b)
        .ifPresent(m -> company.put(browser, Rules.data(m)));
    begins.merge(browser, heard(browser).size(), Integer::sum);
    return known;
  }

  private void shows(String browser, JsonObject list) {
    JsonObject shown = list.deepCopy();
    shown.addProperty(Rules.SHOWN_BEFORE, true);
    lists.put(browser, shown);
  }

  @Override
  public void close() {
    timer.shutdownNow();
    browsers.values().forEach(Browser::close);
  }
}
