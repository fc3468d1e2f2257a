// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs external programs and waits for their end. */
public final class Shell {

  private Shell() {}

  /** Returns the output of the program. If the program fails, the exception contains the output. */
  public static String run(String... command) throws IOException, InterruptedException {
    return runWith("", command);
  }

  /** Runs the program with this standard input. */
  static String runWith(String input, String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", List.of(command)) + ":\n" + output);
    }
    return output;
  }

  /** Returns true if the program succeeds. */
  public static boolean works(String... command) throws InterruptedException {
    try {
      run(command);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
