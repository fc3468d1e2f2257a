// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.zeppelin.doctor.SetupRelay;

/**
 * A JVM with Zeppelin's libraries and settings that prints a line of JSON, and then one for each
 * request. Not thread safe.
 */
final class RelayJvm implements AutoCloseable {

  private Process relay;
  private BufferedReader answers;
  private Json greeting;

  private RelayJvm() {}

  /**
   * @param main the name of the class, and its arguments
   * @throws CommandException if this user cannot read the settings or the secret of the server
   */
  static RelayJvm open(ZeppelinJvm zeppelin, List<String> main)
      throws CommandException, InterruptedException {
    RelayJvm jvm = new RelayJvm();
    try {
      jvm.greeting = zeppelin.start(main, jvm::begin);
    } catch (IOException e) {
      jvm.greeting = Json.object("problem", "Cannot start Java with Zeppelin's jars: " + e);
    }
    if (!jvm.greeting.get("problem").isAbsent()) {
      jvm.close();
      throw new CommandException(ExitStatus.USAGE, jvm.greeting.get("problem").text());
    }
    return jvm;
  }

  /** Opens a {@link SetupRelay}. */
  static RelayJvm setup(ZeppelinJvm zeppelin, String... arguments)
      throws CommandException, InterruptedException {
    List<String> main = new ArrayList<>(List.of(SetupRelay.class.getName()));
    main.addAll(List.of(arguments));
    return open(zeppelin, main);
  }

  private Json begin(Process started) throws IOException {
    relay = started;
    answers =
        new BufferedReader(new InputStreamReader(relay.getInputStream(), StandardCharsets.UTF_8));
    return next();
  }

  private Json next() throws IOException {
    for (String line = answers.readLine(); line != null; line = answers.readLine()) {
      // Options of the JVM can print other lines.
      if (line.startsWith("{")) {
        return Json.parse(line);
      }
    }
    throw new IOException("the process has ended");
  }

  Json greeting() {
    return greeting;
  }

  Json ask(String request) throws CommandException {
    new PrintStream(relay.getOutputStream(), true, StandardCharsets.UTF_8).println(request);
    Json answer;
    try {
      answer = next();
    } catch (IOException e) {
      answer = Json.object("problem", "Cannot ask the server: " + e.getMessage());
    }
    if (!answer.get("problem").isAbsent()) {
      throw new CommandException(ExitStatus.UNREACHABLE, answer.get("problem").text());
    }
    return answer;
  }

  @Override
  public void close() {
    if (relay != null) {
      relay.destroy();
    }
  }
}
