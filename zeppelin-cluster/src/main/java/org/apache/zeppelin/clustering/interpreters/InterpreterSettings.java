// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

/** Time limits for the start and the use of interpreter processes. Immutable. */
public final class InterpreterSettings {

  /** Name of the setting for {@link #closeTimeoutMillis}. */
  public static final String CLOSE_TIMEOUT = "zeppelin.cluster.interpreter.close.timeout.ms";

  private final long startTimeoutMillis;
  private final long callTimeoutMillis;
  private final long placementWaitMillis;
  private final long placementRecheckMillis;
  private final long closeTimeoutMillis;
  private final long graceMillis;

  /**
   * @param startTimeoutMillis time limit for the start of a process; longer than Zeppelin's launch
   *     timeout
   * @param callTimeoutMillis time limit for calls to other servers that do not start a process
   * @param placementWaitMillis how long a start waits while all servers are over their thresholds
   * @param placementRecheckMillis interval at which a waiting start checks the servers again
   * @param closeTimeoutMillis how long the interpreters of a process may take to close
   * @param graceMillis how long runs wait for a process that does not answer
   */
  public InterpreterSettings(
      long startTimeoutMillis,
      long callTimeoutMillis,
      long placementWaitMillis,
      long placementRecheckMillis,
      long closeTimeoutMillis,
      long graceMillis) {
    this.startTimeoutMillis = startTimeoutMillis;
    this.callTimeoutMillis = callTimeoutMillis;
    this.placementWaitMillis = placementWaitMillis;
    this.placementRecheckMillis = placementRecheckMillis;
    this.closeTimeoutMillis = closeTimeoutMillis;
    this.graceMillis = graceMillis;
  }

  public long startTimeoutMillis() {
    return startTimeoutMillis;
  }

  public long callTimeoutMillis() {
    return callTimeoutMillis;
  }

  public long placementWaitMillis() {
    return placementWaitMillis;
  }

  public long placementRecheckMillis() {
    return placementRecheckMillis;
  }

  public long closeTimeoutMillis() {
    return closeTimeoutMillis;
  }

  public long graceMillis() {
    return graceMillis;
  }

  /** Time limit for calls that close a session or stop a process. */
  long stopTimeoutMillis() {
    return closeTimeoutMillis + callTimeoutMillis;
  }
}
