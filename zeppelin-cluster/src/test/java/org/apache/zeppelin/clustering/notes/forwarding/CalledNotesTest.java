// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zeppelin.clustering.metadata.Await;
import org.junit.Test;

/** A process calls {@code z.runNote} for a note that its owner is about to release. */
public class CalledNotesTest extends NoteServers {

  @Test
  public void anUnusedNoteIsKeptUntilTheCallEnds() throws Exception {
    FakeZeppelin server = servers.get(0);
    assertEquals(Optional.empty(), server.notes.beginCall(NOTE));
    server.releaseUnused();
    assertTrue(server.notes.owners().owns(NOTE));

    server.notes.endUseByRequest();
    server.releaseUnused();
    assertFalse(server.notes.owners().owns(NOTE));
  }

  @Test
  public void aCallDuringTheReleaseClaimsTheNoteAgain() throws Exception {
    FakeZeppelin server = servers.get(0);
    server.notes.owners().otherOwner(NOTE, true);
    CountDownLatch saving = new CountDownLatch(1);
    CountDownLatch saved = new CountDownLatch(1);
    server.uponSave =
        () -> {
          saving.countDown();
          Await.open(saved);
        };
    Future<?> release = threads.start(server::releaseUnused);
    saving.await();
    AtomicReference<Thread> caller = new AtomicReference<>();
    Future<Optional<String>> call =
        threads.submit(
            () -> {
              caller.set(Thread.currentThread());
              return server.notes.beginCall(NOTE);
            });
    await("the call has met the release", () -> call.isDone() || pauses(caller.get()));
    saved.countDown();
    release.get();

    assertEquals(Optional.empty(), call.get());
    assertTrue(server.notes.owners().owns(NOTE));
  }

  private static boolean pauses(Thread thread) {
    return thread != null && thread.getState() == Thread.State.TIMED_WAITING;
  }

  @Test
  public void aStoppingServerFindsAnotherOwner() throws Exception {
    OpenNotes stopping = servers.get(0).notes;
    stopping.owners().otherOwner(NOTE, true);
    stopping.leave();

    String owner = stopping.beginCall(NOTE).orElseThrow();

    assertTrue(owner, owner.equals(nodes.get(1).id) || owner.equals(nodes.get(2).id));
  }

  @Test
  public void aCallForTheNoteOfAnotherServerKeepsNothingHere() throws Exception {
    servers.get(1).notes.owners().otherOwner(NOTE, true);
    FakeZeppelin server = servers.get(0);
    assertEquals(Optional.of(nodes.get(1).id), server.notes.beginCall(NOTE));

    servers.get(1).notes.giveAway(false);
    server.notes.owners().otherOwner(NOTE, true);
    server.releaseUnused();

    assertFalse(server.notes.owners().owns(NOTE));
  }
}
