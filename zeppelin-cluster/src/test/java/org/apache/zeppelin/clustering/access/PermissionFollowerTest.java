// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.zeppelin.clustering.fixtures.Timers;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.junit.Test;

/** Counts how often Zeppelin's file with thousands of permissions is written. */
public class PermissionFollowerTest {

  private static final int NOTES = 5_000;

  private final AppliedLog log = new AppliedLog();
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final LocalPermissions local = mock(LocalPermissions.class);
  private MetadataListener listener;
  private int saves;

  private PermissionFollower start() throws InterruptedException {
    Watch watch = mock(Watch.class);
    when(watch.start()).thenAnswer(call -> log.metadata().local());
    when(log.metadata().watch(any()))
        .thenAnswer(
            call -> {
              listener = call.getArgument(0);
              return watch;
            });
    ScheduledExecutorService executor = Timers.into(tasks);
    doAnswer(call -> tasks.add(call.getArgument(0))).when(executor).execute(any());
    when(executor.awaitTermination(anyLong(), any())).thenReturn(true);
    doAnswer(call -> saves++).when(local).save();
    PermissionFollower follower = new PermissionFollower(log.metadata(), local, executor);
    follower.start();
    Timers.runAll(tasks);
    return follower;
  }

  @Test
  public void aLargeFileWaitsForSeveralChangesOrTheStop() throws InterruptedException {
    for (int i = 0; i < NOTES; i++) {
      log.permit("n" + i);
    }
    PermissionFollower follower = start();
    assertEquals(1, saves);

    for (int i = 0; i < 12; i++) {
      listener.changed(0, Keys.permission("n" + i), Optional.empty(), Optional.empty());
      Timers.runAll(tasks);
    }
    assertEquals(3, saves);
    follower.close();
    Timers.runAll(tasks);
    assertEquals(4, saves);
  }

  private void follow(String noteId) {
    listener.changed(0, Keys.permission(noteId), Optional.empty(), Optional.empty());
    Timers.runAll(tasks);
  }

  @Test
  public void theFirstPermissionsOfANoteSendNoSecondList() throws InterruptedException {
    start();
    log.permit("new");
    log.commit(EntryCommands.found("new", 0, "/new"));
    follow("new");
    verify(local, never()).show();
    log.permit("new");
    follow("new");
    verify(local).show();
  }
}
