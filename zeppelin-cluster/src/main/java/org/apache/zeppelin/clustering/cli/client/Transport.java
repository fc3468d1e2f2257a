// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli.client;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TokenUser;

/**
 * Sends requests to one server, and logs in when the server asks for it. If logins are valid on all
 * servers, one login is enough. Thread safe; methods block.
 */
final class Transport {

  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(30);

  private static final String PASSWORD = "the line user:password, or with an API token";
  private static final String KNOX =
      "a valid cookie of Knox (Cookie: hadoop-jwt=...), or with an API token";
  private static final String PROVIDER =
      "an API token, or with the cookie of a browser that has logged in at the login service"
          + " (Cookie: JSESSIONID=...)";

  private final HttpClient http;
  private final Login login;
  private volatile String cookie;

  Transport(HttpClient http, Login login) {
    this.http = http;
    this.login = login;
    this.cookie = login.cookie();
  }

  /**
   * @param server URL of Zeppelin, without {@code /api}
   * @param path after {@code /api/}
   * @param body JSON, or empty
   * @throws CommandException if the server rejects the login, or asks for another kind
   */
  HttpResponse<String> send(URI server, String method, String path, String body, Duration timeout)
      throws IOException, InterruptedException, CommandException {
    HttpResponse<String> response = http(request(server, method, path, body, timeout));
    if (!asksForLogin(response)) {
      return response;
    }
    if (!login.token().isEmpty()) {
      throw new CommandException(ExitStatus.NOT_PERMITTED, server + whyNoAccess(response));
    }
    if (schemes(response).stream().anyMatch(Negotiation.SCHEME::equalsIgnoreCase)) {
      return negotiate(server, request(server, method, path, body, timeout));
    }
    if (!login.user().isEmpty()) {
      HttpResponse<String> attempt = logIn(server);
      return cannotCheck(attempt) ? attempt : http(request(server, method, path, body, timeout));
    }
    Optional<String> location = response.headers().firstValue("Location");
    if (location.filter(url -> url.matches(".*/api/login(;.*)?")).isEmpty()) {
      throw wants(server, location.isPresent() ? PROVIDER : ofSchemes(schemes(response)));
    }
    // Knox's cookie becomes a login by this request. Its answer also tells Knox from a password.
    HttpResponse<String> attempt = http(request(server, "GET", "login", "", LOGIN_TIMEOUT));
    if (attempt.statusCode() == 200 && !attempt.body().contains("\"redirectURL\"")) {
      keepCookies(attempt);
      return http(request(server, method, path, body, timeout));
    }
    if (cannotCheck(attempt) || attempt.body().contains("is locked out")) {
      return attempt;
    }
    throw wants(server, attempt.statusCode() == 200 ? KNOX : PASSWORD);
  }

  /** The schemes of HTTP authentication that the server offers. */
  private static List<String> schemes(HttpResponse<String> response) {
    return response.headers().allValues("WWW-Authenticate").stream()
        .map(challenge -> challenge.split("[ ,]", 2)[0])
        .collect(Collectors.toList());
  }

  private static String ofSchemes(List<String> schemes) {
    return schemes.isEmpty()
        ? "a user who has the roles of [urls] in shiro.ini"
        : "an API token. The server or a proxy asks for HTTP authentication "
            + String.join(" or ", schemes)
            + "; the header Authorization for a proxy can follow the token";
  }

  private CommandException wants(URI server, String content) {
    String why = login.cookie().isEmpty() ? " requires a login" : " does not accept the cookie";
    return new CommandException(
        ExitStatus.NOT_PERMITTED, server + why + ": use --login FILE with " + content);
  }

  /** The server answers with a cookie, so further requests need no ticket. */
  private HttpResponse<String> negotiate(URI server, HttpRequest.Builder request)
      throws IOException, InterruptedException, CommandException {
    HttpResponse<String> response =
        http(request.header("Authorization", Negotiation.authorization(server)));
    // The realm refuses with a page. The module's refusals are JSON, and have their reason.
    if (response.statusCode() / 100 == 4 && response.body().startsWith("<")) {
      throw new CommandException(
          ExitStatus.NOT_PERMITTED,
          server
              + " rejects the Kerberos ticket (HTTP status "
              + response.statusCode()
              + "). Check that its keytab has the present key of HTTP/"
              + server.getHost()
              + ", and that the user has the roles of [urls] in shiro.ini");
    }
    keepCookies(response);
    return response;
  }

  /** A proxy and Shiro's filters ask for a login with the same status as the check of the token. */
  private static String whyNoAccess(HttpResponse<String> response) {
    return response.body().contains("The API token is unknown")
        ? " rejects the API token: it is unknown, revoked or expired, or this server lacks the"
            + " account of its user. Check the file of --login"
        : " asks for a login (HTTP status "
            + response.statusCode()
            + "), but has not rejected the API token. Its user lacks a role of [urls] in shiro.ini,"
            + " or a proxy needs its own login or removes the header "
            + TokenUser.HEADER;
  }

  /** Zeppelin redirects requests without a login to its login page. */
  static boolean asksForLogin(HttpResponse<String> response) {
    return response.statusCode() == 401 || response.statusCode() == 302;
  }

  private HttpResponse<String> http(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return http.send(request.build(), BodyHandlers.ofString());
  }

  private HttpRequest.Builder request(
      URI server, String method, String path, String body, Duration timeout) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(api(server, path))
            .timeout(timeout)
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    if (!body.isEmpty()) {
      request.header("Content-Type", "application/json");
    }
    if (!login.token().isEmpty()) {
      request.header("Authorization", login.authorization());
      request.header(TokenUser.HEADER, login.token());
    }
    if (!cookie.isEmpty()) {
      request.header("Cookie", cookie);
    }
    return request;
  }

  /** A server without a majority says nothing about the password. A later attempt can succeed. */
  private static boolean cannotCheck(HttpResponse<String> login) {
    return login.statusCode() >= 500;
  }

  private HttpResponse<String> logIn(URI server)
      throws IOException, InterruptedException, CommandException {
    HttpRequest request =
        HttpRequest.newBuilder(api(server, "login"))
            .timeout(LOGIN_TIMEOUT)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(
                BodyPublishers.ofString(
                    "userName=" + encode(login.user()) + "&password=" + encode(login.password())))
            .build();
    HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
    if (cannotCheck(response)) {
      return response;
    }
    cookie = cookies(response.headers().allValues("Set-Cookie"));
    if (response.statusCode() != 200 || cookie.isEmpty()) {
      throw new CommandException(
          ExitStatus.NOT_PERMITTED,
          server + " rejects the login of " + login.user() + ": check the file of --login");
    }
    return response;
  }

  private synchronized void keepCookies(HttpResponse<String> response) {
    List<String> all = new ArrayList<>(List.of(cookie.split("; *")));
    all.remove("");
    all.addAll(response.headers().allValues("Set-Cookie"));
    cookie = cookies(all);
  }

  /**
   * Returns the cookies as in the header of a request. A load balancer can add one to that of the
   * server. The server first deletes the cookie of an earlier login, so the last value counts.
   */
  private static String cookies(List<String> set) {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (String header : set) {
      String pair = header.split(";", 2)[0];
      pairs.put(pair.split("=", 2)[0], pair);
    }
    pairs.values().removeIf(pair -> pair.endsWith("=deleteMe"));
    return String.join("; ", pairs.values());
  }

  private static URI api(URI server, String path) {
    return URI.create(server + "/api/" + path);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
