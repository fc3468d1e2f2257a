// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.Test;

public class PollingScheduleTest {

  private static final List<String> VOTERS = List.of("a", "b", "c", "d");

  private final PollingSchedule turns = new PollingSchedule();

  private static List<String> listeners(int count) {
    return IntStream.range(0, count).mapToObj(i -> "l" + i).collect(Collectors.toList());
  }

  private Set<String> take(List<String> listeners, boolean votes) {
    Set<String> all = new HashSet<>(VOTERS);
    all.addAll(listeners);
    List<String> turn = turns.take(all, VOTERS, votes, false);
    assertEquals("no server twice: " + turn, turn.size(), Set.copyOf(turn).size());
    assertTrue(all.containsAll(turn));
    return Set.copyOf(turn);
  }

  @Test
  public void inASmallClusterAllServersArePolledInEachRound() {
    for (int count = 0; count <= 3; count++) {
      for (boolean votes : new boolean[] {true, false}) {
        assertEquals(VOTERS.size() + count, take(listeners(count), votes).size());
      }
    }
  }

  @Test
  public void aVoterPollsAllVotersInEachRound() {
    List<String> listeners = listeners(10);
    Set<String> asked = new HashSet<>();
    for (int round = 0; round < 10; round++) {
      Set<String> turn = take(listeners, true);
      assertEquals(VOTERS.size() + 1, turn.size());
      assertTrue(turn.containsAll(VOTERS));
      asked.addAll(turn);
    }
    assertTrue(asked.containsAll(listeners));
  }

  @Test
  public void aListenerPollsTheOthersInTurn() {
    List<String> listeners = listeners(10);
    Set<String> voters = new HashSet<>();
    Set<String> asked = new HashSet<>();
    for (int round = 0; round < 10; round++) {
      Set<String> turn = take(listeners, false);
      assertEquals(2, turn.size());
      asked.addAll(turn);
      voters.addAll(turn);
      voters.retainAll(VOTERS);
      assertEquals(Math.min(4, round + 1), voters.size());
    }
    assertTrue(asked.containsAll(listeners));
  }

  @Test
  public void aListenerSkipsRoundsWhileAllServersAnswer() {
    List<String> all = listeners(10);
    List<Integer> asked = new ArrayList<>();
    for (int turn = 0; turn < 7; turn++) {
      asked.add(turns.take(all, List.of(), false, true).size());
    }
    assertEquals(List.of(1, 0, 0, 1, 0, 0, 1), asked);
    assertEquals("a server is missing", 1, turns.take(all, List.of(), false, false).size());
    assertEquals("it is still missing", 1, turns.take(all, List.of(), false, false).size());
    assertEquals("all servers answer again", 0, turns.take(all, List.of(), false, true).size());
    assertEquals("a voter", 1, turns.take(all, List.of(), true, true).size());
    assertEquals("a voter skips no round", 1, turns.take(all, List.of(), true, true).size());
    assertEquals("a small cluster", 2, turns.take(listeners(2), List.of(), false, true).size());
    assertEquals("it skips no round", 2, turns.take(listeners(2), List.of(), false, true).size());
  }

  @Test
  public void theScheduleContinuesWhenServersAreRemoved() {
    take(listeners(10), false);
    take(listeners(10), false);
    assertEquals(2, take(listeners(4), false).size());
    assertEquals(VOTERS.size() + 1, take(listeners(4), true).size());
    assertEquals(VOTERS.size(), take(List.of(), false).size());
  }
}
