// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.client.Answer;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.config.ServerIds;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** A command that talks to running servers. */
abstract class ClusterCommand implements Callable<Integer> {

  private static final long POLL_MILLIS = 1_000;

  @Mixin private ConnectionOptions connection;

  @ParentCommand private Main main;

  @Spec private CommandSpec spec;

  @Override
  public final Integer call() throws CommandException, InterruptedException {
    prepare(connection);
    int status = run(connection.client());
    out().flush();
    return status;
  }

  /** Called before the client is created. */
  void prepare(ConnectionOptions options) throws CommandException, InterruptedException {}

  /** Returns whether the user has typed the option. */
  final boolean given(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  /** Returns the {@link ExitStatus}. */
  abstract int run(ClusterClient client) throws CommandException, InterruptedException;

  final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /** For progress and warnings, so that programs can read the standard output. */
  final PrintWriter err() {
    return spec.commandLine().getErr();
  }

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

  /** Prints a line at once. */
  final void say(String text) {
    out().println(Words.printable(text));
    out().flush();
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
