// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Manages the secrets with which programs call the REST API. */
@Command(
    name = "tokens",
    description = "Lists, creates or revokes API tokens. Administrators see those of all users.")
final class TokensCommand extends ClusterCommand {

  @Option(
      names = "--create",
      paramLabel = "NAME",
      description = "create a token for the user, and print it in the format of --login")
  private String name;

  @Option(
      names = "--days",
      paramLabel = "DAYS",
      converter = Arguments.Days.class,
      description = "lifetime of the new token (default: 30, or the limit of the server)")
  private Long days;

  @Option(names = "--revoke", paramLabel = "ID", description = "revoke the token with this id")
  private String id;

  @Option(names = "--json", description = "print JSON, in the format of /api/cluster/tokens")
  private boolean json;

  @Override
  void prepare(ConnectionOptions options) throws CommandException {
    if (id != null && (name != null || json)) {
      throw new CommandException(ExitStatus.USAGE, "Use --revoke without --create and --json");
    }
    if (days != null && name == null) {
      throw new CommandException(ExitStatus.USAGE, "--days needs --create");
    }
    // The token itself must not get into a URL, which servers log.
    if (id != null && !id.matches("[0-9a-f]{16}")) {
      throw new CommandException(
          ExitStatus.USAGE,
          "--revoke needs the id of a token: 'zeppelin-cluster tokens' lists them");
    }
  }

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    if (id != null) {
      say(client.delete("tokens/" + id), "The token is revoked.");
    } else if (name != null) {
      create(client);
    } else {
      list(client.get("tokens").body());
    }
    return ExitStatus.OK;
  }

  private void create(ClusterClient client) throws CommandException, InterruptedException {
    Json wanted = Json.object("name", name);
    Json token =
        client.post("tokens", days == null ? wanted : wanted.with("days", days.toString())).body();
    say(json ? token.toString() : token.get("token").text());
    err()
        .printf(
            "Token %s expires at %s. It cannot be shown again.%n",
            token.get("id").text(), token.get("expires").text());
    err().flush();
  }

  private void list(Json tokens) {
    if (json || tokens.items().isEmpty()) {
      say(json ? tokens.toString() : "There are no tokens.");
      return;
    }
    Table table = new Table("ID", "USER", "EXPIRES", "VALID", "NAME");
    for (Json token : tokens.items()) {
      table.add(
          token.get("id").text(),
          token.get("user").text(),
          token.get("expires").text(),
          token.get("valid").isTrue() ? "yes" : "no",
          token.get("name").text());
    }
    out().print(table);
  }
}
