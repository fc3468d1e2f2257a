// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.confinement.Programs;
import org.apache.zeppelin.clustering.zeppelin.folders.AccountMove;

/**
 * Stops and starts the Zeppelin of this machine for {@code init} and {@code join}: as root with
 * systemd, and otherwise with Zeppelin's daemon script.
 */
final class ServerControl {

  static final String ROOT = "root";

  private static final String UNIT = "zeppelin";
  private static final String PATH_OF_SERVICES =
      "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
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

  /**
   * Returns a command that runs this one as Zeppelin's user. It gets neither the terminal of root
   * nor its variables, but those of the service.
   */
  List<String> asUser(List<String> command) {
    List<String> all = new ArrayList<>();
    if (isRoot()) {
      all.addAll(List.of("setsid", "--wait", "env", "-i", "PATH=" + PATH_OF_SERVICES));
      all.addAll(variables());
      all.addAll(List.of("runuser", "-u", user, "--"));
    }
    all.addAll(command);
    return all;
  }

  private static List<String> variables() {
    Map<String, String> all = new TreeMap<>(System.getenv());
    all.keySet().retainAll(List.of("JAVA_HOME", "LANG", "ZEPPELIN_CONF_DIR"));
    all.putIfAbsent("JAVA_HOME", System.getProperty("java.home"));
    return all.entrySet().stream().map(Object::toString).collect(Collectors.toList());
  }

  boolean usesSystemd() throws InterruptedException {
    return isRoot() && succeeds(List.of("systemctl", "show-environment"));
  }

  /** Whether Zeppelin runs as a service that {@link #restart} would stop. */
  boolean runsService() throws InterruptedException {
    return usesSystemd() && succeeds(List.of("systemctl", "is-active", UNIT));
  }

  /** The server keeps its working directory, where the relative paths of paragraphs begin. */
  void restart() throws IOException, InterruptedException {
    Optional<DaemonServer> daemon = DaemonServer.find(home, user);
    Path directory = daemon.flatMap(DaemonServer::directory).orElse(isRoot() ? home : Path.of(""));
    if (!succeeds(asUser(List.of("test", "-x", directory.toAbsolutePath().toString())))) {
      directory = home;
    }
    String script = home.resolve("bin/zeppelin-daemon.sh").toString();
    stop();
    if (!usesSystemd()) {
      run(directory.toAbsolutePath(), asUser(List.of(script, "start")));
      return;
    }
    if (!hasUnit()) {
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

  private boolean hasUnit() throws InterruptedException {
    return usesSystemd() && succeeds(List.of("systemctl", "cat", UNIT));
  }

  /** With the commands that have started it. */
  private void stop() throws IOException, InterruptedException {
    if (DaemonServer.find(home, user).isPresent()) {
      run(home, asUser(List.of(home.resolve("bin/zeppelin-daemon.sh").toString(), "stop")));
      if (DaemonServer.find(home, user).isPresent()) {
        throw new IOException("Zeppelin has not stopped. Stop it, and repeat the command");
      }
    }
    if (hasUnit()) {
      run(home, List.of("systemctl", "stop", UNIT));
    }
  }

  /** Stops Zeppelin, and takes the steps of {@link AccountMove}. For root. */
  void moveAccount() throws IOException, InterruptedException {
    String old =
        Programs.output(List.of(Programs.find("getent"), "passwd", user)).split(":", -1)[5];
    if (!(old + user).matches("/[\\w./@-]+")) {
      throw new IOException(
          "The name of the account or its home needs quotes. Take the steps by hand");
    }
    stop();
    String script = String.join("\n", AccountMove.commands(Path.of(old), user));
    run(Path.of("/"), List.of("env", "PATH=" + PATH_OF_SERVICES, "sh", "-ec", script));
  }

  private String unit(Path directory) {
    return String.join(
        "\n",
        "# Written by zeppelin-cluster. " + DROP_IN + " has the commands.",
        "[Unit]",
        "Description=Apache Zeppelin",
        "[Service]",
        "WorkingDirectory=-" + directory,
        "Environment=\"" + String.join("\" \"", variables()) + "\"",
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

  private static boolean succeeds(List<String> command) throws InterruptedException {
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
            Files.readString(output, StandardCharsets.ISO_8859_1)
                + "'"
                + String.join(" ", command)
                + "' has failed: see above");
      }
    } finally {
      Files.delete(output);
    }
  }
}
