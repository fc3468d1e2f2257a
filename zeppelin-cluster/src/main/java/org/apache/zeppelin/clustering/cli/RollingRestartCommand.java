// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.RollingRestart.Effect;
import org.apache.zeppelin.clustering.cli.RollingRestart.Kind;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.metadata.Membership;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restarts all servers, one after the other, with a command of the administrator. */
@Command(
    name = "rolling-restart",
    description = {
      "Restarts the servers one after the other, the leader last, while users work.",
      "For each server: drains it, waits until it has no work left, runs the command, and waits"
          + " until the server is online again and has all notes. Stops at the first failure."
    })
final class RollingRestartCommand extends ClusterCommand {

  private static final Pattern REBOOT = Pattern.compile("reboot|shutdown|poweroff|kexec");

  @Option(
      names = "--command",
      paramLabel = "COMMAND",
      required = true,
      description =
          "shell command that restarts one server, such as 'ssh {host} systemctl restart zeppelin'."
              + " {host} is the host of the server, {server} its host:port")
  private String command;

  @Option(
      names = "--processes",
      paramLabel = "stay|restart",
      description =
          "stay: interpreter processes keep running. restart: they end after their runs, before"
              + " the command starts (default: restart if the command contains reboot, shutdown,"
              + " poweroff or kexec; otherwise stay)")
  private DrainCommand.Processes processes;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Arguments.Seconds.class,
      defaultValue = "900",
      description =
          "maximum time for the drain of a server, and for its start (default: ${DEFAULT-VALUE})")
  private long timeoutSeconds;

  @Parameters(
      paramLabel = "SERVER",
      arity = "0..*",
      description = "host:port, or only the host (default: all servers)")
  private List<String> names = new ArrayList<>();

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    RollingRestart restart = new RollingRestart(servers(client), effect());
    try {
      run(client, restart);
    } catch (CommandException e) {
      if (restart.left().isEmpty()) {
        throw e;
      }
      throw new CommandException(
          e.exitStatus(),
          e.getMessage()
              + System.lineSeparator()
              + "Stopped. When this is repaired and no server is drained, continue with the same"
              + " command and: "
              + String.join(" ", restart.left()));
    }
    say("All servers are restarted.");
    return ExitStatus.OK;
  }

  private Effect effect() {
    if (processes == null) {
      return REBOOT.matcher(command).find() ? Effect.ENDS : Effect.UNKNOWN;
    }
    return processes == DrainCommand.Processes.RESTART ? Effect.ENDS : Effect.KEEPS;
  }

  private List<String> servers(ClusterClient client) throws CommandException, InterruptedException {
    List<String> servers = new ArrayList<>();
    for (String name : names) {
      servers.add(serverId(client, name));
    }
    return names.isEmpty()
        ? client.servers().stream().map(each -> each.get("id").text()).collect(Collectors.toList())
        : servers;
  }

  private void drain(ClusterClient client, String server, boolean ends)
      throws CommandException, InterruptedException {
    String path = "servers/" + ClusterClient.encode(server) + "/drain";
    String schedules =
        client.post(path, Json.object("processes", ends ? "restart" : "stay")).message();
    if (!schedules.isEmpty()) {
      say(schedules + ".");
    }
  }

  private void run(ClusterClient client, RollingRestart restart)
      throws CommandException, InterruptedException {
    Waiting waiting = new Waiting(err(), ticker(), timeoutSeconds);
    boolean ends = effect() == Effect.ENDS;
    Optional<ClusterClient> restarted = Optional.empty();
    while (true) {
      RollingRestart.Step step = next(client, restart);
      if (step.kind == Kind.DRAIN || step.kind == Kind.END) {
        // A server joins the cluster some seconds before it opens its web port.
        while (restarted.isPresent() && !answers(restarted.get())) {
          waiting.pause("The restarted server does not serve users yet", "");
        }
      }
      switch (step.kind) {
        case WAIT:
          waiting.pause(step.text, "");
          continue;
        case DRAIN:
          say(step.server + ": drain" + (ends ? ", and end its processes after their runs" : ""));
          drain(client, step.server, ends);
          break;
        case RESTART:
          say(step.server + ": restart");
          restarted = direct(client, step.server);
          execute(step.server);
          break;
        case FAIL:
          throw new CommandException(ExitStatus.PROBLEM, step.text);
        default:
          return;
      }
      waiting.restart();
    }
  }

  /** Empty if this machine cannot reach the server itself, as behind a load balancer. */
  private static Optional<ClusterClient> direct(ClusterClient client, String id)
      throws InterruptedException {
    Optional<ClusterClient> direct = client.only(id);
    return direct.isPresent() && answers(direct.get()) ? direct : Optional.empty();
  }

  private static boolean answers(ClusterClient server) throws InterruptedException {
    try {
      server.get("address");
      return true;
    } catch (CommandException e) {
      return false;
    }
  }

  /** While a server stops, the others can be without a leader for a moment. */
  private static RollingRestart.Step next(ClusterClient client, RollingRestart restart)
      throws CommandException, InterruptedException {
    try {
      return restart.next(client.servers(), client.get("status").body().get("processes").items());
    } catch (CommandException e) {
      if (e.exitStatus() != ExitStatus.UNREACHABLE && e.exitStatus() != ExitStatus.PROBLEM) {
        throw e;
      }
      return new RollingRestart.Step(Kind.WAIT, "", e.getMessage());
    }
  }

  private void execute(String server) throws CommandException, InterruptedException {
    String line = line(command, server);
    int status;
    try {
      status = new ProcessBuilder("sh", "-c", line).inheritIO().start().waitFor();
    } catch (IOException e) {
      throw new CommandException(
          ExitStatus.PROBLEM, "The command cannot be started: " + e.getMessage());
    }
    if (status != 0) {
      throw new CommandException(
          ExitStatus.PROBLEM,
          "The command failed with exit status "
              + status
              + ": "
              + line
              + System.lineSeparator()
              + server
              + " is still drained: restart it, or run 'zeppelin-cluster undrain "
              + server
              + "'.");
    }
  }

  /**
   * Inserts the server into the command.
   *
   * @throws CommandException if the id has characters that a shell could interpret
   */
  static String line(String command, String server) throws CommandException {
    if (!Membership.isServer(server)) {
      throw new CommandException(ExitStatus.PROBLEM, "Invalid name of a server: " + server);
    }
    String host = Membership.host(server).replaceAll("[\\[\\]]", "");
    return command.replace("{host}", host).replace("{server}", server);
  }
}
