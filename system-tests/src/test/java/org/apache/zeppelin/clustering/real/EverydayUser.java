// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.client.Line;

/**
 * The administrator of one site of {@link EverydayBench}, who stays at one server. Each call throws
 * an {@link IOException} unless it succeeds, and its answer has the expected parts.
 */
final class EverydayUser {

  private static final Gson GSON = new Gson();
  private static final int SECONDS = 60;
  private static final Set<String> ERRORS = Set.of("ERROR_INFO", "AUTH_INFO");

  final RealCluster site;
  final int server;

  /** A second server; the same one on a plain site. */
  final int otherServer;

  /** What the user has created, such as the id of a note, by a name. */
  final Map<String, String> ids = new HashMap<>();

  private final HttpClient http = HttpClient.newHttpClient();
  private final Path login;
  private Line page;

  /**
   * @param dir for the file with the login
   */
  EverydayUser(RealCluster site, int server, int otherServer, Path dir) throws IOException {
    this.site = site;
    this.server = server;
    this.otherServer = otherServer;
    this.login = Files.writeString(dir.resolve("login"), "ann:spring\n");
    Files.setPosixFilePermissions(login, PosixFilePermissions.fromString("rw-------"));
  }

  /** Does not parse the answer, which would take as long as a list does. */
  String get(String path, String... expected) throws IOException, InterruptedException {
    return check(site.call(server, "GET", path, null), expected);
  }

  String send(String method, String path, Object body, String... expected)
      throws IOException, InterruptedException {
    return check(site.call(server, method, path, body), expected);
  }

  /** Sends a POST request whose answer is an id, and keeps that under the name. */
  void create(String name, String path, Object body) throws IOException, InterruptedException {
    String answer = send("POST", path, body);
    ids.put(name, GSON.fromJson(answer, JsonObject.class).get("body").getAsString());
  }

  static String check(HttpResponse<String> answer, String... expected) throws IOException {
    if (answer.statusCode() != 200) {
      throw new IOException(String.format("%s: %.500s", answer, answer.body()));
    }
    return require(answer.body(), expected);
  }

  private static String require(String answer, String... parts) throws IOException {
    if (!has(answer, parts)) {
      throw new IOException(String.format("The answer lacks %s: %.500s", List.of(parts), answer));
    }
    return answer;
  }

  private static boolean has(String answer, String... parts) {
    return Stream.of(parts).allMatch(answer::contains);
  }

  void openPage() throws IOException, InterruptedException {
    page = new Line(http, site.url(server), site.get(server, "/security/ticket").getAsJsonObject());
    page.sync();
  }

  void closePage() {
    page.close();
    page = null;
  }

  /** Returns when the server has done all that the earlier messages of the page have begun. */
  void awaitPage() throws IOException, InterruptedException {
    if (page != null) {
      page.sync();
    }
  }

  /** Sends a message of the page, and returns the next one of this kind that has all parts. */
  String ask(String op, Map<String, ?> data, String kind, String... parts)
      throws IOException, InterruptedException {
    return ask(op, data, kind, message -> has(message, parts));
  }

  String ask(String op, Map<String, ?> data, String kind, Predicate<String> fits)
      throws IOException, InterruptedException {
    int before = page.count();
    page.say(op, GSON.toJsonTree(data).getAsJsonObject());
    String answer =
        page.await(
            before,
            SECONDS,
            message ->
                ERRORS.contains(Line.operation(message))
                    || (Line.operation(message).equals(kind) && fits.test(message)));
    if (!Line.operation(answer).equals(kind)) {
      throw new IOException(answer);
    }
    return answer;
  }

  /** Keeps the id of the note or paragraph in a message under the name. */
  void keep(String name, String message, String field) {
    JsonObject data = GSON.fromJson(message, JsonObject.class).getAsJsonObject("data");
    ids.put(name, data.getAsJsonObject(field).get("id").getAsString());
  }

  /** Runs {@code distribution/bin/zeppelin-cluster}, which logs in with the password. */
  void command(String expected, String... arguments) throws IOException, InterruptedException {
    Path script = InstallScripts.BIN.resolve("zeppelin-cluster");
    List<String> command = new ArrayList<>(List.of(script.toString()));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--url", site.url(server), "--login", login.toString()));
    require(site.execute(command), expected);
  }

  /** Writes a file for a command. */
  String file(String name, Object content) throws IOException {
    return Files.writeString(login.resolveSibling(name), GSON.toJson(content)).toString();
  }
}
