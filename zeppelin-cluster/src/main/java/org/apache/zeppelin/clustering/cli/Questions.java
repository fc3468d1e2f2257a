// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.Console;
import java.util.Optional;

/** Asks the person at the terminal. A program such as Ansible is asked nothing. */
@SuppressWarnings("SystemConsoleNull") // A console without a terminal reads the standard input.
final class Questions {

  private Questions() {}

  static boolean arePossible() {
    return System.console() != null;
  }

  /**
   * Asks until there is an answer. Empty without a terminal, and at the end of the input.
   *
   * @param proposed the answer that Enter gives; empty if there is none
   */
  static Optional<String> text(String question, String proposed) {
    Console console = System.console();
    while (console != null) {
      String typed =
          console.readLine("%s%s ", question, proposed.isEmpty() ? "" : " [" + proposed + "]");
      if (typed == null) {
        break;
      }
      if (!(typed + proposed).isBlank()) {
        return Optional.of(typed.isBlank() ? proposed : typed.strip());
      }
    }
    return Optional.empty();
  }

  /** False unless the person answers yes. */
  static boolean confirms(String question) {
    while (true) {
      String answer = text(question + " (yes or no)", "no").orElse("no");
      if (answer.matches("(?i)y(es)?|no?")) {
        return answer.matches("(?i)y.*");
      }
    }
  }
}
