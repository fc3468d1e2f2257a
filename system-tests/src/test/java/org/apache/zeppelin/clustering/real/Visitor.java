// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Sends HTTP requests with the cookies of one person, and follows no redirect. Unlike a browser, it
 * sends the cookies to each address, so that a test can ask each server behind a load balancer.
 */
final class Visitor {

  private static final Gson GSON = new Gson();

  private final HttpClient http;
  private final Map<String, String> cookies = new TreeMap<>();

  Visitor() {
    this(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
  }

  private Visitor(HttpClient http) {
    this.http = http;
  }

  /** The copy keeps its cookies when a server deletes those of this object. */
  Visitor copy() {
    Visitor copy = new Visitor(http);
    copy.cookies.putAll(cookies);
    return copy;
  }

  String cookie(String name) {
    return cookies.get(name);
  }

  /**
   * @param headers names and values in turn
   */
  HttpResponse<String> get(String url, String... headers) throws IOException, InterruptedException {
    return send("GET", url, HttpRequest.BodyPublishers.noBody(), headers);
  }

  HttpResponse<String> json(String method, String url, Object body)
      throws IOException, InterruptedException {
    return send(
        method,
        url,
        HttpRequest.BodyPublishers.ofString(GSON.toJson(body)),
        "Content-Type",
        "application/json");
  }

  HttpResponse<String> form(String url, String body) throws IOException, InterruptedException {
    return send(
        "POST",
        url,
        HttpRequest.BodyPublishers.ofString(body),
        "Content-Type",
        "application/x-www-form-urlencoded");
  }

  private HttpResponse<String> send(
      String method, String url, HttpRequest.BodyPublisher body, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url))
            .timeout(Duration.ofSeconds(30))
            .method(method, body);
    if (headers.length > 0) {
      request.headers(headers);
    }
    if (!cookies.isEmpty()) {
      request.header(
          "Cookie",
          cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; ")));
    }
    HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    for (String header : answer.headers().allValues("Set-Cookie")) {
      String[] cookie = header.split(";", 2)[0].split("=", 2);
      if (header.contains("Max-Age=0")) {
        cookies.remove(cookie[0]);
      } else {
        cookies.put(cookie[0], cookie[1]);
      }
    }
    return answer;
  }

  static HttpResponse<String> expect(int status, HttpResponse<String> answer) {
    assertEquals(answer + " " + answer.headers() + answer.body(), status, answer.statusCode());
    return answer;
  }

  /** The body of a successful answer of Zeppelin. */
  static JsonElement body(HttpResponse<String> answer) {
    return GSON.fromJson(expect(200, answer).body(), JsonObject.class).get("body");
  }

  static String location(int status, HttpResponse<String> answer) {
    return expect(status, answer).headers().firstValue("Location").orElseThrow();
  }
}
