// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonSyntaxException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.client.Caller;

/** Client for the REST API of all servers, with the login of one user. Thread-safe. */
final class Api {

  private static final Gson GSON = new Gson();
  private static final int SOON_SECONDS = 5;
  private static final Duration CONNECT = Duration.ofSeconds(2);

  private final Caller caller;
  private final TestServers servers;
  private final String user;

  private Api(Caller caller, TestServers servers, String user) {
    this.caller = caller;
    this.servers = servers;
    this.user = user;
  }

  static Api login(TestServers servers, int server, String user, String password)
      throws IOException, InterruptedException {
    HttpClient http =
        HttpClient.newBuilder()
            .connectTimeout(CONNECT)
            .version(HttpClient.Version.HTTP_1_1)
            .build();
    return new Api(new Caller(http).logIn(servers.url(server), user, password, 20), servers, user);
  }

  String user() {
    return user;
  }

  String ticket() {
    return caller.ticket();
  }

  TestServers servers() {
    return servers;
  }

  /** The result of a call. */
  static final class Answer {
    /** HTTP status; 0 without a response. */
    final int status;

    /** True if there was no connection, so that the server cannot have executed the call. */
    final boolean unsent;

    final String text;

    Answer(int status, boolean unsent, String text) {
      this.status = status;
      this.unsent = unsent;
      this.text = text;
    }

    boolean ok() {
      return status / 100 == 2;
    }

    /** Returns the field {@code body} of the response; null if there is none. */
    JsonElement body() {
      try {
        JsonObject json = GSON.fromJson(text, JsonObject.class);
        return json == null ? null : json.get("body");
      } catch (JsonSyntaxException e) {
        return null;
      }
    }

    @Override
    public String toString() {
      return status + " " + text;
    }
  }

  Answer get(int server, String path) throws InterruptedException {
    return call(server, "GET", path, null, 20);
  }

  /** Calls a server. If the connection fails, the answer has status 0 and the error as its text. */
  Answer call(int server, String method, String path, Object body, int seconds)
      throws InterruptedException {
    try {
      HttpResponse<String> response =
          caller.sendJson(method, servers.url(server) + "/api" + path, body, seconds);
      return new Answer(response.statusCode(), false, response.body());
    } catch (ConnectException | HttpConnectTimeoutException e) {
      return new Answer(0, true, e.toString());
    } catch (IOException e) {
      return new Answer(0, false, e.toString());
    }
  }

  /**
   * Creates a note and returns its id. Returns null if it is unknown whether the note was created.
   */
  String note(int server, String name) throws InterruptedException {
    Answer made =
        call(server, "POST", "/notebook", Map.of("name", name, "notePath", "/" + name), 20);
    return made.ok() && made.body() != null ? made.body().getAsString() : null;
  }

  /** Adds a paragraph. The body of a successful answer is its id. */
  Answer paragraph(int server, String note, String text) throws InterruptedException {
    return call(
        server,
        "POST",
        "/notebook/" + note + "/paragraph",
        Map.of("title", "", "text", text),
        SOON_SECONDS);
  }

  /** Returns the list of objects at this path; null if the call fails. */
  List<JsonObject> list(int server, String path) throws InterruptedException {
    Answer answer = get(server, path);
    JsonElement body = answer.ok() ? answer.body() : null;
    if (body == null || !body.isJsonArray()) {
      return null;
    }
    List<JsonObject> objects = new ArrayList<>();
    body.getAsJsonArray().forEach(e -> objects.add(e.getAsJsonObject()));
    return objects;
  }
}
