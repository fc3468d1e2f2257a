// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the blocks of commands in the pages of {@code docs}, for the tests that type them. */
final class Manual {

  /** The groups are a heading, or the indentation, the language and the lines of a block. */
  private static final Pattern PART =
      Pattern.compile("(?ms)^#+ ([^\n]+)$|^( *)```(\\w*)\n(.*?)^ *```$");

  /** A command goes on in the next line after a backslash, and after {@code &&}. */
  private static final Pattern COMMAND =
      Pattern.compile("(?ms)^(\\w+)([$#]) (.*?)(?<!\\\\|&&)\n(.*?)(?=^\\w+[$#] |\\z)");

  private Manual() {}

  /** A fenced block. Immutable. */
  static final class Block {
    /** As in a link, such as {@code disasters.md#lost-disks}. */
    final String section;

    /** Empty if the lines have no prompts. */
    final List<Command> commands;

    private Block(String section, List<Command> commands) {
      this.section = section;
      this.commands = List.copyOf(commands);
    }
  }

  /** A command with its prompt, and the output that the page shows. Immutable. */
  static final class Command {
    /** The name of a machine, or {@code all}. */
    final String machine;

    /** {@code #} for root, or {@code $}. */
    final String prompt;

    final String text;
    final String shown;

    private Command(String machine, String prompt, String text, String shown) {
      this.machine = machine;
      this.prompt = prompt;
      this.text = text;
      this.shown = shown;
    }

    /** The command for other names than those of the page. */
    Command with(UnaryOperator<String> change) {
      return new Command(change.apply(machine), prompt, change.apply(text), change.apply(shown));
    }

    /**
     * A line of three dots stands for any number of lines; within a line, they stand for any text.
     */
    boolean shows(String printed) {
      return printed.matches(
          shown
              .lines()
              .map(
                  line ->
                      line.equals("...")
                          ? "(?:[^\n]*\n)*"
                          : Pattern.quote(line).replace("...", "\\E.+\\Q") + "\n")
              .collect(Collectors.joining()));
    }

    @Override
    public String toString() {
      return machine + prompt + " " + text + "\n" + shown;
    }
  }

  /** The blocks of a page, in their order. */
  static List<Block> blocks(String page) throws IOException {
    List<Block> blocks = new ArrayList<>();
    String section = page;
    Matcher part = PART.matcher(Files.readString(Released.ROOT.resolve("docs").resolve(page)));
    while (part.find()) {
      if (part.group(1) != null) {
        String title = part.group(1).toLowerCase(Locale.ROOT);
        section = page + "#" + title.replaceAll("[^\\w -]", "").replace(' ', '-');
      } else {
        String lines = part.group(4).replaceAll("(?m)^" + part.group(2), "");
        List<Command> commands =
            COMMAND
                .matcher(lines)
                .results()
                .map(it -> new Command(it.group(1), it.group(2), it.group(3), it.group(4)))
                .collect(Collectors.toList());
        blocks.add(new Block(section, commands));
      }
    }
    return blocks;
  }

  /** The archive that the build has made. */
  static Path archive() throws IOException {
    try (DirectoryStream<Path> archives =
        Files.newDirectoryStream(Released.ROOT.resolve("distribution/target"), "*-bin.tar.gz")) {
      return archives.iterator().next();
    }
  }

  /** What {@code VERSION} stands for in the pages. */
  static String version() throws IOException {
    return archive().getFileName().toString().replaceAll("^zeppelin-cluster-|-bin\\.tar\\.gz$", "");
  }
}
