// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The command line of dev/transcript.sh, whose --help describes the options. */
final class Options {

  final List<String> only = new ArrayList<>();
  final List<String> settings = new ArrayList<>();
  boolean list;
  boolean self;
  Path keep;
  Duration patience = Duration.ofSeconds(10);

  /** The seeds of the random sequences; 0 for the fixed script. */
  int firstSeed;

  int lastSeed;

  private Options() {}

  /**
   * @throws IllegalArgumentException if an option or its value is invalid
   */
  static Options of(String... arguments) {
    Options options = new Options();
    Deque<String> rest = new ArrayDeque<>(List.of(arguments));
    while (!rest.isEmpty()) {
      String option = rest.pop();
      switch (option) {
        case "--list":
          options.list = true;
          break;
        case "--self":
          options.self = true;
          break;
        case "--only":
          options.only.add(value(option, rest));
          break;

        case "--set":
          options.settings.add(value(option, rest));
          break;
        case "--seeds":
          options.seeds(value(option, rest));
          break;
        case "--keep":
          options.keep = Path.of(value(option, rest));
          break;
        case "--patience":
          options.patience = seconds(value(option, rest));
          break;
        default:
          throw new IllegalArgumentException("unknown option '" + option + "'");
      }
    }
    if (options.firstSeed > 0 && (!options.only.isEmpty() || options.keep != null)) {
      throw new IllegalArgumentException("--only and --keep cannot be combined with --seeds");
    }
    return options;
  }

  private void seeds(String text) {
    if (text.matches("[1-9][0-9]{0,8}(-[1-9][0-9]{0,8})?")) {
      String[] ends = text.split("-", 2);
      firstSeed = Integer.parseInt(ends[0]);
      lastSeed = Integer.parseInt(ends[ends.length - 1]);
      if (firstSeed <= lastSeed) {
        return;
      }
    }
    throw new IllegalArgumentException(
        "--seeds needs a number from 1 to 999999999 or a range such as 1-200, not '" + text + "'");
  }

  private static String value(String option, Deque<String> rest) {
    if (rest.isEmpty()) {
      throw new IllegalArgumentException(option + " needs a value");
    }
    return rest.pop();
  }

  private static Duration seconds(String text) {
    if (!text.matches("[1-9][0-9]{0,3}")) {
      throw new IllegalArgumentException("--patience needs 1 to 9999 seconds, not '" + text + "'");
    }
    return Duration.ofSeconds(Long.parseLong(text));
  }
}
