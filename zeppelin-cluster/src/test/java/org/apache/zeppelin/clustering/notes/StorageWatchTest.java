// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.Test;

/** Tests when a remote storage counts as hanging. */
public class StorageWatchTest {

  private final AtomicLong nanos = new AtomicLong();
  private final Deque<Runnable> reads = new ArrayDeque<>();
  private final StorageWatch watch = new StorageWatch(5_000, reads::add, nanos::get);

  private boolean hangsAfter(long seconds) {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    boolean before = watch.hangs();
    boolean changed = watch.tick(() -> {});
    assertEquals(before != watch.hangs(), changed);
    return watch.hangs();
  }

  @Test
  public void onlyAReadInTimeIsARecovery() {
    assertFalse(hangsAfter(0));
    assertFalse(hangsAfter(4));
    assertTrue(hangsAfter(1));
    assertTrue(hangsAfter(60));
    assertEquals(1, reads.size());
    reads.remove().run();
    assertTrue(hangsAfter(1));
    reads.remove().run();
    assertFalse(hangsAfter(1));
  }
}
