// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.PrintWriter;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Prints the help of all commands as one Markdown page. */
@Command(name = "manual", hidden = true, description = "Prints the commands as Markdown.")
final class ManualCommand extends Subcommand {

  static final String TITLE = "## Exit status";

  private static final Set<String> HELP = Set.of("--help", "--version");

  @Override
  public Integer call() {
    PrintWriter out = out();
    CommandSpec root = spec.root();
    out.println(TITLE);
    out.println();
    out.println("| exit status | meaning |");
    out.println("|---|---|");
    root.usageMessage()
        .exitCodeList()
        .forEach((status, meaning) -> out.println("| " + status + " | " + meaning + " |"));
    out.println();
    out.println("## Options for the connection");
    CommandSpec any = root.subcommands().get("status").getCommandSpec();
    out.print(table(any, argument -> isOneOf(argument, ConnectionOptions.NAMES)));
    out.println();
    out.println("## Commands");
    for (CommandLine command : root.subcommands().values()) {
      if (!command.getCommandSpec().usageMessage().hidden()) {
        print(command.getCommandSpec(), out);
      }
    }
    out.flush();
    return ExitStatus.OK;
  }

  private static void print(CommandSpec command, PrintWriter out) {
    out.println();
    out.println(("### " + command.name() + " " + parameters(command)).stripTrailing());
    out.println();
    out.println(String.join(" ", command.usageMessage().description()));
    out.print(
        table(command, each -> !isOneOf(each, ConnectionOptions.NAMES) && !isOneOf(each, HELP)));
  }

  /** Returns an empty text if there is no such argument. */
  private static String table(CommandSpec command, Predicate<ArgSpec> shown) {
    String end = System.lineSeparator();
    String rows =
        command.args().stream()
            .filter(shown)
            .map(argument -> row(argument) + end)
            .collect(Collectors.joining());
    return rows.isEmpty() ? "" : end + "| argument | meaning |" + end + "|---|---|" + end + rows;
  }

  private static String parameters(CommandSpec command) {
    return command.positionalParameters().stream()
        .map(each -> each.arity().min() == 0 ? "[" + each.paramLabel() + "]" : each.paramLabel())
        .collect(Collectors.joining(" "));
  }

  private static boolean isOneOf(ArgSpec argument, Set<String> options) {
    return argument.isOption() && options.contains(((OptionSpec) argument).longestName());
  }

  private static String row(ArgSpec argument) {
    String name =
        argument.isOption()
            ? String.join("`, `", ((OptionSpec) argument).names())
                + (argument.arity().max() == 0 ? "" : " " + argument.paramLabel())
            : ((PositionalParamSpec) argument).paramLabel();
    String meaning = String.join(" ", argument.description());
    return "| `" + name.replace("|", "\\|") + "` | " + meaning.replace("|", "\\|") + " |";
  }
}
