// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.base.Enums;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.SharedFolder;
import org.apache.zeppelin.clustering.notes.WorkingDirectory;
import org.apache.zeppelin.clustering.zeppelin.folders.ParagraphFolders.Need;
import org.apache.zeppelin.interpreter.InterpreterSetting;

/**
 * Decides which processes get local files and start in the shared working directory, and lets their
 * commands enter a directory. Thread-safe; never touches a directory.
 */
@TouchesZeppelin("start processes in the shared working directory")
public final class LaunchDirectory {

  /** Carries the decision through Zeppelin's launcher to the hooks. It overrides a %conf. */
  private static final String VARIABLE = "ZEPPELIN_CLUSTER_IN_FOLDER";

  /** Carries the {@link Need} in the same way. */
  private static final String NEED = "ZEPPELIN_CLUSTER_FILES";

  private static final String ENTER = "cd -P -- \"$1\" || exit;";

  /** The folder can have been unmounted since its check. That is not possible once it is in use. */
  private static final String REQUIRE_MOUNT =
      " [[ -e "
          + SharedFolder.MARK
          + " ]] || { echo \"The working directory $1 is not mounted\"; exit 1; };";

  private static final String EXECUTE = " shift; exec -- \"$@\"";

  private static final Pattern DIRECTORY =
      Pattern.compile(
          "ZEPPELIN_(LOG|PID)_DIR|JAVA_HOME|(ZEPPELIN|SPARK|FLINK|HADOOP|HBASE)_(HOME|CONF_DIR)");

  /** Zeppelin's script joins these to the class path. */
  private static final List<String> CLASS_PATH =
      List.of("ZEPPELIN_INTP_CLASSPATH_OVERRIDES", "ZEPPELIN_INTP_CLASSPATH", "CLASSPATH");

  private final Optional<WorkingDirectory> shared;

  /**
   * @param shared empty if the cluster has no such directory
   */
  public LaunchDirectory(Optional<WorkingDirectory> shared) {
    this.shared = shared;
  }

  /** Why this server cannot start the interpreter now; the subject is the server. */
  Optional<String> obstacle(InterpreterSetting setting) {
    return shared
        .flatMap(WorkingDirectory::obstacle)
        .filter(any -> isNeeded(setting, NextProcess.properties(setting)));
  }

  /**
   * Returns the properties that differ during the launch.
   *
   * @throws IOException if the process needs the directory, and this server cannot use it
   */
  Map<String, String> overrides(InterpreterSetting setting, Map<String, String> properties)
      throws IOException {
    boolean needed = shared.isPresent() && isNeeded(setting, properties);
    Optional<String> obstacle = shared.flatMap(WorkingDirectory::obstacle);
    if (needed && obstacle.isPresent()) {
      throw new IOException("This server " + obstacle.get());
    }
    // The client of a process on YARN can read its jars there.
    Need withFiles = obstacle.isPresent() ? Need.LOCAL : Need.ALL;
    Need need = usesFiles(setting, properties) ? withFiles : Need.NONE;
    return ConfinedLaunches.LOCAL.contains(launcher(setting, properties))
        ? Map.of(VARIABLE, String.valueOf(needed), NEED, need.name())
        : Map.of();
  }

  /** Reads the decision of {@link #overrides} from the variables of a launch. */
  static Need need(Map<String, String> variables) {
    return Enums.getIfPresent(Need.class, variables.getOrDefault(NEED, "")).or(Need.NONE);
  }

  static boolean isInShared(Map<String, String> variables) {
    return Boolean.parseBoolean(variables.get(VARIABLE));
  }

  static String launcher(InterpreterSetting setting, Map<String, String> properties) {
    Properties all = new Properties();
    all.putAll(properties);
    return setting.getLauncherPlugin(all);
  }

  private static boolean usesFiles(InterpreterSetting setting, Map<String, String> properties) {
    return SettingScopes.usesFiles(setting) || SettingScopes.hasEmbeddedDatabase(properties);
  }

  /** True if the paragraphs use files, and run on this machine. */
  static boolean isNeeded(InterpreterSetting setting, Map<String, String> properties) {
    String launcher = launcher(setting, properties);
    boolean elsewhere =
        YarnLaunch.of(launcher, properties, System.getenv())
                .filter(YarnLaunch::containsProcess)
                .isPresent()
            || (launcher.startsWith("Spark")
                && "cluster".equals(properties.get("spark.submit.deployMode")))
            || (launcher.startsWith("Flink")
                && properties.getOrDefault("flink.execution.mode", "").endsWith("-application"));
    return ConfinedLaunches.LOCAL.contains(launcher)
        && !elsewhere
        && !setting.getOption().isExistingProcess()
        && usesFiles(setting, properties);
  }

  /**
   * Returns a command that enters the folder first. Relative paths of the launch keep their
   * meaning.
   *
   * @param shared whether it is the shared folder
   * @param variables are changed to those of the returned command
   * @param privileged whether the launch has rights that paragraphs of other users lack. It then
   *     loads no classes from the folder
   */
  static List<String> enter(
      Path folder,
      boolean shared,
      List<String> command,
      Map<String, String> variables,
      boolean privileged) {
    String logs = variables.getOrDefault("ZEPPELIN_LOG_DIR", "");
    if (!logs.equals(absolute(logs))) {
      // For install.sh's part of zeppelin-env.sh, which can set the relative path again.
      variables.put("ZEPPELIN_CLUSTER_PROCESS_LOGS", absolute(logs));
    }
    variables.replaceAll(
        (name, value) -> DIRECTORY.matcher(name).matches() ? absolute(value) : value);
    for (String name : CLASS_PATH) {
      if (privileged || variables.containsKey(name)) {
        variables.put(name, classPath(variables.getOrDefault(name, ""), privileged));
      }
    }
    // With -p, Bash leaves BASH_ENV to the script.
    String script = ENTER + (shared ? REQUIRE_MOUNT : "") + EXECUTE;
    List<String> words =
        new ArrayList<>(List.of("/bin/bash", "-p", "-c", script, "launch", folder.toString()));
    for (int i = 0; i < command.size(); i++) {
      String word = command.get(i);
      boolean path = i == 0 ? word.contains("/") : command.get(i - 1).matches("-[dl]");
      words.add(path ? absolute(word) : word);
    }
    return words;
  }

  /** An empty entry means the working directory. */
  private static String classPath(String entries, boolean privileged) {
    return Stream.of(entries.split(":", -1))
        .map(entry -> entry.isEmpty() && privileged ? "/nonexistent" : absolute(entry))
        .collect(Collectors.joining(":"));
  }

  private static String absolute(String path) {
    return path.isEmpty() || path.startsWith("/") || path.startsWith("file:")
        ? path
        : Path.of("").toAbsolutePath() + "/" + path;
  }
}
