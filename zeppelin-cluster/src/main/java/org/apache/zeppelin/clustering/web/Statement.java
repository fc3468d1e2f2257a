// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.List;
import java.util.Locale;

/** A sentence about the health of the cluster. The fields are written as JSON. Immutable. */
final class Statement {

  /** How much a statement needs attention, the most urgent first. */
  enum Level {
    ERROR,
    WARNING,
    INFO,
    OK
  }

  final String level;
  final String title;
  final String effect;
  final List<String> steps;

  /** What users get instead; null if the title and the effect suit everybody. */
  private final transient Statement ofUsers;

  /**
   * @param effect what this means for users
   * @param steps what an administrator can do, in this order; null if they are hidden
   */
  private Statement(
      String level, String title, String effect, List<String> steps, Statement ofUsers) {
    this.ofUsers = ofUsers;
    this.level = level;
    this.title = title;
    this.effect = effect;
    this.steps = steps;
  }

  static Statement of(Level level, String title, String effect, String... steps) {
    String word = level.name().toLowerCase(Locale.ROOT);
    return new Statement(word, title, effect, List.of(steps), null);
  }

  Level level() {
    return Level.valueOf(level.toUpperCase(Locale.ROOT));
  }

  /** Use this if the title or the effect tells an administrator what to do. */
  Statement tellingUsers(String theirTitle, String theirEffect) {
    return new Statement(level, title, effect, steps, of(level(), theirTitle, theirEffect));
  }

  /** Returns a copy without instructions, for users who are not administrators. */
  Statement forUsers() {
    return ofUsers == null ? new Statement(level, title, effect, null, null) : ofUsers.forUsers();
  }
}
