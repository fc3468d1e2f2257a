// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.concurrent.FutureTask;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Test;

public class NoteUsesTest {

  private final NoteUses uses = new NoteUses(System::nanoTime);

  @Test
  public void aClosedNoteIsNotUsedUntilItIsOpenedAgain() {
    assertTrue(uses.close("n", 0));
    assertFalse(uses.enter("n"));
    assertTrue("other notes are not closed", uses.enter("m"));
    uses.open("n");
    assertTrue(uses.enter("n"));
  }

  @Test
  public void closingWaitsForTheEndOfAllUses() throws Exception {
    uses.enter("n");
    uses.enter("n");
    FutureTask<Boolean> closed = new FutureTask<>(() -> uses.close("n", 60_000));
    DaemonThreads.start("closer", closed);
    uses.exit("n");
    assertFalse(closed.isDone());
    uses.exit("n");
    assertTrue(closed.get());
  }

  @Test
  public void closingStopsWaitingAfterTheTimeout() {
    uses.enter("n");
    assertFalse(uses.close("n", 1));
    assertFalse("the note is closed nevertheless", uses.enter("n"));
  }

  @Test
  public void closeUnusedDoesNotCloseANoteInUse() {
    uses.enter("n");
    assertFalse(uses.closeUnused("n"));
    assertTrue("the note is still open", uses.enter("n"));
    uses.exit("n");
    uses.exit("n");
    assertTrue(uses.closeUnused("n"));
    assertFalse(uses.enter("n"));
  }

  @Test
  public void aNoteThatWasClosedTwiceMustBeOpenedTwice() {
    assertTrue(uses.closeUnused("n"));
    assertTrue(uses.close("n", 0));
    uses.open("n");
    assertFalse(uses.enter("n"));
    uses.open("n");
    assertTrue(uses.enter("n"));
  }

  @Test
  public void exitAllEndsAllUsesOfTheThread() {
    assertTrue(uses.enterAsThread("n"));
    assertTrue(uses.enterAsThread("m"));
    uses.exitAll();
    uses.exitAll();
    assertTrue(uses.close("n", 0));
    assertTrue(uses.close("m", 0));
    assertFalse(uses.enterAsThread("n"));
    uses.exitAll();
    uses.open("n");
    assertTrue(uses.close("n", 0));
  }
}
