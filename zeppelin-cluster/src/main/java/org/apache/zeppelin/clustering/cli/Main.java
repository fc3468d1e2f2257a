// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.nio.file.Path;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/** Entry point of {@code bin/zeppelin-cluster} and {@code java -jar zeppelin-cluster.jar}. */
@Command(
    name = Main.NAME,
    description = "Shows and changes a cluster of Apache Zeppelin servers.",
    mixinStandardHelpOptions = true,
    versionProvider = Main.Version.class,
    scope = ScopeType.INHERIT,
    subcommands = {
      StatusCommand.class,
      ServersCommand.class,
      ProcessesCommand.class,
      NotesCommand.class,
      RunsCommand.class,
      EventsCommand.class,
      LogsCommand.class,
      DrainCommand.class,
      ServerCommand.Undrain.class,
      AddCommand.class,
      ServerCommand.Remove.class,
      ServerCommand.Lead.class,
      ProcessCommand.Stop.class,
      ProcessCommand.Restart.class,
      ProcessCommand.Move.class,
      ProcessCommand.Keep.class,
      HomesCommand.class,
      NoticeCommand.class,
      TokensCommand.class,
      BackupCommand.class,
      ImportCommand.class,
      ExportCommand.class,
      RestoreCommand.class,
      RecoverCommand.class,
      RollingRestartCommand.class,
      SettingsCommand.class,
      DoctorCommand.class,
      VerifyCommand.class,
      MembersCommand.class,
      CompletionCommand.class,
      ManualCommand.class
    },
    synopsisSubcommandLabel = "COMMAND",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      ExitStatus.OK + ":success",
      ExitStatus.PROBLEM
          + ":the cluster or the installation has a problem, or a time limit was reached",
      ExitStatus.USAGE + ":wrong arguments, or a file that cannot be used",
      ExitStatus.UNREACHABLE + ":no server answers",
      ExitStatus.NOT_PERMITTED + ":the user is not logged in, or lacks the role",
      ExitStatus.REFUSED + ":the cluster refused the action",
      ExitStatus.RUN_FAILED + ":the run that the command waited for has not succeeded"
    })
public final class Main {

  static final String NAME = "zeppelin-cluster";

  private final Ticker ticker;

  private Main(Ticker ticker) {
    this.ticker = ticker;
  }

  Ticker ticker() {
    return ticker;
  }

  /** Exits with an {@link ExitStatus}. */
  public static void main(String[] arguments) {
    CommandLine command = commandLine();
    System.exit(arguments.length == 0 ? usage(command) : command.execute(arguments));
  }

  /** Creates the commands. An error in a command prints one line instead of a stack trace. */
  static CommandLine commandLine() {
    return commandLine(Ticker.SYSTEM);
  }

  static CommandLine commandLine(Ticker ticker) {
    CommandLine command = new CommandLine(new Main(ticker));
    command.setCaseInsensitiveEnumValuesAllowed(true);
    command.registerConverter(Path.class, Arguments::path);
    command.setExecutionExceptionHandler(
        (e, line, parsed) -> {
          String message = e.getMessage() == null ? e.toString() : e.getMessage();
          line.getErr().println(Words.printableLines(message));
          return e instanceof CommandException
              ? ((CommandException) e).exitStatus()
              : ExitStatus.USAGE;
        });
    return command;
  }

  private static int usage(CommandLine command) {
    command.usage(System.err);
    return ExitStatus.USAGE;
  }

  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Main.class.getPackage().getImplementationVersion();
      return new String[] {"zeppelin-cluster " + (version == null ? "development" : version)};
    }
  }
}
