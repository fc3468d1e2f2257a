// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.fixtures.Timers;
import org.junit.Before;
import org.junit.Test;

public class NoteListSenderTest {

  private static final long WORK = TimeUnit.MILLISECONDS.toNanos(40);

  private final ScheduledExecutorService executor = mock(ScheduledExecutorService.class);
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final NoteListSender sender = new NoteListSender(this::send, executor, () -> this.now);
  private Runnable meanwhile = () -> {};
  private long took = WORK;
  private long now;
  private int sent;

  @Before
  public void recordTasks() {
    when(executor.schedule(any(Runnable.class), anyLong(), any()))
        .thenAnswer(
            call -> {
              long at = now + call.<TimeUnit>getArgument(2).toNanos(call.getArgument(1));
              Runnable task = call.getArgument(0);
              tasks.add(
                  () -> {
                    now = Math.max(now, at);
                    task.run();
                  });
              return null;
            });
  }

  private void send() {
    sent++;
    now += took;
    meanwhile.run();
  }

  @Test
  public void severalChangesGiveOneList() {
    sender.changed();
    sender.changed();
    Timers.runAll(tasks);
    assertEquals(1, sent);
    assertEquals(WORK, now);
  }

  @Test
  public void continuousChangesTakeATenthOfTheTime() {
    meanwhile = () -> sender.changed();
    sender.changed();
    while (sent < 100) {
      tasks.remove().run();
    }
    assertEquals(99 * 10 * WORK + WORK, now);
  }

  @Test
  public void aChangeAfterThePauseIsSentAtOnce() {
    sender.changed();
    Timers.runAll(tasks);
    now += 9 * WORK;
    long changed = now;
    sender.changed();
    Timers.runAll(tasks);
    assertEquals(changed + WORK, now);
  }

  @Test
  public void aSlowListDelaysTheNextOneByAtMostFiveSeconds() {
    took = TimeUnit.MINUTES.toNanos(1);
    sender.changed();
    Timers.runAll(tasks);
    sender.changed();
    Timers.runAll(tasks);
    assertEquals(2 * took + TimeUnit.SECONDS.toNanos(5), now);
  }

  @Test
  public void aListThatFailsIsSentAgain() {
    meanwhile =
        () -> {
          meanwhile = () -> {};
          throw new IllegalStateException("the permissions cannot be read");
        };
    sender.changed();
    Timers.runAll(tasks);
    assertEquals(2, sent);
  }

  @Test
  public void aSlowListLetsTheAnswerToItsChangeGoFirst() {
    took = 2 * WORK;
    sender.changed();
    Timers.runAll(tasks);
    now += 9 * took;
    long changed = now;
    sender.changed();
    Timers.runAll(tasks);
    assertEquals(changed + TimeUnit.MILLISECONDS.toNanos(100) + took, now);
  }
}
