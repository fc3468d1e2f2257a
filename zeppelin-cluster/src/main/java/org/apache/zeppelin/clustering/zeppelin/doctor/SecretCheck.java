// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out whether paragraphs can read the file with which a server proves its membership. */
final class SecretCheck {

  /** Zeppelin's scripts always set it, so the setting in zeppelin-site.xml has no effect. */
  static final String RUNNER = "ZEPPELIN_INTERPRETER_REMOTE_RUNNER";

  // Exit statuses that differ from those of a failed sudo.
  private static final int READABLE = 10;
  private static final int UNREADABLE = 11;

  private static final int FAILED = -1;
  private static final long WAIT_SECONDS = 10;
  private static final Pattern SUDO = Pattern.compile("(/\\S*/sudo -n -E -H -u (\\S+)) \\S+");
  private static final String REMEDY =
      ". With this file, a user can act as a server, and so as any other user. Unless you trust all"
          + " users, follow \"Confined paragraphs\" in docs/security.md";

  private final ToIntFunction<List<String>> commands;

  /** The function runs a command and returns its exit status, as {@link #execute} does. */
  SecretCheck(ToIntFunction<List<String>> commands) {
    this.commands = commands;
  }

  /**
   * Returns sentences without the final full stop; empty if paragraphs cannot read the file.
   *
   * @param runner value of {@link #RUNNER}; an empty text if it has none
   * @param confEnvironment whether {@code %conf} paragraphs may set environment variables
   */
  Optional<String> warning(Path secret, String runner, boolean confEnvironment) {
    return exposure(secret, runner, confEnvironment).map(it -> "Logins are on, but " + it + REMEDY);
  }

  private Optional<String> exposure(Path secret, String runner, boolean confEnvironment) {
    String read = "paragraphs on this machine can read " + secret;
    if (runner.isBlank() || runner.matches("(\\S*/)?bin/interpreter\\.sh")) {
      return Optional.of(read + ": zeppelin.cluster.interpreter.confine is false");
    }
    if (confEnvironment) {
      return Optional.of(
          read + " through %conf: zeppelin.cluster.interpreter.conf.environment is true");
    }
    String unknown = "it is unknown whether " + read + ": ";
    Matcher sudo = SUDO.matcher(runner);
    if (!sudo.matches()) {
      return Optional.of(unknown + RUNNER + " is not the documented command");
    }
    List<String> command = new ArrayList<>(List.of(sudo.group(1).split(" ", -1)));
    String script = "test -r \"$0\" && exit " + READABLE + "; exit " + UNREADABLE;
    command.addAll(List.of("/bin/sh", "-c", script, secret.toString()));
    switch (commands.applyAsInt(command)) {
      case UNREADABLE:
        return Optional.empty();
      case READABLE:
        return Optional.of(read + ": its permissions admit the user " + sudo.group(2));
      default:
        return Optional.of(unknown + "'" + sudo.group(1) + " /bin/sh' fails");
    }
  }

  /** Returns the exit status; a negative one if the command does not start, or not end in time. */
  static int execute(List<String> command) {
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      try {
        return process.waitFor(WAIT_SECONDS, TimeUnit.SECONDS) ? process.exitValue() : FAILED;
      } finally {
        process.destroy();
      }
    } catch (IOException e) {
      return FAILED;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return FAILED;
    }
  }
}
