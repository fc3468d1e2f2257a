// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assume.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A program of this machine that listens on a port during a test, such as nginx. */
final class LocalProgram implements AutoCloseable {

  private final Process process;
  private final int port;

  private LocalProgram(Process process, int port) {
    this.process = process;
    this.port = port;
  }

  /** Finds a program by the property {@code cluster.NAME}, on the PATH or in /usr/sbin. */
  static Optional<String> find(String name) {
    List<String> places = new ArrayList<>();
    places.add(System.getProperty("cluster." + name, ""));
    for (String folder : System.getenv("PATH").split(File.pathSeparator)) {
      places.add(folder + "/" + name);
    }
    places.add("/usr/sbin/" + name);
    return places.stream().filter(p -> !p.isEmpty() && new File(p).canExecute()).findFirst();
  }

  /** Like {@link #find}, but skips the test if the program is missing. */
  static String require(String name) {
    Optional<String> program = find(name);
    assumeTrue(
        "not found: " + name + ". Install it, or set -Dcluster." + name, program.isPresent());
    return program.get();
  }

  /** Starts a program in this directory, and waits until it listens on the port. */
  static LocalProgram start(Path dir, int port, String... command)
      throws IOException, InterruptedException {
    return start(dir, "127.0.0.1", port, command);
  }

  /** For a program with a fixed port, which gets a loopback address of its own. */
  static LocalProgram start(Path dir, String address, int port, String... command)
      throws IOException, InterruptedException {
    Path output = dir.resolve("output");
    Process process =
        new ProcessBuilder(command)
            .directory(dir.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
    while (!listens(address, port)) {
      if (!process.isAlive() || end - System.nanoTime() < 0) {
        process.destroy();
        throw new IOException(
            command[0] + " did not start: " + Files.readString(output, StandardCharsets.UTF_8));
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
    return new LocalProgram(process, port);
  }

  private static boolean listens(String address, int port) {
    try (Socket socket = new Socket(address, port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  long pid() {
    return process.pid();
  }

  String url() {
    return "http://localhost:" + port;
  }

  @Override
  public void close() {
    process.destroy();
  }

  /** Skips the test without Spark or its interpreter. */
  static void requireSpark() {
    assumeTrue("needs SPARK_HOME", System.getenv("SPARK_HOME") != null);
    assumeTrue(
        "needs -Dcluster.zeppelin=DIR with the interpreter spark",
        Files.isDirectory(
            Path.of(System.getProperty("cluster.zeppelin", ""), "interpreter/spark")));
  }
}
