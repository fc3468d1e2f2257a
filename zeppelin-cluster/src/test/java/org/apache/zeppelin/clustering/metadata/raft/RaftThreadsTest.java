// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.apache.zeppelin.clustering.metadata.Await;
import org.junit.Test;

/** Fails if a release of Ratis keeps its timers in another way. */
public class RaftThreadsTest {
  @Test
  public void allTimeoutsShareOneThread() throws Exception {
    RaftThreads.limit();
    List<Thread> threads = new CopyOnWriteArrayList<>();
    CountDownLatch scheduled = new CountDownLatch(1);
    for (int i = 0; i < 16; i++) {
      TimeoutExecutor.getInstance()
          .onTimeout(
              TimeDuration.ZERO,
              () -> {
                scheduled.await();
                threads.add(Thread.currentThread());
              },
              failure -> {});
    }
    scheduled.countDown();
    Await.until("all timeouts", () -> threads.size() == 16);
    assertEquals(1, Set.copyOf(threads).size());
  }
}
