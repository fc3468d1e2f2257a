// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.Caller;
import org.apache.zeppelin.clustering.ports.FreePorts;

/** Chromium without a window, for tests of web pages. It is controlled through chromedriver. */
final class Chromium implements AutoCloseable {

  private static final Gson GSON = new Gson();

  /** Without these, Chromium calls servers of its makers. */
  private static final List<String> OPTIONS =
      List.of(
          "--headless",
          "--disable-gpu",
          "--window-size=1280,1000",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync",
          "--no-first-run");

  private final Caller http = new Caller();
  private final Process driver;
  private final String url;
  private String session;

  private Chromium(Process driver, String url) {
    this.driver = driver;
    this.url = url;
  }

  /**
   * @param program the path of chromedriver
   * @param waiting repeats the first request until chromedriver answers
   */
  static Chromium start(String program, ZeppelinClient waiting)
      throws IOException, InterruptedException {
    int port = FreePorts.one();
    Process driver =
        new ProcessBuilder(program, "--port=" + port)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    Chromium browser = new Chromium(driver, "http://localhost:" + port);
    try {
      waiting.await("chromedriver", () -> browser.send("GET", "/status", null), any -> true);
      Map<String, Object> options = Map.of("goog:chromeOptions", Map.of("args", options()));
      browser.session =
          browser
              .send("POST", "/session", Map.of("capabilities", Map.of("alwaysMatch", options)))
              .getAsJsonObject()
              .get("sessionId")
              .getAsString();
      return browser;
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      driver.destroy();
      throw e;
    }
  }

  private static List<String> options() {
    List<String> options = new ArrayList<>(OPTIONS);
    if (System.getProperty("user.name").equals("root")) {
      // As root, Chromium does not start with its sandbox.
      options.add("--no-sandbox");
    }
    return options;
  }

  void open(String page) throws IOException, InterruptedException {
    send("POST", "/session/" + session + "/url", Map.of("url", page));
  }

  /** Opens an empty tab, and returns its handle for {@link #switchTo}. */
  String newTab() throws IOException, InterruptedException {
    return send("POST", "/session/" + session + "/window/new", Map.of("type", "tab"))
        .getAsJsonObject()
        .get("handle")
        .getAsString();
  }

  void switchTo(String tab) throws IOException, InterruptedException {
    send("POST", "/session/" + session + "/window", Map.of("handle", tab));
  }

  /** Logs a user in at Zeppelin, as its login page does. */
  void logIn(String server, String name, String password) throws IOException, InterruptedException {
    open(server + "/api/version");
    String status =
        run(
            "return fetch('/api/login', {method: 'POST', body: new URLSearchParams({userName:"
                + " arguments[0], password: arguments[1]})}).then(answer => answer.status)",
            name,
            password);
    if (!status.equals("200")) {
      throw new IOException("Login of " + name + " failed with status " + status);
    }
  }

  /** Returns the visible text of the page. */
  String text() throws IOException, InterruptedException {
    return run("return document.body.innerText");
  }

  /** Returns the window as a PNG. */
  byte[] screenshot() throws IOException, InterruptedException {
    return Base64.getDecoder()
        .decode(send("GET", "/session/" + session + "/screenshot", null).getAsString());
  }

  /** Saves a screenshot if there is the option {@code -Dcluster.pictures=DIR}. */
  void picture(String name) throws IOException, InterruptedException {
    String directory = System.getProperty("cluster.pictures");
    if (directory != null) {
      Files.write(Path.of(directory, name + ".png"), screenshot());
    }
  }

  /** Runs a script and returns its result, after its promise if it has one. */
  String run(String script, String... arguments) throws IOException, InterruptedException {
    return send(
            "POST",
            "/session/" + session + "/execute/sync",
            Map.of("script", script, "args", arguments))
        .getAsString();
  }

  /** Presses the keys one after the other, as fast as a practised typist. */
  void type(String keys) throws IOException, InterruptedException {
    List<Object> actions = new ArrayList<>();
    for (char key : keys.toCharArray()) {
      actions.add(Map.of("type", "keyDown", "value", key));
      actions.add(Map.of("type", "keyUp", "value", key));
      actions.add(Map.of("type", "pause", "duration", 70));
    }
    perform(actions);
  }

  /** Presses the keys together. */
  void press(String keys) throws IOException, InterruptedException {
    List<Object> actions = new ArrayList<>();
    for (char key : keys.toCharArray()) {
      actions.addAll(
          actions.size() / 2,
          List.of(Map.of("type", "keyDown", "value", key), Map.of("type", "keyUp", "value", key)));
    }
    perform(actions);
  }

  private void perform(List<Object> actions) throws IOException, InterruptedException {
    Object keyboard = Map.of("type", "key", "id", "keyboard", "actions", actions);
    send("POST", "/session/" + session + "/actions", Map.of("actions", List.of(keyboard)));
  }

  /** Sends a command of the Chrome DevTools Protocol. */
  void devTools(String command, Map<String, ?> parameters)
      throws IOException, InterruptedException {
    send(
        "POST",
        "/session/" + session + "/goog/cdp/execute",
        Map.of("cmd", command, "params", parameters));
  }

  /**
   * @param bytesPerSecond -1 for no limit
   */
  void limitDownloads(int bytesPerSecond) throws IOException, InterruptedException {
    devTools("Network.enable", Map.of());
    devTools(
        "Network.emulateNetworkConditions",
        Map.of(
            "offline",
            false,
            "latency",
            0,
            "downloadThroughput",
            bytesPerSecond,
            "uploadThroughput",
            -1));
  }

  List<String> processIds() {
    return driver
        .descendants()
        .map(each -> String.valueOf(each.pid()))
        .collect(Collectors.toList());
  }

  private JsonElement send(String method, String path, Object body)
      throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(method, url + path, null, body == null ? "" : GSON.toJson(body), 60);
    if (response.statusCode() != 200) {
      throw new IOException(method + " " + path + ": " + response.body());
    }
    return GSON.fromJson(response.body(), JsonObject.class).get("value");
  }

  @Override
  public void close() throws IOException {
    try {
      send("DELETE", "/session/" + session, null);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      driver.destroy();
    }
  }
}
