// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.util.List;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.zeppelin.doctor.ServiceRelay;

/** Asks the server on this machine through a {@link ServiceRelay}. Not thread safe. */
final class LocalConnection implements AutoCloseable {

  private static final int CALL_SECONDS = 60;

  private final RelayJvm relay;
  private final Json server;

  private LocalConnection(RelayJvm relay) {
    this.relay = relay;
    this.server = relay.greeting();
  }

  /**
   * @throws CommandException if this user cannot read the settings or the secret of the server
   */
  static LocalConnection open(ZeppelinJvm zeppelin) throws CommandException, InterruptedException {
    return new LocalConnection(RelayJvm.open(zeppelin, List.of(ServiceRelay.class.getName())));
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
            relay.ask(String.join(" ", method, path, Long.toString(timeout.toSeconds()), body)));
  }

  /**
   * @param call the method and the path of a short call without a body
   */
  void administer(String call) throws CommandException {
    Json answer = relay.ask(call + " " + CALL_SECONDS + " ");
    if (!answer.get("status").text().equals("OK")) {
      throw new CommandException(ExitStatus.REFUSED, answer.get("message").text());
    }
  }

  Json inspect(String path) throws CommandException {
    if (path.equals("servers")) {
      // The status has the same list, and needs no majority.
      Json status = relay.ask("status");
      return status.with("body", status.get("body").get("servers"));
    }
    return relay.ask(path);
  }

  @Override
  public void close() {
    relay.close();
  }
}
