// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;

import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;
import org.apache.zeppelin.clustering.servers.wire.HeartbeatReply;
import org.junit.Test;

/** The clocks of servers together with the leader's {@link ClockAgreement}. */
public class ScheduleClockTest {

  private static final long HOUR = 3_600_000;

  private final long[] errors = new long[5];
  private final ScheduleClock[] clocks = new ScheduleClock[5];
  private ClockAgreement leader = new ClockAgreement();
  private long now = 1_800_000_000_000L;
  private int voters = 3;

  private void start(int server) {
    long boot = now - server;
    clocks[server] = new ScheduleClock(() -> (now - boot) * 1_000_000, () -> now + errors[server]);
  }

  private void beat(int... servers) {
    for (int server : servers) {
      if (clocks[server] == null) {
        start(server);
      }
      Heartbeat heartbeat = new Heartbeat().setServer("s" + server);
      clocks[server].addTo(heartbeat);
      leader.put(heartbeat, now - 77);
      clocks[server].received(
          new HeartbeatReply(true).setScheduleMillis(leader.time(voters, now - 77).orElse(0)));
    }
  }

  @Test
  public void oneWrongClockChangesTheTimeOfNoServer() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      voters = 3 + seed % 3;
      leader = new ClockAgreement();
      for (int server = 0; server < voters; server++) {
        start(server);
      }
      for (int step = 0; step < 200; step++) {
        now += random.nextInt(1_000);
        int server = random.nextInt(voters);
        int event = random.nextInt(10);
        if (event == 0) {
          errors[0] = (random.nextInt(9) - 4) * HOUR;
        } else if (event == 1) {
          leader = new ClockAgreement();
        } else if (event == 2) {
          start(server);
        } else {
          beat(server);
        }
        assertEquals("seed " + seed, now, clocks[server].now().orElse(now));
      }
      beat(0, 1, 2, 0);
      assertEquals("seed " + seed, OptionalLong.of(now), clocks[0].now());
      assertEquals(errors[0], leader.aheadMillis("s0"));
      assertEquals(0, leader.aheadMillis("s1"));
    }
  }

  @Test
  public void ofTwoServersTheOneThatHasKeptItsTimeIsRight() {
    beat(0, 1, 0);
    for (long error : new long[] {HOUR, -HOUR}) {
      errors[0] = error;
      start(0);
      leader = new ClockAgreement();
      beat(0, 1, 0);
      assertEquals(OptionalLong.of(now), clocks[0].now());
    }
  }

  @Test
  public void twoServersThatStartFarApartWaitForACorrection() {
    errors[0] = HOUR;
    beat(0, 1, 0);
    assertEquals(OptionalLong.empty(), clocks[0].now());
    errors[0] = 20_000;
    beat(0);
    assertEquals(OptionalLong.of(now), clocks[0].now());
  }

  @Test
  public void theOnlyServerFollowsItsClock() {
    beat(0, 1, 2);
    voters = 1;
    leader.retain(Set.of("s0"));
    errors[0] = HOUR;
    beat(0);
    assertEquals(OptionalLong.of(now + HOUR), clocks[0].now());
  }
}
