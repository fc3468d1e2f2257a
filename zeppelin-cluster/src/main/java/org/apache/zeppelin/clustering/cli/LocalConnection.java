// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.zeppelin.doctor.ServiceRelay;

/** Asks the server on this machine through a {@link ServiceRelay}. Not thread safe. */
final class LocalConnection implements AutoCloseable {

  private Process relay;
  private BufferedReader answers;
  private Json server;

  private LocalConnection() {}

  /**
   * @throws CommandException if this user cannot read the settings or the secret of the server
   */
  static LocalConnection open(ZeppelinJvm zeppelin) throws CommandException, InterruptedException {
    LocalConnection connection = new LocalConnection();
    try {
      connection.server = zeppelin.start(List.of(ServiceRelay.class.getName()), connection::begin);
    } catch (IOException e) {
      connection.server = Json.object("problem", "Cannot start Java with Zeppelin's jars: " + e);
    }
    if (connection.id().isEmpty()) {
      connection.close();
      throw new CommandException(ExitStatus.USAGE, connection.server.get("problem").text());
    }
    return connection;
  }

  private Json begin(Process started) throws IOException {
    relay = started;
    answers =
        new BufferedReader(new InputStreamReader(relay.getInputStream(), StandardCharsets.UTF_8));
    return next();
  }

  private Json next() throws IOException {
    for (String line = answers.readLine(); line != null; line = answers.readLine()) {
      // Options of the JVM can print other lines.
      if (line.startsWith("{")) {
        return Json.parse(line);
      }
    }
    throw new IOException("the process has ended");
  }

  String id() {
    return server.get("id").text();
  }

  /** Whether the URL is that of this server's own web port. */
  boolean isAt(URI url) {
    try {
      InetAddress host = InetAddress.getByName(url.getHost());
      return url.getPort() == server.get("port").number()
          && (host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null);
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns a client that only reads, and needs no majority. */
  ClusterClient inspecting(ClusterClient client) {
    return client.through((method, path, body, timeout) -> inspect(path));
  }

  /** Returns a client for drains and backups. */
  ClusterClient administering(ClusterClient client) {
    return client.through(
        (method, path, body, timeout) ->
            ask(String.join(" ", method, path, Long.toString(timeout.toSeconds()), body)));
  }

  Json inspect(String path) throws CommandException {
    if (path.equals("servers")) {
      // The status has the same list, and needs no majority.
      Json status = ask("status");
      return status.with("body", status.get("body").get("servers"));
    }
    return ask(path);
  }

  private Json ask(String request) throws CommandException {
    new PrintStream(relay.getOutputStream(), true, StandardCharsets.UTF_8).println(request);
    Json answer;
    try {
      answer = next();
    } catch (IOException e) {
      answer = Json.object("problem", "Cannot ask " + id() + ": " + e.getMessage());
    }
    if (!answer.get("problem").isAbsent()) {
      throw new CommandException(ExitStatus.UNREACHABLE, answer.get("problem").text());
    }
    return answer;
  }

  @Override
  public void close() {
    if (relay != null) {
      relay.destroy();
    }
  }
}
