// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

/** How a job has ended. It follows from what its process has done, not from what was asked. */
public enum Outcome {
  /** The interpreter has answered without an error. A cancel, if any, came too late. */
  FINISHED,
  /** The code has failed, or was refused. */
  FAILED,
  /** The process has ended, or nobody can know the result. */
  LOST,
  /** A user has cancelled the job before its turn. */
  WITHDRAWN,
  /** A user has cancelled the job in its turn, but before its code began. */
  NOT_BEGUN,
  /** A user has cancelled code that may have begun. */
  INTERRUPTED,
  /** The interpreter was stopped before the code began. */
  DROPPED,
  /** The interpreter was stopped, and the code may have begun. */
  STOPPED
}
