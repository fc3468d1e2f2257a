// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.NoRoomException;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.release.NoteLoads;
import org.apache.zeppelin.clustering.zeppelin.release.UnloadableNoteException;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.junit.Before;
import org.junit.Test;

/** What follows when a note cannot be loaded. */
public class FailedLoadsTest {

  private static final long HOUR_MILLIS = 3_600_000;

  private final NoteManager known = mock(NoteManager.class);
  private final ZeppelinRelease zeppelin = mock(ZeppelinRelease.class);
  private final Recovery recovery = mock(Recovery.class);
  private final ManualReconciler work = new ManualReconciler();
  private final AtomicInteger loads = new AtomicInteger();
  private final ZeppelinNotes notes =
      new ZeppelinNotes(
          known,
          null,
          null,
          zeppelin,
          null,
          null,
          mock(ZeppelinTree.class),
          new ThreadFlag(),
          () -> recovery,
          null);

  @Before
  public void listTheNote() {
    when(known.getNotesInfo()).thenReturn(Map.of("n", "/n"));
    notes.repeatLoads(work.reconciler, noteId -> true);
  }

  /** Counts the loads from the storage, and lets them end like this one. */
  private void loadsEndLike(HeapRoom.Load<Note> load) throws IOException {
    doAnswer(
            call -> {
              notes.requireLoadable("n");
              loads.incrementAndGet();
              return load.run();
            })
        .when(zeppelin)
        .withNote(any(), any(), anyBoolean(), any());
  }

  private void claimWithAnExhaustedHeap() throws IOException {
    loadsEndLike(
        () -> {
          throw new OutOfMemoryError("of the test");
        });
    notes.reload("n");
  }

  @Test
  public void aNoteThatExhaustsTheHeapAgainIsLoadedOnlyForARequest() throws IOException {
    claimWithAnExhaustedHeap();
    work.pass(HOUR_MILLIS);
    assertEquals(2, loads.get());

    loadsEndLike(() -> null);
    notes.retryLoad("n");
    verify(recovery).recover("n");
  }

  @Test
  public void aLoadIsRepeatedUntilTheHeapHasRoom() throws IOException {
    claimWithAnExhaustedHeap();
    IOException full = mock(NoRoomException.class, CALLS_REAL_METHODS);
    loadsEndLike(
        () -> {
          throw full;
        });
    work.pass(HOUR_MILLIS);

    loadsEndLike(() -> null);
    work.pass(HOUR_MILLIS);
    verify(recovery).recover("n");
  }

  @Test
  public void aLoadIsRepeatedWhileARunWaitsForIt() throws IOException {
    when(recovery.hasRun("n")).thenReturn(true);
    claimWithAnExhaustedHeap();
    work.pass(HOUR_MILLIS);

    loadsEndLike(() -> null);
    work.pass(HOUR_MILLIS);
    verify(recovery).recover("n");
  }

  @Test(timeout = 60_000)
  public void requestsThatHaveWaitedForAFailedLoadDoNotRepeatIt() throws Exception {
    claimWithAnExhaustedHeap();
    loads.set(0);
    FutureTask<UnloadableNoteException> second =
        new FutureTask<>(
            () -> {
              notes.retryLoad("n");
              return assertThrows(UnloadableNoteException.class, () -> notes.requireLoadable("n"));
            });
    Thread waiting = new Thread(second);
    Thread first = Thread.currentThread();
    loadsEndLike(
        () -> {
          if (loads.get() == 1) {
            waiting.start();
            while (!isBlockedBy(waiting, first)) {
              assertFalse(second.isDone());
            }
          }
          throw new IOException("The wait for memory has ended");
        });

    assertThrows(IOException.class, () -> notes.retryLoad("n"));
    assertTrue(second.get().getMessage().contains("raise -Xmx"));
    assertEquals(1, loads.get());
  }

  private static boolean isBlockedBy(Thread waiting, Thread owner) {
    ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(waiting.threadId());
    return info != null && info.getLockOwnerId() == owner.threadId();
  }

  @Test
  public void theRunsOfANoteGoOnAfterItsLoadHasMetAFullHeap() throws IOException {
    when(zeppelin.withNote(any(), any(), anyBoolean(), any()))
        .thenThrow(new OutOfMemoryError("of the test"))
        .thenAnswer(
            call -> {
              notes.requireLoadable("n");
              return null;
            });

    notes.reload("n");
    UnloadableNoteException refusal =
        assertThrows(UnloadableNoteException.class, () -> notes.requireLoadable("n"));
    assertFalse(refusal.isLasting());
    assertTrue(refusal.getMessage(), refusal.getMessage().contains("raise -Xmx"));
    notes.retryLoad("n");

    notes.requireLoadable("n");
    verify(recovery).recover("n");
  }

  @Test
  public void theErrorOfADamagedNoteLacksItsText() {
    IOException error =
        assertThrows(
            UnloadableNoteException.class,
            () -> NoteLoads.load("n", 0, () -> Note.fromJson("n", "{\"name\":\"secret\",")));
    assertFalse(Throwables.getStackTraceAsString(error).contains("secret"));
  }
}
