// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.client.Answer;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.config.ServerIds;
import org.apache.zeppelin.clustering.metadata.Membership;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** A command that talks to running servers. */
abstract class ClusterCommand extends Subcommand {

  private static final long POLL_MILLIS = 1_000;

  @Mixin private ConnectionOptions connection;

  @ParentCommand private Main main;

  @Override
  public final Integer call() throws CommandException, InterruptedException {
    prepare(connection);
    int status = run(connection.client());
    out().flush();
    return status;
  }

  /** Called before the client is created. */
  void prepare(ConnectionOptions options) throws CommandException, InterruptedException {}

  /** Returns the {@link ExitStatus}. */
  abstract int run(ClusterClient client) throws CommandException, InterruptedException;

  final Ticker ticker() {
    return main.ticker();
  }

  /** Prints the message of the server, or a text if it has sent none. */
  final void say(Answer answer, String otherwise) {
    say(answer.message().isEmpty() ? otherwise : answer.message() + ".");
  }

  /**
   * Prints lines at once, and waits until the next poll.
   *
   * @return false if nobody reads the output any more
   */
  final boolean poll() throws InterruptedException {
    if (out().checkError()) {
      return false;
    }
    ticker().sleep(POLL_MILLIS);
    return true;
  }

  /**
   * Returns the id of a server.
   *
   * @param name the id, or only its host if no other server has the same one
   */
  static String serverId(ClusterClient client, String name)
      throws CommandException, InterruptedException {
    List<String> ids = serversNamed(client, name);
    if (ids.size() == 1) {
      return ids.get(0);
    }
    throw new CommandException(
        ExitStatus.USAGE,
        ids.isEmpty()
            ? "The cluster has no server " + name + ": 'zeppelin-cluster servers' lists them"
            : "Several servers have this host: use one of " + String.join(", ", ids));
  }

  /** The ids of the servers that have this id or this host. */
  static List<String> serversNamed(ClusterClient client, String name)
      throws CommandException, InterruptedException {
    return client.servers().stream()
        .map(server -> server.get("id").text())
        .filter(id -> ServerIds.same(id, name) || ServerIds.same(Membership.host(id), name))
        .collect(Collectors.toList());
  }
}
