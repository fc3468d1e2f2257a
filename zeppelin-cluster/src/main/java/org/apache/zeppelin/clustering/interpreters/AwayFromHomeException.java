// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import org.apache.zeppelin.clustering.config.Settings;

/**
 * Thrown when a job that nobody watches cannot have a process at its home now. The message is the
 * error of a job that waits no longer. It is short, because the record of a run cuts it.
 */
public final class AwayFromHomeException extends IOException {

  private final String waiting;

  /**
   * @param cause a clause, such as "host1:6000 is OFFLINE"
   */
  AwayFromHomeException(GroupRequest request, String cause) {
    super(
        "Not run: interpreter "
            + request.settingName()
            + " needs its home, but "
            + cause
            + ". If all machines have its files, an administrator can set its property "
            + Settings.PLACEMENT_POLICY.key()
            + "=least-loaded.");
    this.waiting = "Interpreter " + request.settingName() + " waits for its home: " + cause + ".";
  }

  /** The text for a paragraph that still waits. */
  String waiting() {
    return waiting;
  }
}
