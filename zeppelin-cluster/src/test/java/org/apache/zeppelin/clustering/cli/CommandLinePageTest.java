// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.junit.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Checks the help that the commands print, and generates docs/command-line.md from it. */
public class CommandLinePageTest {

  private static String print(String... arguments) {
    StringWriter out = new StringWriter();
    assertEquals(0, Main.commandLine(arguments).setOut(new PrintWriter(out)).execute(arguments));
    return out.toString();
  }

  private static List<CommandSpec> commands() {
    List<CommandSpec> commands =
        Main.commandLine().getSubcommands().values().stream()
            .map(CommandLine::getCommandSpec)
            .filter(command -> !command.usageMessage().hidden())
            .collect(Collectors.toList());
    assertTrue(commands.size() > 20);
    return commands;
  }

  /** Ignores white space, because the help wraps its lines. */
  private static void assertContains(String text, String... words) {
    String part = String.join("", words).replaceAll("\\s", "");
    assertFalse("A description is empty in " + text, part.isEmpty());
    assertTrue(part + " is not in " + text, text.replaceAll("\\s", "").contains(part));
  }

  @Test
  public void manualDescribesAllCommands() {
    String manual = print("manual");
    assertTrue(manual, manual.startsWith(ManualCommand.TITLE));
    assertContains(manual, "| 3 | no server answers |");
    assertContains(manual, "| `--login FILE` |");
    assertContains(manual, "### move PROCESS SERVER");
    assertContains(manual, "| `--wait` | wait until the server has no work left |");
    for (CommandSpec command : commands()) {
      assertContains(manual, "### " + command.name());
      assertContains(manual, command.usageMessage().description());
    }
  }

  @Test
  public void thePageHasTheManual() throws IOException {
    TestFiles.assertGenerated(
        "docs/command-line.md",
        "<!-- The rest is generated from the help of the commands. -->\n",
        "\n" + print("manual"));
  }

  @Test
  public void helpOfEveryCommandDescribesItsArguments() {
    for (CommandSpec command : commands()) {
      String help = print(command.name(), "--help");
      assertEquals(print("help", command.name()), help);
      assertContains(help, command.usageMessage().description());
      command.args().forEach(argument -> assertContains(help, argument.description()));
      for (OptionSpec option : command.options()) {
        assertContains(help, option.longestName());
      }
    }
  }

  @Test
  public void onlyTheNamedCommandIsCreated() {
    for (String line : List.of("drain status", "--url status --login=x drain --help")) {
      assertEquals(Set.of("drain"), Main.commandLine(line.split(" ")).getSubcommands().keySet());
    }
  }

  @Test
  public void helpIsACommand() {
    assertEquals(print("--help"), print("help"));
    assertEquals(print("drain", "--help"), print("help", "drain"));
  }

  @Test
  public void helpHasGroupsAndValidExamples() {
    String help = print("--help");
    assertContains(help, "Change servers: drain");
    commands().forEach(each -> assertTrue(each.name(), help.contains("\n  " + each.name() + " ")));
    String start = "  " + Main.NAME + " ";
    List<String> examples =
        help.lines().filter(line -> line.startsWith(start)).collect(Collectors.toList());
    assertFalse(help, examples.isEmpty());
    for (String example : examples) {
      String[] arguments = example.substring(start.length()).split(" ");
      assertTrue(example, Main.commandLine().parseArgs(arguments).hasSubcommand());
    }
  }
}
