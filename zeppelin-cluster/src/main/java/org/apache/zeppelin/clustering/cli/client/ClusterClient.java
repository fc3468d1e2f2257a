// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;

/**
 * Sends requests to {@code /api/cluster}. If a server does not answer, the client uses the next one
 * that it knows. It sends a request that changes something again only if no server can have
 * received it. Not thread safe; methods block.
 */
public final class ClusterClient {

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration ACTION_TIMEOUT = Duration.ofMinutes(2);

  private static final String ON_A_SERVER =
      "On a server, run 'zeppelin-cluster status --local ZEPPELIN_HOME' as Zeppelin's user";

  /** The URLs of the known servers. The one that answered last is the first. */
  private final List<URI> urls = new ArrayList<>();

  private final Map<String, URI> byId = new HashMap<>();
  private final Transport transport;
  private final Optional<Source> source;

  /** Another way to the answers of one server than the web port. */
  public interface Source {
    /** Returns the JSON that the web port would send. */
    Json send(String method, String path, String body, Duration timeout) throws CommandException;
  }

  /**
   * @param servers URLs of Zeppelin, without {@code /api}; at least one
   * @param http with a connect timeout, without redirects
   */
  public ClusterClient(List<URI> servers, HttpClient http, Login login) {
    this(servers, new Transport(http, login), Optional.empty());
  }

  private ClusterClient(List<URI> servers, Transport transport, Optional<Source> source) {
    servers.forEach(this::add);
    this.transport = transport;
    this.source = source;
  }

  /** Returns a client for another thread, with this login and only the first server. */
  public ClusterClient onlyFirst() {
    return new ClusterClient(List.of(urls.get(0)), transport, source);
  }

  /** Returns a client that asks the source instead of the URLs. */
  public ClusterClient through(Source other) {
    return new ClusterClient(urls, transport, Optional.of(other));
  }

  /** Returns a client for only the server with this id; empty unless {@link #servers} had it. */
  public Optional<ClusterClient> only(String id) {
    return Optional.ofNullable(byId.get(id))
        .map(url -> new ClusterClient(List.of(url), transport, Optional.empty()));
  }

  /**
   * Encodes a part of a path, such as the id of a server. Slashes stay, because web servers refuse
   * encoded slashes.
   */
  public static String encode(String part) {
    return URLEncoder.encode(part, StandardCharsets.UTF_8)
        .replace("+", "%20")
        .replace("%2F", "/")
        .replace("%3A", ":");
  }

  /**
   * Returns a path with the name of a user or a process. Only a plain name stays in the path,
   * because Shiro refuses many others there.
   *
   * @param after the rest of the path; empty, or beginning with a slash
   */
  public static String named(String before, String name, String after) {
    return name.matches("\\w([\\w.@ -]|/\\w)*")
        ? before + "/" + encode(name) + after
        : before + "/-" + after + "?name=" + URLEncoder.encode(name, StandardCharsets.UTF_8);
  }

  /**
   * @param path after {@code /api/cluster/}
   * @throws CommandException if no server answers or the request is refused
   */
  public Answer get(String path) throws CommandException, InterruptedException {
    if (source.isPresent()) {
      return answer(source.get().send("GET", path, "", READ_TIMEOUT));
    }
    List<String> failures = new ArrayList<>();
    HttpResponse<String> unavailable = null;
    for (URI server : List.copyOf(urls)) {
      try {
        HttpResponse<String> response =
            transport.send(server, "GET", "cluster/" + path, "", READ_TIMEOUT);
        if (isUnavailable(response)) {
          unavailable = response;
          continue;
        }
        prefer(server);
        return answer(server, response);
      } catch (IOException e) {
        failures.add(server + " " + reason(e));
      }
    }
    if (unavailable != null) {
      Json frame = frame(unavailable.body());
      if (!frame.get("status").isAbsent()) {
        // The status needs no majority, but a login does.
        String reason = frame.get("message").text().replaceFirst("\\.$", "");
        throw new CommandException(ExitStatus.PROBLEM, reason + ". " + ON_A_SERVER);
      }
      return answer(urls.get(0), unavailable);
    }
    throw unreachable(failures);
  }

  /** Returns the list of servers, and remembers their URLs. */
  public List<Json> servers() throws CommandException, InterruptedException {
    List<Json> servers = get("servers").body().items();
    for (Json server : servers) {
      url(server).ifPresent(this::add);
      url(server).ifPresent(url -> byId.put(server.get("id").text(), url));
    }
    return servers;
  }

