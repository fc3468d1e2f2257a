// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.words.Words;

/** Names the servers whose clocks are wrong. Pure functions. */
final class ClockHealth {

  /** Far above the delay of a heartbeat, which looks like a clock that is behind. */
  private static final long WRONG_MILLIS = 30_000;

  private ClockHealth() {}

  /**
   * @param names the names of the members, by id
   * @param agreed whether there is a time for schedules
   */
  static List<Statement> of(List<ServerLoad> loads, Map<String, String> names, boolean agreed) {
    List<Statement> statements = new ArrayList<>();
    for (ServerLoad load : loads) {
      long ahead = load.getClockAheadMillis();
      String name = names.get(load.getServer());
      if (name != null && Math.abs(ahead) > WRONG_MILLIS) {
        // Rounded, so that two hours do not appear as 1 h 59 min.
        Duration difference = Duration.ofSeconds(Math.round(Math.abs(ahead) / 10_000.0) * 10);
        statements.add(
            Statement.of(
                agreed ? Statement.Level.WARNING : Statement.Level.ERROR,
                "The clock of "
                    + name
                    + " is "
                    + Words.time(difference)
                    + (ahead > 0 ? " ahead" : " behind")
                    + (agreed ? "." : ", or that of another server is wrong."),
                agreed
                    ? "Schedules follow the other servers. Code on "
                        + name
                        + " sees its wrong time, and logins can end early."
                    : "No scheduled note starts: too few servers run to decide which clock is right.",
                "Synchronise the clocks of all machines, for example with NTP. No restart is needed."));
      }
    }
    return statements;
  }
}
