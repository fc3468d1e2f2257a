// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.junit.Rule;
import org.junit.Test;

public class StartLocksTest {

  @Rule public final TestThreads threads = new TestThreads();

  private final StartLocks turns = new StartLocks();
  private final AtomicInteger ended = new AtomicInteger();

  private Future<Void> begin(String group, StartLocks.EndOther endOther) {
    return threads.start(() -> turns.begin(group, endOther));
  }

  @Test
  public void secondStartEndsTheFirstAndWaitsForIt() throws Exception {
    turns.begin("md", ended::incrementAndGet);
    assertEquals(0, ended.get());
    Future<Void> second = begin("md", ended::incrementAndGet);
    Await.until("the first start was asked twice to end", () -> ended.get() > 1);
    assertFalse(second.isDone());
    turns.end("md");
    second.get();
    turns.end("md");
    turns.begin("md", ended::incrementAndGet);
  }

  @Test
  public void startsOfDifferentGroupsDoNotWait() throws Exception {
    turns.begin("md", ended::incrementAndGet);
    turns.begin("sh", ended::incrementAndGet);
    assertEquals(0, ended.get());
  }

  @Test
  public void startWithAnOutdatedClaimFails() throws Exception {
    turns.begin("md", ended::incrementAndGet);
    Future<Void> second =
        begin(
            "md",
            () -> {
              throw new StaleException("a newer claim", 9);
            });
    Throwable failure = assertThrows(ExecutionException.class, second::get).getCause();
    assertTrue(failure instanceof StaleException);
    turns.end("md");
    turns.begin("md", ended::incrementAndGet);
  }
}