  /**
   * The URL has the scheme and the path of the first one. Empty if the server has never joined, or
   * if its host is no valid part of a URL.
   */
  private Optional<URI> url(Json server) {
    long port = server.get("port").number();
    try {
      URI url =
          new URI(
              urls.get(0).getScheme(),
              null,
              server.get("host").text(),
              (int) port,
              urls.get(0).getPath(),
              null,
              null);
      return port > 0 ? Optional.of(url) : Optional.empty();
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  private void prefer(URI url) {
    urls.remove(url);
    urls.add(0, url);
  }

  private void add(URI url) {
    if (!urls.contains(url)) {
      urls.add(url);
    }
  }

  /** Sends a request that changes something. */
  public Answer post(String path, Json body) throws CommandException, InterruptedException {
    return act("POST", path, body.toString(), ACTION_TIMEOUT, List.copyOf(urls));
  }

  /**
   * Sends a request that only the first of the given servers may execute, without a short limit.
   */
  public Answer postToFirst(String path, Json body, Duration timeout)
      throws CommandException, InterruptedException {
    return act("POST", path, body.toString(), timeout, List.of(urls.get(0)));
  }

  public Answer delete(String path) throws CommandException, InterruptedException {
    return act("DELETE", path, "", ACTION_TIMEOUT, List.copyOf(urls));
  }

  private Answer act(String method, String path, String body, Duration timeout, List<URI> servers)
      throws CommandException, InterruptedException {
    if (source.isPresent()) {
      return answer(source.get().send(method, path, body, timeout));
    }
    List<String> failures = new ArrayList<>();
    for (URI server : servers) {
      try {
        HttpResponse<String> response =
            transport.send(server, method, "cluster/" + path, body, timeout);
        prefer(server);
        return answer(server, response);
      } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException e) {
        failures.add(server + " " + reason(e));
      } catch (IOException e) {
        throw new CommandException(
            ExitStatus.UNREACHABLE,
            server
                + " "
                + reason(e)
                + ". The request may have been executed: check with 'zeppelin-cluster status'");
      }
    }
    throw unreachable(failures);
  }

  private static CommandException unreachable(List<String> failures) {
    return new CommandException(
        ExitStatus.UNREACHABLE,
        "No server answers: "
            + String.join("; ", failures)
            + ". Use --url URL to name a running server");
  }

  private static String reason(IOException e) {
    if (e instanceof HttpTimeoutException) {
      return "does not answer in time";
    }
    if (e instanceof ConnectException) {
      return "refuses the connection or has an unknown name";
    }
    if (e instanceof SSLHandshakeException) {
      return "has no trusted certificate (" + e.getMessage() + "; --ca FILE adds an authority)";
    }
    return "closes the connection (" + e.getMessage() + ")";
  }

  /** Returns whether another server may give a better answer, such as while this one starts. */
  private static boolean isUnavailable(HttpResponse<String> response) {
    Json frame = frame(response.body());
    return status(response.statusCode(), frame) == 503
        || !Transport.asksForLogin(response) && frame.get("status").isAbsent();
  }

  /** A server that is ready sends status 500 instead of 503, to stay in its load balancer. */
  private static int status(int sent, Json frame) {
    return frame.get("status").text().equals("SERVICE_UNAVAILABLE") ? 503 : sent;
  }

  /**
   * @throws CommandException if the response is not a success; its message is that of the server
   */
  private static Answer answer(URI server, HttpResponse<String> response) throws CommandException {
    if (Transport.asksForLogin(response)) {
      throw new CommandException(ExitStatus.NOT_PERMITTED, logIn(server));
    }
    Json frame = frame(response.body());
    int status = response.statusCode();
    if (frame.get("status").isAbsent() && status >= 502 && status <= 504) {
      throw new CommandException(ExitStatus.UNREACHABLE, server + noServerIsReady(response));
    }
    if (frame.get("status").isAbsent()) {
      throw new CommandException(
          ExitStatus.UNREACHABLE,
          server
              + " does not answer like a Zeppelin with zeppelin-cluster (HTTP status "
              + status
              + "): check the URL, and that the server has the setting zeppelin.cluster.addr");
    }
    return answer(status(status, frame), frame);
  }

  /** A load balancer sends these statuses, and so does Jetty if it cannot check a login. */
  private static String noServerIsReady(HttpResponse<String> response) {
    return " has no server that is ready (HTTP status "
        + response.statusCode()
        + "): the servers are down, frozen or starting, or have no majority. "
        + (response.request().method().equals("GET") || response.statusCode() == 503
            ? ""
            : "The request may have been executed. ")
        + ON_A_SERVER;
  }

  private static Answer answer(Json frame) throws CommandException {
    return answer(status(frame.get("status").text().equals("OK") ? 200 : 400, frame), frame);
  }

  private static Answer answer(int status, Json frame) throws CommandException {
    String message = frame.get("message").text();
    switch (status) {
      case 200:
        return new Answer(message, frame.get("body"));
      case 403:
        throw new CommandException(ExitStatus.NOT_PERMITTED, message);
      case 503:
        throw new CommandException(ExitStatus.PROBLEM, message);
      default:
        throw new CommandException(ExitStatus.REFUSED, message);
    }
  }

  private static String logIn(URI server) {
    return server
        + " still requires a login. The user may lack a role of [urls] in shiro.ini, or a proxy needs its own login: check the file of --login";
  }

  /** Returns an absent value for other content, such as the page of a proxy. */
  private static Json frame(String text) {
    try {
      return Json.parse(text);
    } catch (IllegalArgumentException e) {
      return Json.absent();
    }
  }
}
