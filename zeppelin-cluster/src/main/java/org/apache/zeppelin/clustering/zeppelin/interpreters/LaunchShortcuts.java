// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.io.Files;
import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.interpreter.remote.ExecRemoteInterpreterProcess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the JVMs that Zeppelin starts before an interpreter process, if the files of this machine
 * show their result. In any other case, Zeppelin starts them as usual. Nothing is cached.
 */
@TouchesZeppelin("start no needless JVM before an interpreter process")
public final class LaunchShortcuts {

  private static final Logger LOGGER = LoggerFactory.getLogger(LaunchShortcuts.class);

  private static final String SCRIPT = "bin/interpreter.sh";

  /** The script appends the command of the downloader to this variable, and executes the result. */
  private static final String DOWNLOAD_COMMAND = "INTERPRETER_DOWNLOAD_COMMAND";

  /** The shell command that ignores its arguments. */
  private static final String NO_OPERATION = ":";

  private static final Pattern SCALA_LIBRARY =
      Pattern.compile("scala-library-(2\\.1[23])\\.\\d+\\.jar");

  private LaunchShortcuts() {}

  /**
   * Returns what {@code spark-submit --version} would report: 2.12 or 2.13. Empty for other
   * versions, and for an installation without the usual layout.
   *
   * @param sparkHome null if it is not set
   */
  public static Optional<String> scalaVersion(String sparkHome) {
    if (sparkHome == null || !new File(sparkHome, "bin/spark-submit").canExecute()) {
      return Optional.empty();
    }
    List<String> libraries =
        jars(new File(sparkHome, "jars")).stream()
            .filter(name -> name.startsWith("scala-library"))
            .collect(Collectors.toList());
    if (libraries.size() != 1) {
      return Optional.empty();
    }
    Matcher library = SCALA_LIBRARY.matcher(libraries.get(0));
    return library.matches() ? Optional.of(library.group(1)) : Optional.empty();
  }

  /**
   * Disables the downloader of the process's libraries if it would change no file. Another runner
   * than Zeppelin's script keeps it, because it may start the process on another machine.
   */
  public static void skipNeedlessDownload(
      ExecRemoteInterpreterProcess process, ZeppelinConfiguration configuration) {
    File served =
        new File(
            configuration.getAbsoluteDir(ConfVars.ZEPPELIN_DEP_LOCALREPO),
            process.getInterpreterSettingName());
    if (configuration.getAbsoluteDir(SCRIPT).equals(process.getInterpreterRunner())
        && haveSameJars(served, new File(process.getLocalRepoDir()))) {
      process.getEnv().putIfAbsent(DOWNLOAD_COMMAND, NO_OPERATION);
    }
  }

  /** Reads no file if both are the same folder, as they are by default. */
  private static boolean haveSameJars(File served, File used) {
    Set<String> names = jars(served);
    if (!names.equals(jars(used))) {
      return false;
    }
    try {
      for (String name : names) {
        if (!Files.equal(new File(served, name), new File(used, name))) {
          return false;
        }
      }
      return true;
    } catch (IOException e) {
      LOGGER.debug("Libraries not compared served={} used={}", served, used, e);
      return false;
    }
  }

  /** The names of the jars; none if the folder does not exist. */
  private static Set<String> jars(File folder) {
    String[] names = folder.list((parent, name) -> name.endsWith(".jar"));
    return names == null ? Set.of() : Arrays.stream(names).collect(Collectors.toSet());
  }
}
