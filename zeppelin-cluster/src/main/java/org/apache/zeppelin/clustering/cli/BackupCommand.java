// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.nio.file.Path;
import java.time.Duration;
import org.apache.zeppelin.clustering.cli.client.Answer;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.storage.transfer.ProgressLines;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes all notes to a directory of one server. */
@Command(
    name = "backup",
    description = {
      "Writes all notes, revisions, permissions, interpreter settings and credentials to a"
          + " directory on the disk of one server.",
      "This is the server at the first address of --url. Do not use the address of a load"
          + " balancer."
    })
final class BackupCommand extends ClusterCommand {

  /** docs/backup.md has the same list. */
  static final String LEFT_OUT =
      "Not in the backup, so copy these yourself: shiro.ini, zeppelin-site.xml,"
          + " zeppelin-env.sh, zeppelin-cluster-env.sh and zeppelin-cluster.options of "
          + "Zeppelin's conf, and the files that settings name, such as the secret. A restore"
          + " needs the same zeppelin.credentials.encryptKey, which install.sh stores in"
          + " zeppelin-cluster.options.";

  private static final Duration TIMEOUT = Duration.ofDays(1);

  @Parameters(paramLabel = "DIRECTORY", description = "absolute path on the server")
  private String directory;

  @Option(
      names = "--local",
      paramLabel = "ZEPPELIN_HOME",
      description =
          "instead of --url: the server on this machine. This needs no login; run it as Zeppelin's user")
  private Path home;

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    Answer answer;
    if (home == null) {
      ClusterClient writer = client.onlyFirst();
      answer = write(client, () -> step(writer));
    } else if (given("--url")) {
      throw new CommandException(ExitStatus.USAGE, "Give either --url or --local");
    } else {
      try (LocalConnection local = LocalConnection.open(new ZeppelinJvm(home))) {
        // The connection has one request at a time.
        answer = write(local.administering(client), () -> "");
      }
    }
    say(answer, "The backup in " + directory + " is complete.");
    answer.body().get("substitutes").items().forEach(sentence -> say(sentence.text()));
    err().println(LEFT_OUT);
    err().flush();
    return ExitStatus.OK;
  }

  private Answer write(ClusterClient client, ProgressLines.Step step)
      throws CommandException, InterruptedException {
    ProgressLines progress =
        new ProgressLines("Writing the backup to " + directory, step, err()::println);
    try (progress) {
      return client.postToFirst("backup", Json.object("directory", directory), TIMEOUT);
    }
  }

  /** Empty if the server does not tell it. Only the request for the backup reports errors. */
  static String step(ClusterClient writer) throws InterruptedException {
    try {
      return writer.get("backup").body().get("progress").text();
    } catch (CommandException e) {
      return "";
    }
  }
}
