// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.UsageMessageSpec;

/** All commands, in the groups and with the examples of {@code zeppelin-cluster --help}. */
final class Overview {

  private final CommandLine root;

  /** The names of the commands, by heading. */
  private final Map<String, List<String>> groups = new LinkedHashMap<>();

  private Overview(CommandLine root) {
    this.root = root;
  }

  static void addCommands(CommandLine root) {
    Overview overview = new Overview(root);
    overview.add(
        "Show the cluster",
        StatusCommand.class,
        ServersCommand.class,
        ProcessesCommand.class,
        NotesCommand.class,
        EventsCommand.class,
        LogsCommand.class);
    overview.add(
        "Change servers",
        DrainCommand.class,
        ServerCommand.Undrain.class,
        AddCommand.class,
        ServerCommand.Remove.class,
        ServerCommand.Lead.class,
        RollingRestartCommand.class);
    overview.add(
        "Change interpreter processes",
        ProcessCommand.Stop.class,
        ProcessCommand.Restart.class,
        ProcessCommand.Move.class,
        ProcessCommand.Keep.class,
        HomesCommand.class);
    overview.add(
        "Runs and users",
        RunsCommand.class,
        NoticeCommand.class,
        TokensCommand.class,
        LockOutCommand.class,
        RenameUserCommand.class);
    overview.add(
        "Save and restore data",
        HistoryCommand.class,
        RemovedCommand.class,
        BackupCommand.class,
        RestoreCommand.class,
        ImportCommand.class,
        ExportCommand.class,
        RecoverCommand.class,
        GiveUpCommand.class,
        TakeOverCommand.class,
        EndRehearsalCommand.class);
    overview.add(
        "Check an installation",
        DoctorCommand.class,
        SettingsCommand.class,
        VerifyCommand.class,
        MembersCommand.class);
    overview.add("Help", HelpCommand.class, CompletionCommand.class, ManualCommand.class);
    CommandLine help = root.getSubcommands().get("help");
    help.getCommandSpec().usageMessage().description("Describes COMMAND, or lists all commands.");
    // After the commands are added, so that they do not inherit this.
    root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, overview::render);
    root.getCommandSpec()
        .usageMessage()
        .commandListHeading("")
        .footerHeading("%nExamples:%n")
        .footer(
            "  zeppelin-cluster --url http://host1:8080 status",
            "  zeppelin-cluster drain host2 --wait",
            "  zeppelin-cluster runs /team/Report --start --wait",
            "  zeppelin-cluster backup /backups/zeppelin",
            "  zeppelin-cluster restore /backups/zeppelin --only /team/Report",
            "  zeppelin-cluster import analysis.ipynb",
            "  zeppelin-cluster help drain");
  }

  private void add(String heading, Class<?>... commands) {
    List<String> names = new ArrayList<>();
    for (Class<?> each : commands) {
      CommandLine command = new CommandLine(each);
      root.addSubcommand(command);
      names.add(command.getCommandName());
    }
    groups.put(heading, names);
  }

  private String render(Help help) {
    StringBuilder text = new StringBuilder();
    groups.forEach(
        (heading, names) -> {
          Map<String, Help> commands = new LinkedHashMap<>(help.subcommands());
          commands.keySet().retainAll(names);
          text.append(help.createHeading("%n%s:%n", heading)).append(help.commandList(commands));
        });
    return text.toString();
  }
}
