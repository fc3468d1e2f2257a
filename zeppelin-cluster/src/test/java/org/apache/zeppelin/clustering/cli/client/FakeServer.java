// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** An HTTP server on the loopback address with fixed answers, instead of a Zeppelin. */
public final class FakeServer implements AutoCloseable {

  private static final String COOKIE = "JSESSIONID=right";

  private final HttpServer http;
  private final Map<String, Deque<Reply>> replies = new ConcurrentHashMap<>();
  private final List<String> requests = new ArrayList<>();
  private String form = "";

  private static final class Reply {
    final int status;
    final String text;

    Reply(int status, String text) {
      this.status = status;
      this.text = text;
    }
  }

  public FakeServer() throws IOException {
    http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    http.createContext("/", this::handle);
    http.start();
  }

  public String url() {
    return "http://127.0.0.1:" + port();
  }

  public int port() {
    return http.getAddress().getPort();
  }

  /**
   * Adds an answer. The last answer to a request is repeated.
   *
   * @param request such as {@code GET status}
   */
  public FakeServer on(String request, String body) {
    return on(request, 200, "OK", "", body);
  }

  public FakeServer on(String request, int status, String name, String message, String body) {
    String frame = "{\"status\":\"%s\",\"message\":\"%s\",\"body\":%s}";
    return raw(request, status, String.format(frame, name, message, body));
  }

  public FakeServer raw(String request, int status, String text) {
    replies.computeIfAbsent(request, r -> new ArrayDeque<>()).add(new Reply(status, text));
    return this;
  }

  /**
   * Redirects all requests without a login.
   *
   * @param expected the encoded form that logs in
   */
  public FakeServer requireLogin(String expected) {
    form = expected;
    return this;
  }

  /** The requests to /api/cluster, with their bodies. */
  public synchronized List<String> requests() {
    return List.copyOf(requests);
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().toString().replaceFirst("^/api/(cluster/)?", "");
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    if (path.equals("login") && !replies.containsKey("POST login")) {
      logIn(exchange, body);
      return;
    }
    String request = exchange.getRequestMethod() + " " + path;
    requests.add(body.isEmpty() ? request : request + " " + body);
    String cookies = String.valueOf(exchange.getRequestHeaders().getFirst("Cookie"));
    if (!form.isEmpty() && !List.of(cookies.split("; ")).contains(COOKIE)) {
      exchange.getResponseHeaders().add("Location", url() + "/api/login");
      send(exchange, new Reply(302, ""));
      return;
    }
    Deque<Reply> prepared = replies.getOrDefault(request, new ArrayDeque<>());
    if (prepared.isEmpty()) {
      send(exchange, new Reply(404, "{\"status\":\"NOT_FOUND\",\"message\":\"no " + path + "\"}"));
    } else {
      send(exchange, prepared.size() > 1 ? prepared.remove() : prepared.element());
    }
  }

  private void logIn(HttpExchange exchange, String body) throws IOException {
    if (!body.equals(form)) {
      send(exchange, new Reply(403, "{\"status\":\"FORBIDDEN\"}"));
      return;
    }
    exchange.getResponseHeaders().add("Set-Cookie", "JSESSIONID=deleteMe; Path=/; Max-Age=0");
    exchange.getResponseHeaders().add("Set-Cookie", COOKIE + "; Path=/; HttpOnly");
    exchange.getResponseHeaders().add("Set-Cookie", "rememberMe=deleteMe; Path=/; Max-Age=0");
    // A load balancer with sticky sessions adds its own cookie.
    exchange.getResponseHeaders().add("Set-Cookie", "SERVERID=host1; path=/");
    send(exchange, new Reply(200, "{\"status\":\"OK\"}"));
  }

  /** Closes the connection without an answer if the status is 0. */
  private static void send(HttpExchange exchange, Reply reply) throws IOException {
    if (reply.status > 0) {
      byte[] bytes = reply.text.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(reply.status, bytes.length == 0 ? -1 : bytes.length);
      exchange.getResponseBody().write(bytes);
    }
    exchange.close();
  }

  @Override
  public void close() {
    http.stop(0);
  }
}
