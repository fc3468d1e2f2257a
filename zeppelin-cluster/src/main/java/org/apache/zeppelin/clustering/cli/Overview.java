// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.UsageMessageSpec;

/** All commands, in the groups and with the examples of {@code zeppelin-cluster --help}. */
final class Overview {

  private static final String HELP = "Help";

  /** The classes of the commands, by heading. */
  private static final Map<String, List<Class<?>>> GROUPS = new LinkedHashMap<>();

  static {
    group("Set up a cluster", InitCommand.class, JoinCommand.class, LoadBalancerCommand.class);
    group(
        "Show the cluster",
        StatusCommand.class,
        ServersCommand.class,
        ProcessesCommand.class,
        NotesCommand.class,
        EventsCommand.class,
        LogsCommand.class);
    group(
        "Change servers",
        DrainCommand.class,
        ServerCommand.Undrain.class,
        AddCommand.class,
        ServerCommand.Remove.class,
        ServerCommand.Lead.class,
        RollingRestartCommand.class);
    group(
        "Change interpreter processes",
        ProcessCommand.Stop.class,
        ProcessCommand.Restart.class,
        ProcessCommand.Move.class,
        ProcessCommand.Keep.class,
        HomesCommand.class);
    group(
        "Runs and users",
        RunsCommand.class,
        NoticeCommand.class,
        TokensCommand.class,
        LockOutCommand.class,
        RenameUserCommand.class);
    group(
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
    group(
        "Check an installation",
        DoctorCommand.class,
        SettingsCommand.class,
        VerifyCommand.class,
        MembersCommand.class);
    group(HELP, HelpCommand.class, CompletionCommand.class, ManualCommand.class);
  }

  private Overview() {}

  private static void group(String heading, Class<?>... commands) {
    GROUPS.put(heading, List.of(commands));
  }

  /**
   * Adds only the named command, because picocli needs 0.2 s to read the options of all. An unknown
   * name and the commands for help need all.
   */
  static void addCommands(CommandLine root, String name) {
    GROUPS.entrySet().stream()
        .filter(group -> !group.getKey().equals(HELP))
        .flatMap(group -> group.getValue().stream())
        .filter(command -> name(command).equals(name))
        .findFirst()
        .ifPresentOrElse(root::addSubcommand, () -> addAll(root));
  }

  private static void addAll(CommandLine root) {
    GROUPS.values().forEach(commands -> commands.forEach(root::addSubcommand));
    CommandLine help = root.getSubcommands().get("help");
    help.getCommandSpec().usageMessage().description("Describes COMMAND, or lists all commands.");
    // After the commands are added, so that they do not inherit this.
    root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Overview::render);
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

  private static String name(Class<?> command) {
    return command.getAnnotation(Command.class).name();
  }

  private static String render(Help help) {
    StringBuilder text = new StringBuilder();
    GROUPS.forEach(
        (heading, group) -> {
          List<String> names = group.stream().map(Overview::name).collect(Collectors.toList());
          Map<String, Help> commands = new LinkedHashMap<>(help.subcommands());
          commands.keySet().retainAll(names);
          text.append(help.createHeading("%n%s:%n", heading)).append(help.commandList(commands));
        });
    return text.toString();
  }
}
