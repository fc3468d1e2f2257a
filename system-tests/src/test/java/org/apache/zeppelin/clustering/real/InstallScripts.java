// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.Before;
import org.junit.Rule;
import org.junit.rules.TemporaryFolder;

/**
 * Runs distribution/bin/install.sh, which adds the module to a Zeppelin release, and uninstall.sh,
 * which removes it, on the files of a release. Starts no servers.
 */
public abstract class InstallScripts {

  static final Path DEV = Path.of(System.getProperty("cluster.script")).getParent();
  static final Path BIN = DEV.resolveSibling("distribution/bin");
  static final String AGENT = "-javaagent:";
  static final String USERS_ENV = "export ZEPPELIN_JAVA_OPTS=-Dusers\n";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  final Map<String, String> environment = new HashMap<>();
  Path top;
  Path home;

  /**
   * Creates the files of a Zeppelin release that the tested scripts use. Its start scripts handle
   * the variables as those of Zeppelin do, but only print the options for Java.
   */
  @Before
  public void unpackZeppelin() throws IOException {
    top = folder.getRoot().toPath().toRealPath();
    home = makeHome(top.resolve("zeppelin"));
  }

  static Path makeHome(Path home) throws IOException {
    Files.createDirectories(home.resolve("bin"));
    Files.createDirectories(home.resolve("conf"));
    Files.createDirectories(home.resolve("lib"));
    script(
        home.resolve("bin/common.sh"),
        "export ZEPPELIN_HOME=${ZEPPELIN_HOME:-$(cd \"$(dirname \"$BASH_SOURCE\")/..\" && pwd)}",
        "export ZEPPELIN_CONF_DIR=${ZEPPELIN_CONF_DIR:-$ZEPPELIN_HOME/conf}",
        "[ ! -f \"$ZEPPELIN_CONF_DIR/zeppelin-env.sh\" ] || ."
            + " \"$ZEPPELIN_CONF_DIR/zeppelin-env.sh\"",
        "export JAVA_OPTS+=\" $ZEPPELIN_JAVA_OPTS\"",
        "export JAVA_INTP_OPTS=\"$ZEPPELIN_INTP_JAVA_OPTS\"");
    script(
        home.resolve("bin/zeppelin.sh"),
        "#!/bin/bash",
        ". \"$(dirname \"$0\")/common.sh\"",
        "echo \"server: $JAVA_OPTS\"",
        "echo \"cluster: $ZEPPELIN_CLUSTER_ADDR\"",
        "echo \"name: $ZEPPELIN_CLUSTER_NAME\"",
        // Like the module, this disables Zeppelin's own cluster mode in the interpreter process.
        "export ZEPPELIN_CLUSTER_ADDR=",
        "exec \"$ZEPPELIN_HOME/bin/interpreter.sh\"");
    script(
        home.resolve("bin/interpreter.sh"),
        "#!/bin/bash",
        // Zeppelin's script may also have this option on when it reads zeppelin-env.sh.
        "set -e",
        ". \"$(dirname \"$0\")/common.sh\"",
        "echo \"process: $JAVA_INTP_OPTS\"",
        "echo \"process has: $JAVA_OPTS\"",
        "echo \"process in: $ZEPPELIN_CLUSTER_ADDR\"");
    Files.writeString(home.resolve("conf/zeppelin-env.sh.template"), "# export ZEPPELIN_MEM\n");
    Files.writeString(home.resolve("lib/zeppelin-server-0.10.0.jar"), "a jar");
    return home;
  }

