// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.fixtures.Timers;
import org.junit.Before;
import org.junit.Test;

/** Counts the runs that changes of the log cause. */
public class ChangeFollowerTest {

  private final Queue<Runnable> scheduled = new ArrayDeque<>();
  private final List<MetadataListener> listeners = new ArrayList<>();
  private final BooleanSupplier work = mock(BooleanSupplier.class);
  private final ScheduledExecutorService executor = Timers.into(scheduled);
  private ChangeFollower follower;
  private Runnable minute;

  @Before
  public void start() {
    Metadata metadata = mock(Metadata.class);
    when(metadata.watch(any())).thenAnswer(call -> watch(call.getArgument(0)));

    when(work.getAsBoolean()).thenReturn(true);
    when(executor.scheduleWithFixedDelay(any(), anyLong(), anyLong(), any()))
        .thenAnswer(
            call -> {
              minute = call.getArgument(0);
              return null;
            });
    follower = new ChangeFollower(metadata, executor, 1_000, work);
    follower.start(0);
    assertEquals(1, runs());
  }

  private Watch watch(MetadataListener listener) {
    listeners.add(listener);
    Watch watch = mock(Watch.class);
    doAnswer(call -> listeners.remove(listener)).when(watch).close();
    return watch;
  }

  private void change() {
    List.copyOf(listeners).forEach(listener -> listener.completed(1));
  }

  /** Lets the pauses pass until the follower rests, or has run ten times. */
  private int runs() {
    int runs = 0;
    while (!scheduled.isEmpty() && runs < 10) {
      scheduled.remove().run();
      runs++;
    }
    return runs;
  }

  @Test
  public void changesWithinAPauseShareOneRunAndReachNoListener() {
    change();
    assertEquals(List.of(), listeners);
    change();
    follower.wake();
    assertEquals(1, runs());
    assertEquals(1, listeners.size());
  }

  @Test
  public void aChangeOrAWakeDuringTheWorkGetsAnotherRun() {
    when(work.getAsBoolean())
        .thenAnswer(
            call -> {
              change();
              return true;
            })
        .thenAnswer(
            call -> {
              follower.wake();
              return true;
            })
        .thenReturn(true);
    follower.wake();
    assertEquals(3, runs());
  }

  @Test
  public void thePeriodicRunReplacesAScheduledOrDroppedOne() {
    change();
    scheduled.clear();
    minute.run();
    change();
    minute.run();
    minute.run();
    assertEquals(1, listeners.size());
    clearInvocations(work);
    change();
    runs();
    verify(work).getAsBoolean();
  }

  @Test
  public void unfinishedAndFailedWorkContinuesWithoutAChange() {
    when(work.getAsBoolean())
        .thenReturn(false)
        .thenThrow(new OutOfMemoryError("on purpose"))
        .thenReturn(true);
    change();
    assertEquals(3, runs());
  }
}
