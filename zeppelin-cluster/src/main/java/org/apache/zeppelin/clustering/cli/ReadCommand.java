// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.time.Instant;
import org.apache.zeppelin.clustering.cli.client.Answer;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.Option;

/** A command that shows a part of the cluster's status. */
abstract class ReadCommand extends DiagnosisCommand {

  @Option(names = "--json", description = "print JSON, in the format of GET /api/cluster/status")
  private boolean json;

  @Override
  final int show(ClusterClient client) throws CommandException, InterruptedException {
    Answer answer = client.get("status");
    if (!answer.message().isEmpty()) {
      err().println(Words.printable(answer.message()));
    }
    Json part = part(answer.body());
    if (part.isAbsent()) {
      throw new CommandException(
          ExitStatus.NOT_PERMITTED,
          "User "
              + answer.body().get("user").text()
              + " may not see this. It requires the role "
              + answer.body().get("adminRole").text());
    }
    out().print(json ? part + System.lineSeparator() : text(part, Instant.now()));
    return exitStatus(part);
  }

  /** Returns the part to show; absent if the user may not see it. */
  abstract Json part(Json status);

  abstract String text(Json part, Instant now);

  int exitStatus(Json part) {
    return ExitStatus.OK;
  }
}
