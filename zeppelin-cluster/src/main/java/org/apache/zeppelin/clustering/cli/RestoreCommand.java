// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.storage.transfer.ProgressLines;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.backup.StoppedServer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a backup the data of the server on this machine, or gets single notes back. */
@Command(
    name = "restore",
    description = {
      "Verifies a backup, and copies it to the stopped server on this machine. Run this as the user"
          + " that runs Zeppelin, while all servers are stopped.",
      "Nothing is deleted. Former data move to folders named .before-restore-TIME.",
      "With --only, adds a removed note or folder to the running cluster instead. BACKUP is then an"
          + " absolute path on the server at the first address of --url. In zeppelin.cluster.backup.dir,"
          + " the newest backup with the note is used."
    })
final class RestoreCommand extends Subcommand {

  @Parameters(paramLabel = "BACKUP", arity = "0..1", description = "a backup or an export")
  private Path backup;

  @Option(names = "--empty", description = "only move the data aside; for the other servers")
  private boolean empty;

  @Option(names = "--force", description = "also restore an unfinished or damaged backup")
  private boolean force;

  @Option(
      names = "--zeppelin",
      paramLabel = "ZEPPELIN_HOME",
      defaultValue = "${env:ZEPPELIN_HOME}",
      description = "directory of Zeppelin (default: $ZEPPELIN_HOME)")
  private Path home;

  @Option(
      names = "--only",
      paramLabel = "PATH_OR_ID",
      description = "restore only this note or folder, with permissions, revisions and schedules")
  private String only;

  @Option(names = "--replace", description = "with --only: existing notes get their older text")
  private boolean replace;

  @Option(names = "--dry-run", description = "with --only: only show what would change")
  private boolean dryRun;

  @Option(
      names = "--logins",
      description = "also restore logins and API tokens, even those that were ended since")
  private boolean logins;

  @Option(
      names = "--rehearsal",
      description = "for a test: pause schedules, webhook, mirror and copy until 'end-rehearsal'")
  private boolean rehearsal;

  @Mixin private ConnectionOptions connection;

  @Override
  public Integer call() throws CommandException, IOException, InterruptedException {
    if (empty == (backup != null)) {
      throw new CommandException(ExitStatus.USAGE, "Specify either BACKUP or --empty");
    }
    if ((logins || rehearsal) && (empty || only != null)) {
      String option = logins ? "--logins" : "--rehearsal";
      throw new CommandException(ExitStatus.USAGE, "Use " + option + " without --empty and --only");
    }
    if (only != null) {
      return restorePart();
    }
    for (String option : List.of("--replace", "--dry-run", "--url", "--login", "--ca")) {
      if (given(option)) {
        throw new CommandException(ExitStatus.USAGE, option + " needs --only");
      }
    }
    String main = StoppedServer.class.getName();
    List<String> command =
        empty
            ? List.of(main, StoppedServer.EMPTY)
            : List.of(
                main,
                force ? StoppedServer.FORCE : StoppedServer.RESTORE,
                backup.toAbsolutePath().normalize().toString(),
                String.valueOf(logins),
                String.valueOf(rehearsal));
    int status = new ZeppelinJvm(home).run(command, "", out());
    if (status == ExitStatus.OK && !empty && !logins) {
      PrintWriter err = err();
      err.println(
          "Logins and API tokens are not restored. If a cluster needs them, also those that were"
              + " ended after the backup, repeat the command with --logins.");
      err.flush();
    }
    return status;
  }

  private int restorePart() throws CommandException, InterruptedException {
    if (empty) {
      throw new CommandException(ExitStatus.USAGE, "--only needs BACKUP instead of --empty");
    }
    Json request =
        Json.object("directory", backup.toString())
            .with("only", only)
            .with("replace", String.valueOf(replace))
            .with("force", String.valueOf(force))
            .with("dryRun", String.valueOf(dryRun));
    ClusterClient client = connection.client();
    PrintWriter err = err();
    String title = (dryRun ? "Reading " : "Restoring ") + only + " from " + backup;
    ProgressLines progress = new ProgressLines(title, () -> "", err::println);
    Json answer;
    try (progress) {
      answer = client.postToFirst("restore", request, Duration.ofDays(1)).body();
    }
    if (!answer.get("backup").isAbsent()) {
      err.println(Words.printable("Backup: " + answer.get("backup").text()));
    }
    PlanLines.print(answer, err);
    int status = ExitStatus.OK;
    for (Json note : answer.get("notes").items()) {
      String result = note.get("result").text();
      String line = result + " " + note.get("path").text() + " (" + note.get("id").text() + ")";
      if (result.equals("failed")) {
        status = ExitStatus.PROBLEM;
        line += ": " + note.get("reason").text();
      } else if (result.equals("kept")) {
        line += ": The note exists. Use --replace to get its text from the backup";
      }
      say(line);
      PlanLines.print(note, err);
    }
    answer.get("lacks").items().forEach(lack -> say("The backup lacks: " + lack.text()));
    if (dryRun) {
      say("Dry run, nothing was changed.");
    }
    return status;
  }
}
