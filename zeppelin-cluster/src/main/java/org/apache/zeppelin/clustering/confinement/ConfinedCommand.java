// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A command that first confines itself. Users choose variables such as LD_PRELOAD, so the
 * environment travels under other names until then. It is never on a command line. Immutable.
 */
public final class ConfinedCommand {

  /** Each confined process has this variable, with the value "true". */
  public static final String MARK = "ZEPPELIN_IN_OPEN_FOLDERS";

  private static final String PREFIX = "CONFINED_";

  /** Runs inside. The arguments are the command. */
  private static final String SCRIPT =
      String.join(
          " ",
          "for name in \"${!" + PREFIX + "@}\"; do",
          "export -- \"${name#" + PREFIX + "}=${!name}\" 2>/dev/null; unset -- \"$name\";",
          "done;",
          "exec -- \"$@\"");

  private final List<String> words = new ArrayList<>();
  private final Map<String, String> environment = new HashMap<>();

  /**
   * @throws IOException if a program is missing
   */
  public ConfinedCommand(
      Mechanism mechanism, OpenFolders folders, List<String> command, Map<String, String> variables)
      throws IOException {
    // Without a session of its own, the process could type on the terminal that started the server.
    words.add(Programs.find("setsid"));
    words.addAll(mechanism.command(folders));
    words.addAll(List.of(Programs.find("bash"), "-c", SCRIPT, "confined"));
    words.addAll(command);
    // Other names are exported functions of the server's shell. No property can set them.
    variables.forEach(
        (name, value) -> environment.put((name.matches("\\w+") ? PREFIX : "") + name, value));
    environment.put(MARK, "true");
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
