// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Starts a JVM and sends commands to it, one a line. The JVM answers each with a line of numbers.
 * Not thread safe.
 */
final class MemberProcess implements AutoCloseable {

  private static final int CLOSE_SECONDS = 30;

  /** Heap of one server: half of the default in Zeppelin's start script. */
  static final int HEAP_MEGABYTES = 512;

  private final Process process;
  private final BufferedReader answers;
  private final Path log;
  private final int echoPort;

  /** Starts a {@link Member}. Returns when it runs, possibly before a leader is elected. */
  static MemberProcess member(Path dir, Map<String, String> settings) throws IOException {
    return new MemberProcess(dir, HEAP_MEGABYTES, settings, Member.class, List.of());
  }

  /**
   * @param heapMegabytes limit of the heap, and also of the buffers outside the heap
   * @param properties system properties of the new JVM
   */
  MemberProcess(
      Path dir,
      int heapMegabytes,
      Map<String, String> properties,
      Class<?> main,
      List<String> arguments)
      throws IOException {
    Files.createDirectories(dir);
    log = dir.resolve("log");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    properties.forEach((name, value) -> command.add("-D" + name + "=" + value));
    command.addAll(
        List.of(
            "-Xmx" + heapMegabytes + "m",
            "-cp",
            System.getProperty("java.class.path"),
            main.getName()));
    command.addAll(arguments);
    process =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    answers =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    echoPort = Integer.parseInt(answer("its start").replace("ready ", ""));
  }

  int echoPort() {
    return echoPort;
  }

  private String answer(String to) throws IOException {
    String line = answers.readLine();
    if (line == null) {
      throw new IOException("A benchmark server ended after " + to + ", see " + log);
    }
    return line;
  }

  /** Sends a command and returns the numbers of its answer. */
  long[] ask(String command) throws IOException {
    OutputStream out = process.getOutputStream();
    out.write((command + "\n").getBytes(StandardCharsets.UTF_8));
    out.flush();
    String line = answer(command);
    return line.isEmpty()
        ? new long[0]
        : Arrays.stream(line.split(" ")).mapToLong(Long::parseLong).toArray();
  }

  /** CPU time of the JVM since its start. */
  long cpuNanos() throws IOException {
    return process
        .info()
        .totalCpuDuration()
        .orElseThrow(() -> new IOException("A benchmark server has ended, see " + log))
        .toNanos();
  }

  boolean leads() throws IOException {
    return ask("leads")[0] == 1;
  }

  /** Kills the JVM. Unlike a crash of the machine, this keeps the disk cache. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Closes the input, which ends the JVM. Kills it if it has not ended after 30 s. */
  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    try {
      if (!process.waitFor(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
