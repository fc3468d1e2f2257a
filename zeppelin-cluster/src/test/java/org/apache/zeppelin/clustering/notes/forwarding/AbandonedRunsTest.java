// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Before;
import org.junit.Test;

/** How notes with unfinished work get their next owner. */
public class AbandonedRunsTest {

  private final AppliedLog log = new AppliedLog();
  private final ManualReconciler clock = new ManualReconciler();
  private final NoteOwners owners = mock(NoteOwners.class);
  private final LocalNotes notes = mock(LocalNotes.class);
  private final Peers peers = mock(Peers.class);
  private final Set<String> claimed = new HashSet<>();
  private AbandonedRuns runs;

  @Before
  public void create() throws IOException {
    Servers servers = mock(Servers.class);
    when(servers.reconciler()).thenReturn(clock.reconciler);
    when(owners.self()).thenReturn("me");
    when(owners.known(any()))
        .then(
            call -> Optional.of("me").filter(me -> claimed.contains(call.<String>getArgument(0))));
    when(owners.otherOwner(any(), eq(true)))
        .then(
            call -> {
              claimed.add(call.getArgument(0));
              return Optional.empty();
            });
    when(notes.listed(any())).thenReturn(true);
    when(notes.leftRunning(any())).thenReturn(true);
    runs = new AbandonedRuns(log.metadata(), servers, owners, notes, peers, clock::nanos);
  }

  private void release(String noteId) {
    Entry claim =
        new Entry()
            .setKey("note/" + noteId)
            .setValue(EntryValue.note(new NoteEntry().setOwnerSession("former")));
    runs.changed(1, Keys.note(noteId), Optional.of(claim), Optional.empty());
  }

  private void serverLeaves() {
    runs.changed(2, Keys.server("other"), Optional.of(new Entry()), Optional.empty());
    clock.pass(1_000);
  }

  @Test
  public void jobsAreRecoveredHoweverLongTheirNoteCannotBeRead() throws IOException {
    when(notes.leftRunning("bad"))
        .thenThrow(new IOException("on purpose"), new StackOverflowError());
    release("bad");
    release("good");
    clock.pass(1_000);
    assertEquals(Set.of("good"), claimed);
    clock.pass(600_000);
    assertEquals(List.of("job-owner bad"), clock.reported());
    doAnswer(call -> true).when(notes).leftRunning("bad");
    clock.pass(15_000);
    assertEquals(Set.of("good", "bad"), claimed);
    assertEquals(List.of(), clock.reported());
  }

  @Test
  public void jobsAreRecoveredIfTheChosenServerIsLostMuchLater() {
    when(peers.others("me")).thenReturn(List.of("other"));
    for (int i = 0; i < 20; i++) {
      release("n" + i);
    }
    clock.pass(600_000);
    assertTrue(claimed.size() < 20);
    when(peers.others("me")).thenReturn(List.of());
    serverLeaves();
    assertEquals(20, claimed.size());
  }

  @Test
  public void aReleaseCountsOnlyIfItsServerStopsSoonAfterIt() {
    when(peers.online("former")).thenReturn(true);
    release("idle");
    clock.pass(100_000);
    release("left");
    clock.pass(40_000);
    assertEquals(Set.of(), claimed);
    when(peers.online("former")).thenReturn(false);
    serverLeaves();
    assertEquals(Set.of("left"), claimed);
  }
}
