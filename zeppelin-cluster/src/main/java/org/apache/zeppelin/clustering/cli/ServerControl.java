// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * Stops and starts the Zeppelin of this machine for {@code init} and {@code join}: as root with
 * systemd, and otherwise with Zeppelin's daemon script.
 */
final class ServerControl {

  static final String ROOT = "root";

  private static final String UNIT = "zeppelin";
  private static final Path UNITS = Path.of("/etc/systemd/system");
  private static final String DROP_IN = "zeppelin.service.d/zeppelin-cluster.conf";
  private static final Path USUAL_ARCHIVE = Path.of("/opt/zeppelin-cluster");

  private final Path home;
  private final String user;

  /**
   * @param user runs Zeppelin
   */
  ServerControl(Path home, String user) {
    this.home = home;
    this.user = user;
  }

  static boolean isRoot() {
    return System.getProperty("user.name").equals(ROOT);
  }

  /** Returns a command that runs this one as Zeppelin's user. */
  List<String> asUser(List<String> command) {
    List<String> all = new ArrayList<>(isRoot() ? List.of("runuser", "-u", user, "--") : List.of());
    all.addAll(command);
    return all;
  }

  boolean usesSystemd() throws InterruptedException {
    return isRoot() && succeeds("systemctl", "show-environment");
  }

  /** Whether {@link #restart} would stop a running Zeppelin. */
  boolean controlsServer() throws IOException, InterruptedException {
    return directoryOfDaemon().isPresent()
        || (usesSystemd() && succeeds("systemctl", "is-active", UNIT));
  }

  /** The server keeps its working directory, where the relative paths of paragraphs begin. */
  void restart() throws IOException, InterruptedException {
    Optional<Path> daemon = directoryOfDaemon();
    Path directory = daemon.orElse(isRoot() ? home : Path.of("").toAbsolutePath());
    String script = home.resolve("bin/zeppelin-daemon.sh").toString();
    if (daemon.isPresent()) {
      run(home, asUser(List.of(script, "stop")));
    }
    if (!usesSystemd()) {
      run(directory, asUser(List.of(script, "start")));
      return;
    }
    if (succeeds("systemctl", "cat", UNIT)) {
      // With the commands that have started it.
      run(home, List.of("systemctl", "stop", UNIT));
    } else {
      Files.writeString(UNITS.resolve(UNIT + ".service"), unit(directory));
    }
    Path dropIn = UNITS.resolve(DROP_IN);
    if (!Files.exists(dropIn)) {
      Files.createDirectories(dropIn.getParent());
      Files.writeString(dropIn, dropIn());
    }
    run(home, List.of("systemctl", "daemon-reload"));
    run(home, List.of("systemctl", "enable", UNIT));
    run(home, List.of("systemctl", "start", UNIT));
  }

  private String unit(Path directory) {
    String java = System.getenv().getOrDefault("JAVA_HOME", System.getProperty("java.home"));
    String conf = System.getenv("ZEPPELIN_CONF_DIR");
    return String.join(
        "\n",
        "# Written by zeppelin-cluster. " + DROP_IN + " has the commands.",
        "[Unit]",
        "Description=Apache Zeppelin",
        "[Service]",
        "WorkingDirectory=" + directory,
        "Environment=\"JAVA_HOME=" + java + "\"",
        conf == null ? "" : "Environment=\"ZEPPELIN_CONF_DIR=" + conf + "\"",
        "[Install]",
        "WantedBy=multi-user.target",
        "");
  }

  /** An upgrade changes the link with the usual name, so the unit uses that if it can. */
  private String dropIn() throws IOException {
    boolean linked = Files.exists(USUAL_ARCHIVE) && Files.isSameFile(USUAL_ARCHIVE, Archive.root());
    return Files.readString(Archive.file("conf/" + DROP_IN))
        .replace("\nUser=zeppelin\n", "\nUser=" + user + "\n")
        .replaceAll("/opt/zeppelin(?![\\w-])", Matcher.quoteReplacement(home.toString()))
        .replace(USUAL_ARCHIVE + "/", (linked ? USUAL_ARCHIVE : Archive.root()) + "/");
  }

  /** Present if the daemon script has started a server that still runs. */
  private Optional<Path> directoryOfDaemon() throws IOException {
    Path pids = home.resolve("run");
    try (Stream<Path> files = Files.isDirectory(pids) ? Files.list(pids) : Stream.empty()) {
      return files
          .filter(
              file -> file.getFileName().toString().matches("zeppelin-(?!interpreter-).*\\.pid"))
          .flatMap(file -> directoryOf(file).stream())
          .findFirst();
    }
  }

  private static Optional<Path> directoryOf(Path pidFile) {
    try {
      Path process = Path.of("/proc", Long.valueOf(Files.readString(pidFile).strip()).toString());
      // Another program can have got the number.
      return Optional.of(process.resolve("cwd").toRealPath())
          .filter(any -> textOf(process.resolve("cmdline")).contains("ZeppelinServer"));
    } catch (IOException | NumberFormatException ended) {
      return Optional.empty();
    }
  }

  private static String textOf(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException ended) {
      return "";
    }
  }

  private static boolean succeeds(String... command) throws InterruptedException {
    try {
      return new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException notInstalled) {
      return false;
    }
  }

  /** The output goes to a file, because a server in the background would keep a pipe open. */
  static void run(Path directory, List<String> command) throws IOException, InterruptedException {
    Path output = Files.createTempFile("zeppelin-cluster", ".out");
    try {
      Process process =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      process.getOutputStream().close();
      if (process.waitFor() != 0) {
        throw new IOException(
            textOf(output) + "'" + String.join(" ", command) + "' has failed: see above");
      }
    } finally {
      Files.delete(output);
    }
  }
}
