// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Prints a completion script for shells. */
@Command(
    name = "completion",
    description = {
      "Prints a script that completes commands and options in bash and zsh.",
      "Add this line to ~/.bashrc or ~/.zshrc: source <(zeppelin-cluster completion)"
    })
final class CompletionCommand extends Subcommand {

  @Override
  public Integer call() {
    CommandLine root = spec.root().commandLine();
    out().print(AutoComplete.bash(root.getCommandName(), root));
    out().flush();
    return ExitStatus.OK;
  }
}
