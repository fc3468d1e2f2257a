// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.zeppelin.config.LocalServer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Moves the work of a server to the others. */
@Command(
    name = "drain",
    description = {
      "Moves the notes and interpreter processes of a server to other servers, so that it can be"
          + " stopped without an effect on users.",
      "'undrain' cancels this."
    })
final class DrainCommand extends ClusterCommand {

  /** What happens to the interpreter processes. */
  enum Processes {
    STAY,
    RESTART
  }

  @Parameters(paramLabel = "SERVER", arity = "0..1", description = "host:port, or only the host")
  private String server;

  @Option(
      names = "--local",
      paramLabel = "ZEPPELIN_HOME",
      description =
          "instead of SERVER: the server on this machine. This needs no login; run it as"
              + " Zeppelin's user. Its settings give the defaults of --url and --ca")
  private Path home;

  @Option(
      names = "--processes",
      paramLabel = "stay|restart",
      defaultValue = "stay",
      description =
          "stay: the processes keep running on their machine, and other servers manage them."
              + " restart: idle processes end, and start on another server when they are needed"
              + " (default: ${DEFAULT-VALUE})")
  private Processes processes;

  @Option(names = "--wait", description = "wait until the server has no work left")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Arguments.Seconds.class,
      defaultValue = "900",
      description = "maximum time for --wait (default: ${DEFAULT-VALUE})")
  private long timeoutSeconds;

  /** True if the web port would ask for a login that the user has not given. */
  private boolean usesServicePort;

  @Override
  void prepare(ConnectionOptions options) throws CommandException, InterruptedException {
    if ((server == null) == (home == null)) {
      throw new CommandException(ExitStatus.USAGE, "Give either SERVER or --local ZEPPELIN_HOME");
    }
    if (home != null) {
      Json local = localServer();
      server = local.get("id").text();
      if (!given("--url")) {
        usesServicePort = local.get("logins").isTrue() && !options.hasLogin();
        options.useUrls(texts(local.get("urls")));
        options.trust(texts(local.get("certificates")));
      }
    }
  }

  private Json localServer() throws CommandException, InterruptedException {
    StringWriter out = new StringWriter();
    String problem;
    try {
      new ZeppelinJvm(home).run(List.of(LocalServer.class.getName()), "", new PrintWriter(out));
      // Options of the JVM can print lines before it.
      Json local = Json.parse(out.toString().lines().reduce("", (before, last) -> last));
      if (!local.get("id").isAbsent()) {
        return local;
      }
      problem = local.get("problem").text();
    } catch (IOException | IllegalArgumentException e) {
      problem = e.toString();
    }
    throw new CommandException(
        ExitStatus.PROBLEM, "The settings of " + home + " cannot be used: " + problem);
  }

  private static List<String> texts(Json list) {
    return list.items().stream().map(Json::text).collect(Collectors.toList());
  }

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    if (!usesServicePort) {
      return drain(client);
    }
    try (LocalConnection local = LocalConnection.open(new ZeppelinJvm(home))) {
      return drain(local.administering(client));
    }
  }

  private int drain(ClusterClient client) throws CommandException, InterruptedException {
    String id = serverId(client, server);
    String schedules =
        client
            .post(
                "servers/" + ClusterClient.encode(id) + "/drain",
                Json.object("processes", processes.name().toLowerCase(Locale.ROOT)))
            .message();
    if (!schedules.isEmpty()) {
      say(schedules + ".");
    }
    if (wait) {
      String warning = await(client, id).reason();
      say(
          id
              + " is drained. You can stop it now"
              + (warning.isEmpty() ? "." : ", but " + warning + "."));
    } else {
      say(id + " is being drained. 'zeppelin-cluster servers' shows when it can be stopped.");
    }
    return ExitStatus.OK;
  }

  private Remaining await(ClusterClient client, String id)
      throws CommandException, InterruptedException {
    Waiting waiting = new Waiting(err(), ticker(), timeoutSeconds);
    Remaining remaining = remaining(client, id);
    while (!remaining.canStop()) {
      if (remaining.mustStay()) {
        throw new CommandException(
            ExitStatus.PROBLEM,
            id
                + " is drained. Do not stop it: "
                + remaining.reason()
                + ". Start the missing servers first, or cancel with 'zeppelin-cluster undrain "
                + id
                + "'");
      }
      waiting.pause(
          id + " " + remaining.text(),
          ". The server stays drained: wait longer, or cancel with 'zeppelin-cluster undrain "
              + id
              + "'");
      remaining = remaining(client, id);
    }
    return remaining;
  }

  private static Remaining remaining(ClusterClient client, String id)
      throws CommandException, InterruptedException {
    for (Json each : client.servers()) {
      if (each.get("id").text().equals(id) && each.get("state").text().equals("DRAINING")) {
        return new Remaining(each);
      }
    }
    throw new CommandException(
        ExitStatus.PROBLEM,
        id + " is not drained any more: it was stopped or restarted, or the drain was cancelled");
  }
}
