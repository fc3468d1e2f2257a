// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.heap;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.Test;

/** When a load gets room in the heap, waits for it, or is refused. */
public class HeapRoomTest {

  private static final long MB = 1 << 20;

  private final FakeUsage usage = new FakeUsage();
  private final HeapRoom impatient = new HeapRoom(1_000 * MB, usage, 0);

  private static final class FakeUsage implements HeapRoom.Usage {
    private long live;
    private long garbage;
    private boolean collects = true;

    @Override
    public long bytes() {
      return live + garbage;
    }

    @Override
    public boolean collect() {
      garbage = collects ? 0 : garbage;
      return collects;
    }
  }

  @Test
  public void aTextThatNeverFitsIsNotRead() throws IOException {
    assertTrue(impatient.maxAcceptedBytes() < impatient.maxLoadedBytes());
    assertTrue(impatient.load(impatient.maxLoadedBytes(), () -> true));
    assertThrows(
        TooLargeException.class, () -> impatient.load(impatient.maxLoadedBytes() + 1, () -> true));
  }

  @Test
  public void aFullHeapRefusesLargeLoadsUntilItHasRoom() throws IOException {
    usage.live = 950 * MB;
    IOException refusal =
        assertThrows(IOException.class, () -> impatient.load(100 * MB, () -> true));
    assertTrue(
        refusal.getMessage(), refusal.getMessage().contains("no memory for a note of 100 MB"));
    assertTrue(impatient.load(MB, () -> true));
    usage.live = 0;
    assertTrue(impatient.load(100 * MB, () -> true));
  }

  @Test(timeout = 60_000)
  public void workThatNeedsNoNoteDoesNotWaitForRoom() throws IOException {
    HeapRoom room = new HeapRoom(1_000 * MB, usage, 600_000);
    usage.garbage = 950 * MB;
    assertTrue(room.withoutWaiting(() -> room.load(100 * MB, () -> true)));
    usage.live = 950 * MB;
    assertThrows(
        NoRoomException.class, () -> room.withoutWaiting(() -> room.load(100 * MB, () -> true)));
  }

  /** One request can load a note without a claim, with its claim, and at its admission. */
  @Test
  public void aLoadThatHasJustExhaustedTheHeapIsNotRepeated() throws IOException {
    HeapRoom.Load<Void> exhausting =
        () -> {
          throw new IOException(new OutOfMemoryError("of the test"));
        };
    HeapRoom room = new HeapRoom(1_000 * MB, usage, 600_000);
    assertThrows(IOException.class, () -> room.load(200 * MB, exhausting));
    assertThrows(NoRoomException.class, () -> room.load(200 * MB, () -> true));
    assertTrue("another text", room.load(199 * MB, () -> true));

    assertThrows(IOException.class, () -> impatient.load(200 * MB, exhausting));
    assertTrue("after the pause", impatient.load(200 * MB, () -> true));
  }

  @Test
  public void loadsOverlapOnlyIfEachHasRoomForOneLongString() throws IOException {
    assertTrue(impatient.load(100 * MB, () -> impatient.load(100 * MB, () -> true)));
    assertThrows(
        IOException.class,
        () -> impatient.load(200 * MB, () -> impatient.load(200 * MB, () -> true)));
  }

  @Test
  public void garbageRefusesNoLoad() throws IOException {
    for (boolean collects : List.of(true, false, false)) {
      usage.collects = collects;
      usage.garbage = 950 * MB;
      assertTrue(impatient.load(100 * MB, () -> true));
    }
  }

  @Test(timeout = 60_000)
  public void aLoadWaitsForTheEndOfAnotherAlsoIfThatFails() throws Exception {
    usage.live = 400 * MB;
    HeapRoom room = new HeapRoom(1_000 * MB, usage, 60_000);
    FutureTask<Boolean> second = new FutureTask<>(() -> room.load(150 * MB, () -> true));
    Thread thread = new Thread(second);
    HeapRoom.Load<Void> first =
        () -> {
          thread.start();
          while (thread.getState() != Thread.State.TIMED_WAITING) {
            assertFalse(second.isDone());
          }
          throw new OutOfMemoryError("of the test");
        };
    assertThrows(OutOfMemoryError.class, () -> room.load(160 * MB, first));
    assertTrue(second.get());
  }
}
