// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.io.Files;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.files.DurableFiles;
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

  /** The function of the script that starts the downloader. */
  private static final String DOWNLOAD = "downloadInterpreterLibraries";

  /** Bash executes the file that this variable names before the script. */
  private static final String BASH_ENV = "BASH_ENV";

  private static final String STARTUP_FILE = "skip-download.sh";

  /** Bash runs the trap before each command. It replaces the function just before its call. */
  private static final String STARTUP =
      String.join(
          "\n",
          "# Written by zeppelin-cluster, for launches whose libraries are already in place.",
          "unset " + BASH_ENV,
          "trap 'if [[ $BASH_COMMAND == " + DOWNLOAD + " ]]; then",
          "  " + DOWNLOAD + "() { mkdir -p \"$LOCAL_INTERPRETER_REPO\"; }",
          "  trap - DEBUG",
          "fi' DEBUG",
          "");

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
   *
   * @param directory receives a file for Bash; no other user may write there
   */
  public static void skipNeedlessDownload(
      ExecRemoteInterpreterProcess process, ZeppelinConfiguration configuration, Path directory) {
    File served =
        new File(
            configuration.getAbsoluteDir(ConfVars.ZEPPELIN_DEP_LOCALREPO),
            process.getInterpreterSettingName());
    String script = configuration.getAbsoluteDir(SCRIPT);
    try {
      if (script.equals(process.getInterpreterRunner())
          && haveSameJars(served, new File(process.getLocalRepoDir()))) {
        // Bash expands the value as if it were in double quotes.
        process
            .getEnv()
            .putIfAbsent(BASH_ENV, startupFile(directory).replaceAll("[$`\"\\\\]", "\\\\$0"));
      }
    } catch (IOException e) {
      LOGGER.debug("Download of libraries not skipped served={}", served, e);
    }
  }

  static Path startupPath(Path directory) {
    return directory.resolve(STARTUP_FILE);
  }

  /** Writes the file unless it is up to date, and returns its absolute path. */
  private static String startupFile(Path directory) throws IOException {
    File file = startupPath(directory).toFile();
    if (!file.exists() || !text(file).equals(STARTUP)) {
      new DurableFiles().replace(file.toPath(), STARTUP.getBytes(StandardCharsets.UTF_8));
    }
    return file.getAbsolutePath();
  }

  private static String text(File file) throws IOException {
    return new String(Files.toByteArray(file), StandardCharsets.UTF_8);
  }

  /** Reads no file if both are the same folder, as they are by default. */
  private static boolean haveSameJars(File served, File used) throws IOException {
    Set<String> names = jars(served);
    if (!names.equals(jars(used))) {
      return false;
    }
    for (String name : names) {
      if (!Files.equal(new File(served, name), new File(used, name))) {
        return false;
      }
    }
    return true;
  }

  /** The names of the jars; none if the folder does not exist. */
  private static Set<String> jars(File folder) {
    String[] names = folder.list((parent, name) -> name.endsWith(".jar"));
    return names == null ? Set.of() : Arrays.stream(names).collect(Collectors.toSet());
  }
}
