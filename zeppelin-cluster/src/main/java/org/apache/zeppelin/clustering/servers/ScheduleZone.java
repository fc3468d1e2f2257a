// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.TimeZone;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time zone in which notes are scheduled: the leader sends its {@link ZoneAgreement}. If each
 * server used its own, a nightly note would run once for each time zone. A server whose Java
 * release does not have that time zone uses its own. Thread-safe.
 */
public final class ScheduleZone {

  private static final Logger LOG = LoggerFactory.getLogger(ScheduleZone.class);

  private final TimeZone own;
  private volatile TimeZone present;

  /** The id that a leader has sent last. Guarded by this. */
  private String leaderId;

  /**
   * @param own this server's time zone, which is used until a leader has sent another
   */
  public ScheduleZone(TimeZone own) {
    this.own = own;
    this.present = own;
    this.leaderId = own.getID();
  }

  /** Sets the time zone that a leader has sent. */
  synchronized void received(String id) {
    if (id.equals(leaderId)) {
      return;
    }
    leaderId = id;
    TimeZone leaders = TimeZone.getTimeZone(id);
    if (!leaders.getID().equals(id)) {
      // Java returns GMT for an unknown id.
      present = own;
      LOG.warn(
          "Time zone of the leader is missing in this server's Java own={} leader={}. Notes that"
              + " this server owns are scheduled in its own time zone. Update Java on this server",
          own.getID(),
          id);
      return;
    }
    present = leaders;
  }

  public TimeZone present() {
    return present;
  }
}