  static void script(Path file, String... lines) throws IOException {
    Files.writeString(file, String.join("\n", lines) + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /**
   * Creates a jar that the scripts accept as the module. Its version is also its content, so that
   * the jars of two versions differ.
   */
  Path module(String version) throws IOException {
    return zip("zeppelin-cluster-" + version + ".jar", version, "hooks/Agent.class");
  }

  Path zip(String name, String content, String entry) throws IOException {
    Path jar = Files.createDirectories(top.resolve("jars")).resolve(name);
    try (OutputStream out = Files.newOutputStream(jar);
        ZipOutputStream zip = new ZipOutputStream(out)) {
      zip.putNextEntry(new ZipEntry("org/apache/zeppelin/clustering/" + entry));
      zip.write(content.getBytes(StandardCharsets.UTF_8));
    }
    return jar;
  }

  Outcome run(List<String> command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("ZEPPELIN_"));
    builder.environment().remove("JAVA_OPTS");
    builder.environment().putAll(environment);
    Process process = builder.start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Outcome(process.waitFor(), said);
  }

  Outcome run(String... command) throws IOException, InterruptedException {
    return run(List.of(command));
  }

  static List<String> command(Object... words) {
    return Arrays.stream(words).map(Object::toString).collect(Collectors.toList());
  }

  static List<String> installing(Path home, Path jar, String... options) {
    List<String> command = command(BIN.resolve("install.sh"), "--jar", jar, "--no-verify");
    command.addAll(List.of(options));
    command.add(home.toString());
    return command;
  }

  String install(Path jar, String... options) throws Exception {
    return succeed(installing(home, jar, options));
  }

  String uninstall(String... options) throws Exception {
    List<String> command = command(BIN.resolve("uninstall.sh"));
    command.addAll(List.of(options));
    command.add(home.toString());
    return succeed(command);
  }

  String succeed(List<String> command) throws Exception {
    Outcome outcome = run(command);
    assertEquals(outcome.said, 0, outcome.status);
    return outcome.said;
  }

  /** Checks that the script fails with a message that contains these words, and changes nothing. */
  void refused(List<String> command, String... words) throws Exception {
    Map<String, String> before = digest(top);
    Outcome outcome = run(command);
    assertNotEquals(outcome.said, 0, outcome.status);
    for (String word : words) {
      assertTrue("'" + word + "' is missing in: " + outcome.said, outcome.said.contains(word));
    }
    assertEquals(before, digest(top));
  }

  /**
   * Returns the mode, size, modification time and SHA-256 of every file, and the mode of every
   * folder, by path.
   */
  static Map<String, String> digest(Path folder) throws Exception {
    Map<String, String> digest = new TreeMap<>();
    List<Path> paths;
    try (Stream<Path> walk = Files.walk(folder)) {
      paths = walk.collect(Collectors.toList());
    }
    for (Path path : paths) {
      String about;
      if (Files.isSymbolicLink(path)) {
        about = "link " + Files.readSymbolicLink(path);
      } else {
        about = PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
        if (Files.isRegularFile(path)) {
          byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(path));
          about +=
              String.join(
                  " ",
                  "",
                  String.valueOf(Files.size(path)),
                  Files.getLastModifiedTime(path).toString(),
                  Arrays.toString(hash));
        }
      }
      digest.put(folder.relativize(path).toString(), about);
    }
    return digest;
  }

  Path env() {
    return home.resolve("conf/zeppelin-env.sh");
  }

  void usersEnv(String text) throws IOException {
    Files.writeString(env(), text);
    Files.setPosixFilePermissions(env(), PosixFilePermissions.fromString("rwxr-x---"));
    Files.setLastModifiedTime(env(), FileTime.fromMillis(1_500_000_000_000L));
  }

  List<String> modules() throws IOException {
    try (Stream<Path> files = Files.list(home.resolve("lib"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.startsWith("zeppelin-cluster") && name.endsWith(".jar"))
          .sorted()
          .collect(Collectors.toList());
    }
  }

  /** Runs the start script and returns the values that it prints, by name. */
  Map<String, String> start(Path home) throws Exception {
    Map<String, String> said = new HashMap<>();
    for (String line : succeed(command(home.resolve("bin/zeppelin.sh"))).split("\n")) {
      assertTrue(line, line.contains(": "));
      said.put(line.substring(0, line.indexOf(':')), line.substring(line.indexOf(':') + 2));
    }
    return said;
  }

  static int count(String text, String part) {
    return text.split(Pattern.quote(part), -1).length - 1;
  }

  void shim(String tool, String... lines) throws IOException {
    Path bin = Files.createDirectories(top.resolve("shims"));
    List<String> all = new ArrayList<>(List.of("#!/bin/sh"));
    all.addAll(List.of(lines));
    script(bin.resolve(tool), all.toArray(new String[0]));
    environment.put("PATH", bin + ":" + System.getenv("PATH"));
  }

  /** Exit status and output of a script. */
  static final class Outcome {
    final int status;
    final String said;

    Outcome(int status, String said) {
      this.status = status;
      this.said = said;
    }
  }
}
