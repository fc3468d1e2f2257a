// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Test;

public class BoundedWaitTest {

  private static final long MINUTE_MILLIS = 60_000;

  @Test
  public void theWaitEndsWithTheWorkOrAfterTheTimeout() throws Exception {
    BoundedWait wait = new BoundedWait(1, 1);
    assertFalse(wait.ended(new CompletableFuture<>()));
    assertTrue(wait.ended(CompletableFuture.completedFuture("")));
    assertThrows(
        ExecutionException.class,
        () -> wait.ended(CompletableFuture.failedFuture(new IllegalStateException())));
  }

  @Test(timeout = MINUTE_MILLIS)
  public void callsAboveTheLimitDoNotWait() throws Exception {
    BoundedWait wait = new BoundedWait(1, 10 * MINUTE_MILLIS);
    CompletableFuture<Void> work = new CompletableFuture<>();
    FutureTask<Boolean> first = new FutureTask<>(() -> wait.ended(work));
    DaemonThreads.start("first", first);
    while (work.getNumberOfDependents() == 0) {
      Thread.onSpinWait();
    }
    assertFalse(wait.ended(work));
    work.complete(null);
    assertTrue(first.get());
    assertTrue("the first call no longer counts", wait.ended(work));
  }
}
