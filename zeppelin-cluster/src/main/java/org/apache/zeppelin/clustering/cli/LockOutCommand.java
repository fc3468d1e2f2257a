// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Ends the access of a user, or gives it back. */
@Command(
    name = "lock-out",
    description = {
      "Locks a user out. Without USER, lists the users who are locked out.",
      "Ends the logins and API tokens, refuses new logins, pauses the schedules, cancels the"
          + " paragraphs and stops the user's own processes, with the programs that they have started. The case of the name does not matter."
    })
final class LockOutCommand extends ClusterCommand {

  @Parameters(arity = "0..1", paramLabel = "USER", description = "the name as Zeppelin shows it")
  private String user;

  @Option(names = "--delete-credentials", description = "also delete the stored credentials")
  private boolean deleteCredentials;

  @Option(names = "--lift", description = "let the user log in again, and resume the schedules")
  private boolean lift;

  @Option(
      names = "--cookies-expired",
      description = "with --lift: confirm that earlier cookies of Kerberos or Knox have expired")
  private boolean cookiesExpired;

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    if (lift && deleteCredentials) {
      throw new CommandException(ExitStatus.USAGE, "Use either --lift or --delete-credentials");
    }
    if (user == null && (lift || deleteCredentials)) {
      throw new CommandException(ExitStatus.USAGE, "Name the user: lock-out USER");
    }
    if (user == null) {
      client.get("lockouts?only=refused").body().items().forEach(name -> say(name.text()));
    } else if (lift) {
      String query = "?name=" + ClusterClient.encode(user) + "&cookiesExpired=" + cookiesExpired;
      say(client.delete("lockouts/-" + query).message());
    } else {
      Json request =
          Json.object("user", user).with("deleteCredentials", Boolean.toString(deleteCredentials));
      client.post("lockouts", request).message().lines().forEach(this::say);
    }
    return ExitStatus.OK;
  }
}
