// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import org.apache.zeppelin.clustering.client.Caller;

/** Sends REST requests to Zeppelin servers as one user. The first server has the number 1. */
class RestClient {

  private static final Gson GSON = new Gson();
  private static final long SECONDS = 60;

  /** For requests that wait for a run. */
  private static final long RUN_SECONDS = 180;

  private final Caller anonymous = new Caller();
  final int port;
  private final Map<Integer, String> cookies;

  /**
   * @param port port of the first server; the others have the next ports
   * @param cookies the cookies of the user, by the number of the server
   */
  RestClient(int port, Map<Integer, String> cookies) {
    this.port = port;
    this.cookies = Map.copyOf(cookies);
  }

  public String url(int server) {
    return "http://localhost:" + (port + server - 1);
  }

  JsonElement get(int server, String path) throws IOException, InterruptedException {
    return body(caller(server).get(api(server, path), RUN_SECONDS));
  }

  JsonElement post(int server, String path, Object body) throws IOException, InterruptedException {
    return body(caller(server).sendJson("POST", api(server, path), body, RUN_SECONDS));
  }

  JsonElement put(int server, String path, Object body) throws IOException, InterruptedException {
    return body(caller(server).sendJson("PUT", api(server, path), body, RUN_SECONDS));
  }

  JsonElement delete(int server, String path) throws IOException, InterruptedException {
    return body(caller(server).send("DELETE", api(server, path), null, "", RUN_SECONDS));
  }

  /** Sends a POST request that the server must refuse, and returns the body of the response. */
  String refused(int server, String path, Object body) throws IOException, InterruptedException {
    HttpResponse<String> response =
        caller(server).send("POST", api(server, path), Caller.JSON, GSON.toJson(body), RUN_SECONDS);
    if (response.statusCode() / 100 == 2) {
      throw new AssertionError(path + " was not refused: " + response.body());
    }
    return response.body();
  }

  /** Sends a request and returns the response, also if it is an error. */
  HttpResponse<String> call(int server, String method, String path, Object body)
      throws IOException, InterruptedException {
    return caller(server).sendJson(method, api(server, path), body, SECONDS);
  }

  /** Like {@link #call}, with another time limit. */
  HttpResponse<String> call(int server, String method, String path, Object body, long seconds)
      throws IOException, InterruptedException {
    return caller(server).sendJson(method, api(server, path), body, seconds);
  }

  /** Like {@link #call}, but sends the body as it is, without converting it to JSON. */
  HttpResponse<String> callText(int server, String method, String path, String body)
      throws IOException, InterruptedException {
    return caller(server).send(method, api(server, path), Caller.JSON, body, SECONDS);
  }

  /** Sends a POST request as {@code curl -d} does: it declares the body as a form. */
  HttpResponse<String> curl(int server, String path, String data)
      throws IOException, InterruptedException {
    return caller(server).send("POST", api(server, path), Caller.FORM, data, SECONDS);
  }

  /** Sends a GET request and returns the status code, a space and the body. */
  String raw(int server, String path) throws IOException, InterruptedException {
    HttpResponse<String> response = caller(server).get(api(server, path), RUN_SECONDS);
    return response.statusCode() + " " + response.body();
  }

  /**
   * Requests Zeppelin's {@code /health/readiness} or {@code /health/liveness} without a login.
   *
   * @param kind the last part of the path
   */
  HttpResponse<String> health(int server, String kind) throws IOException, InterruptedException {
    return anonymous.get(url(server) + "/health/" + kind, SECONDS);
  }

  String metrics(int server) throws IOException, InterruptedException {
    return page(server, "/metrics");
  }

  /** Returns the text at a path below the URL of the server, without a login. */
  String page(int server, String path) throws IOException, InterruptedException {
    HttpResponse<String> response = anonymous.get(url(server) + path, RUN_SECONDS);
    if (response.statusCode() != 200) {
      throw new IOException(response + ": " + response.body());
    }
    return response.body();
  }

  /** The id of the session that the logged-in user has at the server. */
  String sessionId(int server) {
    return cookies.get(server).substring(cookies.get(server).indexOf('=') + 1);
  }

  Caller caller(int server) {
    return anonymous.withCookie(cookies.getOrDefault(server, ""), "");
  }

  private String api(int server, String path) {
    return url(server) + "/api" + path;
  }

  static JsonElement body(HttpResponse<String> response) throws IOException {
    boolean refused = response.statusCode() / 100 != 2;
    // The errors of Jetty and of load balancers are pages.
    JsonObject json =
        refused && !response.body().startsWith("{")
            ? null
            : GSON.fromJson(response.body(), JsonObject.class);
    if (refused && !(json != null && json.has("body"))) {
      throw new IOException(response.statusCode() + ": " + response.body());
    }
    return json == null ? null : json.get("body");
  }

  /**
   * Logs a user in at the first servers.
   *
   * @return the cookie of each server
   */
  Map<Integer, String> logIn(int servers, String userName, String password)
      throws IOException, InterruptedException {
    Map<Integer, String> sessions = new HashMap<>();
    for (int server = 1; server <= servers; server++) {
      // A cookie is valid for all ports of a host, so the cookies are stored for each server.
      sessions.put(
          server, caller(server).logIn(url(server), userName, password, RUN_SECONDS).cookie());
    }
    return sessions;
  }
}
