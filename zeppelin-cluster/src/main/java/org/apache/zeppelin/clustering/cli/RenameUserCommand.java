// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.time.Duration;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives a user's notes and settings to another name. */
@Command(
    name = "rename-user",
    description = {
      "Renames a user in permissions, credentials, schedules, homes and paragraphs.",
      "If the new name is in use, that colleague gets the notes and schedules, but not the"
          + " credentials. Repeat an interrupted command."
    })
final class RenameUserCommand extends ClusterCommand {

  /** The server changes one note after the other. */
  private static final Duration TIMEOUT = Duration.ofHours(1);

  @Parameters(index = "0", paramLabel = "OLD", description = "the name as Zeppelin shows it")
  private String from;

  @Parameters(index = "1", paramLabel = "NEW", description = "the name of the next login")
  private String to;

  @Option(names = "--dry-run", description = "only show what would change")
  private boolean dryRun;

  @Option(names = "--hand-over", description = "NEW is another person, even if the name is unused")
  private boolean handOver;

  @Option(names = "--same-person", description = "confirm that an unused name gets the credentials")
  private boolean samePerson;

  @Option(names = "--force", description = "go on although one of the names is also a role")
  private boolean force;

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    Json request =
        Json.object("from", from)
            .with("to", to)
            .with("dryRun", Boolean.toString(dryRun))
            .with("handOver", Boolean.toString(handOver))
            .with("samePerson", Boolean.toString(samePerson))
            .with("force", Boolean.toString(force));
    client.postToFirst("users/rename", request, TIMEOUT).message().lines().forEach(this::say);
    return ExitStatus.OK;
  }
}
