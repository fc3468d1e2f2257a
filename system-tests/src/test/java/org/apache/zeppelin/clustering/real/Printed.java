// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The exit status and both outputs of a command of any release. */
final class Printed {
  private static final String SERVER = "ZEPPELIN_CLUSTER_URL";
  private static final String LOGIN = "ZEPPELIN_CLUSTER_LOGIN";

  final int status;
  final String out;
  final String err;

  /** Runs the command, and waits for its end. With only {@link #access}, it can use this JVM. */
  Printed(String jar, Map<String, String> environment, Object... arguments)
      throws IOException, InterruptedException {
    String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
    List<String> all = new ArrayList<>(List.of(words));
    if (jar.equals(System.getProperty("cluster.jar"))
        && environment.keySet().equals(Set.of(SERVER, LOGIN))) {
      all.addAll(List.of("--url", environment.get(SERVER), "--login", environment.get(LOGIN)));
      if (CommandLine.runsHere(all)) {
        StringWriter output = new StringWriter();
        StringWriter errors = new StringWriter();
        status = CommandLine.runHere(all, output, errors);
        out = output.toString();
        err = errors.toString();
        return;
      }
    }
    List<String> command = CommandLine.command(words);
    command.set(command.indexOf("-jar") + 1, jar);
    Path errors = Files.createTempFile("errors", "");
    try {
      ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
      builder.environment().putAll(environment);
      builder.environment().put("LC_ALL", "C.UTF-8");
      Process process = builder.start();
      out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      status = process.waitFor();
      err = Files.readString(errors);
    } finally {
      Files.delete(errors);
    }
  }

  /** Returns the variables for a server and the content of a login file. */
  static Map<String, String> access(Path folder, String url, String login) throws IOException {
    // Only its owner can read a temporary file.
    Path file = Files.writeString(Files.createTempFile(folder, "login", ""), login);
    return Map.of(SERVER, url, LOGIN, file.toString());
  }

  Printed exits(int expected) {
    assertEquals(out + err, expected, status);
    return this;
  }
}
