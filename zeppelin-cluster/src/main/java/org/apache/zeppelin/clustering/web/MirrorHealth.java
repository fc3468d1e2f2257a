// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.time.Duration;
import java.util.Optional;
import org.apache.zeppelin.clustering.web.Statement.Level;
import org.apache.zeppelin.clustering.words.Words;

/** Tells administrators about the Git mirror. Pure functions. */
final class MirrorHealth {

  private MirrorHealth() {}

  /**
   * @param delay empty before the first push
   * @param server name of the server that made the last attempt
   * @param failure of the last attempt; empty if there was none
   */
  static Statement of(Optional<Duration> delay, String server, String failure) {
    String title =
        delay
            .map(time -> "The Git mirror was up to date " + Words.time(time) + " ago.")
            .orElse("The Git mirror is not complete yet.");
    return failure.isEmpty()
        ? Statement.of(
            delay.isPresent() ? Level.OK : Level.INFO,
            title,
            (delay.isPresent() ? server + " pushes. " : "")
                + "Readers of the remote see all notes, also private ones.")
        : Statement.of(
            Level.WARNING,
            title,
            "The last attempt has failed on " + server + ". " + failure + ".",
            "Check the remote, and the settings zeppelin.cluster.mirror.* on " + server + ".");
  }
}
