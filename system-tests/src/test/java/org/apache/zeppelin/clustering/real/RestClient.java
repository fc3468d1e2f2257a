// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Sends REST requests to Zeppelin servers as one user. The first server has the number 1. */
class RestClient {

  private static final Gson GSON = new Gson();
  private final HttpClient http = HttpClient.newHttpClient();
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
    return send(request(server, path).GET());
  }

  JsonElement post(int server, String path, Object body) throws IOException, InterruptedException {
    return send(
        request(server, path)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body == null ? "" : GSON.toJson(body))));
  }

  JsonElement put(int server, String path, Object body) throws IOException, InterruptedException {
    return send(
        request(server, path)
            .header("Content-Type", "application/json")
            .PUT(HttpRequest.BodyPublishers.ofString(body == null ? "" : GSON.toJson(body))));
  }

  JsonElement delete(int server, String path) throws IOException, InterruptedException {
    return send(request(server, path).DELETE());
  }

  /** Sends a POST request that the server must refuse, and returns the body of the response. */
  String refused(int server, String path, Object body) throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(
            request(server, path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(GSON.toJson(body)))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() / 100 == 2) {
      throw new AssertionError(path + " was not refused: " + response.body());
    }
    return response.body();
  }

  /** Sends a request and returns the response, also if it is an error. */
  HttpResponse<String> call(int server, String method, String path, Object body)
      throws IOException, InterruptedException {
    return http.send(
        request(server, path)
            .timeout(Duration.ofMinutes(1))
            .header("Content-Type", "application/json")
            .method(
                method, HttpRequest.BodyPublishers.ofString(body == null ? "" : GSON.toJson(body)))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Like {@link #call}, but sends the body as it is, without converting it to JSON. */
  HttpResponse<String> callText(int server, String method, String path, String body)
      throws IOException, InterruptedException {
    return http.send(
        request(server, path)
            .timeout(Duration.ofMinutes(1))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Sends a POST request as {@code curl -d} does: it declares the body as a form. */
  HttpResponse<String> curl(int server, String path, String data)
      throws IOException, InterruptedException {
    return http.send(
        request(server, path)
            .timeout(Duration.ofMinutes(1))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(data))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Sends a GET request and returns the status code, a space and the body. */
  String raw(int server, String path) throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(request(server, path).GET().build(), HttpResponse.BodyHandlers.ofString());
    return response.statusCode() + " " + response.body();
  }

  /**
   * Requests Zeppelin's {@code /health/readiness} or {@code /health/liveness} without a login.
   *
   * @param kind the last part of the path
   */
  HttpResponse<String> health(int server, String kind) throws IOException, InterruptedException {
    URI address = URI.create(url(server) + "/health/" + kind);
    HttpRequest request = HttpRequest.newBuilder(address).timeout(Duration.ofMinutes(1)).build();
    return http.send(request, HttpResponse.BodyHandlers.ofString());
  }

  /** The id of the session that the logged-in user has at the server. */
  String sessionId(int server) {
    return cookies.get(server).substring(cookies.get(server).indexOf('=') + 1);
  }

  private HttpRequest.Builder request(int server, String path) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url(server) + "/api" + path));
    if (cookies.containsKey(server)) {
      request.header("Cookie", cookies.get(server));
    }
    return request;
  }

  private JsonElement send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(
            request.timeout(Duration.ofMinutes(3)).build(), HttpResponse.BodyHandlers.ofString());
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
      HttpRequest login =
          request(server, "/login")
              .header("Content-Type", "application/x-www-form-urlencoded")
              .POST(
                  HttpRequest.BodyPublishers.ofString(
                      "userName=" + userName + "&password=" + password))
              .build();
      HttpResponse<String> response = http.send(login, HttpResponse.BodyHandlers.ofString());
      // A cookie is valid for all ports of a host, so the cookies are stored for each server. The
      // last one belongs to the login.
      List<String> given =
          response.headers().allValues("Set-Cookie").stream()
              .filter(c -> c.startsWith("JSESSIONID=") && !c.contains("deleteMe"))
              .map(c -> c.split(";", 2)[0])
              .collect(Collectors.toList());
      if (response.statusCode() != 200 || given.isEmpty()) {
        throw new IOException(
            "Login failed for user "
                + userName
                + " at server "
                + server
                + ": "
                + response.statusCode()
                + " "
                + response.body());
      }
      sessions.put(server, given.get(given.size() - 1));
    }
    return sessions;
  }
}
