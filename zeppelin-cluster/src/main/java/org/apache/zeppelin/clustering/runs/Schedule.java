// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

/** When a note runs by itself. Immutable. */
public final class Schedule {
  private final String noteId;
  private final String expression;
  private final long nextMillis;

  public Schedule(String noteId, String expression, long nextMillis) {
    this.noteId = noteId;
    this.expression = expression;
    this.nextMillis = nextMillis;
  }

  public String noteId() {
    return noteId;
  }

  /** In the syntax of Quartz. */
  public String expression() {
    return expression;
  }

  /** The next due time in milliseconds since 1970; 0 if there is none. */
  public long nextMillis() {
    return nextMillis;
  }
}
