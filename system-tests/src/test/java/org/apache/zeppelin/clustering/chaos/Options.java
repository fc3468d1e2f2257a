// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Command-line options. {@code dev/chaos.sh --help} describes them. */
final class Options {

  private static final int DEFAULT_SECONDS = 90;
  private static final int SHORT_SECONDS = 900;
  private static final int MAX_SECONDS = 100_000;
  private static final int MAX_READERS = 1_000;
  private static final int DEFAULT_NOTES = 1;
  private static final int MAX_PAUSE_FACTOR = 100;
  private static final int MAX_LARGE_NOTES = 10;
  private static final int MANY_NOTES = 2_000;
  private static final int MAX_NOTES = 100_000;

  final List<Fault.Kind> kinds = new ArrayList<>();
  long seed = 1;
  int seconds = DEFAULT_SECONDS;
  int servers = 3;
  int readers;
  int writers;
  int organizers;
  int pauseFactor = 1;
  int restSeconds;
  int notes = DEFAULT_NOTES;
  int largeNotes;
  boolean plan;
  boolean recovery;

  /** Path of the jar of an older release, which the last server runs; empty for none. */
  String older = "";

  private Options() {}

  /**
   * @throws IllegalArgumentException if an option or a value is invalid; the message says which
   */
  static Options of(String... arguments) {
    Options options = new Options();
    Deque<String> rest = new ArrayDeque<>(List.of(arguments));
    while (!rest.isEmpty()) {
      String option = rest.pop();
      switch (option) {
        case "--seed":
          options.seed = number(option, value(option, rest), Integer.MAX_VALUE);
          break;
        case "--seconds":
          options.seconds = number(option, value(option, rest), MAX_SECONDS);
          break;
        case "--servers":
          options.servers = number(option, value(option, rest), 9);
          break;
        case "--readers":
          options.readers = number(option, value(option, rest), MAX_READERS);
          break;
        case "--writers":
          options.writers = number(option, value(option, rest), MAX_READERS);
          break;
        case "--organizers":
          options.organizers = number(option, value(option, rest), MAX_READERS);
          break;
        case "--pause-factor":
          options.pauseFactor = number(option, value(option, rest), MAX_PAUSE_FACTOR);
          break;
        case "--rest":
          options.restSeconds = number(option, value(option, rest), MAX_SECONDS);
          break;
        case "--large-notes":
          options.largeNotes = number(option, value(option, rest), MAX_LARGE_NOTES);
          break;
        case "--notes":
          options.notes = number(option, value(option, rest), MAX_NOTES);
          break;
        case "--kinds":
          for (String kind : value(option, rest).split(",")) {
            options.kinds.add(kind(kind));
          }
          break;
        case "--plan":
          options.plan = true;
          break;
        case "--older":
          options.older = value(option, rest);
          break;
        case "--recovery":
          options.recovery = true;
          break;

        default:
          throw new IllegalArgumentException("unknown option '" + option + "'");
      }
    }
    if (options.servers < 3 || options.servers % 2 == 0) {
      throw new IllegalArgumentException("--servers must be 3, 5, 7 or 9");
    }
    options.notes = Math.max(options.notes, options.largeNotes);
    if (options.kinds.isEmpty()) {
      options.kinds.addAll(List.of(Fault.Kind.values()));
    }
    return options;
  }

  boolean hasManyNotes() {
    return notes >= MANY_NOTES;
  }

  /** The heap of a server. With many notes, it is Zeppelin's default. */
  String heap() {
    if (largeNotes > 0) {
      return "-Xmx1500m";
    }
    return hasManyNotes() ? "-Xmx1g" : "-Xmx384m";
  }

  /**
   * JVM options of the servers. In a short trial, the better compiler costs more than it saves.
   * With many notes, the collector is the JVM's default, as in a plain Zeppelin.
   */
  String jvm() {
    return (hasManyNotes() ? "-XX:+UseG1GC" : "-XX:+UseSerialGC")
        + (seconds < SHORT_SECONDS ? " -XX:TieredStopAtLevel=1" : "");
  }

  private static String value(String option, Deque<String> rest) {
    if (rest.isEmpty()) {
      throw new IllegalArgumentException(option + " needs a value");
    }
    return rest.pop();
  }

  private static Fault.Kind kind(String name) {
    try {
      return Fault.Kind.valueOf(name);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "unknown kind of fault '" + name + "'; the kinds are " + List.of(Fault.Kind.values()), e);
    }
  }

  private static int number(String option, String text, int most) {
    if (!text.matches("[0-9]{1,9}")
        || Integer.parseInt(text) < 1
        || Integer.parseInt(text) > most) {
      throw new IllegalArgumentException(
          option + " must be a whole number from 1 to " + most + ", not '" + text + "'");
    }
    return Integer.parseInt(text);
  }
}
