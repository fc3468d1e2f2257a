// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import picocli.CommandLine.Option;

/**
 * A command that Zeppelin's user on a server can run without a login, and so without a majority.
 */
abstract class DiagnosisCommand extends ClusterCommand {

  private static final Set<Integer> NO_ANSWER =
      Set.of(ExitStatus.NOT_PERMITTED, ExitStatus.UNREACHABLE, ExitStatus.PROBLEM);

  @Option(
      names = "--local",
      paramLabel = "ZEPPELIN_HOME",
      description =
          "ask the server on this machine instead of --url. This needs neither a login nor a"
              + " majority; run it as Zeppelin's user")
  private Path home;

  private ConnectionOptions connection;

  /** Returns the {@link ExitStatus}. */
  abstract int show(ClusterClient client) throws CommandException, InterruptedException;

  @Override
  final void prepare(ConnectionOptions options) {
    connection = options;
  }

  @Override
  final int run(ClusterClient client) throws CommandException, InterruptedException {
    if (home != null) {
      try (LocalConnection local = LocalConnection.open(new ZeppelinJvm(home))) {
        return show(local.inspecting(client));
      }
    }
    try {
      return show(client);
    } catch (CommandException failure) {
      try (LocalConnection local = substitute(failure).orElseThrow(() -> failure)) {
        err().println("This is the answer of " + local.id() + ", the server on this machine.");
        err().flush();
        return show(local.inspecting(client));
      }
    }
  }

  /**
   * The server on this machine must not hide a wrong password, a dead load balancer, or that the
   * URL is of another cluster. So it answers only in an outage, or for its own URL.
   */
  private Optional<LocalConnection> substitute(CommandException failure)
      throws InterruptedException {
    Optional<ZeppelinJvm> zeppelin =
        ZeppelinJvm.ofThisUser().filter(any -> NO_ANSWER.contains(failure.exitStatus()));
    if (zeppelin.isEmpty()) {
      return Optional.empty();
    }
    LocalConnection local = null;
    try {
      local = LocalConnection.open(zeppelin.get());
      boolean outage = !local.inspect("status").get("body").get("majority").isTrue();
      boolean lacksLogin =
          failure.exitStatus() == ExitStatus.NOT_PERMITTED && !connection.hasLogin();
      if (outage || (lacksLogin && connection.urls().stream().anyMatch(local::isAt))) {
        return Optional.of(local);
      }
    } catch (CommandException e) {
      failure.addSuppressed(e);
    }
    if (local != null) {
      local.close();
    }
    return Optional.empty();
  }
}
