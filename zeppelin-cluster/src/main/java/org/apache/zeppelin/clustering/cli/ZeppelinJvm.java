// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;

/** Runs a class of the module in a JVM with Zeppelin's libraries and settings. */
final class ZeppelinJvm {

  /**
   * Reads the settings in conf/zeppelin-env.sh like Zeppelin's own scripts. Of the options for
   * Java, only the properties are used, and the file of install.sh with properties: the others can
   * start agents. The first argument is the class path of the module.
   */
  private static final String SCRIPT =
      String.join(
          "\n",
          "readonly zeppelin_cluster_module=$1; shift",
          "env=$ZEPPELIN_CONF_DIR/zeppelin-env.sh",
          "[ ! -r \"$env\" ] || . \"$env\" >/dev/null </dev/null",
          "properties=()",
          "for option in ${JAVA_OPTS:-} ${ZEPPELIN_JAVA_OPTS:-}; do",
          "  case $option in",
          // They would open the JMX port of the server a second time.
          "    -Dcom.sun.management.*) ;;",
          "    -XX:?DisableAttachMechanism | -XX:?PerfDisableSharedMem | \\",
          "    -D* | @*/zeppelin-cluster.options) properties+=(\"$option\") ;;",
          "  esac",
          "done",
          // Like Zeppelin's server, this JVM gets Hadoop's client.
          "hadoop=${HADOOP_HOME:+$HADOOP_HOME/bin/}hadoop; client=",
          "[ \"${USE_HADOOP:-}\" = false ] || [ -z \"${HADOOP_CONF_DIR:-}\" ] ||",
          "  client=:$HADOOP_CONF_DIR:$(\"$hadoop\" classpath 2>/dev/null </dev/null || echo \"$HADOOP_CONF_DIR\")",
          "java=java; [ -z \"${JAVA_HOME:-}\" ] || java=$JAVA_HOME/bin/java",
          "exec \"$java\" \"${properties[@]}\""
              + " -cp \"$zeppelin_cluster_module:$ZEPPELIN_CONF_DIR:$ZEPPELIN_HOME/lib/*$client\" \"$@\"");

  /** Only for a script with this name, zeppelin-env.sh sets what install.sh has stored. */
  private static final String SCRIPT_NAME = "common.sh";

  /** The directory in the manual, and in the drop-in for systemd. */
  private static final String USUAL_HOME = "/opt/zeppelin";

  private final Path home;

  /** Works with a JVM that has just been started. */
  interface Use<T> {
    T of(Process jvm) throws IOException, InterruptedException;
  }

  /**
   * @param home null if the user has named none
   */
  ZeppelinJvm(Path home) throws CommandException {
    if (home == null || !Files.isDirectory(home.resolve("lib"))) {
      throw new CommandException(
          ExitStatus.USAGE,
          (home == null ? "ZEPPELIN_HOME is missing" : home + " has no directory lib")
              + ": name the directory of an unpacked release of Zeppelin");
    }
    this.home = home;
  }

  /**
   * Finds a Zeppelin that the user has not named. Its settings are a script, so they must belong to
   * this user.
   */
  static Optional<ZeppelinJvm> ofThisUser() {
    try {
      ZeppelinJvm found =
          new ZeppelinJvm(Path.of(System.getenv().getOrDefault("ZEPPELIN_HOME", USUAL_HOME)));
      String owner = Files.getOwner(found.conf()).getName();
      return Optional.of(found).filter(any -> owner.equals(System.getProperty("user.name")));
    } catch (CommandException | IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the exit status.
   *
   * @param main the name of the class, and its arguments
   * @param input for the standard input, in ASCII
   */
  int run(List<String> main, String input, PrintWriter out)
      throws IOException, InterruptedException {
    return start(
        main,
        process -> {
          try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.US_ASCII));
          }
          out.print(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
          out.flush();
          return process.waitFor();
        });
  }

  /**
   * @param use must wait for output of the JVM, or for its end
   */
  <T> T start(List<String> main, Use<T> use) throws IOException, InterruptedException {
    // Paragraphs can change the files of the server's user in /tmp.
    Path account = Path.of(System.getProperty("user.home"));
    Path directory =
        Files.isWritable(account)
            ? Files.createTempDirectory(account, ".zeppelin-cluster")
            : Files.createTempDirectory("zeppelin-cluster");
    Path script = directory.resolve(SCRIPT_NAME);
    try {
      Files.writeString(script, SCRIPT);
      List<String> command =
          new ArrayList<>(
              List.of("bash", script.toString(), System.getProperty("java.class.path")));
      command.addAll(main);
      ProcessBuilder builder = new ProcessBuilder(command);
      builder.environment().put("ZEPPELIN_HOME", home.toAbsolutePath().toString());
      builder.environment().put("ZEPPELIN_CONF_DIR", conf().toString());
      return use.of(builder.redirectError(ProcessBuilder.Redirect.INHERIT).start());
    } finally {
      Files.deleteIfExists(script);
      Files.delete(directory);
    }
  }

  /** {@code install.sh --conf} records another folder than Zeppelin's own. */
  Path conf() throws IOException {
    if (System.getenv("ZEPPELIN_CONF_DIR") != null) {
      return Path.of(System.getenv("ZEPPELIN_CONF_DIR"));
    }
    Path own = home.toAbsolutePath().resolve("conf");
    Path marker = home.resolve("lib/zeppelin-cluster.installed");
    if (Files.exists(own.resolve("zeppelin-cluster-env.sh")) || !Files.isReadable(marker)) {
      return own;
    }
    return Files.readAllLines(marker).stream()
        .filter(line -> line.startsWith("conf="))
        .map(line -> own.resolveSibling(line.substring("conf=".length())))
        .findFirst()
        .orElse(own);
  }
}
