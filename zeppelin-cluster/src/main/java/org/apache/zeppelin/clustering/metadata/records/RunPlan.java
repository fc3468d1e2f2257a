// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.metadata.records;

import java.util.List;
import java.util.Optional;

/**
 * The part of a run that does not change. It is committed once, so that the commit for each
 * paragraph does not grow with the note. Immutable.
 */
public final class RunPlan {
  private final List<String> paragraphs;
  private final boolean goesOn;
  private final int restarts;
  private final String setup;
  private final Long timeoutMillis;

  /**
   * @param paragraphs their ids in the order of the run
   * @param goesOn true if an error in a paragraph does not end the run
   * @param restarts how often the run may start again from its top after the loss of a machine
   * @param timeoutMillis the time limit that the note sets; 0 for no limit, null if it sets none
   * @param setup what else {@code LocalRuns.reopen} needs; no texts of paragraphs
   */
  public RunPlan(
      List<String> paragraphs, boolean goesOn, int restarts, Long timeoutMillis, String setup) {
    this.paragraphs = List.copyOf(paragraphs);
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

  public boolean goesOn() {
    return goesOn;
  }

  public Optional<Long> timeoutMillis() {
    return Optional.ofNullable(timeoutMillis);
  }

  public int restarts() {
    return restarts;
  }
}
