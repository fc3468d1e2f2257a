// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.HashSet;
import java.util.Set;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteMoves;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.junit.Test;

/** Tests the periodic cleanup of the open notes of a server. */
public class PeriodicCleanupTest {

  private final RemoteBrowsers remoteBrowsers = mock(RemoteBrowsers.class);

  @Test
  public void aScriptThatOpensAllNotesOwnsFewAndLeavesTheWatchedOne() {
    Set<String> owned = new HashSet<>();
    NoteOwners owners = mock(NoteOwners.class);
    when(owners.owns(any())).thenAnswer(call -> owned.contains(call.<String>getArgument(0)));
    LocalNotes notes = mock(LocalNotes.class);
    when(notes.listed(any())).thenReturn(true);
    when(notes.quiet(any())).thenAnswer(call -> !"n0".equals(call.getArgument(0)));
    when(notes.bytes(any())).thenReturn(1_000L);
    NoteMoves moves = mock(NoteMoves.class);
    doAnswer(call -> owned.remove(call.<String>getArgument(0))).when(moves).releaseIdle(any());
    PeriodicCleanup bounded =
        new PeriodicCleanup(
            owners, notes, moves, remoteBrowsers, null, new IdleNotes(1_000, 10_000), () -> 0);
    for (int i = 0; i < 2_000; i++) {
      owned.add("n" + i);
      bounded.requestEnded("n" + i, Runnable::run);
      assertEquals(Math.min(i + 1, 11), owned.size());
    }
    assertTrue(owned.contains("n0"));
  }
}
