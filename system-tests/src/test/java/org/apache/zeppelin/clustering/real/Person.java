// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import org.apache.zeppelin.clustering.client.Caller;

/** A user who logs in once and uses the same session cookie and ticket at every server. */
final class Person {

  private static final Gson GSON = new Gson();
  private static final long SECONDS = 60;

  private final RealCluster cluster;
  private final String name;
  private final Caller caller;

  private Person(RealCluster cluster, String name, Caller caller) {
    this.cluster = cluster;
    this.name = name;
    this.caller = caller;
  }

  static Person login(RealCluster cluster, String url, String name, String password)
      throws IOException, InterruptedException {
    return new Person(cluster, name, new Caller().logIn(url, name, password, SECONDS));
  }

  String ticket() {
    return caller.ticket();
  }

  String sessionId() {
    return caller.cookie().split("=", 2)[1];
  }

  /** Sends a GET request. Does not follow redirects, such as the one to the login page. */
  HttpResponse<String> ask(String url, String path) throws IOException, InterruptedException {
    return caller.get(url + "/api" + path, SECONDS);
  }

  /** The status code of a request for the list of notes. It is 200 if the user is logged in. */
  int status(String url) throws IOException, InterruptedException {
    return ask(url, "/notebook").statusCode();
  }

  /** The ticket that the server returns for this user. */
  String ticketAt(String url) throws IOException, InterruptedException {
    return GSON.fromJson(ask(url, "/security/ticket").body(), JsonObject.class)
        .getAsJsonObject("body")
        .get("ticket")
        .getAsString();
  }

  void logout(String url) throws IOException, InterruptedException {
    HttpResponse<String> response =
        caller.sendJson("POST", url + "/api/login/logout", null, SECONDS);
    if (response.statusCode() != 401 && response.statusCode() != 403) {
      // Zeppelin answers a successful logout with one of these codes.
      throw new IOException(
          "Logout failed for user " + name + ": " + response + " " + response.body());
    }
  }

  /** Connects a browser that uses the ticket of this user. */
  Browser browser(String url) throws IOException {
    return new Browser(cluster, url, name, ticket());
  }
}
