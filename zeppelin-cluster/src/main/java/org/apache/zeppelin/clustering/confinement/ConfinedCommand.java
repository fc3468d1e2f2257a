// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A command that first confines itself. Users choose variables such as LD_PRELOAD, so the
 * environment travels under other names until then. It is never on a command line. Immutable.
 */
public final class ConfinedCommand {

  private static final String PREFIX = "CONFINED_";

  /**
   * Runs inside, so that a link which a paragraph has made cannot mislead the server. The arguments
   * are the working directory, pairs of a target and its link, "--", and the command. The target
   * "." asks for a directory.
   */
  private static final String SCRIPT =
      String.join(
          " ",
          "directory=$1; shift;",
          "while [[ $1 != -- ]]; do",
          "[[ -e $2 || -L $2 ]] || if [[ $1 == . ]]; then mkdir -p -- \"$2\";",
          "else ln -sT -- \"$1\" \"$2\" 2>/dev/null; fi; shift 2;",
          "done; shift;",
          "cd -- \"$directory\" || exit;",
          "for name in \"${!" + PREFIX + "@}\"; do",
          "export -- \"${name#" + PREFIX + "}=${!name}\" 2>/dev/null; unset -- \"$name\";",
          "done;",
          "exec -- \"$@\"");

  private final List<String> words = new ArrayList<>();
  private final Map<String, String> environment = new HashMap<>();

  /**
   * @param files provides the directories in which the process cannot create files
   * @throws IOException if a program is missing
   */
  public ConfinedCommand(
      Mechanism mechanism,
      FileRules rules,
      UserFiles files,
      List<String> command,
      Map<String, String> variables)
      throws IOException {
    Map<String, String> inside = new HashMap<>(variables);
    List<String> links = new ArrayList<>();
    Path directory = files.prepare(mechanism, rules, inside, links);
    // Without a session of its own, the process could type on the terminal that started the server.
    words.add(Programs.find("setsid"));
    words.addAll(mechanism.command(rules));
    words.addAll(List.of(Programs.find("bash"), "-c", SCRIPT, "confined", directory.toString()));
    words.addAll(links);
    words.add("--");
    words.addAll(command);
    // Other names are exported functions of the server's shell. No property can set them.
    inside.forEach(
        (name, value) -> environment.put((name.matches("\\w+") ? PREFIX : "") + name, value));
  }

  public List<String> words() {
    return List.copyOf(words);
  }

  public Map<String, String> environment() {
    return Map.copyOf(environment);
  }

  public ProcessBuilder builder() {
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().clear();
    builder.environment().putAll(environment);
    return builder;
  }
}
