// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.Test;
import org.mockito.InOrder;

public class NoteMovesTest {

  private static final long HUNG_MILLIS = 60_000;

  private final NoteOwners owners = mock(NoteOwners.class);
  private final NoteReleaser releaser = mock(NoteReleaser.class);
  private final LocalNotes notes = mock(LocalNotes.class);
  private final NoteUses uses = new NoteUses(System::nanoTime);
  private final AtomicLong nanos = new AtomicLong();
  private final NoteMoves moves = new NoteMoves(owners, releaser, uses, notes, 100, nanos::get);

  /**
   * A scheduled run can take hours. If the server waited for it first, edits of other notes would
   * have no time to end.
   */
  @Test
  public void aStoppingServerReleasesIdleNotesFirst() throws Exception {
    when(owners.owned()).thenReturn(List.of("scheduled", "edited"));
    when(releaser.leave(any())).thenAnswer(call -> CompletableFuture.completedFuture(null));
    when(notes.idle("edited")).thenReturn(true);
    uses.enter("scheduled");
    moves.leave(100, HUNG_MILLIS);
    InOrder order = inOrder(releaser);
    order.verify(releaser).leave("edited");
    order.verify(releaser).leave("scheduled");
  }

  /** Without a majority, each release takes long. Hundreds of them would delay the stop. */
  @Test
  public void aStoppingServerLeavesOutIdleNotesWhenTheTimeIsOver() throws Exception {
    when(owners.owned()).thenReturn(List.of("first", "second", "scheduled"));
    when(notes.idle("first")).thenReturn(true);
    when(notes.idle("second")).thenReturn(true);
    when(releaser.leave(any()))
        .thenAnswer(
            call -> {
              nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
              return CompletableFuture.completedFuture(null);
            });
    moves.leave(100, HUNG_MILLIS);
    verify(releaser).leave("first");
    verify(releaser).leave("scheduled");
    verify(releaser, never()).leave("second");
  }

  /** Its session would last as long as it runs, and no other server could open its notes. */
  @Test(timeout = HUNG_MILLIS)
  public void aServerStopsAlthoughTheStorageHangs() throws Exception {
    CountDownLatch storage = new CountDownLatch(1);
    when(owners.owned()).thenReturn(List.of("n"));
    when(releaser.leave("n"))
        .thenAnswer(
            call -> {
              storage.await();
              return CompletableFuture.completedFuture(null);
            });
    moves.leave(100, 1);
    storage.countDown();
  }

  @Test
  public void aNoteThatCannotBeReleasedDoesNotKeepTheOthers() throws Exception {
    when(owners.owned()).thenReturn(List.of("damaged", "good"));
    when(notes.canLeave(any())).thenReturn(true);
    doThrow(new IllegalStateException("on purpose")).when(releaser).giveAway("damaged");
    assertEquals(List.of("damaged"), moves.giveAway(false));
    verify(releaser).giveAway("good");
  }

  @Test
  public void aNoteStaysWithARequestARecentRunOrAChangeDuringItsSave() throws Exception {
    when(owners.owns("n")).thenReturn(true);
    when(notes.idle("n")).thenReturn(true);
    uses.enter("n");
    assertFalse(moves.giveAwayIf("n", () -> true));
    uses.exit("n");
    when(notes.hasJustRun("n")).thenReturn(true, false);
    assertFalse(moves.giveAwayIf("n", () -> true));
    assertFalse(moves.giveAwayIf("n", List.of(true, false).iterator()::next));
    verify(releaser, never()).giveAwaySaved("n");

    assertTrue(moves.giveAwayIf("n", () -> true));
    verify(releaser).giveAwaySaved("n");
    assertTrue(uses.enter("n"));
  }
}
