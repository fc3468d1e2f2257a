// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.zeppelin.runs;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** How a run treats its note. The names of the fields are stored as JSON. Not thread safe. */
final class RunSetup {
  /** The loop of Zeppelin that the run imitates. */
  enum Mode {
    /** {@code Note.runAll}: REST, schedules, and browsers that send no paragraphs. */
    NOTE,
    /** The paragraphs that a browser has sent. */
    PAGE,
    /** {@code z.runNote}, which does not show the note as running. */
    CALL
  }

  final Mode mode;

  /** The start time in Zeppelin's format, which is part of the names of isolated processes. */
  String startTime = "";

  /** True if the user had the right to run the note at the start. A schedule needs none. */
  boolean permitted;

  /** With {@link Mode#CALL}, the user of each paragraph that differs from that of the run. */
  Map<String, String> users = new HashMap<>();

  /** Those of these users who had the right to run the note. */
  Set<String> runners = new HashSet<>();

  /** {@link Parameters} as JSON; null if there are none, or if they are too large. */
  String parameters;

  boolean encrypted;
  boolean tooLarge;

  /** For Gson, so that a field which a record lacks has its initial value. */
  RunSetup() {
    this(null);
  }

  RunSetup(Mode mode) {
    this.mode = mode;
  }

  /** The values that a run gives to all forms. */
  static final class Parameters {
    final Map<String, Object> given;

    Parameters(Map<String, Object> given) {
      this.given = given;
    }
  }
}
