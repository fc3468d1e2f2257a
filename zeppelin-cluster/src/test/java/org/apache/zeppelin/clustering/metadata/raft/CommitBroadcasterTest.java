// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.fixtures.Timers;
import org.junit.Test;

public class CommitBroadcasterTest {

  private final List<Runnable> timers = new ArrayList<>();
  private final ScheduledExecutorService clock = Timers.into(timers);
  private final List<String> told = new ArrayList<>();
  private boolean leads = true;
  private List<String> others = List.of("b", "c");
  private Predicate<String> tell = told::add;
  private final CommitBroadcaster news =
      new CommitBroadcaster(clock, () -> leads, () -> others, server -> tell.test(server), 1);

  private void timer() {
    assertEquals(1, timers.size());
    timers.remove(0).run();
  }

  @Test
  public void commitsInQuickSuccessionShareABroadcast() {
    news.committed();
    news.committed();
    verify(clock).schedule(any(Runnable.class), anyLong(), any());
    timer();
    assertEquals(List.of("b", "c"), told);
    news.committed();
    news.committed();
    timer();
    assertEquals(List.of("b", "c", "b", "c"), told);
    timer();
    assertEquals("nothing new was committed", 4, told.size());
    assertEquals(List.of(), timers);
    news.committed();
    timer();
    assertEquals(6, told.size());
  }

  @Test
  public void aCommitDuringABroadcastCausesAnotherBroadcast() {
    others = List.of("b");
    tell =
        server -> {
          told.add(server);
          if (told.size() < 3) {
            news.committed();
          }
          return true;
        };
    news.committed();
    for (int turn = 1; turn <= 3; turn++) {
      timer();
      assertEquals(turn, told.size());
    }
    timer();
    assertEquals(3, told.size());
    assertEquals(List.of(), timers);
  }

  @Test
  public void aServerWithoutTheEntryIsTriedAgain() {
    Set<String> behind = new HashSet<>(Set.of("c"));
    tell = server -> !behind.contains(server) && told.add(server);
    news.committed();
    timer();
    timer();
    assertEquals(List.of("b"), told);
    behind.clear();
    timer();
    assertEquals(List.of("b", "c"), told);
    timer();
    assertEquals(List.of(), timers);

    behind.add("b");
    news.committed();
    timer();
    assertEquals(List.of("b", "c", "c"), told);
    news.committed();
    timer();
    assertEquals("the other server gets the new commit", List.of("b", "c", "c", "c"), told);
    int turns = 0;
    while (!timers.isEmpty()) {
      timer();
      turns++;
    }
    assertTrue("number of retries: " + turns, turns > 3 && turns < 600);
    assertEquals(4, told.size());
  }

  @Test
  public void anErrorForOneServerDoesNotAffectTheOthers() {
    tell =
        server -> {
          if (server.equals("b")) {
            throw new IllegalStateException("b");
          }
          return told.add(server);
        };
    for (int commit = 1; commit <= 2; commit++) {
      news.committed();
      timer();
      assertEquals(commit, told.size());
      timer();
      assertEquals(List.of(), timers);
    }
  }

  @Test
  public void onlyTheLeaderBroadcasts() {
    leads = false;
    news.committed();
    assertEquals(List.of(), timers);
  }

  @Test
  public void aCommitAfterTheCloseCausesNoError() {
    when(clock.schedule(any(Runnable.class), anyLong(), any()))
        .thenThrow(new RejectedExecutionException());
    news.committed();
    verify(clock).schedule(any(Runnable.class), anyLong(), any());
    assertEquals(List.of(), told);
  }

  @Test
  public void onlyTheNamedServersAreToldOfASave() {
    news.saved(Set.of("c"));
    news.saved(Set.of("the leader"));
    timer();
    timer();
    assertEquals(List.of("c"), told);
    assertEquals(List.of(), timers);
  }
}
