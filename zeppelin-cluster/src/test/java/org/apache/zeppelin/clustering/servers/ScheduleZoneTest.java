// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;

import java.util.TimeZone;
import org.junit.Test;

public class ScheduleZoneTest {

  private final ScheduleZone zone = new ScheduleZone(TimeZone.getTimeZone("Europe/Berlin"));

  @Test
  public void theServersOwnZoneIsUsedUntilALeaderSendsAnother() {

    assertEquals("Europe/Berlin", zone.present().getID());
    zone.received("America/New_York");

    assertEquals("America/New_York", zone.present().getID());
    zone.received("Europe/Berlin");
    assertEquals("Europe/Berlin", zone.present().getID());
  }

  @Test
  public void anUnknownTimeZoneIsNotTakenForGmt() {
    zone.received("Europe/Unknown");

    assertEquals("Europe/Berlin", zone.present().getID());
    zone.received("GMT");

    assertEquals("GMT", zone.present().getID());
    zone.received("Europe/Unknown");
    assertEquals("Europe/Berlin", zone.present().getID());
  }
}
