// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertSame;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.fixtures.Timers;
import org.junit.Test;

public class CommitIndexRequestTest {

  private long stored = 10;
  private final List<Runnable> due = new ArrayList<>();
  private final ScheduledExecutorService clock = Timers.into(due);
  private final List<CompletableFuture<Void>> statusClient = new ArrayList<>();
  private final CommitIndexRequest nudge =
      new CommitIndexRequest(
          clock,
          () -> stored,
          () -> {
            statusClient.add(new CompletableFuture<>());
            return statusClient.get(statusClient.size() - 1);
          },
          5);

  @Test
  public void aCompletedReadCausesNoRequest() {
    CompletableFuture<String> there = CompletableFuture.completedFuture("x");
    assertSame(there, nudge.hurry(there, 10));
    assertEquals(List.of(), due);
    CompletableFuture<String> soon = nudge.hurry(new CompletableFuture<>(), 10);
    verify(clock).schedule(any(Runnable.class), anyLong(), eq(TimeUnit.MILLISECONDS));
    soon.complete("x");
    due.get(0).run();
    assertEquals(0, statusClient.size());
  }

  @Test
  public void readsThatWaitTogetherShareARequest() {
    nudge.hurry(new CompletableFuture<>(), 10);
    nudge.hurry(new CompletableFuture<>(), 10);
    List.copyOf(due).forEach(Runnable::run);
    assertEquals(1, statusClient.size());
    statusClient.get(0).completeExceptionally(new IllegalStateException("no leader"));
    nudge.hurry(new CompletableFuture<>(), 10);
    due.get(due.size() - 1).run();
    assertEquals("a later read causes another request", 2, statusClient.size());
  }

  @Test
  public void noRequestIsSentBeforeTheEntryIsStored() {
    CompletableFuture<String> waiting = nudge.hurry(new CompletableFuture<>(), 11);
    due.get(0).run();
    assertEquals(0, statusClient.size());
    stored = 11;
    due.get(1).run();
    assertEquals(1, statusClient.size());
    statusClient.get(0).complete(null);
    due.get(2).run();
    assertEquals("repeated, because the first one had no effect", 2, statusClient.size());
    waiting.complete("x");
    due.get(3).run();
    assertEquals(2, statusClient.size());
    assertEquals("no further attempt for a completed read", 4, due.size());
  }

  @Test
  public void requestsEndAfterNineAttempts() {
    nudge.hurry(new CompletableFuture<>(), 11);
    for (int i = 0; i < due.size(); i++) {
      due.get(i).run();
    }
    assertEquals(9, due.size());
  }

  @Test
  public void aReadAfterTheCloseCausesNoError() {
    when(clock.schedule(any(Runnable.class), anyLong(), any()))
        .thenThrow(new RejectedExecutionException());
    CompletableFuture<String> waiting = new CompletableFuture<>();
    assertSame(waiting, nudge.hurry(waiting, 10));
  }
}
