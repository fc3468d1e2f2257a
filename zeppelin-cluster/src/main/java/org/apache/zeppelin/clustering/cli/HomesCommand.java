// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import org.apache.zeppelin.clustering.cli.client.Answer;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows and changes on which machines interpreter processes start. */
@Command(
    name = "homes",
    description = {
      "Lists, changes or releases homes: the machines on which interpreters start, because their"
          + " files are there.",
      "Running processes stay until they are restarted."
    })
final class HomesCommand extends ClusterCommand {

  @ArgGroup private Action action = new Action();

  /** At most one of these. */
  static final class Action {
    @Option(
        names = "--set",
        paramLabel = "NAME=MACHINE",
        description = "change a home; NAME is a name in the list, a user, or the id of a note")
    private String set;

    @Option(names = "--release", paramLabel = "NAME", description = "forget this home")
    private String release;

    @Option(
        names = "--release-all",
        description = "forget all homes, once the machines share their folders and packages")
    private boolean releaseAll;

    @Option(names = "--json", description = "print JSON, in the format of /api/cluster/homes")
    private boolean json;
  }

  @Override
  void prepare(ConnectionOptions options) throws CommandException {
    if (action.set != null && !action.set.matches(".+=[^=]+")) {
      throw new CommandException(ExitStatus.USAGE, "--set needs NAME=MACHINE, such as ann=host2");
    }
  }

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    if (action.set != null) {
      // The name of a user can contain the sign, too.
      int sign = action.set.lastIndexOf('=');
      Json home =
          Json.object("name", action.set.substring(0, sign).strip())
              .with("machine", action.set.substring(sign + 1).strip());
      say(client.post("homes", home), "The home is changed.");
    } else if (action.release != null) {
      say(
          client.post("homes/release", Json.object("name", action.release)),
          "The home is released.");
    } else if (action.releaseAll) {
      say(client.delete("homes"), "All homes are released.");
    } else {
      list(client.get("homes"));
    }
    return ExitStatus.OK;
  }

  private void list(Answer answer) {
    if (!answer.message().isEmpty()) {
      err().println(Words.printable(answer.message()));
    }
    Json homes = answer.body();
    if (action.json || homes.items().isEmpty()) {
      say(action.json ? homes.toString() : "There are no homes.");
      return;
    }
    Table table = new Table("NAME", "MACHINE", "HOME OF");
    for (Json home : homes.items()) {
      table.add(home.get("name").text(), home.get("machine").text(), home.get("of").text());
    }
    out().print(table);
  }
}
