// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The part of a run that does not change. It is committed once, so that the commit for each
 * paragraph does not grow with the note. Immutable. The names of the fields are stored as JSON.
 */
public final class RunPlan {
  private final List<String> paragraphs;
  private final List<String> finished;
  private final boolean goesOn;
  private final int restarts;
  private final String setup;
  private final Long timeoutMillis;

  /**
   * @param paragraphs their ids in the order of the run
   * @param states the states of these paragraphs before the run; null if no server of an earlier
   *     release can get the note
   * @param goesOn true if an error in a paragraph does not end the run
   * @param restarts how often the run may start again from its top after the loss of a machine
   * @param timeoutMillis the time limit that the note sets; 0 for no limit, null if it sets none
   * @param setup what else {@link LocalRuns#reopen} needs; no texts of paragraphs
   */
  public RunPlan(
      List<String> paragraphs,
      Function<String, ParagraphState> states,
      boolean goesOn,
      int restarts,
      Long timeoutMillis,
      String setup) {
    this.paragraphs = List.copyOf(paragraphs);
    this.finished =
        states == null
            ? List.of()
            : paragraphs.stream()
                .map(id -> states.apply(id).finished())
                .collect(Collectors.toList());
    this.goesOn = goesOn;
    this.restarts = restarts;
    this.timeoutMillis = timeoutMillis;
    this.setup = setup;
  }

  public String setup() {
    return setup;
  }

  public List<String> paragraphs() {
    return paragraphs;
  }

  boolean goesOn() {
    return goesOn;
  }

  Optional<Long> timeoutMillis() {
    return Optional.ofNullable(timeoutMillis);
  }

  int restarts() {
    return restarts;
  }

  /**
   * Returns the first paragraph from this position on that has run since the start of the run. A
   * server of an earlier release, which does not read the record, may have run the note.
   */
  Optional<String> ranMeanwhile(int position, Function<String, ParagraphState> states) {
    for (int i = position; i < finished.size(); i++) {
      ParagraphState state = states.apply(paragraphs.get(i));
      if (state.running() || !state.finished().equals(finished.get(i))) {
        return Optional.of(paragraphs.get(i));
      }
    }
    return Optional.empty();
  }
}
