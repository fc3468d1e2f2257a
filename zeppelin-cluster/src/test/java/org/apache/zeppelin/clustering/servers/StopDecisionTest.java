// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.servers.StopDecision.Verdict;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.junit.Test;

/** Each letter is a voter: online, drained, missing, or copying notes. The first one is to stop. */
public class StopDecisionTest {

  private static StopDecision decide(String states) {
    List<String> ids = new ArrayList<>();
    List<ServerView> all = new ArrayList<>();
    for (char state : states.toCharArray()) {
      String id = "host" + (ids.size() + 1);
      ids.add(id);
      ServerEntry entry =
          Drain.put(
              new ServerEntry().setId(id), Optional.of(Drain.STAY).filter(any -> state == 'd'));
      Load load = new Load().setNotes(new NoteCopies().setComplete(state != 'c'));
      all.add(
          state == 'm'
              ? ServerView.offline(id, false)
              : ServerView.present(entry, Optional.of(new ServerLoad().setLoad(load)), false));
    }
    return StopDecision.of("host1", all, Membership.of(ids, List.of()), RemainingWork.NONE);
  }

  @Test
  public void eachVerdictHasItsCase() {
    assertEquals(Verdict.SAFE, decide("doo").verdict());
    assertEquals(Verdict.SAFE, decide("dmooo").verdict());
    assertEquals(Verdict.BUSY, decide("ooo").verdict());
    assertEquals(Verdict.EARLY, decide("dco").verdict());
    assertEquals(Verdict.CAREFUL, decide("do").verdict());
    assertEquals(
        "host2 is drained too, and no majority of the voters would be online if all drained servers stop",
        decide("ddo").reason());
    assertEquals(Verdict.UNSAFE, decide("oom").verdict());
    assertEquals(
        "no majority of the voters would be online, because host3 does not answer",
        decide("dom").reason());
  }

  @Test
  public void noAllowedStopEndsAMajorityThatAllMembersTogetherWouldKeep() {
    Random random = new Random(1);
    for (int trial = 0; trial < 2_000; trial++) {
      StringBuilder states = new StringBuilder("d");
      random.ints(2 + random.nextInt(5), 0, 6).forEach(i -> states.append("ooodmc".charAt(i)));
      int majority = states.length() / 2 + 1;
      StopDecision stop = decide(states.toString());
      long staying = states.chars().filter(state -> state == 'o').count();
      long answering = states.chars().skip(1).filter(state -> state != 'm').count();
      assertEquals(states.toString(), staying >= majority, stop.verdict() == Verdict.SAFE);
      assertEquals(states.toString(), answering < majority, stop.verdict() == Verdict.UNSAFE);
    }
  }
}
