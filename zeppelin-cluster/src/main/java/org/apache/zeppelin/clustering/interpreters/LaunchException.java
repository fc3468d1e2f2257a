// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.rpc.wire.LaunchFailure;

/** Thrown when no server could start a process. The message contains the cause of each server. */
public final class LaunchException extends IOException {

  private final boolean byUser;

  public LaunchException(String message, List<LaunchFailure> failures) {
    this(message, failures, false);
  }

  /**
   * @param byUser true if the user has reached a limit, or somebody has cancelled the start
   */
  LaunchException(String message, List<LaunchFailure> failures, boolean byUser) {
    super(message + describe(failures));
    this.byUser = byUser;
  }

  private static String describe(List<LaunchFailure> failures) {
    return failures.stream()
        .map(f -> "\n" + f.getServer() + ": " + f.getCause())
        .collect(Collectors.joining());
  }

  /** True if the failure says nothing about the health of the cluster. */
  boolean isByUser() {
    return byUser;
  }
}
