// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSyntaxException;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.client.Caller;
import org.apache.zeppelin.clustering.real.RealCluster;

/** Sends REST requests as one user. Errors are returned as answers. */
final class Rest {

  private static final Gson GSON = new Gson();
  private static final long SECONDS = 60;

  private final RealCluster cluster;
  private final String user;
  private final Caller caller;

  /** Creates a client without a login. */
  Rest(RealCluster cluster) {
    this(cluster, "anonymous", new Caller(HttpClient.newHttpClient()));
  }

  private Rest(RealCluster cluster, String user, Caller caller) {
    this.cluster = cluster;
    this.user = user;
    this.caller = caller;
  }

  /** Returns a client for a user with this cookie and ticket. */
  Rest as(String name, String hisCookie, String hisTicket) {
    return new Rest(cluster, name, caller.withCookie(hisCookie, hisTicket));
  }

  String user() {
    return user;
  }

  /** The ticket for websocket messages. */
  String ticket() {
    return caller.ticket();
  }

  /**
   * Logs in and returns a client for the user. If the login fails, its cookie and ticket are empty.
   *
   * @param told receives the answer
   */
  Rest login(int server, String name, String password, Consumer<Answer> told)
      throws InterruptedException {
    try {
      HttpResponse<String> response =
          caller.withCookie("", "").requestLogin(cluster.url(server), name, password, SECONDS);
      Answer answer = new Answer(response.statusCode(), parse(response.body()));
      told.accept(answer);
      return answer.body().isJsonObject()
          ? new Rest(cluster, name, caller.of(response))
          : as(name, "", "");
    } catch (IOException e) {
      told.accept(noAnswer(e));
      return as(name, "", "");
    }
  }

  private static Answer noAnswer(IOException e) {
    // The text of the exception can contain a port, which differs between runs.
    return new Answer(0, new JsonPrimitive("no answer: " + e.getClass().getSimpleName()));
  }

  /** Sends a request. A string is sent unchanged, other bodies as JSON, and null as no body. */
  Answer ask(int server, String method, String path, Object body) throws InterruptedException {
    String address = cluster.url(server) + "/api" + path;
    String json = body instanceof String ? (String) body : GSON.toJson(body);
    try {
      HttpResponse<String> response =
          body == null
              ? caller.send(method, address, null, "", SECONDS)
              : caller.send(method, address, Caller.JSON, json, SECONDS);
      return new Answer(response.statusCode(), parse(response.body()));
    } catch (IOException e) {
      return noAnswer(e);
    }
  }

  private static JsonElement parse(String body) {
    try {
      JsonElement json = GSON.fromJson(body, JsonElement.class);
      return json == null ? JsonNull.INSTANCE : json;
    } catch (JsonSyntaxException e) {
      return new JsonPrimitive(body);
    }
  }

  /** The HTTP status and content of an answer. The status is 0 if the connection failed. */
  static final class Answer {
    final int status;
    final JsonElement json;

    private Answer(int status, JsonElement json) {
      this.status = status;
      this.json = json;
    }

    /** The field {@code body} of Zeppelin's answer, or JSON null if there is none. */
    JsonElement body() {
      return json.isJsonObject() && json.getAsJsonObject().has("body")
          ? json.getAsJsonObject().get("body")
          : JsonNull.INSTANCE;
    }
  }
}
