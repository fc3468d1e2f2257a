// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Says where an interpreter keeps what a paragraph leaves for later ones. That can end with the
 * process, with the session, or with a child process such as Python. Immutable.
 */
public final class Variables {
  private final RunningProcess process;
  private final String sessionId;
  private final String language;
  private final boolean displayOnly;
  private final LongFunction<Optional<String>> losses;

  /**
   * @param language the class of the interpreter, or one name for all that share a child process
   * @param displayOnly true if the interpreter executes no code
   * @param losses by epoch, why this server has seen a process of the group get lost
   */
  public Variables(
      RunningProcess process,
      String sessionId,
      String language,
      boolean displayOnly,
      LongFunction<Optional<String>> losses) {
    this.process = process;
    this.sessionId = sessionId;
    this.language = language;
    this.displayOnly = displayOnly;
    this.losses = losses;
  }

  public RunningProcess process() {
    return process;
  }

  /** True for an interpreter such as {@code %sh}, which can leave only files. */
  public boolean areNone() {
    return ProcessEnds.keepsNoVariables(language);
  }

  /** True for an interpreter such as {@code %md}, which leaves nothing. */
  public boolean isDisplayOnly() {
    return displayOnly;
  }

  /** The names of those parts of the process that have the variables, and can end without it. */
  public List<String> parts() {
    return areNone() ? List.of() : List.of(part(""), part(language));
  }

  private String part(String name) {
    return ProcessEnds.part(process.interpreterGroupId(), sessionId, name);
  }

  Optional<String> lossOf(long previousEpoch) {
    return losses.apply(previousEpoch);
  }
}
