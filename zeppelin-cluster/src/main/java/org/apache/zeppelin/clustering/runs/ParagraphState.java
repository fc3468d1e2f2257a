// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

import java.util.Optional;

/** What a note says about the last execution of a paragraph. Immutable. */
public final class ParagraphState {
  private final String started;

  private final boolean running;
  private final Step end;

  /**
   * @param started identifies the execution; only compared for equality
   * @param running true if the process has reported the execution as running
   * @param end how the execution has ended; null if it has not
   */
  public ParagraphState(String started, boolean running, Step end) {
    this.started = started;

    this.running = running;
    this.end = end;
  }

  String started() {
    return started;
  }

  boolean running() {
    return running;
  }

  Optional<Step> end() {
    return Optional.ofNullable(end);
  }
}
