// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds and tries the programs that run before a process is confined. */
public final class Programs {

  private static final long WAIT_SECONDS = 30;

  private Programs() {}

  /** Prefers the program of the system to one of conda, for example, on the server's PATH. */
  public static String find(String name) throws IOException {
    return Stream.of(("/usr/bin:/bin:" + System.getenv().getOrDefault("PATH", "")).split(":", -1))
        .filter(directory -> directory.startsWith("/"))
        .map(directory -> Path.of(directory, name))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst()
        .orElseThrow(() -> new IOException(name + " is not installed"))
        .toString();
  }

  /**
   * Runs a command that prints little, without an environment, and returns its output.
   *
   * @throws IOException with its output, if it fails
   */
  public static String output(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    Process process = builder.start();
    try {
      if (!process.waitFor(WAIT_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("no answer within " + WAIT_SECONDS + " s");
      }
      String output =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      if (process.exitValue() != 0) {
        throw new IOException(output);
      }
      return output;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the start was given up");
    } finally {
      process.destroyForcibly();
    }
  }
}
