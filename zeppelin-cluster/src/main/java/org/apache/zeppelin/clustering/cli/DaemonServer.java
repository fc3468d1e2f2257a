// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.cli.client.Json;

/**
 * A running Zeppelin that its user has started with the daemon script. A paragraph can forge all of
 * this, so root must take it as text. Immutable.
 */
final class DaemonServer {

  /** The variables of a login, and those that Zeppelin's scripts set anew. */
  private static final Pattern INCIDENTAL =
      Pattern.compile(
          "_|PWD|OLDPWD|SHLVL|SHELL|HOME|USER|LOGNAME|HOSTNAME|MAIL|DISPLAY|PS\\d|STY|CLASSPATH"
              + "|(TERM|COLORTERM|SSH_|XDG_|DBUS_|LS_|LESS|SUDO_|MOTD|TMUX|HIST).*|JAVA_(INTP_)?OPTS"
              + "|ZEPPELIN_(HOME|(CONF|LOG|PID)_DIR|(ANGULAR_)?WAR|ENCODING|(INTP_)?MEM|RUNNER|NICENESS"
              + "|IDENT_STRING|CLASSPATH.*|INTERPRETER_REMOTE_RUNNER|STARTED_IN|CLUSTER_(URL|LOGIN))");

  private final Path directory;
  private final Map<String, String> variables = new TreeMap<>();

  private DaemonServer(Path process) throws IOException {
    directory = process.resolve("cwd").toRealPath();
    for (String entry : text(process.resolve("environ")).split("\0", -1)) {
      int equals = entry.indexOf('=');
      if (equals > 0) {
        variables.put(entry.substring(0, equals), entry.substring(equals + 1));
      }
    }
  }

  /** Empty if the script would find none for this user. */
  static Optional<DaemonServer> find(Path home, String user) throws IOException {
    Path pids = home.resolve("run");
    String name = "zeppelin-" + Pattern.quote(user) + "-.*\\.pid";
    try (Stream<Path> files = Files.isDirectory(pids) ? Files.list(pids) : Stream.empty()) {
      return files
          .filter(file -> file.getFileName().toString().matches(name))
          .flatMap(file -> of(file, user).stream())
          .findFirst();
    }
  }

  private static Optional<DaemonServer> of(Path pidFile, String user) {
    try {
      Path process = Path.of("/proc", Long.valueOf(text(pidFile).strip()).toString());
      // Another program can have got the number.
      return Files.getOwner(process).getName().equals(user)
              && text(process.resolve("cmdline")).contains("ZeppelinServer")
          ? Optional.of(new DaemonServer(process))
          : Optional.empty();
    } catch (IOException | NumberFormatException ended) {
      return Optional.empty();
    }
  }

  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  /** Where the relative paths of paragraphs begin; empty unless the name is safe in a unit. */
  Optional<Path> directory() {
    return Optional.of(directory).filter(path -> path.toString().matches("[\\p{L}\\d_./@+ -]+"));
  }

  /** The folder of its settings. */
  Optional<Path> conf() {
    return Optional.ofNullable(variables.get("ZEPPELIN_CONF_DIR")).map(directory::resolve);
  }

  /** The names of the variables that a server with this environment would have differently. */
  List<String> variablesLostIn(Json environment) {
    return variables.keySet().stream()
        .filter(name -> !INCIDENTAL.matcher(name).matches())
        .filter(name -> !variables.get(name).equals(environment.get(name).text()))
        .collect(Collectors.toList());
  }
}
