// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the end of a log. */
@Command(name = "logs", description = "Shows the end of the log of a server or a process.")
final class LogsCommand extends DiagnosisCommand {

  @Parameters(
      paramLabel = "SERVER|PROCESS",
      description = "host or host:port of a server, or name in the first column of 'processes'")
  private String subject;

  @Option(
      names = {"-f", "--follow"},
      description = "keep showing new lines")
  private boolean follow;

  @Override
  int show(ClusterClient client) throws CommandException, InterruptedException {
    // The log of a server must be readable also if the list of servers is not.
    boolean isId = Membership.isServer(subject);
    String log =
        isId || !serversNamed(client, subject).isEmpty()
            ? "servers/" + ClusterClient.encode(isId ? subject : serverId(client, subject)) + "/log"
            : ClusterClient.named("processes", subject, "/log");
    Json part = client.get(log).body();
    print(part);
    while (follow || part.get("next").number() < part.get("end").number()) {
      if (part.get("next").number() >= part.get("end").number() && !poll()) {
        return ExitStatus.OK;
      }
      part = client.get(log + (log.contains("?") ? "&" : "?") + "from=" + start(part)).body();
      print(part);
    }
    return ExitStatus.OK;
  }

  /** A log that became shorter was replaced by a new file. */
  private static long start(Json part) {
    long next = part.get("next").number();
    return part.get("end").number() < next ? 0 : next;
  }

  private void print(Json part) {
    out().print(Words.printableLines(part.get("text").text()));
    out().flush();
  }
}
