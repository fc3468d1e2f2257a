// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.client;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Sends HTTP requests to any server as one user. Follows no redirect. Thread safe. */
public final class Caller {

  public static final String JSON = "application/json";
  public static final String FORM = "application/x-www-form-urlencoded";

  private static final Gson GSON = new Gson();

  private final HttpClient http;
  private final Map<String, String> headers;
  private final String ticket;

  /** Has no login, and its own connections. */
  public Caller() {
    this(HttpClient.newHttpClient());
  }

  /** Has no login. */
  public Caller(HttpClient http) {
    this(http, Map.of(), "anonymous");
  }

  private Caller(HttpClient http, Map<String, String> headers, String ticket) {
    this.http = http;
    this.headers = headers;
    this.ticket = ticket;
  }

  /** Like {@link #Caller()}, but offers no upgrade to HTTP/2. */
  public static Caller http1() {
    return new Caller(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
  }

  /** An empty cookie is not sent. */
  public Caller withCookie(String cookie, String itsTicket) {
    return new Caller(http, cookie.isEmpty() ? Map.of() : Map.of("Cookie", cookie), itsTicket);
  }

  public Caller withToken(String token) {
    return new Caller(http, Map.of("Authorization", "Bearer " + token), "");
  }

  /** Keeps the other headers. */
  public Caller withHeader(String name, String value) {
    Map<String, String> all = new HashMap<>(headers);
    all.put(name, value);
    return new Caller(http, all, ticket);
  }

  public String cookie() {
    return headers.get("Cookie");
  }

  /** For websocket messages. */
  public String ticket() {
    return ticket;
  }

  public Caller logIn(String url, String user, String password, long seconds)
      throws IOException, InterruptedException {
    return of(requestLogin(url, user, password, seconds));
  }

  public HttpResponse<String> requestLogin(String url, String user, String password, long seconds)
      throws IOException, InterruptedException {
    return send(
        "POST", url + "/api/login", FORM, "userName=" + user + "&password=" + password, seconds);
  }

  /**
   * Returns the user of an answer to {@link #requestLogin}.
   *
   * @throws IOException if the login has failed
   */
  public Caller of(HttpResponse<String> login) throws IOException {
    // The last cookie belongs to the login.
    String cookie =
        login.headers().allValues("Set-Cookie").stream()
            .filter(c -> c.startsWith("JSESSIONID=") && !c.contains("deleteMe"))
            .map(c -> c.split(";", 2)[0])
            .reduce("", (first, second) -> second);
    JsonElement body =
        login.statusCode() == 200
            ? GSON.fromJson(login.body(), JsonObject.class).get("body")
            : null;
    if (cookie.isEmpty()
        || body == null
        || !body.isJsonObject()
        || !body.getAsJsonObject().has("ticket")) {
      throw new IOException("Login failed: " + login + " " + login.body());
    }
    return withCookie(cookie, body.getAsJsonObject().get("ticket").getAsString());
  }

  public HttpResponse<String> get(String address, long seconds)
      throws IOException, InterruptedException {
    return send("GET", address, null, "", seconds);
  }

  /** Sends the body as JSON, and null as an empty body. */
  public HttpResponse<String> sendJson(String method, String address, Object body, long seconds)
      throws IOException, InterruptedException {
    return send(method, address, JSON, body == null ? "" : GSON.toJson(body), seconds);
  }

  /**
   * Returns the response, also if it is an error.
   *
   * @param type of the body; null to declare none
   */
  public HttpResponse<String> send(
      String method, String address, String type, String body, long seconds)
      throws IOException, InterruptedException {
    return http.send(
        request(method, address, type, BodyPublishers.ofString(body), seconds),
        BodyHandlers.ofString());
  }

  /** Sends a request without a body, and does not wait for the response. */
  public CompletableFuture<HttpResponse<String>> begin(
      String method, String address, long seconds) {
    return http.sendAsync(
        request(method, address, null, BodyPublishers.noBody(), seconds), BodyHandlers.ofString());
  }

  /** Posts JSON in chunks, without declaring its length. */
  public HttpResponse<String> upload(String address, Iterable<byte[]> chunks, long seconds)
      throws IOException, InterruptedException {
    return http.send(
        request("POST", address, JSON, BodyPublishers.ofByteArrays(chunks), seconds),
        BodyHandlers.ofString());
  }

  /** Like {@link #get}, but returns before the body has arrived. */
  public HttpResponse<InputStream> download(String address, long seconds)
      throws IOException, InterruptedException {
    return http.send(
        request("GET", address, null, BodyPublishers.noBody(), seconds),
        BodyHandlers.ofInputStream());
  }

  private HttpRequest request(
      String method, String address, String type, HttpRequest.BodyPublisher body, long seconds) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(address))
            .timeout(Duration.ofSeconds(seconds))
            .method(method, body);
    headers.forEach(request::header);
    if (type != null) {
      request.header("Content-Type", type);
    }
    return request.build();
  }
}
