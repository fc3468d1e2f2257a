// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.metadata.Membership;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Puts the present servers into the archive's example for a load balancer. */
@Command(
    name = "load-balancer",
    description = "Prints the configuration of a load balancer for the present servers.")
final class LoadBalancerCommand extends DiagnosisCommand {

  private static final String SERVER_OF_EXAMPLE = "\\s*server .*host\\d:8080.*";

  private enum Program {
    HAPROXY("conf/haproxy.cfg"),
    NGINX("conf/nginx.conf");

    private final String example;

    Program(String example) {
      this.example = example;
    }
  }

  @Parameters(paramLabel = "PROGRAM", description = "haproxy or nginx")
  private Program program;

  @Override
  int show(ClusterClient client) throws CommandException, InterruptedException {
    List<String> addresses = new ArrayList<>();
    for (Json server : client.servers()) {
      if (server.get("port").number() == 0) {
        throw new CommandException(
            ExitStatus.PROBLEM,
            server.get("id").text() + " does not answer. Start it, or remove it from the cluster");
      }
      addresses.add(Membership.host(server.get("id").text()) + ":" + server.get("port").text());
    }
    try {
      out().print(withServers(Files.readString(Archive.file(program.example)), addresses));
    } catch (IOException e) {
      throw new CommandException(ExitStatus.USAGE, e.getMessage());
    }
    return ExitStatus.OK;
  }

  /** Repeats each line of host1 for each address, and drops those of the other hosts. */
  static String withServers(String example, List<String> addresses) {
    List<String> lines = new ArrayList<>();
    for (String line : example.lines().collect(Collectors.toList())) {
      if (!line.matches(SERVER_OF_EXAMPLE)) {
        lines.add(line);
      } else if (line.contains("host1:")) {
        for (int i = 0; i < addresses.size(); i++) {
          String named = line.replace("server1 ", "server" + (i + 1) + " ");
          lines.add(named.replace("host1:8080", addresses.get(i)));
        }
      }
    }
    return String.join("\n", lines) + "\n";
  }
}
