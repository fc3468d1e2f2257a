// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.DiskState.Level;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.junit.Test;

/** Simulates servers that write and poll once a second, each at another moment. */
public class DiskDecisionTest {
  private static final long NEVER = Long.MAX_VALUE;
  private static final int TICK = 250;

  private final List<Server> servers = new ArrayList<>();
  private final List<String> missing = new ArrayList<>();
  private final Set<Level> seen = EnumSet.noneOf(Level.class);
  private final Random random = new Random(1);
  private long now;

  private final class Server {
    private final String id = "host" + servers.size() + ":1";
    private final DiskDecision decision = new DiskDecision(id, 5_000);
    private final int pollsAt = TICK * random.nextInt(4);
    private long writesAt = now + (long) TICK * random.nextInt(4);

    private void step(long fsyncMillis) {
      if (now == writesAt) {
        decision.writeBegins(DiskState.METADATA, "/raft");
      }
      if (now - writesAt >= fsyncMillis) {
        decision.writeEnds(DiskState.METADATA);
        writesAt = now + 1_000;
      }
      List<String> ids = new ArrayList<>();
      for (Server other : servers) {
        ids.add(other.id);
        if (!other.id.equals(id) && now % 1_000 == pollsAt && !missing.contains(other.id)) {
          decision.reported(other.id, other.decision.own());
        }
      }
      decision.tick(TICK, Membership.of(ids, List.of()), missing);
      seen.add(decision.own().level());
    }
  }

  /** Returns the last level of the first server. */
  private Level run(int seconds, long... fsyncMillis) {
    while (servers.size() < fsyncMillis.length) {
      servers.add(new Server());
    }
    seen.clear();
    for (long end = now + 1_000L * seconds; now < end; now += TICK) {
      for (int i = 0; i < fsyncMillis.length; i++) {
        servers.get(i).step(fsyncMillis[i]);
      }
    }
    return servers.get(0).decision.own().level();
  }

  @Test
  public void aServerWithdrawsAfterTheTimeoutAndReturnsAfterSeveralWrites() {
    assertEquals(Level.SLOW, run(4, NEVER, 0, 0));
    assertEquals(Level.WITHDRAWN, run(2, NEVER, 0, 0));
    assertEquals(Level.WITHDRAWN, run(2, 0, 0, 0));
    assertEquals(Level.OK, run(2, 0, 0, 0));
  }

  @Test
  public void slowDisksAreOnlyReportedWhileTheOthersAreNoFaster() {
    run(60, 2_000, 0, 0);
    assertEquals(Set.of(Level.OK), seen);
    run(60, 4_500, 3_000, 3_000);
    assertEquals(Set.of(Level.OK, Level.SLOW), seen);
  }

  /** Each commit would wait for it on the leader. */
  @Test
  public void aServerWhoseDiskStaysSlowWithdrawsUntilItIsFast() {
    assertEquals(Level.SLOW, run(10, 4_500, 0, 0));
    assertEquals(Level.WITHDRAWN, run(15, 4_500, 0, 0));
    for (int second = 0; second < 60; second++) {
      assertEquals(Level.WITHDRAWN, run(1, 3_000, 0, 0));
    }
    assertEquals(Level.OK, run(6, 0, 0, 0));
  }

  @Test
  public void aDiskThatHasRecoveredWithTheOthersCausesNoWithdrawal() {
    DiskDecision decision = new DiskDecision("a:1", 5_000);
    Membership members = Membership.of(List.of("a:1", "b:1", "c:1"), List.of());
    decision.writeBegins(DiskState.METADATA, "/raft");
    decision.tick(5_500, members, missing);
    decision.writeEnds(DiskState.METADATA);
    decision.reported("b:1", DiskState.WORKING);
    decision.reported("c:1", DiskState.WORKING);
    decision.tick(TICK, members, missing);
    assertEquals(Level.HANGING, decision.own().level());
  }

  @Test
  public void aHangingDiskIsWorseThanSlowOnes() {
    assertEquals(Level.WITHDRAWN, run(12, NEVER, 3_000, 3_000));
  }

  @Test
  public void noServerWithdrawsIfTheOthersAreNoBetterMajority() {
    long[][] cases = {
      {NEVER}, {NEVER, 0}, {NEVER, NEVER, 0}, {NEVER, NEVER, NEVER}, {6_000, 4_000, 4_000}
    };
    for (int trial = 0; trial < 50; trial++) {
      for (long[] disks : cases) {
        servers.clear();
        run(3, new long[disks.length]);
        assertEquals(Level.HANGING, run(30, disks));
        assertFalse(Arrays.toString(disks), seen.contains(Level.WITHDRAWN));
        assertEquals(Level.OK, run(6, new long[disks.length]));
        assertFalse(Arrays.toString(disks), seen.contains(Level.WITHDRAWN));
      }
    }
  }

  @Test
  public void aServerTakesPartAgainIfTheMajorityNeedsIt() {
    assertEquals(Level.WITHDRAWN, run(30, 6_000, 0, 0));
    missing.add("host1:1");
    assertEquals(Level.HANGING, run(1, 6_000, 0, 0));
  }

  @Test
  public void theReportOfALostServerIsDropped() {
    run(10, 0, NEVER, 0);
    assertEquals(Set.of("host1:1"), servers.get(0).decision.troubled().keySet());
    missing.add("host1:1");
    run(1, 0, NEVER, 0);
    assertEquals(Map.of(), servers.get(0).decision.troubled());
  }
}
