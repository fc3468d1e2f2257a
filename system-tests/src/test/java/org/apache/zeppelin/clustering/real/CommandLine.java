// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The command line of the jar, which runs without Zeppelin's libraries. A command that only sends
 * requests runs in this JVM, which saves seconds. {@link CompatibilityIT} starts real processes.
 */
final class CommandLine {

  private static ClassLoader jar;

  private CommandLine() {}

  /** True if the command needs no variables and no other program, and can name any file. */
  static boolean runsHere(List<String> arguments) {
    return arguments.contains("--url")
        && !arguments.contains("rolling-restart")
        && "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
  }

  /** Runs a command in this JVM, and returns its exit status. */
  static int runHere(List<String> arguments, Writer out, Writer err) throws IOException {
    try {
      Method create =
          jar()
              .loadClass("org.apache.zeppelin.clustering.cli.Main")
              .getDeclaredMethod("commandLine", String[].class);
      create.setAccessible(true);
      Object words = arguments.toArray(new String[0]);
      Object line = create.invoke(null, words);
      line.getClass().getMethod("setOut", PrintWriter.class).invoke(line, new PrintWriter(out));
      line.getClass().getMethod("setErr", PrintWriter.class).invoke(line, new PrintWriter(err));
      return (int) line.getClass().getMethod("execute", String[].class).invoke(line, words);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot run " + arguments, e);
    }
  }

  private static synchronized ClassLoader jar() throws IOException {
    if (jar == null) {
      URL[] alone = {Path.of(System.getProperty("cluster.jar")).toUri().toURL()};
      jar = new URLClassLoader(alone, ClassLoader.getPlatformClassLoader());
    }
    return jar;
  }

  /**
   * Runs a command with the settings of a server in the folder of a cluster, and returns its
   * output.
   *
   * @param status the expected exit status
   */
  static String at(Path dir, int server, int status, String... arguments)
      throws IOException, InterruptedException {
    if (runsHere(List.of(arguments))) {
      StringWriter output = new StringWriter();
      int actual = runHere(List.of(arguments), output, output);
      assertEquals(output.toString(), status, actual);
      return output.toString();
    }
    ProcessBuilder builder = new ProcessBuilder(command(arguments)).redirectErrorStream(true);
    Map<String, String> environment = builder.environment();
    environment.put("ZEPPELIN_HOME", zeppelinHome());
    environment.put("ZEPPELIN_CONF_DIR", dir.resolve("n" + server + "/conf").toString());
    environment.put("LC_ALL", "C.UTF-8");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(output, status, process.waitFor());
    return output;
  }

  /**
   * Writes the settings of a server 1 that has never run.
   *
   * @param notebook its directory of notes, relative to the folder of the cluster
   */
  static void configure(Path dir, String notebook, List<String> more) throws IOException {
    List<String> settings = new ArrayList<>(more);
    settings.add("zeppelin.notebook.dir=" + dir.resolve(notebook));
    settings.add("zeppelin.cluster.dir=" + dir.resolve("n1/raft"));
    Files.writeString(
        Files.createDirectories(dir.resolve("n1/conf")).resolve("zeppelin-site.xml"),
        settings.stream()
            .map(each -> each.replace("=", "</name><value>"))
            .map(each -> "<property><name>" + each + "</value></property>")
            .collect(Collectors.joining("", "<configuration>", "</configuration>")));
  }

  /** Restores a backup that lacks nothing to server 1. */
  static void restore(Path dir, Path backup, String... options)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of("restore", backup.toString()));
    arguments.addAll(List.of(options));
    String output = at(dir, 1, 0, arguments.toArray(new String[0]));
    assertTrue(output, output.contains("Verifying the backup ..."));
    assertTrue(output, output.contains("The backup is restored.\n"));
  }

  /** Returns the output of a successful command. */
  static String run(RealCluster cluster, int server, String... arguments)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--url", cluster.url(server)));
    if (!runsHere(all)) {
      return cluster.execute(command(all.toArray(new String[0])));
    }
    StringWriter output = new StringWriter();
    if (runHere(all, output, output) != 0) {
      throw new IOException(String.join(" ", all) + ":\n" + output);
    }
    return output.toString();
  }

  static List<String> command(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(Launcher.JAVA, "bin", "java").toString());
    command.addAll(List.of(RealCluster.FAST_START.split(" ")));
    command.addAll(List.of("-jar", System.getProperty("cluster.jar")));
    command.addAll(List.of(arguments));
    return command;
  }

  /** The directory of the Zeppelin under test. */
  static String zeppelinHome() {
    String release = System.getProperty("cluster.zeppelin", "");
    return release.isEmpty() ? System.getProperty("zeppelin.home") : release;
  }
}
