// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

/** How one paragraph of a run has ended. Immutable. */
public final class Step {
  /** The effect on the run. */
  public enum Kind {
    /** The paragraph has finished, or was left out. */
    DONE,
    /** The run ends, unless its plan goes on after errors. */
    ERROR,
    /** Zeppelin has no such interpreter. The run goes on, and fails at its end. */
    PASSED,
    /** A user has cancelled the paragraph. */
    ABORTED,

    /** The paragraph was not run, and no further one may. */
    REFUSED,
    /** The process was lost, or nobody knows whether the paragraph ran. */
    LOST
  }

  public static final Step DONE = new Step(Kind.DONE, "");

  private final Kind kind;
  private final String error;

  public Step(Kind kind, String error) {
    this.kind = kind;
    this.error = error;
  }

  Kind kind() {
    return kind;
  }

  String error() {
    return error;
  }
}
