// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli.client;

/** The exit statuses of the commands. Scripts depend on them, so they never change. */
public final class ExitStatus {

  public static final int OK = 0;

  /** The cluster or the installation has a problem, or a time limit was reached. */
  public static final int PROBLEM = 1;

  public static final int USAGE = 2;

  public static final int UNREACHABLE = 3;

  public static final int NOT_PERMITTED = 4;

  /** The state of the cluster does not allow the action, or the action failed. */
  public static final int REFUSED = 5;

  /** The run of a note has failed, or was cancelled, skipped or missed. */
  public static final int RUN_FAILED = 6;

  private ExitStatus() {}
}
