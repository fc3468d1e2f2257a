// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.Caller;

/**
 * Sends HTTP requests with the cookies of one person, and follows no redirect. Unlike a browser, it
 * sends the cookies to each address, so that a test can ask each server behind a load balancer.
 */
final class Visitor {

  private static final Gson GSON = new Gson();

  private final Caller http;
  private final Map<String, String> cookies = new TreeMap<>();

  Visitor() {
    this(Caller.http1());
  }

  private Visitor(Caller http) {
    this.http = http;
  }

  /** The copy keeps its cookies when a server deletes those of this object. */
  Visitor copy() {
    Visitor copy = new Visitor(http);
    copy.cookies.putAll(cookies);
    return copy;
  }

  /** Adds a cookie that another service has set. */
  Visitor with(String name, String value) {
    cookies.put(name, value);
    return this;
  }

  String cookie(String name) {
    return cookies.get(name);
  }

  /**
   * @param headers names and values in turn
   */
  HttpResponse<String> get(String url, String... headers) throws IOException, InterruptedException {
    return send("GET", url, null, "", headers);
  }

  HttpResponse<String> json(String method, String url, Object body)
      throws IOException, InterruptedException {
    return send(method, url, Caller.JSON, GSON.toJson(body));
  }

  HttpResponse<String> form(String url, String body) throws IOException, InterruptedException {
    return send("POST", url, Caller.FORM, body);
  }

  private HttpResponse<String> send(
      String method, String url, String type, String body, String... headers)
      throws IOException, InterruptedException {
    String all =
        cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; "));
    Caller caller = http.withCookie(all, "");
    for (int i = 0; i < headers.length; i += 2) {
      caller = caller.withHeader(headers[i], headers[i + 1]);
    }
    HttpResponse<String> answer = caller.send(method, url, type, body, 30);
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
